import { expect, test } from "vitest";
import { PartitionModel } from "../../../src/conformance/client/calls/partition-model.ts";
import { CLIENT_CHECKS } from "../../../src/conformance/client/cases/all.ts";
import { listClientCauses } from "../../../src/conformance/client/causes.ts";
import { CheckState } from "../../../src/conformance/client/check-state.ts";
import { JUDGED_PROPERTIES } from "../../../src/conformance/client/properties.ts";
import { listChanges } from "../../../src/conformance/client/record-content.ts";
import { getRule } from "../../../src/core/rules/index.ts";
import { checkModel } from "../../cli/conformance/with-model.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { confirmAll, connect, deliver, print, runHistory, type Step, write } from "./made-up-client.ts";

const { file } = temporaryFiles();
const SOME_CHECKS =
  "records/plain records/null-and-empty records/headers records/binary records/timestamps-far-apart records/gzip " +
  "*/gaps */node-zero */offset-above-double routing/leader-moves fetch/leader-moves";

/** Returns a line for each cause, with its key and the last words of its checks. */
async function listCauses(flags: string, quirks: string): Promise<string[]> {
  const { stdout, stderr } = await checkModel(`${flags} --json -- model ${quirks}`);
  const { causes, error }: { causes: { key: string; checks: string[] }[]; error: unknown } = JSON.parse(stdout);
  expect(error, stderr).toBeNull();
  return causes.map(({ key, checks }) => `${key}: ${checks.map((id) => id.split("/").at(-1)).join(" ")}`);
}

// biome-ignore format: a table
test.each([
  ["early-timestamps", "record-timestamp/timestamp: timestamps-far-apart", undefined],
  ["some-early-timestamps", "record-timestamp/timestamp: plain", undefined],
  ["drops-headers", "record-headers/headers: binary headers", undefined],
  ["adds-header", "record-headers/headers: binary headers", undefined],
  ["null-as-empty", "tombstone/nulls: null-and-empty", undefined],
  ["longer-keys", "opaque-bytes/key: plain null-and-empty binary", undefined],
  ["longer-values", "opaque-bytes/value: plain null-and-empty binary gzip", undefined],
  ["high-offsets", "record-offset/confirmed-offset: plain", "offset-gaps/delivered-offset: gaps"],
])("%s only fails the checks of its property, and is named once", async (quirk, ofProducer, ofConsumer) => {
  const patterns = SOME_CHECKS.split(" ").map((name) => `*/${name}`);
  expect(await listCauses(`--only ${patterns}`, quirk)).toEqual([
    `producer/other/${ofProducer}`,
    `consumer/other/${ofConsumer ?? ofProducer}`,
  ]);
});

test("flaws hide no lost record, which comes first", async () => {
  const flags = "--only producer/records/plain,producer/records/null-and-empty,producer/routing/leader-moves";
  expect(await listCauses(flags, "early-timestamps high-offsets null-as-empty confirms-errors")).toEqual([
    "producer/lost/confirm-only-stored: leader-moves",
    "producer/other/record-timestamp/timestamp: plain",
    "producer/other/record-offset/confirmed-offset: plain",
    "producer/other/tombstone/nulls: null-and-empty",
  ]);
});

test("a flaw whose own checks are in --skip fails the chosen one", async () => {
  const flags = "--only producer/routing/node-zero,producer/records --skip producer/records";
  expect(await listCauses(flags, "early-timestamps")).toEqual(["producer/other/record-timestamp/timestamp: node-zero"]);
});

const ROUTING = "--only producer/routing/node-zero,producer/routing/topic-recreated";
const BASELINE_HEADER = "kwire-baseline 1 client\n";

test("a flaw whose own check isn't chosen fails the chosen ones, and no record counts as lost", async () => {
  expect(await listCauses(ROUTING, "garbage")).toEqual([
    "producer/other/opaque-bytes/value: node-zero topic-recreated",
    "producer/other/opaque-bytes/key: node-zero topic-recreated",
    "producer/other/record-timestamp/timestamp: node-zero topic-recreated",
  ]);
});

