import { existsSync } from "node:fs";
import { basename } from "node:path";
import { type Command, InvalidArgumentError } from "commander";
import { type CommandFilter, parseDuration } from "../../../traffic/analysis/index.ts";
import { diagnoseFiles } from "../../../traffic/diagnosis/index.ts";
import { TopicNames } from "../../../traffic/dissect/index.ts";
import type { Terminal } from "../../io/terminal.ts";
import { type CatalogFlags, openCatalog, SCHEMAS_OPTION, usage } from "../arguments.ts";
import { captureFile } from "../capture/capture-input.ts";
import { addFilterOptions } from "../capture/filter-options.ts";
import { KEY_LOG_OPTION, readKeyLog } from "../capture/key-log-option.ts";
import { addBrokerFlags, givenBrokerFlags } from "../send/broker-flags.ts";
import type { ClusterFlags } from "./diagnose-cluster.ts";
import { reportHtml } from "./diagnose-html.ts";
import { printReport, reportText } from "./diagnose-text.ts";
import { EvidenceRows } from "./evidence-rows.ts";
import { mayReplace, writePage } from "./page-file.ts";

type DiagnoseOptions = CatalogFlags & CommandFilter & ClusterFlags & { keylog?: string };

const EXAMPLES = `
With --config or --to, kwire asks the cluster. It changes nothing there. --topic and --group narrow what it checks.

FILE    pcap or pcapng, also in gzip or zstd; - is standard input. Record a minute or more while the problem occurs. Filters select findings: those about that name or time, or with such an exchange as evidence.

The exit code is 3 if there is a problem. Otherwise it is 1 if kwire couldn't check all that you asked for: traffic is missing or malformed, a filter matches nothing, or a part of the cluster didn't respond.

Examples:
  kwire diagnose --config client.properties                    can I connect?
  kwire diagnose --config client.properties --group billing    why does it lag?
  kwire diagnose --to localhost:9092 --for 0                   one quick look
  kwire diagnose broker.pcap
  kwire diagnose broker.pcap --topic orders --json
  kwire diagnose broker.pcap --html report.html                with pictures`;

const ADDRESS = /^(?:\[[\w:.%]+\]|[\w.-]+):\d{1,5}(?:,|$)/;
const MAX_SECONDS = 86_400;

/** Adds `kwire diagnose`. */
export function addDiagnose(program: Command, terminal: Terminal): void {
  const command = program
    .command("diagnose")
    .description("Say what is wrong in a cluster or a capture, and how to fix it.")
    .argument("[file...]", "captures of tcpdump, dumpcap or Wireshark")
    .option("--json", "print the findings as JSON")
    .option("--html <file>", "also write the findings and their pictures as one page");
  addFilterOptions(command)
    .addOption(KEY_LOG_OPTION)
    .addOption(SCHEMAS_OPTION)
    .optionsGroup("Ask a cluster:")
    .option("--to <host:port>", "a bootstrap address, or several with commas")
    .option("--for <seconds>", "how long to watch groups; 15 by default", parseSeconds)
    .option("--records", "show the record at which a group is stuck; with --write, keep all records that were read")
    .option("--write <file>", "record the exchanges as pcapng, for a ticket");
  addBrokerFlags(command)
    .addHelpText("after", EXAMPLES)
    .action(async (paths: string[], options: DiagnoseOptions) => {
      // "--html *.pcap" would take the first capture as the page.
      if (options.html !== undefined && !mayReplace(options.html))
        throw usage("diagnose", `--html: expected a new file or one that ends in .html, got "${options.html}"`);
      const [first] = paths;
      const isAddress = paths.length === 1 && options.to === undefined && ADDRESS.test(first!) && !existsSync(first!);
      if (isAddress || (first === undefined && (options.to ?? options.config) !== undefined)) {
        const { askCluster } = await import("./diagnose-cluster.ts");
        return askCluster(terminal, { ...options, ...(isAddress && { to: first! }) });
      }
      checkFiles(command, paths, options);
      await diagnoseCaptures(terminal, paths, options);
    });
}

function checkFiles(command: Command, [first]: readonly string[], options: DiagnoseOptions): void {
  if (first === undefined) throw usage("diagnose", "expected --config FILE, --to HOST:PORT, or a capture");
  if (/\.(?:properties|conf|config)$/.test(first))
    throw usage(
      "diagnose",
      `expected a capture, got "${first}". To ask the cluster that it names, put --config before it`,
    );
  const own = (["to", "for", "records", "write"] as const).filter((name) => options[name] !== undefined);
  const [stray] = [...own.map((name) => `--${name}`), ...givenBrokerFlags(command)];
  if (stray) throw usage("diagnose", `${stray} is for asking a cluster, so it doesn't go with a capture`);
}

async function diagnoseCaptures(terminal: Terminal, paths: readonly string[], options: DiagnoseOptions): Promise<void> {
  const files = paths.map((path) => captureFile(terminal, path));
  const source = {
    catalog: await openCatalog(terminal, options),
    keylog: readKeyLog(options.keylog),
    names: new TopicNames(),
  };
  const rows = new EvidenceRows();
  const onExchange = options.html === undefined ? undefined : rows.add.bind(rows);
  const report = await diagnoseFiles(files, { ...source, filter: options, onExchange });
  const input = [...paths, ...(options.schemas === undefined ? [] : ["--schemas", options.schemas])];
  if (options.keylog !== undefined) input.push("--keylog", options.keylog);
  const isTimed = (options.since ?? options.until) !== undefined;
  await printReport(terminal, report, options.json ? undefined : reportText(report, input, isTimed));
  if (options.html === undefined) return;
  await rows.complete(
    report.findings.flatMap(({ evidence }) => evidence),
    files,
    source,
  );
  const names = files.map(({ name }) => basename(name));
  writePage(terminal, options.html, reportHtml(report, names, rows, isTimed));
}

function parseSeconds(text: string): number {
  const seconds = (parseDuration(text, "s") ?? -1) / 1000;
  if (seconds >= 0 && seconds <= MAX_SECONDS) return seconds;
  throw new InvalidArgumentError("expected seconds, such as 70 or 0");
}
