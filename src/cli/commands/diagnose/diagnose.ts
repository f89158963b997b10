import { existsSync } from "node:fs";
import { basename } from "node:path";
import { type Command, InvalidArgumentError } from "commander";
import { capital } from "../../../core/text/index.ts";
import { type CommandFilter, parseDuration } from "../../../traffic/analysis/index.ts";
import { TopicNames } from "../../../traffic/dissect/index.ts";
import { clusterAdviceOf, diagnoseFiles, type Gap } from "../../../troubleshoot/diagnosis/index.ts";
import { checkOutput } from "../../io/output-file.ts";
import { readLive } from "../../io/read-live.ts";
import { pathArgument, shellWord } from "../../io/shell-word.ts";
import { oneLine } from "../../io/style.ts";
import type { Terminal } from "../../io/terminal.ts";
import { ADD_SCHEMAS_OPTION, type CatalogFlags, openCatalog, SCHEMAS_OPTION, usage } from "../arguments.ts";
import { captureFile } from "../capture/capture-input.ts";
import { addFilterOptions } from "../capture/filter-options.ts";
import { KEY_LOG_OPTION, readKeyLog } from "../capture/key-log-option.ts";
import { addBrokerFlags, givenBrokerFlags } from "../send/broker-flags.ts";
import type { ClusterFlags } from "./diagnose-cluster.ts";
import { reportHtml } from "./diagnose-html.ts";
import { printReport, reportText } from "./diagnose-text.ts";
import { EvidenceRows } from "./evidence-rows.ts";
import { groupAdviceOf } from "./group-advice.ts";
import { PAGE, writePage } from "./page-file.ts";
import { PipeFindings } from "./pipe-findings.ts";
import { asksForProfiles, profileHint, profilesText } from "./profile-text.ts";

type DiagnoseOptions = CatalogFlags & CommandFilter & ClusterFlags & { keylog?: string };

const EXAMPLES = `
With --config or --to, kwire asks the cluster. It changes nothing there. --topic and --group narrow what it checks. Next to a FILE, it only asks for the names of topic IDs and the groups of consumers.

FILE    pcap or pcapng, also in gzip or zstd; - is standard input. From a pipe, findings are printed as they appear. Record a minute or more while the problem occurs. Filters select findings: those about that name or time, or with such an exchange as evidence.

The exit code is 3 if there is a problem. Otherwise it is 1 if kwire couldn't check all that you asked for: traffic is missing, malformed or encrypted, a filter matches nothing, or a part of the cluster didn't respond.

Examples:
  kwire diagnose --config client.properties                    can I connect?
  kwire diagnose --config client.properties --group billing    why does it lag?
  kwire diagnose --to localhost:9092 --for 0                   one quick look
  kwire diagnose broker.pcap
  kwire diagnose broker.pcap --client-id web                   how it behaves
  kwire diagnose broker.pcap --topic orders --json
  kwire diagnose broker.pcap --to localhost:9092               with more names
  kwire diagnose broker.pcap --html report.html                with pictures`;

const ADDRESS = /^(?:\w+:\/\/)?(?:\[[\w:.%]+\]|[\w.-]+):\d{1,5}(?:,|$)/;
const MAX_SECONDS = 86_400;

/** Adds `kwire diagnose`. */
export function addDiagnose(program: Command, terminal: Terminal): void {
  const command = program
    .command("diagnose")
    .description("Say what is wrong in a cluster or a capture, and how to fix it.")
    .argument("[file...]", "captures of tcpdump, dumpcap or Wireshark")
    .option("--json", "print the findings as JSON")
    .option("--html <file>", "also write the findings and their pictures as one page");
  command
    .addOption(KEY_LOG_OPTION)
    .addOption(SCHEMAS_OPTION)
    .addOption(ADD_SCHEMAS_OPTION)
    .optionsGroup("Ask a cluster:")
    .option("--to <host:port>", "a bootstrap address, or several with commas")
    .option("--for <seconds>", "how long to watch groups; 15 by default", parseSeconds)
    .option("--records", "show the record at which a group is stuck; with --write, keep all records that were read")
    .option("--write <file>", "record the exchanges as pcapng, for a ticket");
  addFilterOptions(command.optionsGroup("Filters:"));
  addBrokerFlags(command)
    .addHelpText("after", EXAMPLES)
    .action(async (paths: string[], options: DiagnoseOptions) => {
      if (options.html === "-") throw usage("diagnose", '--html: expected the name of a file, got "-"');
      if (options.html !== undefined) checkOutput(options.html, PAGE);
      const [first] = paths;
      const isAddress = paths.length === 1 && options.to === undefined && ADDRESS.test(first!) && !existsSync(first!);
      if (isAddress || (first === undefined && namesCluster(options))) {
        const { askCluster } = await import("./diagnose-cluster.ts");
        return askCluster(terminal, { ...options, ...(isAddress && { to: first! }) }, givenBrokerFlags(command));
      }
      checkFiles(command, paths, options);
      await diagnoseCaptures(terminal, paths, options, givenBrokerFlags(command));
    });
}

