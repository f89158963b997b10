import { expect, test } from "vitest";
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { editBatches } from "../editing-proxy.ts";
import { edit, editPartitions, editRequest, hide, offerUpTo, respond, set } from "./faults.ts";
import { ALL, expectStop, listProblems, type PlantedStop, playRow } from "./play-row.ts";

const ROW = "group-offsets";
const GROUPS = "kafka-consumer-groups";
const OFFSETS = "kafka-get-offsets";
const NOT_KAFKAJS = "java librdkafka franz-go";

const editGroup = (state: string, change: (group: Body) => unknown) =>
  edit("DescribeGroups", ({ groups: [group] }) => group.groupState === state && change(group));
const replaceOffset = (right: bigint, offset: bigint) =>
  editPartitions("ListOffsets", (partition) => partition.offset === right && set({ offset })(partition));
const editLookup = (findOffset: (time: bigint, found: Body) => bigint | false) =>
  edit("ListOffsets", ({ topics }, request) => {
    const [found] = topics[0].partitions;
    found.offset = findOffset(request.topics[0].partitions[0].timestamp, found) || found.offset;
  });
const exactTimes = editLookup((time, { timestamp }) => time > 0n && time !== timestamp && -1n);
const failNewDescribe = (errorCode: number) =>
  edit("ConsumerGroupDescribe", ({ groups }) => groups.forEach(set({ errorCode })));
const wrongStart = edit(
  "ListOffsets",
  ({ topics }, { isolationLevel }) => isolationLevel || topics[0].partitions.forEach(set({ offset: 1n })),
);
const noListOfOffsets = editRequest("OffsetFetch", (request) => {
  (request.groups?.[0] ?? request).topics ??= [];
});
const ignoreCommit = (offset: bigint) =>
  respond("OffsetCommit", ({ topics }) => topics[0].partitions[0].committedOffset === offset && { topics });
const onlyMembersCommit = edit(
  "OffsetCommit",
  ({ topics }, { memberId }) =>
    memberId || topics[0].partitions.forEach(set({ errorCode: errorCodes.UNKNOWN_MEMBER_ID })),
);

test.each([
  ["a correct broker", []],
  ["a broker without ConsumerGroupDescribe", [hide("ConsumerGroupDescribe")]],
  ["a broker that has switched ConsumerGroupDescribe off", [failNewDescribe(errorCodes.UNSUPPORTED_VERSION)]],
  ["a state in capitals", [editGroup("Stable", set({ groupState: "STABLE" }))]],
])("%s passes", async (_what, faults) => {
  expect(await playRow(ROW, faults)).toMatchObject({ problems: [], passed: { length: 4 } });
});

