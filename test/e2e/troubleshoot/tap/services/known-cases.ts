// Programs whose harm is known beforehand. Each prints a line `truth:` and exits with 0, so only the tap judges.
import type { TapRun } from "../verdict/run-tap.ts";
import type { Program } from "./builds.ts";

export interface KnownCase {
  /** Without one, the tap runs `true`. */
  program?: Program;
  flags: string[];
  /** Matches the text after `truth:` if the run went as planned. */
  truth: RegExp;
  /** The right verdicts. A case has harm if `failed` is one of them. */
  verdicts: TapRun["report"]["verdict"][];
  basis?: TapRun["report"]["basis"];
  /** See known-trial.ts. Nothing else may use the cluster during `leader-crash`. */
  setUp?: "leader-crash" | "sasl" | "sasl-with-config";
}

const LEADER_CHANGE = ["--scenario", "leader-change"];
const LOST_RESPONSES = ["--scenario", "lost-responses"];
const FAILED_COMMIT = ["--fault", "OffsetCommit error=REBALANCE_IN_PROGRESS skip=1 times=1"];
const REBALANCE = ["--fault", "Heartbeat error=REBALANCE_IN_PROGRESS skip=6 times=1"];
const LATE_ABORT = ["--fault", "EndTxn delay=2s skip=1 times=1"];
/** service.py writes its own input, and reads its own output. */
const EACH = ["--expect", "each *-in -> *-out", "--expect", "count *-in = 120", "--trust", "*-out"];
/** These programs read their own topic. */
const counted = (count: number): string[] => ["--expect", `count case-* = ${count}`, "--trust", "case-*"];
/** The log can't be counted. */
const TRUSTED = ["--trust", "*"];

const TWICE = /^0 missing, [1-9]\d* twice$/;
const MISSING = /^[1-9]\d* missing, 0 twice$/;

const service = (mode: string): Program => ({ file: "known/service.py", args: [mode] });
const harmless = (mode: string): Program => ({ file: "known/harmless.py", args: [mode] });
const lateAbort = (version: string): Program => ({ file: "known/LateAbort.java", version });

function passes(program: Program, flags: string[], truth: RegExp): KnownCase {
  return { program, flags, truth, verdicts: ["passed"] };
}

function fails(program: Program, flags: string[], truth: RegExp): KnownCase {
  return { program, flags, truth, verdicts: ["failed"] };
}

/** A run of shop.py or wrapped.py. Its mode says whether it loses records, so it prints no truth. */
function shop(
  mode: string,
  scenarios: string[],
  expectation: string,
  verdicts: KnownCase["verdicts"],
  file = "shop.py",
): KnownCase {
  const flags = [
    ...scenarios.flatMap((name) => ["--scenario", name]),
    "--expect",
    expectation,
    ...["--expect", "count shop-in-* = 40"],
    "--allow",
    "duplicates",
  ];
  return { program: { file: `known/${file}`, args: [mode] }, flags, truth: /^$/, verdicts };
}

const [BEFORE_COMMIT, AFTER_COMMIT] = ["crash-before-commit", "crash-after-commit"];
const CRASHES = [BEFORE_COMMIT, AFTER_COMMIT];
const BY_KEY = "each shop-in-* -> shop-out-* by key";
const THREE_BY_KEY = "each shop-in-* -> 3 shop-out-* by key";
const NO_PASS: KnownCase["verdicts"] = ["failed", "unknown"];
const logIn = (flags: string[]): KnownCase =>
  passes({ file: "known/login.py" }, [...LOST_RESPONSES, ...flags], /^30 confirmed, 30 in the log$/);

