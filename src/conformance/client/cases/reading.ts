import type { ClusterTraits } from "../../cluster/index.ts";
import { batch, emptied, marker, transactional } from "../batch-spec.ts";
import type { ClientCheck } from "../check.ts";
import { type ConsumerCase, defineConsumerChecks } from "../consumer-check.ts";
import { COMPRESSIONS } from "../contract.ts";
import { FIRST_TIME } from "../record-content.ts";
import { BINARY, LONG_TEXT } from "./common.ts";

const THREE_BATCHES = [batch([0, 1]), batch([2, 3]), batch([4])];
const ONE_BATCH_EACH: ClusterTraits = { fetchLimit: { batches: 1 } };
/** Producer 1 aborts, commits and aborts again, around a commit of producer 2. */
const INTERLEAVED = [
  transactional(1, [0]),
  transactional(2, [1]),
  marker(1, 2, "abort"),
  transactional(1, [3]),
  marker(2, 4, "commit"),
  marker(1, 5, "commit"),
  transactional(1, [6]),
  marker(1, 7, "abort"),
];

const RECORDS: readonly ConsumerCase[] = [
  {
    id: "plain",
    rule: "deliver-in-order",
    story: "One response has several batches.",
    log: THREE_BATCHES,
  },
  {
    id: "null-and-empty",
    rule: "tombstone",
    story: "Keys and values are null or empty.",
    log: [
      batch([
        { offset: 0, key: null },
        { offset: 1, value: null },
        { offset: 2, key: "", value: "" },
      ]),
    ],
  },
  {
    id: "binary",
    rule: "opaque-bytes",
    story: "A key, a value and a header's value aren't UTF-8.",
    needs: ["binary", "headers"],
    log: [batch([{ offset: 0, ...BINARY }])],
  },
  {
    id: "headers",
    rule: "record-headers",
    story: "A header's key has more bytes than characters.",
    needs: ["headers"],
    log: [batch([{ offset: 0, headers: [["é日", "ü"]] }])],
  },
  {
    id: "repeated-header",
    rule: "record-headers",
    story: "Two headers have the same key.",
    needs: ["repeated-headers"],
    log: [
      batch([
        {
          offset: 0,
          headers: [
            ["a", "1"],
            ["a", "2"],
          ],
        },
      ]),
    ],
  },
  {
    id: "null-header",
    rule: "record-headers",
    story: "A header's value is null.",
    needs: ["headers"],
    log: [batch([{ offset: 0, headers: [["n", null]] }])],
  },
  {
    id: "timestamps-far-apart",
    rule: "timestamp-delta",
    story: "Later records of a batch are 5 ms and 99 days older than the first.",
    log: [batch([0, { offset: 1, timestamp: FIRST_TIME - 5 }, { offset: 2, timestamp: FIRST_TIME - 2 ** 33 }])],
  },
  {
    id: "append-time",
    rule: "append-time",
    story: "The topic has `message.timestamp.type=LogAppendTime`.",
    log: [batch([0, 1], { timestampType: "LogAppendTime", maxTimestamp: FIRST_TIME + 9000 })],
  },
  {
    id: "partial-header",
    rule: "partial-batch",
    story: "Each response ends after 9 bytes of the next batch.",
    cluster: { fetchLimit: { batches: 1, extraBytes: 9 } },
    log: THREE_BATCHES,
  },
  {
    id: "partial-records",
    rule: "partial-batch",
    story: "Each response ends inside the first record of the next batch.",
    cluster: { fetchLimit: { batches: 1, extraBytes: 66 } },
    log: THREE_BATCHES,
  },
  ...COMPRESSIONS.map(
    (type): ConsumerCase => ({
      id: type,
      rule: "compressed-records",
      story: `Two batches are compressed with ${type}. One has gaps in its offsets, and one a value of 139 kB.`,
      needs: [type],
      log: [
        batch([1, 4], { compression: type, baseOffset: 0 }),
        batch([{ offset: 5, value: LONG_TEXT }], { compression: type }),
      ],
    }),
  ),
  {
    id: "zstd-frames",
    rule: "compressed-records",
    story: "The records of one batch are compressed as two zstd frames.",
    needs: ["zstd"],
    log: [batch([0, 1, 2], { hasTwoZstdFrames: true })],
  },
  {
    id: "mixed-formats",
    rule: "message-sets",
    story: "An old log has plain and compressed messages of magic 1, and then a record batch.",
    needs: ["message-sets", "gzip"],
    log: [batch([0, 1], { magic: 1 }), batch([2, 3], { magic: 1, compression: "gzip" })],
  },
];

