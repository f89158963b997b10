import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { ROWS } from "../../../bench/client-losses/rows.ts";
import { renderReport } from "../../../scripts/lib/client-report.ts";
import { listFolder } from "../../../src/live/folders/index.ts";
import {
  describeReleases,
  describeRemedies,
  getProblemAdvice,
  type KnownProblem,
  listKnownLibraries,
  listWrappers,
} from "../../../src/troubleshoot/known-problems/index.ts";
import { judgeRemedy } from "../../../src/troubleshoot/known-problems/trials.ts";

const PROGRAMS = new URL("../../../examples/losses/", import.meta.url);
const confirmed = listKnownLibraries().flatMap((library) =>
  library.problems.filter(({ realKafka }) => realKafka).map((problem) => ({ library, problem, id: problem.id })),
);
const losses = confirmed.filter(({ problem }) => problem.harm === "lost");

test("real Kafka has confirmed thirteen losses, in six libraries and their wrappers", () => {
  expect([losses.length, new Set(losses.map(({ library }) => library)).size]).toEqual([13, 6]);
});

describe.each(losses)("$id", ({ library, problem }) => {
  test("has conditions, a tried remedy, three releases and a search", () => {
    expect(problem.mainCondition).toMatch(/\.$/);
    expect(problem.fault).toMatch(/\.$/);
    expect(problem.fault!.startsWith("None")).toBe(problem.realKafka!.includes("without a fault"));
    expect(problem.conditions.length).toBeGreaterThan(1);
    expect(problem.remedies.length).toBeGreaterThan(0);
    expect(problem.releases.length).toBeGreaterThanOrEqual(3);
    expect(problem.releases.filter(({ tries, failures }) => failures < 5 && tries < 100)).toEqual([]);
    expect(problem.upstream?.filter(({ match }) => !["cause", "symptom", "related"].includes(match))).toEqual([]);
  });

  test("has a report with its place, its steps and its author", () => {
    const report = renderReport(library, problem, { version: "1.2.3" });
    const steps = problem.program
      ? readFileSync(new URL(problem.program, PROGRAMS), "utf8")
      : problem.commands.join("\n");
    for (const text of [problem.place, steps, "A language model wrote this analysis"]) expect(report).toContain(text);
    expect(report.replace(steps, "")).not.toMatch(/undefined/);
  });

  test("needs no installed kwire after the launch", () => {
    const manifest = { version: "1.2.3", repository: "jo/kwire", homepage: "https://example.org/" };
    const report = renderReport(library, problem, manifest);
    expect(report).not.toMatch(/^kwire |tarball/m);
    expect(report.includes("\nnpx --yes kafka-wire@1.2.3 test client ")).toBe(!problem.program);
  });
});

test("each confirmed problem has a row of the benchmark that runs its library, or a program", () => {
  const rows = ROWS.map(({ library, name, harm }) => `${library} ${name} ${harm === "lost" ? harm : "duplicated"}`);
  const withoutProgram = confirmed.filter(({ problem }) => !problem.program);
  expect(rows).toEqual(
    expect.arrayContaining(
      withoutProgram.map(({ library, problem }) => `${library.name} ${problem.id} ${problem.harm}`),
    ),
  );
  expect(confirmed.flatMap(({ problem }) => problem.program ?? []).sort()).toEqual(listFolder(PROGRAMS).sort());
});

test.each(confirmed.filter(({ problem }) => problem.program))(
  "$id installs the release that was read",
  ({ library, problem }) => {
    const { name, release } = listWrappers(library).find((wrapper) => wrapper.name === problem.wrapper) ?? library;
    const source = readFileSync(new URL(problem.program!, PROGRAMS), "utf8");
    expect(source.split("\n")[0]).toMatch(new RegExp(`${name}\\S* ${release}: `));
    expect(source).toMatch(
      new RegExp(`(?:==|@[v=]?)${release}\\n(?:#|//) {3}(?:python3|node|go run|cp) ${problem.program} `),
    );
  },
);

test.each([
  [{ tries: 8, failures: 5 }, { tries: 8, failures: 0 }, "proven"],
  [{ tries: 100, failures: 4 }, { tries: 100, failures: 0 }, "unproven"],
  [{ tries: 8, failures: 5 }, { tries: 7, failures: 0 }, "unproven"],
  [{ tries: 8, failures: 5 }, { tries: 8, failures: 1 }, "failed"],
])("after %j without a remedy, %j with it is %s", (without, withRemedy, result) => {
  expect(judgeRemedy({ release: "1", ...without }, { release: "1", ...withRemedy })).toBe(result);
});

test("a finding only advises a remedy that is proven", () => {
  for (const { problem } of confirmed) {
    const { remedy } = getProblemAdvice(problem.id as Parameters<typeof getProblemAdvice>[0]);
    expect(remedy, problem.id).toBe(problem.remedies.find(({ result }) => result === "proven")?.text);
  }
});

test("a wrapper's report goes to the wrapper's tracker", () => {
  const { library, problem } = confirmed.find(({ id }) => id === "confluent-kafka-go-close-skips")!;
  expect(renderReport(library, problem, { version: "1.2.3" })).toContain(
    "<https://github.com/confluentinc/confluent-kafka-go/issues>",
  );
});

test("a finding gives a wrapper its own name and remedy", () => {
  const advise = (software: string) => getProblemAdvice("librdkafka-abort-during-retry", software);
  expect(advise("confluent-kafka-go")).toMatchObject({
    library: "confluent-kafka-go",
    remedy: expect.stringContaining("`InitTransactions()`"),
  });
  expect(advise("constructor")).toEqual(getProblemAdvice("librdkafka-abort-during-retry"));
});

test("a remedy's text says how its tries ended", () => {
  const remedy = { id: "", cost: "It's slow.", release: "1.0", without: { tries: 9, failures: 5 } };
  const failed = { ...remedy, text: "Set A.", result: "failed", with: { tries: 9, failures: 2 } };
  const unproven = { ...remedy, text: "Set B.", result: "unproven", with: { tries: 3, failures: 0 } };
  const describeAll = (...remedies: object[]): string[] =>
    describeRemedies({ remedies } as KnownProblem).map((row) => row.join(": "));
  const noHelp =
    "No help: This didn't avoid it: Set A. In 1.0, the problem showed in 2 of 9 tries with this, and in 5 of 9 without it.";
  expect(describeAll()).toEqual(["Remedy: None was tried."]);
  expect(describeAll(failed)).toEqual(["Remedy: None of those that we tried avoided it.", noHelp]);
  expect(describeAll({ ...failed, with: { tries: 17, failures: 11 } })[1]).toMatch(/^Worse: .* Set A\./);
  expect(describeAll(failed, unproven)).toEqual([
    "Remedy: Set B.",
    "Cost: It's slow.",
    expect.stringMatching(/^Tries: .* 0 of 3 tries .* this remedy is unproven\.$/),
    noHelp,
  ]);
});

test("a release in which a problem didn't show isn't called safe", () => {
  const releases = [
    { release: "2.0", tries: 5, failures: 5 },
    { release: "1.0", tries: 100, failures: 0 },
  ];
  expect(describeReleases({ releases } as KnownProblem, losses[0]!.library)).toBe(
    "Seen in 2.0. Not seen in 1.0 (100 tries), which doesn't rule out a race. No other release was tried.",
  );
});
