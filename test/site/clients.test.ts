import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { describeAbsence } from "../../site/src/clients/absence-text.ts";
import { listDiagramSteps, listOmittedNodes } from "../../site/src/clients/diagram.ts";
import { listProblemSections } from "../../site/src/clients/problems.ts";
import { listClientPages } from "../../site/src/clients/published.ts";
import {
  type ClientResults,
  type Confirmation,
  type Confirmations,
  type Harm,
  listUnconfirmed,
  type TestedCheck,
} from "../../site/src/clients/results.ts";
import phrases from "../../site/src/clients/rule-phrases.json" with { type: "json" };
import {
  describeLosses,
  groupOverviewRows,
  listOverviewRows,
  type SummaryRow,
  summarize,
} from "../../site/src/clients/summary.ts";
import { judgeCell, listOutcomes, listTestedRules } from "../../site/src/clients/table.ts";
import { CLIENT_CHECKS } from "../../src/conformance/client/index.ts";

const readData = (name: string): string =>
  readFileSync(new URL(`../../catalog/clients/${name}.json`, import.meta.url), "utf8");
const published: ClientResults = JSON.parse(readData("results"));
const confirmations: Confirmations = JSON.parse(readData("confirmations"));

function makeCheck(id: string, ruleId: string, outcome: TestedCheck["results"][string]): TestedCheck {
  return { id, ruleId, story: "", latent: false, results: { lib: outcome } };
}

test("each published failure and timeout has a cause in its library's source", () => {
  expect(listUnconfirmed(published, confirmations)).toEqual([]);
});

test("each published check exists, and has a result for each library", () => {
  const names = published.libraries.map(({ name }) => name).sort();
  expect(CLIENT_CHECKS.map(({ id }) => id)).toEqual(expect.arrayContaining(published.checks.map(({ id }) => id)));
  for (const { id, results } of published.checks) expect(Object.keys(results).sort(), id).toEqual(names);
});

