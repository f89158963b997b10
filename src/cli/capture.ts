import { type Command, InvalidArgumentError, Option } from "commander";
import { type Catalog, defaultCatalog } from "../catalog/index.ts";
import { loadCodecs } from "../compression/index.ts";
import { dissectCapture } from "../dissect/index.ts";
import { KwireError } from "../error/index.ts";
import { collect } from "./arguments.ts";
import { type FilterOptions, filterOf } from "./capture-filter.ts";
import type { CaptureOutput, OnDamage } from "./capture-output.ts";
import { CaptureReport } from "./capture-report.ts";
import { SummaryOutput } from "./capture-summary.ts";
import { TableOutput } from "./capture-table.ts";
import { expectKind } from "./file-kind.ts";
import { STANDARD_INPUT } from "./input.ts";
import { readChunks, sizeOfInput } from "./read-chunks.ts";
import { report } from "./report.ts";
import type { Terminal } from "./terminal.ts";

/** The options of `kwire capture`. */
export interface CaptureCommandOptions extends FilterOptions {
  summary?: boolean;
  tree?: number;
  ndjson?: boolean;
  records?: boolean;
  showSecrets?: boolean;
  parquet?: string;
  upgradeTo?: string;
}

const EXAMPLES = `
FILE    pcap or pcapng, also in gzip or zstd; - is standard input. A connection can continue in the next file, as with
        tcpdump -C. Kafka is found on any port. TLS can't be read.

To watch live traffic: sudo tcpdump -i any -U -w - port 9092 | kwire capture -
Ctrl-C stops tcpdump, and kwire then finishes its output.

Each row is a request with its response. Time is the end of the request, in UTC. ms is the time from there to the end of
the response. Bytes is the size of both. --tree, --ndjson and --parquet hide values that may be secrets.
--records prints keys and values as they are.

You can repeat --api, --client-id and --topic. To follow a consumer, use --client-id: many Fetch requests don't name their
topic. A Fetch that takes 500 ms is usually just waiting for new records.

The exit code is 1 if a part of the traffic is missing or malformed. Standard error says where.

Examples:
  kwire capture broker.pcap
  kwire capture broker.pcap --errors                  only what went wrong
  kwire capture broker.pcap --topic orders --slow 100
  kwire capture broker.pcap --tree 12                 every byte of exchange 12
  kwire capture broker.pcap --summary                 latency by API, clients with their versions
  kwire capture broker.pcap --upgrade-to 4.4          clients that an upgrade of the brokers would break
  kwire capture *.pcap --ndjson | jq 'select(.latencyMs > 100).clientId'`;

/** Adds `kwire capture`. */
export function addCapture(program: Command, terminal: Terminal): void {
  program
    .command("capture")
    .description("Show the Kafka traffic in packet captures.")
    .argument("<file...>", "captures of tcpdump, dumpcap or Wireshark")
    .option("--api <name>", "only this API: its name or key", collect)
    .option("--client-id <id>", "only this client ID", collect)
    .option("--topic <name>", "only exchanges that name this topic", collect)
    .option("--errors", "only exchanges with an error, or without a response")
    .option("--slow <ms>", "only exchanges that took at least this long", parseNumber)
    .addOption(
      new Option("--summary", "print counts and latencies by API, and clients, instead of the exchanges").conflicts(
        others("summary"),
      ),
    )
    .addOption(
      new Option("--tree <number>", "print every byte of one exchange")
        .argParser(parseNumber)
        .conflicts(others("tree")),
    )
    .addOption(
      new Option("--ndjson", "print an exchange per line, with both messages as JSON").conflicts(others("ndjson")),
    )
    .addOption(
      new Option("--parquet <folder>", "write a Parquet file with the columns of --ndjson").conflicts(
        others("parquet"),
      ),
    )
    .option("--records", "with --ndjson or --parquet: print records too, not only their size")
    .option("--show-secrets", "print passwords, tokens and other values that are hidden by default")
    .addOption(
      new Option(
        "--upgrade-to <release>",
        "list clients that brokers of this Kafka release wouldn't understand",
      ).conflicts(others("upgradeTo")),
    )
    .addHelpText("after", EXAMPLES)
    .action((files, options) => captureCommand(terminal, files, options));
}