export const KNOWN_CASES = {
  "no-traffic": { flags: [], truth: /^$/, verdicts: ["unknown"] },
  safe: passes(service("safe"), [...LOST_RESPONSES, ...EACH], /^0 missing, 0 twice$/),
  unsafe: fails(service("unsafe"), LOST_RESPONSES, TWICE),
  "unsafe-by-client": fails(
    service("unsafe"),
    ["--fault", "Produce client-id=service disconnect after times=3"],
    TWICE,
  ),
  crash: fails(service("crash"), LEADER_CHANGE, TWICE),
  restart: fails(service("restart"), FAILED_COMMIT, TWICE),
  "event-id": { ...fails(service("event-id"), FAILED_COMMIT, TWICE), verdicts: ["failed", "unknown"] },
  "no-commit": fails(service("no-commit"), REBALANCE, TWICE),
  stop: fails(service("stop"), [...FAILED_COMMIT, ...EACH], MISSING),
  poison: fails(service("poison"), [...LEADER_CHANGE, ...EACH], /^60 missing/),
  "commit-first": fails(service("commit-first"), [...LEADER_CHANGE, ...EACH], MISSING),
  swallow: fails(service("swallow"), ["--fault", "down since=+4s for=8s", ...EACH], MISSING),
  marker: passes(
    { file: "known/marker.py" },
    [...LEADER_CHANGE, "--expect", "count case-* = 102"],
    /^102 sent, 102 in the log$/,
  ),
  "huge-record": passes(harmless("huge"), [...LEADER_CHANGE, ...counted(61)], /^61 confirmed, 61 in the log$/),
  "partial-read": passes(
    harmless("part"),
    [...LEADER_CHANGE, "--scenario", "moved-coordinator", ...counted(60)],
    /^60 confirmed, 20 read$/,
  ),
  "compacted-topic": passes(
    harmless("compacted"),
    [...LOST_RESPONSES, ...TRUSTED],
    /^60 confirmed, [1-9]\d* compacted$/,
  ),
  "rewritten-batches": passes(
    harmless("rewritten"),
    [...LOST_RESPONSES, ...counted(60)],
    /^60 confirmed, 60 in the log$/,
  ),
  "deleted-topic": passes(harmless("deleted"), [...LOST_RESPONSES, ...TRUSTED], /^60 confirmed, 60 deleted$/),
  "sasl-with-config": { ...logIn(["--expect", "count * = 30"]), setUp: "sasl-with-config", basis: "log" },
  "sasl-without-config": { ...logIn(TRUSTED), setUp: "sasl", basis: "wire" },
  "reused-sequence": fails(
    { file: "known/reused-sequence.cjs", version: "1.15.0" },
    [],
    /^6 confirmed, [1-5] in the log$/,
  ),
  "late-abort-3.8.0": fails(lateAbort("3.8.0"), LATE_ABORT, /the log has \[0, 1, 2, 7, 8, 9, 10, 11\]$/),
  "late-abort-4.4.0": passes(
    lateAbort("4.4.0"),
    [...LATE_ABORT, ...counted(9)],
    /the log has \[0, 1, 2, 6, 7, 8, 9, 10, 11\]$/,
  ),
  "copy-ok": shop("copy-ok", [BEFORE_COMMIT], BY_KEY, ["passed"]),
  "copy-lost": shop("copy-lost", [AFTER_COMMIT], BY_KEY, ["failed"]),
  "copy-wrapped": shop("copy-lost", [AFTER_COMMIT], BY_KEY, ["failed"], "wrapped.py"),
  "copy-thrice": shop("copy-thrice", ["leader-change"], BY_KEY, NO_PASS),
  "fan-out-counted": shop("lines-ok", [BEFORE_COMMIT], "count shop-out-* = 120", ["passed"]),
  "fan-out-unstated": shop("lines-lost", [AFTER_COMMIT], BY_KEY, NO_PASS),
  "fan-out-ok": shop("lines-ok", CRASHES, THREE_BY_KEY, ["passed"]),
  "fan-out-lost": shop("lines-lost", CRASHES, THREE_BY_KEY, ["failed"]),
  "filter-counted": shop("filter-lost", CRASHES, "count shop-out-* >= 30", NO_PASS),
  "filter-ok": shop("filter-ok", CRASHES, "keys shop-out-* = 30", ["passed"]),
  "filter-lost": shop("filter-lost", CRASHES, "keys shop-out-* = 30", ["failed"]),
  merge: passes(
    { file: "known/merge.py" },
    [
      "--scenario",
      BEFORE_COMMIT,
      "--expect",
      "each merge-in-* -> merge-out-* by key",
      "--expect",
      "count merge-in-* = 40",
    ],
    /^$/,
  ),
  quit: { ...fails({ file: "known/billing.py", args: ["quit"] }, REBALANCE, /^[1-8]?\d bills/), verdicts: NO_PASS },
  "acks-one": {
    ...fails({ file: "known/acks_one.py" }, [], /^300 confirmed, 2\d\d in the log$/),
    setUp: "leader-crash",
  },
} satisfies Record<string, KnownCase>;

export type KnownName = keyof typeof KNOWN_CASES;
