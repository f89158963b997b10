import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import type { Verdict } from "../../../src/inspect/recognize/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { findSituation, follows } from "../../../src/troubleshoot/situations/index.ts";
import { CAUSES, SIDE_EFFECTS, VAGUE_LOGS } from "./expected-situations.ts";
import { complaintsIn, readLogs } from "./recorded-logs.ts";

const catalog = defaultCatalog();

/** How many logs of each program lead to their exact cause, to a general situation, or to nothing. */
const COUNTS = [
  { program: "java", exact: 57, general: 4, unknown: 0 },
  { program: "librdkafka", exact: 48, general: 10, unknown: 0 },
  { program: "kafkajs", exact: 44, general: 7, unknown: 0 },
  { program: "kafka-python", exact: 49, general: 9, unknown: 1 },
  { program: "aiokafka", exact: 46, general: 10, unknown: 1 },
  { program: "sarama", exact: 48, general: 4, unknown: 0 },
  { program: "kafka-go", exact: 37, general: 9, unknown: 0 },
  { program: "franz-go", exact: 46, general: 8, unknown: 0 },
  { program: "broker", exact: 56, general: 2, unknown: 0 },
];
const MIN_EXACT = 25;

function nameOf({ situation, certainty, title }: Verdict): string {
  return situation?.id ?? (certainty === "unknown" ? "unknown" : title);
}

/** Whether a situation is the cause, is linked to it, or blames nothing. */
function fitsCause(id: string, causeId: string): boolean {
  const [own, cause] = [findSituation(id), findSituation(causeId)!];
  if (!own) return false;
  return (
    own === cause || follows(own, cause) || follows(cause, own) || own.wraps !== undefined || own.harmless === "yes"
  );
}

describe.each(COUNTS)("$program", ({ program, ...counts }) => {
  const logs = readLogs(program).map((log) => ({ ...log, first: nameOf(explain(catalog, log.text).verdicts[0]!) }));

  test("each log leads to its cause, except for those that don't name it", () => {
    const others = logs.filter(({ failure, first }) => first !== CAUSES[failure]);
    expect(Object.fromEntries(others.map(({ failure, first }) => [failure, first]))).toEqual(VAGUE_LOGS[program]);
  });

  test("the numbers of exact, general and missing results stay the same", () => {
    const exact = logs.filter(({ failure, first }) => first === CAUSES[failure]).length;
    const unknown = logs.filter(({ first }) => first === "unknown").length;
    expect({ exact, general: logs.length - exact - unknown, unknown }).toEqual(counts);
    expect(exact).toBeGreaterThanOrEqual(MIN_EXACT);
  });

  test("no single warning or error leads to something unrelated", () => {
    const unrelated = logs.flatMap(({ failure, text }) =>
      complaintsIn(text)
        .flatMap((entry) => explain(catalog, entry).verdicts)
        // Other kinds are about bytes that an entry quotes.
        .filter(({ kind }) => kind === "log-line" || kind === "number")
        .map(nameOf)
        .filter((id) => !fitsCause(id, CAUSES[failure]!))
        .map((id) => `${failure}: ${id}`),
    );
    const listed = Object.entries(SIDE_EFFECTS[program] ?? {}).map(([failure, id]) => `${failure}: ${id}`);
    expect(new Set(unrelated)).toEqual(new Set(listed));
  });
});

test("the table of causes has exactly the recorded failures", () => {
  const recorded = COUNTS.flatMap(({ program }) => readLogs(program)).map(({ failure }) => failure);
  expect(new Set(recorded)).toEqual(new Set(Object.keys(CAUSES)));
});

test.each([
  ["getaddrinfo ENOTFOUND broker-1 (kafkajs)", "name-unresolved"],
  ["DNS lookup failed for kafka-bootstrap-0.example.test:9092", "name-unresolved"],
  ["Connection to node 2 (broker-2/192.0.2.2:9092) could not be established.", "advertised-address"],
])("a host name that ends in a number isn't a node ID: %s", (text, id) => {
  expect(nameOf(explain(catalog, text).verdicts[0]!)).toBe(id);
});
