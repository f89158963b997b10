import { readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { kwire } from "../cli/run.ts";
import { CONTRADICTIONS, CORRECTIONS, RELEASE_ORDER } from "./changes.ts";
import { differencesOf, resultDifferences } from "./compare.ts";
import { ROOT } from "./library.ts";
import { liveResults } from "./live-results.ts";
import { type Results, readRecording, readReleases, ZONE } from "./release.ts";
import { RELEASED_CORRECTIONS } from "./released-corrections.ts";
import { type Result, resultOf } from "./result.ts";
import { verdictResults } from "./verdict-results.ts";

const MAIN = join(ROOT, "src/cli/main.ts");
const CHANGES = [...CORRECTIONS, ...RELEASED_CORRECTIONS, ...CONTRADICTIONS];
const stored = new Map(readReleases().map(([name]) => [name, readRecording<Results>(`${name}/results`)]));
const today: Results = { lines: {}, live: {} };

beforeAll(async () => {
  vi.stubEnv("TZ", ZONE);
  for (const { lines } of stored.values())
    for (const line of Object.keys(lines)) today.lines[line] ??= await resultOf(kwire, line);
  today.live = { ...(await liveResults(MAIN, kwire)), ...(await verdictResults(MAIN)) };
}, 300_000);
afterAll(() => vi.unstubAllEnvs());

function differencesIn(release: string, part: keyof Results, line: string): string[] {
  return resultDifferences(stored.get(release)![part][line], today[part][line]).map((text) => `${line}: ${text}`);
}

function isLater(since: string, release: string): boolean {
  return RELEASE_ORDER.indexOf(since) > RELEASE_ORDER.indexOf(release);
}

function linesOf(release: string) {
  const parts = ["lines", "live"] as const;
  return parts.flatMap((part) => Object.keys(stored.get(release)![part]).map((line) => ({ part, line })));
}

test("each release has results, and 0.2.0 has more than 100 command lines", () => {
  expect([...stored.keys()].sort()).toEqual(RELEASE_ORDER.slice(0, -1).sort());
  expect(Object.keys(stored.get("0.2.0")!.lines).length).toBeGreaterThan(100);
});

describe.each([...stored.keys()])("the result of release %s", (release) => {
  const patterns = CHANGES.filter(({ since }) => isLater(since, release)).flatMap(({ covers }) => covers);

  test.each(linesOf(release))("stays for $line", ({ part, line }) => {
    const differences = differencesIn(release, part, line);
    expect(differences.filter((text) => !patterns.some((pattern) => pattern.test(text)))).toEqual([]);
  });
});

test("each listed change still explains a difference", () => {
  const differences = [...stored.keys()].flatMap((release) =>
    linesOf(release).flatMap(({ part, line }) => differencesIn(release, part, line)),
  );
  const patterns = CHANGES.flatMap(({ covers }) => covers);
  expect(patterns.filter((pattern) => !differences.some((text) => pattern.test(text)))).toEqual([]);
});

test.each(CORRECTIONS)("a stored example shows the correction $now", ({ since, example }) => {
  const release = RELEASE_ORDER[RELEASE_ORDER.indexOf(since) - 1]!;
  expect(linesOf(release).flatMap(({ part, line }) => differencesIn(release, part, line))).toContain(example);
});

const ON_NPM = RELEASE_ORDER.slice(RELEASE_ORDER.indexOf("0.12.0") + 1);

test.each(CORRECTIONS.filter(({ since }) => ON_NPM.includes(since)))(
  "the changelog has the correction $now",
  ({ now }) => {
    expect(readFileSync(join(ROOT, "CHANGELOG.md"), "utf8")).toContain(now);
  },
);

test.each(Object.entries(stored.get("0.3.0")!.live).filter(([line]) => /^tap --scenario [a-z]/.test(line)))(
  "with @0.3, %s gives the result of 0.3.0",
  async (line, result) => {
    const upgraded = line.replace(/--scenario \S+/g, "$&@0.3");
    const results = await verdictResults(MAIN, [upgraded.replace("tap ", "")]);
    expect(differencesOf(result, results[upgraded])).toEqual([]);
  },
);

test("docs/upgrading.md shows each remedy", () => {
  const page = readFileSync(join(ROOT, "docs/upgrading.md"), "utf8");
  expect(CONTRADICTIONS.filter(({ remedy }) => !page.includes(remedy))).toEqual([]);
});

describe("a flag gives the result of e8d0598", () => {
  const old = Object.entries(stored.get("e8d0598")!.lines) as [string, Result][];

  test.each(old.filter(([line]) => line.includes("--errors")))("with --any-error for %s", async (line, { output }) => {
    const result = await resultOf(kwire, line.replace("--errors", "--any-error"));
    // The response that the tap truncates is a corrected result.
    const corrected = line.includes("tap-faults") ? [...(output as number[]), 50].sort((a, b) => a - b) : output;
    expect(differencesOf(corrected, result.output).filter((text) => !text.includes(".topics:"))).toEqual([]);
  });

  const tables = old.filter(([line]) =>
    /^capture IN\/(?:broker|kafkajs-group)\S+ --(?:ndjson|parquet OUT)$/.test(line),
  );
  test.each(tables)("with --hide-details for %s", async (line, { output }) => {
    const result = await resultOf(kwire, `${line} --hide-details`);
    expect(differencesOf(output, result.output).filter((text) => !/\.(?:topics|hasZone):/.test(text))).toEqual([]);
    expect(JSON.stringify(result)).not.toContain("Decoded");
  });
});

test.each([
  [{ rows: [1, 2] }, { rows: [1] }, [".rows: [1,2] → [1]"]],
  [{ a: 1 }, { a: "1" }, ['.a: 1 → "1"']],
  [{ a: null }, {}, [".a: null → undefined"]],
  [{ message: "VoteRequest" }, { message: "Vote" }, ['.message: "VoteRequest" → "Vote"']],
  [{ request: { reason: "a b" } }, { request: { reason: "a c" } }, ['.request.reason: "a b" → "a c"']],
  [{ latestSuite: 8 }, { latestSuite: 9 }, []],
  [{ latestSuite: 8 }, { latestSuite: 7 }, [".latestSuite: 8 → 7"]],
  [{ summary: "one sentence" }, { summary: "another sentence", newKey: 1 }, []],
])("the comparison of %j with %j finds %j", (old, now, differences) => {
  expect(differencesOf(old, now)).toEqual(differences);
});
