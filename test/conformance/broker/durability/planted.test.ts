import { expect, test } from "vitest";
import { DURABILITY_CHECKS } from "../../../../src/conformance/broker/index.ts";
import { STORAGE_BUGS } from "./storage-bugs.ts";
import { runVirtually, VirtualProcess } from "./virtual-run.ts";

const UNCOMMITTED = "consumers get uncommitted records of a transaction that";

// biome-ignore format: a table
/** Each bug, with the cases that show it and the title of its entry. */
const ENTRIES: readonly [bug: string, cases: string, title: string][] = [
  ["kill-aborts-without-marker", "next-transaction", "After SIGKILL, consumers miss committed records of a new transaction."],
  ["aborts-without-fencing", "later-commit", "After a restart, consumers miss committed records of a transaction that was open at the stop."],
  ["forgets-transactional-ids", "open-transaction later-abort", `After a restart, ${UNCOMMITTED} was open at the stop.`],
  ["abort-key-lacks-topic", "two-topics", "After a restart, consumers get aborted records of a transaction that had ended before the stop."],
  ["term-then-kill-forgets-transactions", "open-transaction", `After SIGKILL, ${UNCOMMITTED} was open at the stop.`],
  ["loses-writes-during-term", "busy-writers", "After SIGTERM, records that were acknowledged during the shutdown are gone."],
  ["kill-loses-recent-writes", "records", "After SIGKILL, a topic is gone."],
  ["emptied-log-restarts-at-zero", "emptied-log", "After a restart, an emptied log gives out its old offsets again."],
  ["kill-forgets-sequences", "retry", "After SIGKILL, a retry is stored twice."],
  ["concurrent-creations-fail", "concurrent-topics", "With several connections, CreateTopics returns UNKNOWN_SERVER_ERROR."],
  ["concurrent-commits-fail", "concurrent-commits", "With several connections, OffsetCommit returns UNKNOWN_SERVER_ERROR."],
  ["sequences-outlive-topic", "deleted-sequences", "After a topic is created again, a new record can't be fetched."],
  ["keeps-nothing", "records batches topic commits retry", "After a restart, the broker has none of the records that kwire wrote."],
  ["deleted-topic-returns", "deleted-topic", "After a restart, a deleted topic exists."],
  ["new-topic-id", "topic", "After a restart, a topic has another ID."],
  ["forgets-partition-count", "topic batches", "After a restart, a topic has another number of partitions."],
  ["forgets-empty-topics", "topic", "After a restart, a topic is gone."],
  ["forgets-automatic-topics", "records automatic-topic", "After a restart, a topic is gone."],
  ["forgets-added-partitions", "added-partition", "After a restart, a topic has another number of partitions."],
  ["new-topic-gets-old-log", "new-topic", "After a restart, a partition has a record that wasn't written there."],
  ["forgets-log-start", "deleted-records", "After SIGTERM, a log starts before its deleted records again."],
  ["loads-last-megabyte", "segments", "After a restart, Fetch misses records below the high watermark."],
  ["kill-loses-last-batch", "records next-offset ended-transactions", "After SIGKILL, acknowledged records are gone."],
  ["loses-values", "records", "After a restart, records don't keep their value."],
  ["loses-headers", "record-fields", "After a restart, records don't keep their headers."],
  ["loses-timestamps", "record-fields", "After a restart, records don't keep their timestamp."],
  ["loses-time-index", "offset-at-time", "After a restart, ListOffsets doesn't find a record by its timestamp."],
  ["next-offset-counts-batches", "batches", "After a restart, Fetch misses records below the high watermark."],
  ["latest-offset-is-too-high", "log-end", "After a restart, ListOffsets returns a latest offset that is too high."],
  ["commit-key-lacks-group", "two-groups", "After a restart, a group's last commit is lost."],
  ["loses-commits", "commits busy-committer", "After a restart, a group's last commit is lost."],
  ["first-commit-wins", "commits", "After a restart, a group's last commit is lost."],
  ["loses-commit-metadata", "commit-metadata", "After a restart, a commit loses its metadata."],
  ["forgets-sequences", "retry", "After a restart, a retry is stored twice."],
  ["retry-gets-last-offset", "retry", "After a restart, a retry gets the wrong offset."],
  ["log-forgets-epochs", "fenced-write", "After a restart, an earlier producer of a transactional ID isn't fenced."],
  ["producer-ids-start-again", "producer-ids", "After a restart, a new producer gets the ID of an earlier one."],
  ["epochs-start-again", "fenced-producer", "After a restart, a new producer gets an old epoch of its transactional ID."],
  ["forgets-aborts", "ended-transactions two-topics", "After a restart, consumers get aborted records of a transaction that had ended before the stop."],
  ["aborted-offsets-become-committed", "transactional-offsets", "After a restart, a group has the offset of a transaction that wasn't committed."],
  ["loses-pending-offsets", "pending-offsets", "After a restart, the offset of a committed transaction is lost."],
  ["open-transaction-never-ends", "open-transaction", "After a second restart, consumers with read_committed get no further, although no transaction holds them back."],
];

/** Runs some cases with all their signals. */
function runCases(cases: string, ...bugs: string[]) {
  const ids = DURABILITY_CHECKS.filter(({ script }) => cases.split(" ").includes(script.name)).map(({ id }) => id);
  return runVirtually(ids.join(" "), new VirtualProcess(bugs), { timeoutMs: 1000 });
}

test("the table has every bug", () => {
  expect(ENTRIES.map(([bug]) => bug)).toEqual(Object.keys(STORAGE_BUGS));
});

test.each(ENTRIES)("the bug %s gets one entry", async (bug, cases, title) => {
  expect(await runCases(cases, bug)).toMatchObject({ titles: [title], error: undefined });
});

test.each([
  ["term-then-kill-forgets-transactions", "durability/kill/after-term/open-transaction"],
  ["forgets-transactional-ids", undefined],
])("with the bug %s, the check with SIGKILL is repeated with: %s", async (bug, repeatWith) => {
  const { checks } = await runCases("open-transaction", bug);
  expect(checks.find(({ id }) => id === "durability/kill/open-transaction")!.story!.repeatWith).toBe(repeatWith);
});

test("several bugs at once each get their entry", async () => {
  const bugs = [
    "kill-forgets-sequences",
    "concurrent-commits-fail",
    "new-topic-id",
    "loses-headers",
    "first-commit-wins",
    "forgets-aborts",
  ];
  const entries = ENTRIES.filter(([bug]) => bugs.includes(bug));
  const { titles } = await runCases(entries.map(([, cases]) => cases).join(" "), ...bugs);
  expect(titles.toSorted()).toEqual(entries.map(([, , title]) => title).toSorted());
});

test.each([
  ["deleted-topic-returns", "kill/deleted-topic", "Metadata lists topic `b`."],
  ["loads-last-megabyte", "kill/segments", "Fetch from offset 0 skips offset 0."],
  ["loses-commits", "kill/busy-committer", "A connection committed a group's offsets, also while the broker stopped."],
])("with the bug %s, the story of %s says: %s", async (bug, id, sentence) => {
  const { checks } = await runVirtually(id, new VirtualProcess([bug]), { timeoutMs: 500 });
  const { steps, found } = checks[0]!.story!;
  expect([...steps, found]).toContain(sentence);
});