/** Options that choose the output. They exclude each other. */
const OUTPUTS = ["summary", "tree", "ndjson", "parquet", "upgradeTo"];

function others(output: string): string[] {
  return OUTPUTS.filter((other) => other !== output);
}

function parseNumber(text: string): number {
  const number = Number(text);
  if (text.trim() === "" || !(number >= 0)) throw new InvalidArgumentError("expected a number");
  return number;
}

async function captureCommand(
  terminal: Terminal,
  files: readonly string[],
  options: CaptureCommandOptions,
): Promise<void> {
  const catalog = defaultCatalog();
  const hasJson = options.ndjson || options.parquet !== undefined;
  if (options.records && !hasJson) throw new KwireError("--records needs --ndjson or --parquet", { code: "usage" });
  if (options.records || options.parquet !== undefined) await loadCodecs();
  // The number of an exchange doesn't depend on the filters.
  const isWanted = filterOf(catalog, options.tree === undefined ? options : {});
  const closing = new CaptureReport();
  const output = await openOutput(terminal, catalog, files[0]!, options, closing.addDamage);
  const { capture, counts } = dissectCapture({
    catalog,
    withBytes: output.needsBytes,
    onExchange: (exchange) => {
      const isMatch = isWanted(exchange);
      closing.add(exchange, isMatch);
      if (isMatch) output.add(exchange);
    },
  });
  const hasOnlyErrors = (): boolean => capture.counts.packets === 0 && terminal.exitCode !== 0;
  for (const file of files) {
    // The table is named after the first file, so stop if that file can't be read.
    if (options.parquet !== undefined && hasOnlyErrors()) return;
    try {
      let isLive: boolean | undefined;
      for await (const chunk of readChunks(terminal, file, "a capture")) {
        if (isLive === undefined) expectKind(chunk, file, ["capture", "compressed"]);
        capture.push(chunk);
        if (output.isDone) return await output.end(counts);
        isLive ??= terminal.columns !== undefined || sizeOfInput(file) === 0;
        if (isLive) output.flush?.();
      }
      const error = capture.endFile();
      output.flush?.();
      if (error) report(terminal, error, file === "-" ? STANDARD_INPUT : file);
    } catch (error) {
      // A file that can't be opened doesn't hide the others.
      if (!(error instanceof KwireError && error.location === file)) throw error;
      report(terminal, error);
      capture.endFile();
    }
  }
  capture.end();
  // An empty result would look like an answer, and would replace an earlier Parquet file.
  if (hasOnlyErrors()) return;
  await output.end(counts);
  closing.print(terminal, capture.counts, counts);
}

/** Loads only what the output needs. */
async function openOutput(
  terminal: Terminal,
  catalog: Catalog,
  capture: string,
  options: CaptureCommandOptions,
  onDamage: OnDamage,
): Promise<CaptureOutput> {
  const { tree, ndjson, parquet, upgradeTo, summary, showSecrets } = options;
  if (tree !== undefined) {
    const { TreeOutput } = await import("./capture-tree.ts");
    return new TreeOutput(terminal, catalog, tree, showSecrets);
  }
  if (ndjson) {
    const { NdjsonOutput } = await import("./capture-ndjson.ts");
    return new NdjsonOutput(terminal, catalog, options, onDamage);
  }
  if (parquet !== undefined) {
    const { ParquetOutput } = await import("./capture-parquet.ts");
    return new ParquetOutput(catalog, options, onDamage, parquet, capture);
  }
  if (upgradeTo !== undefined) {
    const { UpgradeOutput } = await import("./capture-upgrade.ts");
    return new UpgradeOutput(terminal, catalog, upgradeTo);
  }
  return summary ? new SummaryOutput(terminal, catalog) : new TableOutput(terminal, catalog);
}
