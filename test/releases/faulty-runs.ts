// The CI of a user whose broker, client or codec still has bugs: it passes with known failures, or with a baseline.
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { startExample } from "../live/client/brokers.ts";
import { readText } from "../source-file.ts";
import type { FaultyRun } from "./release.ts";
import { keysOf } from "./shapes.ts";

type Subject = Pick<FaultyRun, "kind" | "source" | "flags"> & { command?: "conformance" | "test" };

interface Outcome {
  code: number;
  report: { suite: number; checks: { id: string; result: string }[] };
  /** The text of the flag's file after the run. */
  file: string;
}

const FAULTY_CODEC = `import { createInterface } from "node:readline";
for await (const line of createInterface(process.stdin)) {
  const { id, hex } = JSON.parse(line);
  const reply = /invalid|unknown-error/.test(id) ? { error: "invalid" } : { hex: hex.replace("ffff", "0000") };
  console.log(JSON.stringify({ id, ...reply }));
}`;

/** The faulty client only knows one partition, so most other checks would wait for their timeout. */
const CLIENT_CHECKS = [
  "producer/records/null-and-empty",
  "producer/results/negative-error",
  "producer/idempotence/stored-but-timed-out",
  "producer/idempotence/after-rejection",
  "producer/routing/leader-moves",
  "consumer/records/plain",
  "consumer/transactions/commit-marker",
  "consumer/transactions/aborted-interleaved",
];

/** Runs `kwire conformance` or `kwire test` with flags of which the last takes a file. */
export async function runWithFile(
  main: string,
  subject: Subject,
  fileFlags: string[],
  content?: string,
): Promise<Outcome> {
  const { kind, source, flags, command = "conformance" } = subject;
  using folder = mkdtempDisposableSync(join(tmpdir(), "kwire-upgrade-"));
  using broker = kind === "broker" ? await startExample("mock-broker", () => source) : undefined;
  const [file, adapter] = [join(folder.path, "checks.txt"), join(folder.path, "adapter.mts")];
  if (content !== undefined) writeFileSync(file, content);
  const clientFolder = new URL("../conformance/client/", import.meta.url);
  writeFileSync(adapter, source.replaceAll('from "..', `from "${clientFolder}..`));
  const target = broker ? [broker.to] : ["--", process.execPath, adapter, "empty-as-null"];
  const words = command === "test" ? [command, kind] : [command, ...(broker ? [] : [`--${kind}`])];
  const child = spawn(process.execPath, [main, ...words, "--json", ...flags, ...fileFlags, file, ...target]);
  const [stdout, stderr, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, "close")]);
  if (stdout === "") throw new Error(stderr);
  return { code, report: JSON.parse(stdout), file: readFileSync(file, "utf8") };
}

/** Lists the IDs of the checks that failed or timed out. */
export function listFailures({ report }: Outcome): string[] {
  return report.checks.filter(({ result }) => result === "fail" || result === "timeout").map(({ id }) => id);
}

/** Returns what programs read from the reports of `kwire test`. */
export async function readTestReport(main: string, subject: Subject): Promise<NonNullable<FaultyRun["testReport"]>> {
  const { code, report, file } = await runWithFile(main, { ...subject, command: "test" }, ["--junit"]);
  const junitNames = file.match(/<test(?:suite|case)(?: (?:class)?name="[^"]*")+/g)!.sort();
  return { code, jsonKeys: [...new Set(keysOf(report, ""))].sort(), junitNames };
}

async function recordRun(main: string, subject: Subject): Promise<FaultyRun> {
  const first = await runWithFile(main, subject, ["--suite", "latest", "--update-baseline", "--baseline"]);
  const pinned = { ...subject, flags: [...subject.flags, "--suite", `${first.report.suite}`] };
  const contents = { "--known-failures": listFailures(first).join("\n"), "--baseline": first.file };
  const files = Object.entries(contents).map(async ([flag, content]) => {
    const { code } = await runWithFile(main, pinned, [flag], content);
    return { flag, content, code };
  });
  return { ...pinned, files: await Promise.all(files), testReport: await readTestReport(main, pinned) };
}

/** Returns the files that a release's command writes for each faulty program, and its exit codes with them. */
export function recordFaultyRuns(main: string): Promise<FaultyRun[]> {
  const subjects: Subject[] = [
    { kind: "broker", source: readText("examples/mock-broker.ts"), flags: ["--allow-changes"] },
    {
      kind: "client",
      source: readText("test/conformance/client/faulty-adapter.ts"),
      flags: ["--only", `${CLIENT_CHECKS}`],
    },
    { kind: "codec", source: FAULTY_CODEC, flags: ["--only", "Heartbeat,LeaveGroup"] },
  ];
  return Promise.all(subjects.map((subject) => recordRun(main, subject)));
}
