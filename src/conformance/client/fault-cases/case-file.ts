import { didYouMean } from "../../../core/error/index.ts";
import { parseDuration } from "../../../traffic/analysis/index.ts";
import { parseFault, RELEASES } from "../../cluster/index.ts";
import { CALLS, checkNextCall } from "../calls/parse-call.ts";
import type { RoundSpec } from "../producer-test.ts";
import {
  CASE_LOGS,
  CASE_PARTITIONS,
  completeCase,
  type FaultCase,
  isConsumer,
  listCaseFeatures,
  SETTING_FEATURES,
  WORKLOADS,
  type Workload,
} from "./fault-case.ts";
import { choose, reject } from "./words.ts";

const FIRST_LINE = "kwire-case 1";
const LIMITS = {
  rounds: 30,
  faults: 20,
  calls: 60,
  closeAfter: 8,
  recordsInRound: 20,
  pauseMs: 10_000,
  lineLength: 500,
};
const CONSUMER_SETTINGS = ["log", "close-after", "call"];
const SETTINGS = ["workload", "id", "story", "release", "leaders", "with", "round", ...CONSUMER_SETTINGS];
/** Each of these says by itself what a consumer's application does. */
const APPLICATIONS = ["round", "close-after", "call"];

/** Writes a case's file, without the defaults. */
export function formatCase(faultCase: FaultCase): string {
  const { id, story, workload, release, leaders, features, rounds, faults, log, closeAfter, calls } = faultCase;
  const defaults = completeCase({ workload });
  const lines = [
    FIRST_LINE,
    id && `id ${id}`,
    story && `story ${story}`,
    `workload ${workload}`,
    `release ${release}`,
    `${leaders}` !== `${defaults.leaders}` && `leaders ${leaders.join(" ")}`,
    features.length > 0 && `with ${features.join(" ")}`,
    log !== defaults.log && `log ${log}`,
    closeAfter > 0 && `close-after ${closeAfter}`,
    ...calls.map((call) => `call ${call}`),
    ...(`${rounds}` === `${defaults.rounds}` ? [] : rounds.map((round) => `round ${round}`)),
    ...faults,
  ];
  return `${lines.filter(Boolean).join("\n")}\n`;
}

/** Returns the lines of a case's file that say what happens. */
export function listCaseLines(caseFile: string): string[] {
  return caseFile.slice(caseFile.indexOf("\nworkload ")).trim().split("\n");
}

/**
 * Reads the lines of a case file, which have no comments any more.
 * @throws KwireError `usage` with the wrong line
 */
export function parseCase(lines: readonly string[], path: string): FaultCase {
  const [first, ...entries] = lines.flatMap((text, i) => {
    const [key = "", ...words] = text.split(/\s+/);
    const location = `${path}, line ${i + 1}`;
    if (text.length > LIMITS.lineLength) reject(location, `expected at most ${LIMITS.lineLength} characters`);
    return text ? { text: [key, ...words].join(" "), key, words, location } : [];
  });
  if (first?.text !== FIRST_LINE)
    reject(
      first?.location ?? path,
      `expected "${FIRST_LINE}", got ${first ? JSON.stringify(first.text.slice(0, 40)) : "nothing"}`,
    );
  const workloads = Object.keys(WORKLOADS) as Workload[];
  const named = entries.find(({ key }) => key === "workload");
  if (!named)
    reject(entries[0]?.location ?? path, `expected a line "workload NAME", with one of ${workloads.join(", ")}`);
  const faultCase = completeCase({ workload: choose(named.words.join(" "), workloads, named.location) });
  if (entries.some(({ key }) => key === "round")) faultCase.rounds = [];
  for (const entry of entries) {
    const { text, key, words, location } = entry;
    if (!SETTINGS.includes(key)) faultCase.faults = [...faultCase.faults, checkFault(faultCase, text, location)];
    else if (key === "round" || key === "call" || entries.find((other) => other.key === key) === entry)
      Object.assign(faultCase, readSetting(faultCase, key, words, location));
    else reject(location, `expected "${key}" once, got it twice`);
    for (const list of ["rounds", "faults", "calls"] as const)
      if (faultCase[list].length > LIMITS[list]) reject(location, `expected at most ${LIMITS[list]} ${list}`);
  }
  const [application, ...others] = entries.filter(({ key }) => APPLICATIONS.includes(key));
  const rival = others.find(({ key }) => key !== application!.key);
  if (rival) reject(rival.location, `expected only one of "${application!.key}" and "${rival.key}"`);
  const misfit = faultCase.calls.length > 0 && faultCase.features.find((name) => !SETTING_FEATURES.includes(name));
  const featuresAt = entries.find(({ key }) => key === "with")?.location ?? path;
  if (misfit) reject(featuresAt, `expected no ${misfit} in a case with calls`);
  // At the end of its logs, a consumer might never get so many records.
  if (faultCase.closeAfter > 0 && faultCase.features.includes("latest"))
    reject(featuresAt, "expected no latest in a case with close-after");
  return faultCase;
}