const COMPACTION: readonly ConsumerCase[] = [
  {
    id: "gaps",
    rule: "offset-gaps",
    story: "Compaction has removed records at the start, in the middle and at the end of a batch.",
    cluster: ONE_BATCH_EACH,
    log: [batch([1, 4], { baseOffset: 0, lastOffset: 6 }), batch([9])],
  },
  {
    id: "empty-batches",
    rule: "empty-batch",
    story: "Two batches in a row have no records left.",
    log: [batch([0]), emptied(1, 3), emptied(4, 5), batch([6])],
  },
  {
    id: "only-an-empty-batch",
    rule: "next-offset",
    story: "A response has only one batch, and that has no records left.",
    cluster: ONE_BATCH_EACH,
    log: [batch([0]), emptied(1, 3), batch([4])],
  },
  {
    id: "empty-control-batch",
    rule: "empty-control-batch",
    story: "Compaction has removed a transaction's marker, but kept its batch.",
    log: [batch([0]), emptied(1, 1, { control: true, transactional: true, baseSequence: -1 }), batch([2])],
  },
  {
    id: "delete-horizon",
    rule: "delete-horizon",
    story: "A batch with a tombstone has its delete horizon as its base timestamp.",
    log: [batch([{ offset: 0, value: null }, 1], { deleteHorizonMs: FIRST_TIME + 86_400_000 })],
  },
];

const TRANSACTIONS: readonly ConsumerCase[] = [
  {
    id: "commit-marker",
    rule: "control-batch",
    story: "A committed transaction is followed by a response that has only its marker.",
    cluster: ONE_BATCH_EACH,
    log: [transactional(1, [0, 1]), marker(1, 2, "commit")],
  },
  {
    id: "aborted-interleaved",
    rule: "skip-aborted",
    story: "One producer aborts, commits and aborts, around another's commit.",
    needs: ["read-committed"],
    log: INTERLEAVED,
  },
  {
    id: "aborted-across-responses",
    rule: "skip-aborted",
    story: "Each batch and marker of interleaved transactions comes in its own response.",
    needs: ["read-committed"],
    cluster: ONE_BATCH_EACH,
    log: INTERLEAVED,
  },
  {
    id: "aborted-earlier",
    rule: "skip-aborted",
    story: "An aborted transaction spans three responses, so it begins before the later ones.",
    needs: ["read-committed"],
    cluster: { fetchLimit: { batches: 2 } },
    log: [batch([0]), transactional(1, [1, 2]), batch([3]), transactional(1, [4]), marker(1, 5, "abort")],
  },
  {
    id: "still-open",
    rule: "control-batch",
    story: "An open transaction hides the end of the log, until it commits.",
    needs: ["read-committed"],
    log: [batch([0]), transactional(1, [1])],
    async run(test) {
      await test.delivered();
      await test.state.until(
        () => test.cluster.getPartition("a-0").idleFetchCount === 0 && "a Fetch at the last stable offset",
      );
      test.write([marker(1, 0, "commit"), batch([1])]);
    },
  },
  {
    id: "aborted-overlap",
    rule: "aborted-in-any-order",
    story: "Two transactions overlap, and the later one is aborted first.",
    needs: ["read-committed"],
    log: [transactional(1, [0]), transactional(2, [1]), marker(2, 2, "abort"), marker(1, 3, "abort")],
  },
];

/** Legal logs that are easy to read wrongly. */
export const READING_CHECKS: readonly ClientCheck[] = [
  ...defineConsumerChecks("records", [], RECORDS),
  ...defineConsumerChecks("compaction", [], COMPACTION),
  ...defineConsumerChecks("transactions", [], TRANSACTIONS),
];
