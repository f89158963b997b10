import { type Command, InvalidArgumentError, Option } from "commander";
import { loadCodecs } from "../../../core/compression/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { FILTER_KINDS, parseOffsetRange } from "../../../traffic/analysis/index.ts";
import { parseProducerId } from "../../../traffic/log/index.ts";
import type { Terminal } from "../../io/terminal.ts";
import { ADD_SCHEMAS_OPTION, type CatalogFlags, openCatalog, SCHEMAS_OPTION, usage } from "../arguments.ts";
import { searchOptions } from "../capture/search-options.ts";
import { addPayloadOptions, namesSchemas, openPayloads, type PayloadFlags } from "../payloads/payload-options.ts";
import { type LogFlags, LogPrinter } from "./log-printer.ts";

const EXAMPLES = `
PATH    A file of a broker's log folder, or a folder with all that is in it: segments (.log), KRaft snapshots
        (.checkpoint), .index, .timeindex, .txnindex, producer snapshots (.snapshot), meta.properties, checkpoints.

For a folder, the result comes first. Then each segment gets a line with its problems: wrong CRCs, offsets that overlap
or don't fit the file's name, incomplete batches. Indexes are compared with their segments, and the other files are
checked. The exit code is 1 if a file is damaged or can't be read. Offset gaps, open transactions, timestamps in the
future and files that a running broker removes are only pointed out.

Each partition's end is compared with recovery-point-offset-checkpoint. After a clean shutdown, missing records are an
error. Otherwise they get a note, and so does a missing folder.

With a filter, the output is the batches that have a matching record. --offset and --tree use the segment's index.

Keys and values of Kafka's own topics are decoded, also in a segment that was copied to another folder. There, --key also
finds a name in the key.
Values in __cluster_metadata that may be secrets are hidden, and aren't searched.

Examples:
  kwire log kafka-logs                                  all segments, and what is wrong with them
  kwire log orders-0/00000000000000000000.log           its batches
  kwire log orders-0/00000000000000000000.log --records
  kwire log orders-0 --offset 1000-1010 --records       find records
  kwire log orders-0 --key order-17 --since 2026-12-17 --records
  kwire log __consumer_offsets-12 --records --ndjson |
    jq -c '.records[] | select(.key.name? == "OffsetCommitKey") | .key.data + {offset: .value.data.offset}'
  kwire log orders-0 --tree 2                           every byte of the batch with offset 2`;

/** Adds `kwire log`. */
export function addLog(program: Command, terminal: Terminal): void {
  const command = program
    .command("log")
    .description("Show the batches and records in a broker's log files.")
    .argument("<path...>", "files or folders")
    .option("--records", "print the records too")
    .option("--deep", "decompress and decode every record, to check it")
    .option("--offset <range>", FILTER_KINDS.offset.help, collectWith(parseOffsetRange))
    .option("--since <time>", FILTER_KINDS.since.help)
    .option("--until <time>", FILTER_KINDS.until.help)
    .option("--producer <id>", "only this producer ID", collectWith(parseProducerId));
  for (const option of searchOptions()) command.addOption(option);
  command
    .option("--ndjson", "print a line of JSON for each batch or entry")
    .addOption(
      new Option("--parquet <folder>", "write the records of each segment as a Parquet file").conflicts("ndjson"),
    )
    .addOption(
      new Option("--tree <offset>", "print every byte of the batch with this offset")
        .argParser(parseOffset)
        .conflicts(["records", "ndjson", "parquet", "deep", "offset", "since", "until", "key", "contains", "producer"]),
    )
    .option("--show-secrets", "print SCRAM keys, passwords and other values that are hidden by default")
    .addOption(SCHEMAS_OPTION)
    .addOption(ADD_SCHEMAS_OPTION);
  addPayloadOptions(command)
    .addHelpText("after", EXAMPLES)
    .action(async (paths: string[], options: LogFlags & CatalogFlags & PayloadFlags & { parquet?: string }) => {
      const readsRecords = options.records || (options.tree ?? options.key ?? options.contains) !== undefined;
      if (namesSchemas(options) && (options.parquet !== undefined || !readsRecords))
        throw usage(
          "log",
          "schemas for records need --records, --key, --contains or --tree, and don't apply to --parquet",
        );
      await loadCodecs();
      const { schemas, named } = await openPayloads(terminal, "log", options);
      const catalog = await openCatalog(terminal, options);
      // Without their schemas, the records of Kafka's own topics would silently stay bytes.
      if (!catalog.findMessage("OffsetCommitKey") && !catalog.findMessage("TopicRecord"))
        terminal.hintAtUnknownMessage();
      const exporter =
        options.parquet === undefined
          ? undefined
          : (await import("./log-parquet.ts")).createExporter(terminal, catalog, options.parquet);
      const printer = new LogPrinter(terminal, catalog, schemas, { ...options, payloads: named, exporter });
      if (printer.isListing(paths)) terminal.beginListing();
      for (const path of paths) await printer.print(path);
      printer.end();
      exporter?.end();
    });
}

function parseOffset(text: string): bigint {
  if (!/^\d+$/.test(text)) throw new InvalidArgumentError("expected an offset");
  return BigInt(text);
}

/** Returns the parser of a flag that you can repeat. Commander adds the flag's name to its own kind of error. */
function collectWith<Value>(parse: (text: string) => Value): (text: string, earlier?: Value[]) => Value[] {
  return (text, earlier = []) => {
    try {
      return [...earlier, parse(text)];
    } catch (error) {
      throw error instanceof KwireError ? new InvalidArgumentError(error.reason) : error;
    }
  };
}