/**
 * Reads the words of a round: `pause=1s a-0 a-1 commit`.
 * @throws KwireError `usage`
 */
export function parseRound(text: string, workload: Workload, location: string = text): RoundSpec {
  const words = text.split(" ");
  const pauseMs = words[0]!.startsWith("pause=")
    ? (parseDuration(words.shift()!.slice("pause=".length)) ?? Infinity)
    : 0;
  if (pauseMs > LIMITS.pauseMs) reject(location, `pause: expected a time of at most ${LIMITS.pauseMs / 1000}s`);
  const ends = workload === "transactions" ? (["commit", "abort"] as const) : (["wait", "continue"] as const);
  const end = ends.find((word) => word === words.at(-1));
  if (end) words.pop();
  const wrongWord = words.find((word) => !CASE_PARTITIONS.includes(word));
  if (wrongWord !== undefined)
    reject(
      location,
      `expected partitions (${CASE_PARTITIONS.join(", ")}) and then ${ends.join(" or ")} for the workload ${workload}, got ${JSON.stringify(wrongWord)}`,
    );
  if (words.length === 0 || words.length > LIMITS.recordsInRound)
    reject(location, `expected 1 to ${LIMITS.recordsInRound} partitions, got ${words.length}`);
  return { records: words.map((to) => ({ to })), pauseMs: Math.round(pauseMs), end: end ?? ends[0] };
}

/** Lists the releases that have a workload's APIs. */
export function listReleases(workload: Workload): string[] {
  return Object.keys(RELEASES).filter(
    (release) => workload !== "consumer" || (RELEASES[release]!.maxVersions?.ConsumerGroupHeartbeat ?? 1) >= 1,
  );
}

function readSetting(
  { workload, rounds, calls }: FaultCase,
  key: string,
  words: string[],
  location: string,
): Partial<FaultCase> {
  const text = words.join(" ");
  if (CONSUMER_SETTINGS.includes(key) && !isConsumer(workload))
    reject(location, `${key} needs the workload classic or consumer`);
  switch (key) {
    case "log":
      return { log: choose(text, Object.keys(CASE_LOGS) as FaultCase["log"][], location) };
    case "close-after":
      if (!/^[1-9]$/.test(text) || Number(text) > LIMITS.closeAfter)
        reject(location, `expected 1 to ${LIMITS.closeAfter} records, got ${JSON.stringify(text)}`);
      return { closeAfter: Number(text) };
    case "call":
      checkNextCall(calls, text, location);
      return { calls: [...calls, text] };
    case "id":
      if (!/^\w[\w.+/-]{0,199}$/.test(text))
        reject(location, "expected an ID of up to 200 letters, digits and . + / -");
      return { id: text };
    case "story":
      return { story: text };
    case "release":
      return { release: choose(text, listReleases(workload), location) };
    case "leaders":
      if (words.length !== CASE_PARTITIONS.length)
        reject(location, `expected a node for each of ${CASE_PARTITIONS.join(", ")}`);
      return { leaders: words.map((word) => Number(choose(word, ["1", "2", "3"], location))) };
    case "with":
      if (words.filter((word) => word.endsWith("-assignor")).length > 1) reject(location, "expected one assignor");
      return { features: words.map((word) => choose(word, listCaseFeatures(workload), location)) };
    case "round":
      parseRound(text, workload, location);
      return { rounds: [...rounds, text] };
    default:
      return {};
  }
}

function checkFault({ workload, faults }: FaultCase, text: string, location: string): string {
  const [firstWord] = text.split(" ");
  if (CALLS.some((call) => call === firstWord)) reject(location, `expected "call" before ${firstWord}`);
  const suggestion = /^(?!then$)[a-z]+$/.test(firstWord!) && !text.includes("=") && didYouMean(firstWord!, SETTINGS);
  if (suggestion) reject(location, `unknown word "${firstWord}"${suggestion}`);
  const { partition, followsPrevious, kind, word, needsWork } = parseFault(text, location);
  if (partition) choose(partition, CASE_PARTITIONS, location);
  if (followsPrevious && faults.length === 0) reject(location, 'expected another fault before "then"');
  if ((kind.needsConsumer || needsWork) && !isConsumer(workload))
    reject(location, `${needsWork ? "working" : word} needs the workload classic or consumer`);
  return text;
}
