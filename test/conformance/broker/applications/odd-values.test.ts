// The recorded outcomes are made up here. `topic-settings.test.ts` has two real ones.
import { beforeEach, expect, test, vi } from "vitest";
import { OddValues } from "../../../../src/conformance/broker/imitation/odd-values.ts";
import type { UseCall } from "../../../../src/conformance/broker/imitation/problem.ts";
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import { edit, editPartitions, set } from "./faults.ts";
import { listProblems, playRow } from "./play-row.ts";

const lookups = vi.hoisted(() => ({ findLibraryOutcome: vi.fn(), isSentByKafka: vi.fn() }));
vi.mock("../../../../src/core/library-outcomes/library-outcomes.ts", () => lookups);
beforeEach(() => void vi.resetAllMocks());

const CALL = { api: "Metadata", version: 9 } as UseCall;
const STOPS = "which stops the library";

function collect(...bodies: Body[]): OddValues {
  const values = new OddValues("java", "write");
  for (const body of bodies) values.add(CALL, body);
  return values;
}

// biome-ignore format: a table
test.each<[string | undefined, Body[], string | undefined]>([
  ["stops", [{ a: null }], `stops: a null \`a\`, ${STOPS}`],
  ["stops", [{ a: "" }], `stops: an empty \`a\`, ${STOPS}`],
  ["stops", [{ a: [] }], `stops: an empty \`a\`, ${STOPS}`],
  ["stops", [{ a: new Uint8Array() }], `stops: an empty \`a\`, ${STOPS}`],
  ["stops", [{ a: [{ b: -1n }] }], `stops: a negative \`b\`, ${STOPS}`],
  ["stops", [{ a: [-1, -2] }], `stops: a negative \`a\`, ${STOPS}`],
  ["stops", [{ a: 0, b: false, c: new Uint8Array(1), unknownTaggedFields: [] }], undefined],
  ["stops", [{ a: null }, { a: "b" }], "unclear: a null `a`, unlike Kafka"],
  ["stops", [{ a: [{ b: 1 }] }, { a: [] }], "unclear: an empty `a`, unlike Kafka"],
  ["stopsAtOne", [{ a: "b" }, { a: null }], `stops: a null \`a\`, ${STOPS}`],
  ["wrongResult", [{ a: -1 }], "stops: a negative `a`, which gives the library a wrong result"],
  ["wrongResult", [{ a: [-1, 1] }], undefined],
  ["finishes", [{ a: null }], undefined],
  [undefined, [{ a: null }], "unclear: a null `a`, unlike Kafka"],
])("with the outcome %s, the responses %o give: %s", (outcome, bodies, expected) => {
  lookups.findLibraryOutcome.mockReturnValue(outcome);
  const values = collect(...bodies);
  const problem = values.findStop() ?? values.findDoubt();
  expect(problem?.message.replace("Metadata v9 returns", `${problem.cell}:`)).toBe(expected);
});

test("a value that Kafka sends too is no problem", () => {
  lookups.findLibraryOutcome.mockReturnValue("stopsAtOne");
  lookups.isSentByKafka.mockReturnValue(true);
  const values = collect({ a: null });
  expect([values.findStop(), values.findDoubt()]).toEqual([undefined, undefined]);
});

test("the first response with the value gets the blame, in its own step", () => {
  lookups.findLibraryOutcome.mockReturnValue("stops");
  const values = collect();
  values.step = "list-groups";
  values.add(CALL, { a: [{ b: null }] });
  values.step = "describe-group";
  values.add({ ...CALL, version: 1 }, { a: [{ b: null }] });
  expect(values.findStop()!.details).toEqual({ ...CALL, step: "list-groups", symptom: { kind: "value", field: "b" } });
  expect(lookups.findLibraryOutcome.mock.calls).toEqual([["Metadata.a.b", "null", "java", "write"]]);
});

/** Records that an odd value in this field stops Java, and that franz-go wasn't tried. */
function record(field: string, recordedUse: string): void {
  lookups.isSentByKafka.mockImplementation((path) => path !== field);
  const outcomes: Body = { java: "stops", librdkafka: "finishes", kafkajs: "finishes" };
  lookups.findLibraryOutcome.mockImplementation((_path, _oddity, library, use) =>
    use === recordedUse ? outcomes[library] : undefined,
  );
}

const emptyId = edit("Metadata", set({ clusterId: "" }));
const EMPTY_ID = "Metadata returns an empty `clusterId`";

test.each(["read-in-group", "two-members"])("the outcomes of read-in-group decide the cells of %s", async (row) => {
  record("Metadata.clusterId", "read-in-group");
  expect((await playRow(row, emptyId, { hasOutcomes: true })).problems).toEqual([
    ...listProblems("java", `${EMPTY_ID}, ${STOPS}`),
    ...listProblems("franz-go", `${EMPTY_ID}, unlike Kafka`, "note"),
  ]);
});

test("a recorded stop hides a later stop, but a doubt doesn't", async () => {
  record("Metadata.clusterId", "read-in-group");
  const faults = [emptyId, editPartitions("OffsetCommit", set({ errorCode: -1 }))];
  expect((await playRow("read-in-group", faults, { hasOutcomes: true })).problems).toEqual([
    ...listProblems("java", `${EMPTY_ID}, ${STOPS}`),
    ...listProblems("librdkafka kafkajs franz-go", "OffsetCommit returns UNKNOWN_SERVER_ERROR"),
  ]);
});

test("if the script stops at the same API, its reason stays", async () => {
  record("DescribeGroups.groups", "group-offsets");
  const { problems } = await playRow("group-offsets", edit("DescribeGroups", set({ groups: [] })), {
    hasOutcomes: true,
  });
  expect(problems[0]).toBe("java, fail, DescribeGroups: DescribeGroups lacks the group");
});
