// Whole reports, in virtual time.
import { expect, test } from "vitest";
import type { Body } from "../../../src/conformance/broker/model/check.ts";
import type { ApiName } from "../../../src/core/messages/index.ts";
import { makeApplicationBroker } from "../../conformance/broker/applications/application-broker.ts";
import { edit, editPartitions, hide, offerUpTo, respond, set } from "../../conformance/broker/applications/faults.ts";
import type { RoughFault } from "../../conformance/broker/rough-fault.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { longTest } from "../../long.ts";
import { flatten, runOnVirtualBroker } from "./virtual-command.ts";

const { folder } = temporaryFiles();
const COMMAND = "kwire test broker 127.0.0.1:1 --allow-changes";
/** Leaves the uses, and the bytes of Heartbeat and OffsetCommit. */
const FEW = `${COMMAND} --skip manners,behaviour,${"A C D E F I J L M OffsetF P S T".split(" ").map((start) => `bytes/${start}*`)}`;

function run(command: string, ...faults: RoughFault[]) {
  const words = command.replaceAll("'", "").split(" ").slice(1);
  return runOnVirtualBroker(words, makeApplicationBroker(...faults));
}

const closeAt = (name: ApiName, broken: number): RoughFault => ({
  intercept: ({ api, version }) => api.name === name && version === broken && "closed",
});
const negativeThrottle: RoughFault = {
  rewrite: (bytes, { api, version }) => (api.name === "Heartbeat" && version === 1 ? bytes.fill(255, 8, 12) : bytes),
};
const DIFFERENCES = [closeAt("OffsetCommit", 1), negativeThrottle];
const notFenced = edit("EndTxn", set({ errorCode: 0 }));