// biome-ignore format: a table
test.each<PlantedStop>([
  ["a list of other groups", [offerUpTo("ListGroups", 4), edit("ListGroups", set({ groups: [{ groupId: "other" }] }))],
    ALL, "ListGroups lacks a group that has a member", GROUPS],
  ["a filter that needs small letters", edit("ListGroups", (body, { typesFilter }) => typesFilter?.includes("Classic") && set({ groups: [] })(body)),
    "java", "ListGroups lacks a group that has a member. Kafka ignores the case of `typesFilter`", GROUPS],
  ["a missing description", edit("DescribeGroups", set({ groups: [] })), ALL, "DescribeGroups lacks the group", GROUPS],
  ["a group that isn't stable", editGroup("Stable", set({ groupState: "Dead" })),
    ALL, "DescribeGroups lacks the state `Stable` for a group whose one member is reading", GROUPS],
  ["a group that doesn't become empty", editGroup("Empty", set({ groupState: "Stable" })),
    ALL, "DescribeGroups lacks the state `Empty` for a group whose member has left", GROUPS],
  ["a missing member", editGroup("Stable", set({ members: [] })),
    ALL, "DescribeGroups returns the wrong number of `members` for a group whose one member is reading", GROUPS],
  ["a member that stays", editGroup("Empty", set({ members: [{ memberId: "a" }] })),
    ALL, "DescribeGroups returns the wrong number of `members` for a group whose member has left", GROUPS],
  ["a missing assignment", editGroup("Stable", ({ members }) => members.forEach(set({ memberAssignment: new Uint8Array() }))),
    ALL, "DescribeGroups lacks the assignment that the member got", GROUPS],
  ["an error in ConsumerGroupDescribe", failNewDescribe(-1), "java librdkafka", "ConsumerGroupDescribe returns UNKNOWN_SERVER_ERROR", GROUPS],
  ["an old OffsetFetch", offerUpTo("OffsetFetch", 1),
    ALL, "OffsetFetch ends at v1, but a client needs v2 to fetch all offsets of a group", GROUPS],
  ["a changed commit", editRequest("OffsetCommit", ({ topics }) => topics[0].partitions[0].committedOffset--),
    ALL, "OffsetFetch returns offset 2 instead of 3 after a member's commit", GROUPS],
  ["a wrong start", wrongStart, NOT_KAFKAJS, "ListOffsets returns offset 1 instead of 0 for the start of the log", ""],
  ["a wrong end", replaceOffset(3n, 2n), ALL, "ListOffsets returns offset 2 instead of 3 for the end of the log", ""],
  ["a time that finds its batch", replaceOffset(1n, 0n),
    ALL, "ListOffsets returns offset 0 instead of 1 for the time of a batch's second record", `Flink, ${OFFSETS}`],
  ["a late time that finds the end, without a timestamp", replaceOffset(-1n, 3n),
    "java", "ListOffsets returns offset 3 instead of -1 for a time after the last record", `Flink, ${OFFSETS}`],
  ["a late time that finds the start", replaceOffset(-1n, 0n),
    ALL, "ListOffsets returns offset 0 instead of -1 for a time after the last record", `Flink, ${OFFSETS}`],
  ["a time that must be exact", exactTimes,
    ALL, "ListOffsets returns offset -1 instead of 1 for a time between two records", `Flink, ${OFFSETS}`],
  ["a member that can't leave", respond("LeaveGroup", () => ({ errorCode: -1 })), ALL, "LeaveGroup returns UNKNOWN_SERVER_ERROR", ""],
  ["the last record as the newest", editLookup((time) => time === -3n && 2n),
    NOT_KAFKAJS, "ListOffsets returns offset 2 instead of 1 for the newest timestamp (-3)", OFFSETS],
  ["an old ListOffsets", offerUpTo("ListOffsets", 6),
    NOT_KAFKAJS, "ListOffsets ends at v6, but a client needs v7 to look up the newest timestamp", OFFSETS],
  ["an old ListOffsets that knows -3",
    [offerUpTo("ListOffsets", 6), editPartitions("ListOffsets", (found) => found.errorCode && set({ errorCode: 0, offset: 1n })(found))],
    "java", "ListOffsets ends at v6, but a client needs v7 to look up the newest timestamp", OFFSETS],
  ["a refused reset", onlyMembersCommit, NOT_KAFKAJS, "OffsetCommit returns UNKNOWN_MEMBER_ID", GROUPS],
  ["an ignored reset", ignoreCommit(1n), ALL, "OffsetFetch returns offset 3 instead of 1 after a reset", GROUPS],
  ["an empty list of all offsets", noListOfOffsets, ALL, "OffsetFetch lacks the partition", GROUPS],
])("%s fails its cells", async (...stop) => {
  await expectStop(ROW, stop);
});

test("ListOffsets v0 can't look up a time", async () => {
  const { problems } = await playRow(ROW, [
    hide("ListOffsets"),
    offerUpTo("ListOffsets", 0),
    respond("ListOffsets", ({ topics: [{ name, partitions }] }) => ({
      topics: [{ name, partitions: [{ oldStyleOffsets: [partitions[0].timestamp === -1n ? 3n : 0n] }] }],
    })),
  ]);
  expect(problems).toEqual([
    "java, fail, ListOffsets: the broker has ListOffsets, but Java has v2 to v11",
    ...listProblems(
      "librdkafka kafkajs franz-go",
      "ListOffsets ends at v0, but a client needs v1 to look up an offset by time",
    ),
  ]);
});

test("any of the records with the newest timestamp is right", async () => {
  const sameTimes = editRequest("Produce", ({ topicData }) =>
    editBatches(topicData[0].partitionData[0], ({ records }) =>
      records.forEach(set({ timestamp: records[1].timestamp })),
    ),
  );
  expect((await playRow(ROW, [sameTimes, editLookup((time) => time === -3n && 2n)])).problems).toEqual([]);
});

test("a late time may find the end of the log, with a timestamp", async () => {
  const findsEnd = editPartitions(
    "ListOffsets",
    (partition, { timestamp }) => partition.offset === -1n && set({ offset: 3n, timestamp })(partition),
  );
  expect((await playRow(ROW, findsEnd)).problems).toEqual([]);
});
