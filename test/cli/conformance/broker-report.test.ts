// Whole reports of the latest suite, in virtual time.
import { stripVTControlCharacters } from "node:util";
import { expect, test, vi } from "vitest";
// The command would load these in virtual time, which can't wait for a file.
import "../../../src/cli/commands/conformance/test-command.ts";
import "../../../src/cli/commands/conformance/broker/broker-command.ts";
import { OddValues } from "../../../src/conformance/broker/imitation/odd-values.ts";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import type { ApiName } from "../../../src/core/messages/index.ts";
import { makeApplicationBroker } from "../../conformance/broker/applications/application-broker.ts";
import { edit, editPartitions, hide, offerUpTo, set } from "../../conformance/broker/applications/faults.ts";
import { withVirtualBroker } from "../../conformance/broker/durability/virtual-run.ts";
import type { RoughFault } from "../../conformance/broker/rough-fault.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { kwire } from "../run.ts";

const { folder } = temporaryFiles();
const COMMAND = "kwire test broker 127.0.0.1:1 --allow-changes";
/** Leaves the uses, and the bytes of Heartbeat and OffsetCommit. */
const FEW = `${COMMAND} --skip manners,behaviour,${"A C D E F I J L M OffsetF P S T".split(" ").map((start) => `bytes/${start}*`)}`;

async function run(command: string, ...faults: RoughFault[]) {
  // A new recording of the libraries' outcomes must not change these reports.
  using _add = vi.spyOn(OddValues.prototype, "add").mockReturnValue();
  const words = command.replaceAll("'", "").split(" ").slice(1);
  const { code, stdout } = await withVirtualBroker(makeApplicationBroker(...faults), () =>
    kwire(words, "", { columns: 80 }),
  );
  return { code, stdout: stripVTControlCharacters(stdout) };
}

const closeAt = (name: ApiName, broken: number): RoughFault => ({
  intercept: ({ api, version }) => api.name === name && version === broken && "closed",
});
const DIFFERENCES = [closeAt("OffsetCommit", 1), closeAt("Heartbeat", 1)];
const notFenced = edit("EndTxn", set({ errorCode: 0 }));

test("a correct broker passes every cell", async () => {
  const { code, stdout } = await run(FEW);
  expect(code).toBe(0);
  expect(stdout).toMatchInlineSnapshot(`
    "127.0.0.1:1 has no failure (suite 6).
    57 checks passed, 1467 skipped, 124 not applicable.

                           Java    librdkafka  kafkajs  franz-go
    write                  passed  passed      passed   passed
    read in a group        passed  passed      passed   passed
    two members            passed  passed      passed   passed
    idempotent write       passed  passed      passed   passed
    transaction            passed  passed      passed   passed
    create and describe    passed  passed      passed   passed
    topics with settings   passed  passed      passed   passed
    groups and offsets     passed  passed      passed   passed
    read, process, write   passed  passed      passed   passed
    commit in a rebalance  passed  passed
    kwire imitated these libraries.
    To test restarts too, add -- and the command that starts your broker.

    To see everything, add --verbose.
    "
  `);
});

test("only what you must fix is listed, and the differences are one line", async () => {
  const { code, stdout } = await run(FEW, offerUpTo("TxnOffsetCommit", 2), ...DIFFERENCES);
  expect(code).toBe(3);
  expect(stdout).toMatchInlineSnapshot(`
    "127.0.0.1:1 has 1 thing that you must fix, and 2 other differences from Kafka
    (suite 6).
    54 checks passed, 3 failed, 1466 skipped, 124 not applicable.

                           Java        librdkafka  kafkajs  franz-go
    write                  passed      passed      passed   passed
    read in a group        passed      passed      passed   passed
    two members            passed      passed      passed   passed
    idempotent write       passed      passed      passed   passed
    transaction            passed      passed      passed   passed
    create and describe    passed      passed      passed   passed
    topics with settings   passed      passed      passed   passed
    groups and offsets     passed      passed      passed   passed
    read, process, write   failed (1)  passed      passed   passed
    commit in a rebalance  passed      passed
    kwire imitated these libraries. Numbers point to the list below.
    To test restarts too, add -- and the command that starts your broker.

     1. TxnOffsetCommit ends at v2, but a client needs v3 to commit a member's
        offsets. Kafka Streams needs to commit offsets in a transaction.
        To do without it, add --skip 'uses/java/read-process-write'
        Fails uses/java/read-process-write

    2 other differences from Kafka. To see everything, add --verbose.
    For the details of the first, run:
      kwire test broker 127.0.0.1:1 --allow-changes --only uses/java/read-process-write
    "
  `);
});

test("--verbose lists the differences without numbers, with removed versions last", async () => {
  const { stdout } = await run(`${FEW} --verbose`, notFenced, ...DIFFERENCES);
  expect(stdout.match(/^(?: \d\.| {2}-) \w+|^Other differences.*/gm)).toEqual([
    " 1. EndTxn",
    "Other differences from Kafka:",
    "  - Heartbeat",
    "  - OffsetCommit",
  ]);
  expect(stdout.replaceAll(/\s+/g, " ")).toMatch(
    /- OffsetCommit .* It only shows with versions that Kafka 4 has removed/,
  );
});

test("in JSON, each cause has its class", async () => {
  const { code, stdout } = await run(`${FEW} --json`, notFenced, ...DIFFERENCES);
  expect([code, JSON.parse(stdout).causes.map((cause: Body) => cause.class)]).toEqual([
    3,
    ["must-fix", "difference", "removed-version"],
  ]);
});