test.each([
  ["--known-failures", "producer/routing/node-zero", 3, 3],
  ["--known-failures", "producer/routing", 0, 3],
  ["--known-failures", "producer/records", 3, 3],
  ["--known-failures", "producer/records\nproducer/routing", 0, 0],
  ["--baseline", `${BASELINE_HEADER}producer/routing/node-zero\n`, 3, 3],
  ["--baseline", `${BASELINE_HEADER}producer/records/plain\n`, 0, 3],
  ["--baseline", `${BASELINE_HEADER}producer/records/plain\nproducer/routing/node-zero\n`, 3, 3],
])("wrong values with %s %j exit with %i, and with %i if their check is chosen", async (flag, text, ...codes) => {
  const rest = `${flag} ${file(text)} -- model longer-values`;
  const runs = [await checkModel(`${ROUTING} ${rest}`), await checkModel(`${ROUTING},producer/records/plain ${rest}`)];
  expect(runs.map(({ code }) => code)).toEqual(codes);
});

test("a flawed client passes with the baseline that it has updated", async () => {
  const flags = `${ROUTING},producer/records --baseline ${file(`${BASELINE_HEADER}producer/records/plain\n`)}`;
  for (const words of [`${flags} --update-baseline`, flags])
    expect(await checkModel(`${words} -- model early-timestamps`)).toMatchObject({ code: 0 });
});

test("kwire warns of a baseline that a flaw leaves empty", async () => {
  const flags = `--only producer/routing/node-zero --baseline ${file(BASELINE_HEADER)}`;
  const readWarnings = async (words: string) => (await checkModel(`${flags} ${words}`)).stderr;
  expect(await readWarnings("--update-baseline -- model early-timestamps")).toMatch(
    /has no checks.*lacks 1 check only/s,
  );
  expect(await readWarnings("-- model")).toContain("has no checks");
  expect(await readWarnings("--update-baseline -- model")).not.toContain("warning");
});

test("a flaw fails a case file, although kwire has a check for it", async () => {
  const flags = `--case ${file("kwire-case 1\nworkload plain")} --known-failures ${file("producer/records")}`;
  expect(await checkModel(`${flags} -- model longer-values`)).toMatchObject({ code: 3 });
});

test("a baseline excuses the notes and skips that have an excused flaw", async () => {
  const flags = `--only producer --baseline ${file(BASELINE_HEADER)} --fail-on-notes`;
  expect(await checkModel(`${flags} -- model early-timestamps`)).toMatchObject({ code: 0 });
});

test("wrong timestamps don't make wrong offsets look like lost records", async () => {
  expect((await listCauses("--only consumer/records/plain", "high-offsets early-timestamps")).join()).not.toMatch(
    /lost|opaque/,
  );
});

test("the value of an earlier record is a wrong value, not a duplicate", async () => {
  const value = Buffer.from("v0").toString("hex");
  const result = await runHistory("consumer/records/plain", [connect, deliver([0]), deliver([1], { value })]);
  expect(result.reason).toBe('Offset 1 of partition `a-0` was delivered with the value "v0" instead of "v1".');
});

test.each(["", " early-timestamps"])("a timestamp that is wrong after an error fails that check%s", async (more) => {
  const { stdout } = await checkModel(`--only producer/routing/leader-moves --json -- model late-after-error${more}`);
  expect(JSON.parse(stdout).causes).toMatchObject([
    {
      key: "producer/other/record-timestamp/timestamp/sometimes",
      title: "The producer changes the timestamps of records in some situations.",
      reason: expect.stringMatching(/^Record 2 .* 170000000050\d instead/),
    },
  ]);
});

test("a commit that is always one too low only fails the check of commits", async () => {
  expect(await listCauses("--only consumer/offsets", "commits-last-offset")).toEqual([
    "consumer/other/commit-next-offset/commit: commit",
  ]);
});

test("a loss or a stall that needs no special situation doesn't get the rule of one", async () => {
  expect(await listCauses("--only consumer/group/node-zero", "skips-records")).toEqual([
    "consumer/lost/deliver-in-order: node-zero",
  ]);
  expect(await listCauses("--only producer/records/plain,producer/routing/node-zero", "no-flush")).toEqual([
    "producer/stalled/keep-producing: plain node-zero",
  ]);
  expect(await listCauses("--only producer/records/plain,producer/routing/leader-moves", "keeps-metadata")).toEqual([
    "producer/other/follow-leader: leader-moves",
  ]);
});

const EXPLORE = "--explore 20s --seed 1 --jobs 2 --only producer/plain";

