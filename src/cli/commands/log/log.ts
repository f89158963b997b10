import { type Command, InvalidArgumentError, Option } from "commander";
import { loadCodecs } from "../../../core/compression/index.ts";
import type { Terminal } from "../../io/terminal.ts";
import { type LogOptions, LogPrinter } from "./log-printer.ts";

const EXAMPLES = `
PATH    A file of a broker's log folder, or a folder with all that is in it: segments (.log), KRaft snapshots
        (.checkpoint), .index, .timeindex, .txnindex, producer snapshots (.snapshot), meta.properties, checkpoints.

For a folder, the output is a line per segment with its problems: wrong CRCs, gaps and overlaps of offsets, incomplete
batches. The other files are only checked, and .deleted files are skipped. The exit code is 1 if a file is damaged.
Gaps don't count, because they are normal after compaction.

Keys and values of Kafka's own topics are decoded if the file is in its partition's folder, such as __consumer_offsets-12.
Values in __cluster_metadata that may be secrets are hidden.

Examples:
  kwire log kafka-logs                                  all segments, and what is wrong with them
  kwire log orders-0/00000000000000000000.log           its batches
  kwire log orders-0/00000000000000000000.log --records
  kwire log __consumer_offsets-12 --records --ndjson |
    jq -c '.records[] | select(.key.name? == "OffsetCommitKey") | .key.data + {offset: .value.data.offset}'
  kwire log orders-0 --tree 2                           every byte of the batch with offset 2`;

/** Adds `kwire log`. */
export function addLog(program: Command, terminal: Terminal): void {
  program
    .command("log")
    .description("Show the batches and records in a broker's log files.")
    .argument("<path...>", "files or folders")
    .option("--records", "print the records too")
    .option("--ndjson", "print a line of JSON for each batch or entry")
    .addOption(
      new Option("--parquet <folder>", "write the records of each segment as a Parquet file").conflicts("ndjson"),
    )
    .addOption(
      new Option("--tree <offset>", "print every byte of the batch with this offset")
        .argParser(parseOffset)
        .conflicts(["records", "ndjson", "parquet"]),
    )
    .option("--show-secrets", "print SCRAM keys, passwords and other values that are hidden by default")
    .addHelpText("after", EXAMPLES)
    .action(async (paths: string[], options: LogOptions) => {
      await loadCodecs();
      const printer = new LogPrinter(terminal, options);
      for (const path of paths) await printer.print(path);
      printer.end();
    });
}

function parseOffset(text: string): bigint {
  if (!/^\d+$/.test(text)) throw new InvalidArgumentError("expected an offset");
  return BigInt(text);
}