test("differences alone fail the run, until the suggested command has written a baseline", async () => {
  const { code, stdout } = await run(FEW, ...DIFFERENCES);
  expect(code).toBe(3);
  expect(stdout).toMatchInlineSnapshot(`
    "127.0.0.1:1 has nothing that you must fix in the checks that ran, and 2
    differences from Kafka (suite 6).
    That doesn't prove that an application works: kwire ran none, and a program can
    depend on any difference.
    55 checks passed, 2 failed, 1467 skipped, 124 not applicable.

                           Java    librdkafka  kafkajs  franz-go
    write                  passed  passed      passed   passed
    read in a group        passed  passed      passed   passed
    two members            passed  passed      passed   passed
    idempotent write       passed  passed      passed   passed
    transaction            passed  passed      passed   passed
    create and describe    passed  passed      passed   passed
    topics with settings   passed  passed      passed   passed
    groups and offsets     passed  passed      passed   passed
    read, process, write   passed  passed      passed   passed
    commit in a rebalance  passed  passed
    kwire imitated these libraries.
    To test restarts too, add -- and the command that starts your broker.

      - Heartbeat closes the connection. That happens in v1, but not in v0, v2, v3,
        v4.
        Fails bytes/Heartbeat/v1
      - OffsetCommit closes the connection. That happens in v1, but not in v2 to v9.
        It only shows with versions that Kafka 4 has removed, which you needn't
        serve.
        Fails bytes/OffsetCommit/v1

    To see everything, add --verbose.
    For the details of the first, run:
      kwire test broker 127.0.0.1:1 --allow-changes --only bytes/Heartbeat/v1
    To accept the differences, and only fail on new ones, write a baseline:
      kwire test broker 127.0.0.1:1 --allow-changes --skip 'manners,behaviour,bytes/A*,bytes/C*,bytes/D*,bytes/E*,bytes/F*,bytes/I*,bytes/J*,bytes/L*,bytes/M*,bytes/OffsetF*,bytes/P*,bytes/S*,bytes/T*' --baseline baseline.txt --update-baseline
    "
  `);
  const update = stdout.trimEnd().split("\n").at(-1)!.trim().replace("baseline.txt", `${folder}/baseline.txt`);
  expect((await run(update, ...DIFFERENCES)).code).toBe(0);
  const compare = update.replace(" --update-baseline", "");
  expect((await run(compare, ...DIFFERENCES)).code).toBe(0);
  expect((await run(compare, ...DIFFERENCES, closeAt("Heartbeat", 0))).code).toBe(3);
});

test.each<[string, RoughFault]>([
  ["uses/*/topic-settings", hide("DescribeConfigs", "IncrementalAlterConfigs", "AlterConfigs")],
  ["uses/kafkajs/topic-settings", hide("AlterConfigs")],
  ["uses/*/group-offsets", hide("ListGroups", "DescribeGroups")],
  ["uses/*/read-process-write", hide("TxnOffsetCommit", "AddOffsetsToTxn")],
  ["uses/*/transaction,uses/*/read-process-write", hide("EndTxn", "TxnOffsetCommit", "AddOffsetsToTxn")],
  [
    "uses/*/read-in-group,uses/*/two-members,uses/*/group-offsets,uses/*/read-process-write,uses/*/rebalance-commit",
    hide("JoinGroup", "SyncGroup", "Heartbeat"),
  ],
])("the suggested --skip '%s' removes the entry of a missing feature", async (pattern, fault) => {
  const { stdout } = await run(`${COMMAND} --only uses`, fault);
  expect(stdout).toContain("has 1 thing that you must fix (suite 6).");
  expect(/To do without it, add --skip\s+'(\S+)'/.exec(stdout)?.[1]).toBe(pattern);
  expect(await run(`${COMMAND} --only uses --skip ${pattern}`, fault)).toEqual({
    code: 0,
    stdout: expect.stringContaining("has no failure"),
  });
});

test("the entry for a wrong value has that value, and not the rule of its check", async () => {
  const wrongStart = edit("Produce", ({ responses }) =>
    responses[0].partitionResponses.forEach(set({ logStartOffset: 7n })),
  );
  const { stdout } = await run(`${COMMAND} --only behaviour/lookups/produce`, wrongStart);
  expect(stdout).toContain("  - Produce returns the wrong logStartOffset. Expected 0, got 7.\n    Fails ");
});

test("with many long entries, the report has at most 50 lines of 80 columns", async () => {
  const { stdout } = await run(
    FEW,
    ...DIFFERENCES,
    hide("AlterConfigs", "LeaveGroup"),
    offerUpTo("CreateTopics", 3),
    offerUpTo("TxnOffsetCommit", 2),
    edit("DescribeConfigs", set({ results: [] })),
    editPartitions("Fetch", set({ abortedTransactions: [] })),
    editPartitions(
      "OffsetCommit",
      (partition, { committedOffset }) => committedOffset === 3n && set({ errorCode: 27 })(partition),
    ),
  );
  const lines = stdout.trimEnd().split("\n");
  expect(lines.length).toBeLessThanOrEqual(50);
  // A reader copies commands and flags, so they stay whole.
  expect(lines.filter((line) => line.length > 80 && !/^ +(?:kwire |')/.test(line))).toEqual([]);
  expect(stdout).toMatch(/^\S+ has 7 things that you must fix/);
  expect(stdout).toContain(
    `\n${7 - stdout.match(/^ \d\. /gm)!.length} more thing to fix, and 2 other differences from Kafka.`,
  );
});
