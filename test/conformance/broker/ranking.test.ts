import { expect, test } from "vitest";
import type { CauseClass, CauseFacts } from "../../../src/conformance/broker/causes/cause.ts";
import { rankCauses } from "../../../src/conformance/broker/causes/ranking.ts";
import { IGNORES_SIGTERM } from "../../../src/conformance/broker/results/durability-fault.ts";

const LIBRARIES = ["java", "librdkafka", "kafkajs", "franz-go"];
const REMOVED = { api: "Produce", version: 2 };
const CURRENT = { api: "Produce", version: 3 };
const ONE_CONNECTION = { example: { obstacle: { symptom: { kind: "one-connection" } } } };

function makeCause(title: string, facts: object): CauseFacts {
  const usual = {
    harm: "wrong-data",
    losesData: false,
    example: {},
    applications: [],
    checks: [],
    uses: [],
    blocked: [],
  };
  return { title, ...usual, ...facts } as unknown as CauseFacts;
}

const listCells = (row: string, count: number, result = "fail") =>
  LIBRARIES.slice(0, count).map((library) => ({ id: `uses/${library}/${row}`, result }));
const after = (api: string, ...earlierSteps: object[]) => ({
  checks: [{ api, version: 9, failure: { earlierSteps } }],
});
const breaking = (api: string) => ({ brokenRule: { id: "made-up" }, example: { api } });

test.each<[string, CauseClass, object]>([
  ["a crash", "must-fix", { harm: "crash" }],
  ["a crash in a removed version", "must-fix", { harm: "crash", checks: [REMOVED] }],
  ["open access", "must-fix", { harm: "open-access" }],
  ["lost data", "must-fix", { losesData: true }],
  ["a failed cell", "must-fix", { uses: listCells("topics", 1) }],
  ["a single connection", "must-fix", ONE_CONNECTION],
  ["a failed durability check", "must-fix", { checks: [{ story: { key: "other" } }] }],
  ["an ignored SIGTERM", "difference", { checks: [{ story: { key: IGNORES_SIGTERM } }] }],
  ["an unclear cell", "difference", { uses: listCells("write", 4, "note"), checks: [REMOVED] }],
  ["a broken rule", "must-fix", { ...breaking("Fetch"), checks: [CURRENT] }],
  ["an unreadable response to an invalid request", "difference", { harm: "unreadable", checks: [CURRENT] }],
  ["a cause that only blocks checks", "difference", { blocked: [{}] }],
  ["a removed version", "removed-version", { checks: [REMOVED] }],
  ["a removed and a current version", "difference", { checks: [REMOVED, CURRENT] }],
  ["a negative version", "difference", { checks: [{ api: "Produce", version: -1 }] }],
  ["a check without a version", "difference", { checks: [{ api: "Produce" }] }],
  ["a read after a removed version's write", "removed-version", after("Fetch", CURRENT, REMOVED)],
  ["a read after a current version's write", "difference", after("Fetch", REMOVED, CURRENT)],
  ["a write after a removed version's write", "difference", after("Produce", REMOVED)],
])("%s has the class %s", (title, expected, facts) => {
  expect(rankCauses([makeCause(title, facts)])[0]!.class).toBe(expected);
});

/** The worst comes first. The causes of one line have the same place among the other lines. */
// biome-ignore format: a table
const ORDER: [string, ...object[]][] = [
  ["a failed restart", { harm: "crash", example: { failedRestart: {} } }],
  ["a stop of every client", { uses: listCells("write", 4) }, { uses: listCells("read-in-group", 4) }, { harm: "missing-api", uses: listCells("write", 4) }],
  ["a crash", { harm: "crash" }],
  ["open access or lost data", { harm: "open-access" }, { losesData: true }, { losesData: true, example: { story: { signals: [] } } }],
  ["a single connection", ONE_CONNECTION],
  ["a cell for two applications", { uses: listCells("topics", 1), applications: ["a", "b"] }],
  ["a cell for one application", { uses: listCells("topics", 1), applications: ["a"] }],
  ["a row", { uses: listCells("transaction", 4) }],
  ["three cells", { uses: listCells("idempotent-write", 3) }],
  ["a loss in a restart", { losesData: true, example: { story: { signals: ["SIGKILL"] } } }],
  ["a missing API for a row", { harm: "missing-api", uses: listCells("two-members", 4) }],
  ["a missing API for a cell", { harm: "missing-api", uses: listCells("topics", 1) }],
  ["a loss in a removed version", { losesData: true, checks: [REMOVED] }],
  ["a broken rule for consumers", breaking("Heartbeat")],
  ["a refused admin call", { harm: "refused", ...breaking("DeleteTopics"), blocked: [{}, {}, {}, {}] }],
  ["an unclear cell", { uses: listCells("write", 1, "note") }],
  ["two blocked checks", { blocked: [{}, {}] }],
  ["one blocked check", { blocked: [{}] }],
  ["another difference", {}],
  ["a removed version", { checks: [REMOVED], blocked: [{}, {}, {}] }],
];

test("the worst cause comes first", () => {
  const causes = ORDER.flatMap(([title, ...variants]) => variants.map((facts) => makeCause(title, facts)));
  expect(rankCauses(causes.toReversed()).map(({ title }) => title)).toEqual(causes.map(({ title }) => title));
});

const READERS = listCells("read-in-group", 4);

// biome-ignore format: a table
test.each<[string, string, object, object]>([
  ["two bugs that stop all readers", "a b crash", { uses: READERS.slice(0, 3) }, { uses: READERS.slice(3) }],
  ["a bug and a missing API that stop all readers", "a b crash", { uses: READERS.slice(0, 3) }, { harm: "missing-api", uses: READERS.slice(3) }],
  ["two bugs that leave one reader", "crash a b", { uses: READERS.slice(0, 2) }, { uses: READERS.slice(3) }],
  ["missing APIs that stop all readers", "crash a b", { harm: "missing-api", uses: READERS.slice(0, 3) }, { harm: "missing-api", uses: READERS.slice(3) }],
])("%s have the order %s", (_what, order, first, second) => {
  const causes = [makeCause("b", second), makeCause("crash", { harm: "crash" }), makeCause("a", first)];
  expect(rankCauses(causes).map(({ title }) => title)).toEqual(order.split(" "));
});