test("--explore reports a flaw once, and goes on to a lost record", async () => {
  expect(await listCauses(EXPLORE, "early-timestamps confirms-errors")).toEqual([
    "producer/lost/confirm-only-stored: confirm-only-stored",
    "producer/other/record-timestamp/timestamp: plain",
  ]);
});

test("--explore leaves out a flawed workload that is a known failure", async () => {
  const flags = `${EXPLORE} --known-failures ${file("producer/plain")}`;
  const { stdout } = await checkModel(`${flags} -- model early-timestamps confirms-errors`);
  expect(stdout).toContain("The workload plain wasn't explored");
  expect(stdout).not.toContain("confirm-only-stored");
});

test("--explore finds a flaw that needs a fault, and knows it by its former ID too", async () => {
  expect(await listCauses(EXPLORE, "late-after-error")).toEqual([
    "producer/other/record-timestamp/timestamp: record-timestamp",
  ]);
  const known = file("explore/producer/other/confirm-only-stored");
  expect(await listCauses(`${EXPLORE} --known-failures ${known}`, "late-after-error")).toEqual([]);
});

const change =
  (id: number, fields: object): Step =>
  (client) =>
    Object.assign(client.records[id]!, fields);

// biome-ignore format: a table
test.each<[string, Step[], string[]]>([
  ["consumer/records/plain", [connect, deliver([0, 2], { timestamp: 5 })],
    ["The consumer loses records.", "The consumer changes the timestamps of records."]],
  ["consumer/records/append-time", [connect, deliver([0], { timestamp: 5 })],
    ["The consumer stalls.", "The consumer mishandles log append times, and changes the timestamps of records."]],
  ["producer/records/headers", [change(0, { value: "00", timestamp: 5 }), write([0]), confirmAll],
    ["The producer changes the values of records.", "The producer changes the timestamps of records."]],
  ["producer/records/headers", [change(0, { value: "00" }), write([0]), write([0]), confirmAll],
    ["The producer duplicates records.", "The producer changes the values of records."]],
  ["producer/records/headers", [write([0], { index: 1 }), confirmAll], ["The producer mishandles a record's topic or partition."]],
  ["producer/records/plain", [(client) => client.send("Produce", 2, { acks: -1 })],
    ["The client mishandles the broker's API versions in its Produce requests."]],
])("one result of %s names all its causes", async (id, steps, titles) => {
  const result = await runHistory(id, steps);
  expect(listClientCauses([result]).map(({ title }) => title)).toEqual(titles);
  expect(result.result).toBe("fail");
});

test.each([
  ["a", "dropped"],
  ["abc", "added"],
  ["ba", "reordered"],
  ["ac", "changed"],
])("the headers %s instead of ab are %s", (keys, deviation) => {
  const withHeaders = (names: string) => ({
    timestamp: 1,
    key: null,
    value: null,
    headers: [...names].map((key) => ({ key, value: null })),
  });
  expect(listChanges(withHeaders("ab"), withHeaders(keys))).toMatchObject([{ property: "headers", deviation }]);
});

test("the rules and the controls of each property exist", () => {
  const ids = CLIENT_CHECKS.map(({ id }) => id);
  for (const { rule, ownRules = [], dependentRules = [], controls = [] } of Object.values(JUDGED_PROPERTIES)) {
    for (const id of [rule, ...ownRules, ...dependentRules]) expect(getRule(id).id).toBe(id);
    for (const name of controls) expect(ids).toContain(`consumer/${name}`);
  }
});

test("a judgement has the offsets and the records that its reason names", async () => {
  const delivery = await runHistory("consumer/records/plain", [connect, deliver([0]), deliver([1], { timestamp: 5 })]);
  expect(delivery.judgement!.subject).toEqual({ offsets: [1n] });
  const committed = print({ event: "transaction", round: 0, committed: true });
  const transaction = await runHistory("producer/transactions/commit-abort-commit", [connect, committed]);
  expect(transaction.judgement).toMatchObject({ harm: "lost", subject: { records: [0] } });
});

test("only the offsets of an early Fetch count as fetched before a pause", () => {
  const partition = new PartitionModel(new CheckState(CLIENT_CHECKS[0]!).cluster.getPartition("a-0"));
  partition.addFetch({ offset: 1n, lastOffset: 2n });
  expect([0n, 1n, 2n, 3n].filter((offset) => partition.wasFetchedBeforePause(offset))).toEqual([1n, 2n]);
});
