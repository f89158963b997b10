import { setTimeout as sleep } from "node:timers/promises";
import { KwireError } from "../../../core/error/index.ts";
import { type ObservedTap, observeEvents, startObservedTap } from "../../../live/tap/index.ts";
import type { TapReport, TapWatch } from "../../../live/verdict/index.ts";
import { TopicNames } from "../../../traffic/dissect/index.ts";
import { limitHeap } from "../../io/limit-heap.ts";
import { BAD_INPUT, CHECK_FAILED } from "../../io/report.ts";
import type { Terminal } from "../../io/terminal.ts";
import { openPayloads } from "../payloads/payload-options.ts";
import { createRecordingFile, fileView } from "./file-view.ts";
import { Program } from "./program.ts";
import { prepareReportFile, writeReportFile } from "./report-file.ts";
import { sparseWarnings } from "./sparse-warnings.ts";
import { bootstrapOf, type TapFlags, tapOptionsOf } from "./tap-flags.ts";
import { TapServers } from "./tap-servers.ts";
import { type Views, viewsOf } from "./tap-views.ts";
import { flowTable, hitsText, verdictText, withProgram } from "./verdict-text.ts";

const EXIT_CODES: Readonly<Record<TapReport["verdict"], number>> = {
  passed: 0,
  failed: CHECK_FAILED,
  unknown: BAD_INPUT,
};
/** How long brokers get for each write that a program has left behind. */
const LAST_WRITES_MS = 5000;
const POLL_MS = 20;

/** Why a tap has stopped. */
interface Stop {
  programCode?: number;
  signal?: NodeJS.Signals;
}

/**
 * Runs a tap with its views and servers until its program ends, or a signal comes.
 * @param command the program and its arguments. Empty if the tap runs without a program.
 */
export async function runTap(blocking: Terminal, flags: TapFlags, command: readonly string[]): Promise<void> {
  const { terminal, stdout, stderr } = blocking.queued(({ code }) =>
    terminal.warn(`can't write to standard output (${code}). The traffic goes on.`),
  );
  const hasProgram = command.length > 0;
  const hasVerdict = hasProgram || flags.report !== undefined;
  const names = new TopicNames();
  const context = { terminal, stdout, names, payloads: await openPayloads(terminal, "tap", flags, names) };
  const views = await viewsOf(context, flags, hasVerdict);
  const servers = new TapServers(context, flags);
  const { all, needsFrames } = views;
  const observer = all.length > 0 || needsFrames ? observeEvents(all, names, needsFrames) : undefined;
  if (flags.report !== undefined) prepareReportFile(flags.report);
  const program = hasProgram ? new Program(command, (line) => terminal.note(line)) : undefined;
  const options = {
    ...tapOptionsOf(flags),
    waitsForClient: hasProgram,
    killProgram: program && (() => program.kill()),
    onWarning: sparseWarnings(terminal),
  };
  const tap = await startObservedTap(options, observer);
  let stop: Stop;
  try {
    await servers.start(tap, options, views);
    const problem = hasProgram ? await tap.probe() : undefined;
    if (problem) throw new KwireError(problem, { code: "invalid-value" });
    // The file comes last, so that a wrong flag leaves none behind.
    const file = flags.write === undefined ? undefined : createRecordingFile(flags.write);
    limitHeap();
    const env = { KWIRE_BOOTSTRAP: bootstrapOf(tap.address, flags), ...servers.env };
    const running = await program?.start(env);
    // If the program is missing, the file stays empty, and the next run can use it.
    if (file) all.push(fileView(terminal, file, flags.showSecrets ?? false));
    const stopped = running?.exitCode.then((programCode) => ({ programCode })) ?? untilSignal();
    terminal.note(`Listening on ${tap.address} for ${options.to}.${program ? "" : " Press Ctrl-C to stop."}`);
    servers.announce();
    if (usesSeed(tap, flags)) terminal.note(`Seed: ${tap.seed}`);
    if (!program) void tap.probe().then((line) => line && terminal.warn(line));
    stop = await stopped;
    if (program) await lastWrites(views.watch!);
  } finally {
    await tap.close();
    await servers.close();
    for (const view of all) await view.end?.();
  }
  if (hasVerdict) giveVerdict(terminal, tap, views.watch!, flags, stop);
  else printTotals(terminal, tap, flags.quiet ? undefined : views.findings);
  if (!hasVerdict && flags.scenario) terminal.note("For a verdict, run your program after --, or add --report FILE.");
  blocking.exitCode = terminal.exitCode;
  // A write that blocks would keep the process alive. After a program, the reader may take its time for the verdict.
  const isRead: boolean[] = hasProgram ? [] : await Promise.all([stdout.isRead(), stderr.isRead()]);
  if (isRead.includes(false) || all.some(({ isStuck }) => isStuck)) process.kill(process.pid, stop.signal ?? "SIGTERM");
}

/** With `--control` and `--ui`, a random rule can come later. */
function usesSeed({ rules }: ObservedTap, { seed, scenario, control, ui }: TapFlags): boolean {
  return rules.some(({ isRandom }) => isRandom) || [seed, scenario, control, ui].some((flag) => flag !== undefined);
}

/** Waits for the writes that arrive after a program has exited, or that a rule holds. It stops if none makes progress. */
async function lastWrites({ writes }: TapWatch): Promise<void> {
  let idleMs = 0;
  while (idleMs < LAST_WRITES_MS && (writes.hasClients || writes.leftBehindCount > 0)) {
    const before = writes.leftBehindCount;
    await sleep(POLL_MS);
    idleMs = writes.leftBehindCount < before && !writes.hasClients ? 0 : idleMs + POLL_MS;
  }
}

function giveVerdict(
  terminal: Terminal,
  tap: ObservedTap,
  watch: TapWatch,
  flags: TapFlags,
  { programCode }: Stop,
): void {
  const judgement = withProgram(watch.judge(tap), programCode);
  terminal.note(verdictText(judgement, tap, flags.write));
  if (flags.report !== undefined) writeReportFile(flags.report, withProgram(watch.report(tap), programCode));
  terminal.exitCode = programCode || EXIT_CODES[judgement.verdict] || terminal.exitCode;
}

function printTotals(terminal: Terminal, tap: ObservedTap, findings: Views["findings"]): void {
  const table = flowTable(findings?.report.flows);
  if (table) terminal.note(`\n${table}\n`);
  if (tap.rules.length > 0) terminal.note(hitsText(tap));
}

/** A second signal ends the process at once. */
function untilSignal(): Promise<Stop> {
  return new Promise((resolve) => {
    const stop = (signal: NodeJS.Signals): void => {
      process.off("SIGINT", stop).off("SIGTERM", stop);
      resolve({ signal });
    };
    process.on("SIGINT", stop).on("SIGTERM", stop);
  });
}