test("the published data has no local path", () => {
  expect(readData("results") + readData("confirmations")).not.toMatch(/\/(?:tmp|home|root|Users|\.cache)\//);
});

test("a cause only confirms its own checks, in the version that was read", () => {
  const results: ClientResults = {
    libraries: [{ name: "lib", version: "2", date: "", setup: [], adapter: "" }],
    checks: (["fail", "timeout", "note"] as const).map((result) => makeCheck(result, "r", { result, reason: "" })),
  };
  const causes = [{ title: "", place: "a.go:1", cause: "", checks: ["fail"] }];
  expect(listUnconfirmed(results, { "lib 2": causes })).toEqual(["lib 2: timeout"]);
  expect(listUnconfirmed(results, { "lib 1": causes })).toEqual(["lib 2: fail", "lib 2: timeout"]);
});

test("a failure counts for the rule that it names, and is no pass for its check's rule", () => {
  const failed = makeCheck("b", "tested", { result: "fail", reason: "", ruleId: "broken" });
  const checks = [makeCheck("a", "broken", "pass"), failed];
  expect(judgeCell(checks, "lib", "broken")).toEqual({ result: "fail", checkId: "b" });
  expect(judgeCell(checks, "lib", "tested")).toEqual({ result: "open" });
  expect([...listTestedRules([failed])]).toEqual(["tested", "broken"]);
});

function makeFailure(id: string, harm: Harm, latent = false): TestedCheck {
  return { ...makeCheck(id, "rule", { result: "fail", reason: "", harm }), latent };
}

test("a case that no Kafka produces has its own mark, and hides no other failure", () => {
  const latent = makeFailure("a", "lost", true);
  expect(judgeCell([latent], "lib", "rule")).toEqual({ result: "latent", checkId: "a" });
  expect(judgeCell([latent, makeFailure("b", "other")], "lib", "rule")).toEqual({ result: "fail", checkId: "b" });
});

test("each row of the table has a phrase", () => {
  const ruleIds = Object.keys(phrases);
  expect(ruleIds.sort()).toEqual([...listTestedRules(published.checks)].sort());
});

test("a cause is listed under its worst harm on today's Kafka, and its other cases come last", () => {
  const checks = [
    makeFailure("future-loss", "lost", true),
    makeFailure("stall", "stalled"),
    makeFailure("early-start", "other"),
    makeFailure("stop", "stopped"),
    makeFailure("loss", "lost"),
  ];
  const sections = listProblemSections(checks, "lib", [
    { title: "A", place: "", cause: "", checks: ["future-loss", "stall"] },
    { title: "B", place: "", cause: "", checks: ["early-start"], harm: "duplicated" },
    { title: "C", place: "", cause: "", checks: ["stop", "loss"] },
  ]);
  const listed = sections.flatMap((section) =>
    section.problems.map(({ failures }) => `${section.id}: ${failures.map(({ id }) => id)}`),
  );
  expect(listed).toEqual(["lost: loss,stop", "duplicated: early-start", "stalled: stall", "latent: future-loss"]);
});

test("a cause's first check is its example, even if a rare race comes earlier in the list", () => {
  const checks = [makeFailure("race", "lost"), makeFailure("reliable", "lost")];
  const [lost] = listProblemSections(checks, "lib", [
    { title: "A", place: "", cause: "", checks: ["reliable", "race"] },
  ]);
  expect(lost!.problems.map(({ id }) => id)).toEqual(["reliable"]);
});

function summarizeChecks(checks: TestedCheck[], causes: Confirmation[] = []): SummaryRow[] {
  return summarize(checks, "lib", listProblemSections(checks, "lib", causes));
}

test("each harm begins with the libraries that have it, without ranking them", () => {
  const lacks = { a: [], b: ["transactions"], c: [], d: ["idempotence", "transactions"] };
  const rows = Object.entries(lacks).flatMap(([library, features]) => {
    const checks = features.map((feature) =>
      makeCheck(feature, "rule", { result: "absent", reason: "", lackedFeature: feature }),
    );
    return listOverviewRows(summarizeChecks(checks)).map((findings) => ({ library, findings }));
  });
  const orders = groupOverviewRows(rows).map((group) => group.map(({ library }) => library).join(""));
  expect(orders).toEqual(["abcd", "bdac", "abcd", "abcd"]);
});

function describeOverview(rows: SummaryRow[]): string[][] {
  return listOverviewRows(rows).map(({ problems, lacked }) => [
    ...lacked.map(({ lack }) => lack),
    ...problems.map(({ title, isRepeated }) => `${title}: ${isRepeated ? "real" : "simulated"}`),
  ]);
}

test.each([
  ["idempotence", [[], ["no idempotent producer"], [], []]],
  ["transactions", [[], ["no transactions"], [], []]],
  ["read-committed", [[], [], [], ["no `read_committed`"]]],
  ["zstd", [[], [], [], []]],
])("a summary only says that nothing was found where a lack of %s hides no harm", (feature, lines) => {
  const check = makeCheck("a", "rule", { result: "absent", reason: "", lackedFeature: feature });
  expect(describeOverview(summarizeChecks([check]))).toEqual(lines);
});

// The summary blames the library, so read its source before you add a line: the lack may be the adapter's.
test("a published summary only names protections that the library itself lacks", () => {
  const lacks = listClientPages().flatMap(({ library, summary }) =>
    summary.flatMap(({ lacked }) => lacked.map(({ feature }) => `${library.name}: ${feature}`)),
  );
  expect(lacks).toEqual(["kafka-go: idempotence"]);
});

test("a summary counts a cause for each of its harms, and only as repeated if real Kafka can show it", () => {
  const checks = [
    makeFailure("loss", "lost"),
    makeFailure("duplicate", "duplicated"),
    makeFailure("future-stall", "stalled", true),
    makeFailure("other-loss", "lost"),
    makeFailure("stop", "stopped"),
  ];
  const rows = summarizeChecks(checks, [
    { title: "A", place: "", cause: "", checks: ["loss", "duplicate", "future-stall"], id: "a" },
    { title: "B", place: "", cause: "", checks: ["other-loss"] },
    { title: "C", place: "", cause: "", checks: ["stop"], releases: "Only Kafka 3." },
  ]);
  expect(describeOverview(rows)).toEqual([["A: real", "B: simulated"], ["A: real"], [], ["C: simulated"]]);
  expect(rows.at(-1)).toMatchObject({ id: "latent", problems: [{ isRepeated: false }] });
  const unrepeated = summarizeChecks([checks[0]!], [{ title: "A", place: "", cause: "", checks: ["loss"] }]);
  expect(describeLosses([rows, unrepeated, summarizeChecks([])])).toContain(
    "Some losses below only happened on a simulated cluster.",
  );
});

test("each published loss also happened on real Kafka", () => {
  expect(describeLosses(listClientPages().map(({ summary }) => summary))).toBe(
    "Look up the known problems of your library, and what triggers them. Each loss below happened on real Kafka.",
  );
});

test("each loss in a library's summary has its fault", () => {
  for (const { summary, known } of listClientPages()) {
    const faults = known.problems.filter(({ harm }) => harm === "lost").map(({ fault }) => fault!);
    expect(summary.find(({ id }) => id === "lost")!.problems.map(({ fault }) => fault)).toEqual(faults);
  }
});

test("the Java client's page has its full name, at its adapter's address", () => {
  expect(listClientPages()[0]).toMatchObject({ title: "Apache Kafka Java client 4.4.0", path: "clients/java/" });
});

test.each(listClientPages())("the page of $title has each failure and headline once", ({ library, sections }) => {
  const problems = sections.flatMap((section) => section.problems);
  expect(new Set(problems.map(({ title }) => title)).size).toBe(problems.length);
  const failedIds = listOutcomes(published.checks, library.name, "fail", "timeout").map(({ id }) => id);
  expect(problems.flatMap(({ failures }) => failures.map(({ id }) => id)).sort()).toEqual(failedIds.sort());
});

test.each(listClientPages())(
  "the command has the problems of the page of $title, with their harms",
  ({ known, sections }) => {
    const onPage = sections
      .filter(({ id }) => id !== "latent")
      .flatMap(({ id: harm, problems }) =>
        problems.flatMap(({ id, causes }) => causes.map(({ title }) => `${harm} #${id} ${title}`)),
      );
    const printed = known.problems.map(({ harm, page, title }) => `${harm} ${page.slice(page.indexOf("#"))} ${title}`);
    expect(printed.sort()).toEqual(onPage.sort());
  },
);

test("each check that didn't test a library says why in plain words", () => {
  const absences = published.libraries.flatMap(({ name }) => listOutcomes(published.checks, name, "absent", "skipped"));
  const text = absences.map(describeAbsence).join("\n");
  expect(text).toContain("only classic groups were tested");
  expect(text).not.toMatch(/adapter lacks|never hit/);
  expect(() => describeAbsence({ reason: "", lackedFeature: "x", story: "" })).toThrow("no phrase for the feature x");
});

test("a diagram names the nodes of its story that it leaves out", () => {
  expect(listOmittedNodes("Node 1 replaces node 2.", ["Produce v7 to node 2: a-1 1 record"])).toEqual(["node 1"]);
});

test("a diagram counts repeated steps, and draws no request for a closed connection", () => {
  const retry = ["Produce v9 to node 1: [the node is slow]", "Produce v9 to node 1: a-0 1 record → REQUEST_TIMED_OUT"];
  expect(listDiagramSteps([...retry, ...retry, "…", "Produce v9 to node 1 → the connection closes"])).toEqual([
    { kind: "event", text: "Fault: the node is slow" },
    { kind: "out", text: "Produce v9 to node 1: a-0 1 record" },
    { kind: "in", text: "REQUEST_TIMED_OUT (2 times)" },
    { kind: "event", text: "More requests" },
    { kind: "event", text: "Produce v9 to node 1: the connection closes" },
  ]);
});