function namesCluster({ to, config }: DiagnoseOptions): boolean {
  return (to ?? config) !== undefined;
}

function checkFiles(command: Command, [first]: readonly string[], options: DiagnoseOptions): void {
  if (first === undefined) throw usage("diagnose", "expected --config FILE, --to HOST:PORT, or a capture");
  if (/\.(?:properties|conf|config|ya?ml|env)$/.test(first))
    throw usage(
      "diagnose",
      `expected a capture, got "${first}". To ask the cluster that it names, put --config before it`,
    );
  const own = (["for", "records", "write"] as const).find((name) => options[name] !== undefined);
  if (own) throw usage("diagnose", `--${own} is for asking a cluster, so it doesn't go with a capture`);
  const [stray] = namesCluster(options) ? [] : givenBrokerFlags(command);
  if (stray) throw usage("diagnose", `${stray} needs --to or --config`);
}

async function diagnoseCaptures(
  terminal: Terminal,
  paths: readonly string[],
  options: DiagnoseOptions,
  brokerFlags: readonly string[],
): Promise<void> {
  const files = paths.map((path) => captureFile(terminal, path, readLive));
  const asked = namesCluster(options)
    ? await (await import("./diagnose-cluster.ts")).askForCapture(terminal, options)
    : undefined;
  const directory = asked && "names" in asked ? asked : undefined;
  const failure = asked && "failure" in asked ? `${capital(asked.failure)}.` : undefined;
  if (failure) terminal.warn(`kwire couldn't ask the cluster, so it only reads the capture. ${oneLine(failure)}`);
  const source = {
    catalog: await openCatalog(terminal, options),
    keylog: readKeyLog(options.keylog),
    names: directory?.names ?? new TopicNames(),
  };
  const rows = new EvidenceRows();
  const onExchange = options.html === undefined ? undefined : rows.add.bind(rows);
  const hasPipe = files.some(({ isPipe }) => isPipe);
  if (hasPipe && !(paths.includes("-") && terminal.isInteractive))
    terminal.noteOnScreen("Watching the traffic in the pipe. Press Ctrl-C for the report.");
  const live = !options.json && hasPipe ? new PipeFindings(terminal) : undefined;
  const onProgress = live?.add.bind(live);
  const gaps: Gap[] = failure
    ? [{ text: `Names and groups from the cluster: kwire couldn't ask it. ${failure}`, allows: "incomplete" }]
    : [];
  const report = await diagnoseFiles(files, {
    ...source,
    filter: options,
    directory,
    gaps,
    onExchange,
    onProgress,
  }).finally(() => live?.stop());
  const input = [...paths.map(pathArgument), ...(options.schemas === undefined ? [] : ["--schemas", options.schemas])];
  if (options.addSchemas !== undefined) input.push("--add-schemas", options.addSchemas);
  if (options.keylog !== undefined) input.push("--keylog", options.keylog);
  const isTimed = (options.since ?? options.until) !== undefined;
  const address = options.to === undefined ? [] : ["--to", options.to];
  const nextSteps = asked
    ? groupAdviceOf(report, [...address, ...brokerFlags])
    : clusterAdviceOf(report, paths.includes("-") ? undefined : input.map(shellWord).join(" "));
  const hasProfiles = asksForProfiles(options);
  const profiles = hasProfiles ? profilesText(report) : profileHint(report);
  await printReport(
    terminal,
    report,
    options.json ? undefined : reportText(report, input, isTimed, nextSteps) + profiles,
  );
  // Without a known request, a connection that was already open isn't recognized as Kafka.
  if (report.result === "incomplete" && !report.clients?.length) terminal.hintAtUnknownMessage();
  if (options.html === undefined) return;
  await rows.complete(
    report.findings.flatMap(({ evidence }) => evidence),
    files,
    source,
  );
  const names = files.map(({ name }) => basename(name));
  // Others read the page, so it has no folder and no login of this machine.
  const file = hasPipe ? undefined : names.map(pathArgument).map(shellWord).join(" ");
  const target = brokerFlags.length > 0 ? ["--config", "client.properties"] : address;
  const advice = asked ? groupAdviceOf(report, target) : clusterAdviceOf(report, file);
  writePage(
    terminal,
    options.html,
    reportHtml(report, names, rows, { file, isTimed, advice, opensProfiles: hasProfiles }),
  );
}

function parseSeconds(text: string): number {
  const seconds = (parseDuration(text, "s") ?? -1) / 1000;
  if (seconds >= 0 && seconds <= MAX_SECONDS) return seconds;
  throw new InvalidArgumentError("expected seconds, such as 70 or 0");
}