test("a correct broker passes every cell", async () => {
  const { code, stdout } = await run(FEW);
  expect(code).toBe(0);
  expect(stdout).toMatchInlineSnapshot(`
    "127.0.0.1:1 has no failure.
    It lacks APIs that common clients or tools use: DeleteGroups,
    ConsumerGroupHeartbeat, DescribeAcls, CreateAcls, DeleteAcls, ElectLeaders,
    AlterPartitionReassignments, ListPartitionReassignments, OffsetDelete,
    AlterClientQuotas, DescribeUserScramCredentials, DescribeProducers and 4 more.
    57 checks passed, 1555 skipped, 165 not applicable.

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
    "127.0.0.1:1 has 1 thing that you must fix, and 2 other differences from Kafka.
    It lacks APIs that common clients or tools use: DeleteGroups,
    ConsumerGroupHeartbeat, DescribeAcls, CreateAcls, DeleteAcls, ElectLeaders,
    AlterPartitionReassignments, ListPartitionReassignments, OffsetDelete,
    AlterClientQuotas, DescribeUserScramCredentials, DescribeProducers and 4 more.
    54 checks passed, 3 failed, 1554 skipped, 165 not applicable.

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

longTest("differences alone fail the run, until the suggested command has written a baseline", async () => {
  const { code, stdout } = await run(FEW, ...DIFFERENCES);
  expect(code).toBe(3);
  expect(stdout).toMatchInlineSnapshot(`
    "127.0.0.1:1 has nothing that you must fix in the checks that ran, and 2
    differences from Kafka.
    It lacks APIs that common clients or tools use: DeleteGroups,
    ConsumerGroupHeartbeat, DescribeAcls, CreateAcls, DeleteAcls, ElectLeaders,
    AlterPartitionReassignments, ListPartitionReassignments, OffsetDelete,
    AlterClientQuotas, DescribeUserScramCredentials, DescribeProducers and 4 more.
    That doesn't prove that an application works: kwire ran none, and a program can
    depend on any difference.
    55 checks passed, 2 failed, 1555 skipped, 165 not applicable.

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

      - Heartbeat returns the wrong throttleTimeMs. That happens in v1, but not in
        v0, v2, v3, v4. A throttle time is never negative.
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
  expect(stdout).toContain("has 1 thing that you must fix.");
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
  const titled = Array.from(stdout.matchAll(/^ (\d)\. \S/gm), ([, number]) => number);
  const inCells = new Set(Array.from(stdout.matchAll(/failed \((\d)\)/g), ([, number]) => number));
  expect([titled.join(""), inCells.size]).toEqual(["1234567", 7]);
  expect(stdout).toContain(" 7. The broker doesn't advertise AlterConfigs.\n\n");
  expect(stdout).toContain("\n2 other differences from Kafka. To see everything, add --verbose.");
});

const closeAll = (name: ApiName): RoughFault => ({ intercept: ({ api }) => api.name === name && "closed" });
const refuseKeys = respond("DescribeConfigs", ({ resources: [{ resourceType }] }) =>
  resourceType === 4 ? { results: [{ errorCode: 42, resourceType }] } : false,
);
/** Leaves the checks of DeleteRecords, and of the broker's settings. */
const ADMIN = `${COMMAND} --skip uses,manners,durability,${"a c d f g h i j l m n o p r s t w".split(" ").map((start) => `behaviour/${start}*`)}`;

// biome-ignore format: a table
test.each<[string, RoughFault]>([
  ["stop advertising DeleteRecords v2, or add --skip '*/DeleteRecords/v2'", closeAt("DeleteRecords", 2)],
  ["add --skip '*/DeleteRecords/v0'", closeAt("DeleteRecords", 0)],
  ["add --skip '*/DeleteRecords/v1'", closeAt("DeleteRecords", 1)],
  ["stop advertising DeleteRecords, or add --skip '*/DeleteRecords'", closeAll("DeleteRecords")],
  ["add --skip 'behaviour/broker-settings/num.partitions,behaviour/broker-settings/default.replication.factor,behaviour/broker-settings/message.max.bytes'", refuseKeys],
])("a failed valid request says how to decline it: %s", async (advice, fault) => {
  const readAdvice = async (command: string) => {
    const { stdout } = await run(`${command} --verbose`, fault);
    return Array.from(stdout.replaceAll(/\s+/g, " ").matchAll(/To do without it, (.*?'\S+')/g), ([, text]) => text);
  };
  const before = await readAdvice(ADMIN);
  expect(before).toContain(advice);
  expect(await readAdvice(`${ADMIN} --skip ${advice.split(" ").at(-1)}`)).toHaveLength(before.length - 1);
});

longTest("one line names the common APIs that the broker lacks, unless they have an entry", async () => {
  const readLine = async (command: string, ...faults: RoughFault[]) =>
    /It lacks [^:]*: ([^.]*)\./.exec((await run(command, ...faults)).stdout)?.[1]?.split(/,\s| and /);
  const names = await readLine(FEW, hide("CreatePartitions", "DescribeLogDirs", "EndTxn"));
  expect(names!.slice(0, 4)).toEqual(["CreatePartitions", "DeleteGroups", "ConsumerGroupHeartbeat", "DescribeLogDirs"]);
  expect([names!.includes("EndTxn"), names!.at(-1)]).toEqual([false, "6 more"]);
  expect(await readLine(`${FEW} --verbose`)).toHaveLength(16);
  expect(await readLine(`${COMMAND} --only bytes/Heartbeat`)).toBeUndefined();
});

test("the --skip of a feature leaves in an invalid request that gets the same error", async () => {
  const refuseAll = edit("InitProducerId", set({ errorCode: -1 }));
  const ids = ["behaviour/valid-requests/InitProducerId/v3", "behaviour/transaction-errors/invalid-timeout"];
  const { stdout } = await run(`${COMMAND} --only ${ids}`, refuseAll);
  expect(stdout.replaceAll(/\s+/g, " ")).toContain(`add --skip '${ids[0]}' Fails ${ids[0]} and 1 more`);
});

test("a response that only fails to decode at the level `bytes` doesn't give up its API", async () => {
  const spareByte: RoughFault = {
    rewrite: (bytes, { api }) => (api.name === "Heartbeat" ? Buffer.concat([bytes, Buffer.of(0)]) : bytes),
  };
  const { stdout } = await run(`${FEW} --skip uses,durability`, spareByte);
  expect(stdout.replaceAll(/\s+/g, " ")).toContain("To do without it, add --skip 'bytes/Heartbeat'");
});

test("an entry names the one advertised version that fails, and how to do without it", async () => {
  const { stdout } = await run(`${ADMIN} --verbose`, closeAt("DeleteRecords", 2));
  expect(flatten(stdout)).toContain(
    "DeleteRecords closes the connection. That happens in v2, but not in v0 and v1. Programs that send it fail or stall. Kafka handles this request. To do without it, stop advertising DeleteRecords v2, or add --skip '*/DeleteRecords/v2'",
  );
});

const USES = `${COMMAND} --only uses`;

test("one --skip declines transactions, and keeps idempotence", async () => {
  const skip = "--skip 'uses/*/transaction,uses/*/read-process-write'";
  const noTransactions = hide("AddPartitionsToTxn", "AddOffsetsToTxn", "EndTxn", "TxnOffsetCommit");
  const { stdout } = await run(USES, noTransactions, hide("InitProducerId"));
  expect(flatten(stdout)).toContain(
    `To do without transactions, add ${skip}. To do without idempotence too, add --skip 'uses/java/idempotent-write,`,
  );
  expect((await run(`${USES} ${skip}`, noTransactions)).code).toBe(0);
});

test("an entry about a group names the difference that blocks the checks of groups", async () => {
  const hideRebalance = edit("Heartbeat", set({ errorCode: 0 }));
  const { stdout } = await run(`${COMMAND} --only uses/java/two-members,behaviour/rebalance`, hideRebalance);
  expect(flatten(stdout)).toContain(
    "Fix this first, because it blocks 1 check of groups: Heartbeat succeeds, where Kafka returns REBALANCE_IN_PROGRESS",
  );
});

test("an entry shows assignments decoded", async () => {
  const dropAssignment = edit("SyncGroup", set({ assignment: Buffer.alloc(0) }));
  const { stdout } = await run(`${COMMAND} --only uses/java/read-in-group`, dropAssignment);
  expect(flatten(stdout)).toMatch(/assignment: \{assignedPartitions: \[\{topic: "[\w-]+", partitions: \[0/);
});

test("an optional API that breaks a rule can be left out", async () => {
  const neverEmpty = edit("DescribeGroups", ({ groups }) => set({ groupState: "Stable" })(groups[0]));
  const { stdout } = await run(`${COMMAND} --only behaviour/classic-group/describe-empty`, neverEmpty);
  expect(flatten(stdout)).toContain("To do without it, stop advertising DescribeGroups.");
});

test("an API that consumers need can't be left out", async () => {
  const closeAll: RoughFault = { intercept: ({ api }) => api.name === "LeaveGroup" && "closed" };
  const { stdout } = await run(`${COMMAND} --skip uses,manners,behaviour`, closeAll);
  expect(flatten(stdout)).toContain("To do without it, add --skip 'bytes/LeaveGroup'");
});

test("a broken rule of consumers says what goes wrong, and can't be declined", async () => {
  const hideRebalance = edit("Heartbeat", set({ errorCode: 0 }));
  const { stdout } = await run(`${COMMAND} --only behaviour/rebalance`, hideRebalance);
  expect(flatten(stdout)).toContain("If a consumer joins or leaves, the others don't join again");
  expect(stdout).not.toContain("To do without");
});

test.each([
  ["3", true],
  ["5", false],
])("with --timeout %s, a silent JoinGroup names Kafka's own delay: %s", async (seconds, namesDelay) => {
  const ignoreJoin: RoughFault = { intercept: ({ api }) => api.name === "JoinGroup" && "silent" };
  const { stdout } = await run(`${COMMAND} --timeout ${seconds} --only behaviour/classic-group/join`, ignoreJoin);
  expect(stdout).toContain("JoinGroup gets no response");
  expect(flatten(stdout).includes("Kafka delays a group's first JoinGroup by 3 s")).toBe(namesDelay);
});
