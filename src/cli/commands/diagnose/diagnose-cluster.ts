import { basename } from "node:path";
import { loadCodecs } from "../../../core/compression/index.ts";
import { escapedText } from "../../../core/records/index.ts";
import { probeRecording } from "../../../live/record/index.ts";
import { type CommandFilter, FILTERS } from "../../../traffic/analysis/index.ts";
import type { TrafficEvent } from "../../../traffic/dissect/index.ts";
import type { DiagnosisReport } from "../../../troubleshoot/diagnosis/index.ts";
import { askDirectory, probeCluster } from "../../../troubleshoot/probe/index.ts";
import { ForcedStop, interruptible } from "../../io/interruptible.ts";
import { createRecording } from "../../io/large-output.ts";
import { limitHeap } from "../../io/limit-heap.ts";
import { pathArgument, shellWord } from "../../io/shell-word.ts";
import type { Terminal } from "../../io/terminal.ts";
import { usage } from "../arguments.ts";
import type { BrokerFlags } from "../send/broker-flags.ts";
import { optionsOfFlags } from "../send/flag-target.ts";
import { reportHtml } from "./diagnose-html.ts";
import { printReport, reportText } from "./diagnose-text.ts";
import { EvidenceRows } from "./evidence-rows.ts";
import { writePage } from "./page-file.ts";
import { adviseTap } from "./tap-advice.ts";

/** The flags with which `diagnose` asks a cluster. */
export interface ClusterFlags extends Omit<BrokerFlags, "write" | "clientId"> {
  to?: string;
  for?: number;
  records?: boolean;
  write?: string;
  json?: boolean;
  html?: string;
}

type Flags = ClusterFlags & CommandFilter & { keylog?: string; schemas?: string; addSchemas?: string };

const MAX_SHOWN_BYTES = 2000;

/** Runs `kwire diagnose` on a live cluster. */
export async function askCluster(terminal: Terminal, flags: Flags, brokerFlags: readonly string[]): Promise<void> {
  checkFlags(flags);
  limitHeap();
  const { write, html, clientId: _, ...connection } = flags;
  const options = optionsOfFlags(flags.to, connection);
  const file = write === undefined ? undefined : createRecording(write);
  if (file) await loadCodecs();
  const sink = file && { write: (bytes: Uint8Array) => file.write(bytes), isFull: () => false };
  const recording = sink && probeRecording(sink, flags.records === true);
  const rows = new EvidenceRows();
  const onEvent = (event: TrafficEvent): void => {
    recording?.add(event);
    if (event.kind === "exchange") rows.add(event.exchange);
  };
  const values = new Map<string, Uint8Array | null>();
  const report = await interruptible((signal) =>
    probeCluster({
      ...options,
      topics: [...new Set(flags.topic)],
      groups: [...new Set(flags.group)],
      seconds: flags.for,
      signal,
      onProgress: progressOn(terminal),
      onEvent: (write ?? html) === undefined ? undefined : onEvent,
      onRecord: ({ name }, { offset, value }) =>
        values.set(`${name} ${offset}`, value?.slice(0, MAX_SHOWN_BYTES + 1) ?? null),
    }),
  )
    .catch((error) => {
      if (error instanceof ForcedStop) process.kill(process.pid, error.signal);
      throw error;
    })
    .finally(() => terminal.showStatus(""));
  const address = flags.to === undefined ? [] : ["--to", flags.to];
  // Others read the page, so it has no path of this machine.
  const pageAdvice = adviseTap(report, brokerFlags.length > 0 ? ["--config", "client.properties"] : address);
  const page =
    html === undefined
      ? undefined
      : reportHtml(report, [basename(write ?? "A live cluster")], rows, {
          file: write && shellWord(pathArgument(basename(write))),
          advice: pageAdvice,
        });
  addRecords(report, values, flags.records === true);
  await file?.finish();
  const advice = adviseTap(report, [...address, ...brokerFlags]);
  await printReport(
    terminal,
    report,
    flags.json ? undefined : reportText(report, write === undefined ? undefined : [write], false, advice),
  );
  if (file) terminal.note(`${write} written${flags.records ? ", with the content of records" : ""}.`);
  if (page) writePage(terminal, html!, page);
}

/** Asks the cluster that the flags name for what a capture may lack. */
export function askForCapture(terminal: Terminal, flags: Flags): ReturnType<typeof askDirectory> {
  const { write: _, clientId: __, ...connection } = flags;
  const { broker, secrets } = optionsOfFlags(flags.to, connection);
  terminal.showStatus("Asking the cluster");
  return askDirectory(broker, secrets).finally(() => terminal.showStatus(""));
}

function checkFlags(flags: Flags): void {
  const filters = FILTERS.filter(({ key }) => key !== "topic" && key !== "group" && flags[key] !== undefined);
  const [stray] = [
    ...filters.map(({ word }) => word),
    ...(["keylog", "schemas"] as const).filter((key) => flags[key] !== undefined),
    ...(flags.addSchemas === undefined ? [] : ["add-schemas"]),
  ];
  if (stray) throw usage("diagnose", `--${stray} needs a capture. For a cluster, use --topic or --group`);
  if (flags.write === "-") throw usage("diagnose", "--write: expected the name of a new file, got -");
}

/** A terminal gets a line that changes. A log gets one line, when the long part begins. */
function progressOn(terminal: Terminal): (line: string) => void {
  let hasNoted = false;
  return (line) => {
    if (terminal.showStatus(line) || hasNoted || !line.startsWith("Watching")) return;
    hasNoted = true;
    terminal.note(line);
  };
}

/** Adds the value of each record that a finding is about, or says how to see it. */
function addRecords(
  { findings }: DiagnosisReport,
  values: ReadonlyMap<string, Uint8Array | null>,
  shows: boolean,
): void {
  for (const finding of findings) {
    const { record } = finding;
    const value = record && values.get(`${record.topic}-${record.partition} ${record.offset}`);
    if (value === undefined) continue;
    if (!shows) finding.hint = "Add --records to see the record.";
    else if (value === null) finding.details.push("The record's value is null.");
    else {
      const part = value.length > MAX_SHOWN_BYTES ? "begins with" : "is";
      finding.details.push(`The record's value ${part}: ${escapedText(value.subarray(0, MAX_SHOWN_BYTES))}`);
    }
  }
}
