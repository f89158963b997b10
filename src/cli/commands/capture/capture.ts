import { type Command, InvalidArgumentError, Option } from "commander";
import type { Terminal } from "../../io/terminal.ts";
import { ADD_SCHEMAS_OPTION, SCHEMAS_OPTION, usage } from "../arguments.ts";
import { addPayloadOptions, namesSchemas } from "../payloads/payload-options.ts";
import { runCapture } from "./capture-run.ts";
import { addFilterOptions } from "./filter-options.ts";
import { KEY_LOG_OPTION } from "./key-log-option.ts";
import { type CaptureCommandOptions, tellsStories } from "./open-output.ts";
import { searchOptions } from "./search-options.ts";

const EXAMPLES = `
FILE    pcap or pcapng, also in gzip or zstd; - is standard input. Files are read in the order of their first packets, and a connection can continue in the next one. Kafka is found on any port. TLS needs --keylog, or keys inside the pcapng file.

To watch live traffic: sudo tcpdump -i any -U -w - port 9092 | kwire capture -
Ctrl-C stops tcpdump, and kwire then finishes its output.

Each row is a request with its response. Time is the end of the request, in UTC. ms is the time from there to the end of the response. Bytes is the size of both. Values that may be secrets are hidden, but --records prints keys and values as they are.

A Fetch waits for new records on purpose: it is a long poll. A broker works on one request of a connection at a time, so the next request is slow too. Rows mark both, and --summary keeps them out of the latency.

--key, --contains and --offset tell the story of each record: who sent it, each try, its offset, who fetched it, and when it was committed. With --records, --describe, --ndjson, --parquet or --write, they choose the exchanges that have such a record. --offset also chooses those that ask for that offset, or commit it.

You can repeat each filter that takes a name, a number or a text. One of its values must then match.

With --upgrade-to, the exit code is 3 if a client would break, and 1 if kwire can't tell, as for unread TLS. The exit code is also 1 if a part of the traffic is missing or malformed. Standard error says where. A capture that begins or ends in the middle of a connection is normal, and so is a peer that hangs up.

Examples:
  kwire capture broker.pcap
  kwire capture broker.pcap --errors                  only what went wrong
  kwire capture broker.pcap --topic orders --slow 100
  kwire capture broker.pcap --key order-17            what became of it?
  kwire capture broker.pcap --topic orders --partition 1 --offset 23
  kwire capture broker.pcap --records                 keys and values, decoded
  kwire capture broker.pcap --tree 12                 every byte of exchange 12
  kwire capture broker.pcap --tree 12 --records       with records and CRCs
  kwire capture broker.pcap --summary                 latency, errors and clients
  kwire capture broker.pcap --upgrade-to 4.4          clients that an upgrade of the brokers would break
  kwire capture broker.pcap --api Produce --write ticket.pcapng
  kwire capture *.pcap --ndjson | jq 'select(.latencyMs > 100).clientId'`;

/** Adds `kwire capture`. */
export function addCapture(program: Command, terminal: Terminal): void {
  const command = program
    .command("capture")
    .description("Show the Kafka traffic in packet captures.")
    .argument("<file...>", "captures of tcpdump, dumpcap or Wireshark");
  addFilterOptions(command);
  for (const option of searchOptions()) command.addOption(option.conflicts(WITHOUT_SEARCH));
  command
    .addOption(
      new Option("--describe", "in a pipe too, say what happened in each row").conflicts([...OUTPUTS, "records"]),
    )
    .addOption(
      new Option("--summary", "print totals by API, broker, host, error, group and client").conflicts(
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
    .addOption(
      new Option("--write <file>", "write a capture for a ticket, without secrets, keys and values").conflicts([
        ...others("write"),
        "showSecrets",
        "schemas",
        "addSchemas",
      ]),
    )
    .addOption(
      new Option("--records", "list the records. With --tree, --ndjson, --parquet or --write: keep them").conflicts([
        "summary",
        "upgradeTo",
      ]),
    )
    .option("--show-secrets", "print passwords, tokens and other values that are hidden by default")
    .addOption(
      new Option(
        "--hide-details",
        "with --ndjson or --parquet: also hide subscriptions, assignments, reasons and more error messages",
      ).conflicts("showSecrets"),
    )
    .addOption(
      new Option(
        "--upgrade-to <release>",
        "list clients that brokers of this Kafka release wouldn't understand",
      ).conflicts(others("upgradeTo")),
    )
    .option("--json", "with --summary, --upgrade-to, --key, --contains or --offset: print JSON")
    .addOption(KEY_LOG_OPTION)
    .addOption(SCHEMAS_OPTION)
    .addOption(ADD_SCHEMAS_OPTION);
  addPayloadOptions(command)
    .addHelpText("after", EXAMPLES)
    .action((files, options) => {
      checkOptions(options);
      return runCapture(terminal, files, options);
    });
}

function parseNumber(text: string): number {
  const number = Number(text);
  if (text.trim() === "" || !(number >= 0)) throw new InvalidArgumentError("expected a number");
  return number;
}

/** Options that choose the output. They exclude each other. */
const OUTPUTS = ["summary", "tree", "ndjson", "parquet", "upgradeTo", "write"];

/** Outputs that a search for records doesn't apply to. */
const WITHOUT_SEARCH = ["summary", "tree", "upgradeTo"];

function others(output: string): string[] {
  return OUTPUTS.filter((other) => other !== output);
}

function checkOptions(options: CaptureCommandOptions): void {
  const { hideDetails, ndjson, parquet, json, summary, upgradeTo } = options;
  const hasMessages = ndjson || parquet !== undefined;
  const showsRecords =
    options.records ||
    options.tree !== undefined ||
    (options.key ?? options.contains) !== undefined ||
    tellsStories(options);
  if (!showsRecords && namesSchemas(options))
    throw usage("capture", "schemas for records need --records, --key, --contains, --offset or --tree");
  if (hideDetails && !hasMessages) throw usage("capture", "--hide-details needs --ndjson or --parquet");
  if (json && !summary && upgradeTo === undefined && !tellsStories(options))
    throw usage(
      "capture",
      "--json needs --summary, --upgrade-to, --key, --contains or --offset. For exchanges, use --ndjson",
    );
}
