// The recorded outcomes of the real libraries overrule the scripts.
import { expect, test } from "vitest";
import { edit, editPartitions, editRequest, set } from "./faults.ts";
import { listProblems, playRow } from "./play-row.ts";

const RECORDED = { hasOutcomes: true };

test("an empty OffsetCommit response passes where the real library has finished with it", async () => {
  const faults = [edit("OffsetCommit", set({ topics: [] }))];
  expect((await playRow("read-in-group", faults, RECORDED)).problems).toEqual([]);
  expect((await playRow("group-offsets", faults, RECORDED)).problems).toEqual(
    listProblems("franz-go", "OffsetCommit returns an empty `topics`, which stops the library"),
  );
});

test("a cell is unclear if only the real library gets past a value", async () => {
  const fault = edit("OffsetFetch", ({ groups = [] }) => groups.forEach(set({ groupId: "" })));
  expect((await playRow("read-in-group", [fault], RECORDED)).problems).toEqual([
    ...listProblems("java", "OffsetFetch returns an empty `groupId`, which stops the library"),
    ...listProblems(
      "librdkafka franz-go",
      "OffsetFetch lacks the partition. The real library goes on, but kwire can't imitate how",
      "note",
    ),
  ]);
});

test("Produce may have another partition for the libraries that don't look", async () => {
  const fault = edit("Produce", ({ responses }) => responses[0].partitionResponses.forEach(set({ index: -1 })));
  expect((await playRow("write", [fault], RECORDED)).problems).toEqual(
    listProblems("java franz-go", "Produce lacks the partition"),
  );
});

test("null is accepted instead of no aborts, but doesn't excuse a missing one", async () => {
  const fault = editPartitions("Fetch", set({ abortedTransactions: null }));
  expect((await playRow("read-in-group", fault, RECORDED)).problems).toEqual([]);
  expect((await playRow("read-process-write", fault, RECORDED)).failed).toHaveLength(4);
});

test("a topic's values don't count if the client only asked for the brokers", async () => {
  const listAll = editRequest("Metadata", (request) => request.topics?.length === 0 && set({ topics: null })(request));
  const faults = [listAll, editPartitions("Metadata", set({ leaderEpoch: -1 }))];
  expect((await playRow("topic-settings", faults, RECORDED)).problems).toEqual([]);
});

test.each([
  [{}, ["uses/java/topics", "uses/java/topic-settings"]],
  [{ numPartitions: -1 }, []],
  [{ topicConfigErrorCode: 29 }, []],
])("null settings of a new topic with %j fail %j", async (fields, ids) => {
  const fault = edit("CreateTopics", ({ topics }) => topics.forEach(set({ configs: null, ...fields })));
  expect(await playRow("topic*", fault, RECORDED)).toMatchObject({ failed: ids, problems: { length: ids.length } });
});
