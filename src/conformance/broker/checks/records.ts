import { COMPRESSION_TYPES } from "../../../core/compression/index.ts";
import { encodeBatch } from "../../../core/records/index.ts";
import { encodeUtf8 } from "../../../core/wire/index.ts";
import { type CheckStep, type Scenario, type ScenarioState, step } from "../scenario.ts";
import {
  batchOf,
  fetchFrom,
  LATEST,
  listOffsets,
  MAX_TIMESTAMP,
  missingOf,
  NO_PARTITION,
  produce,
  timeoutMs,
} from "./bodies.ts";

const vital = true;
const needsNoTopic = true;
const EARLIEST = -2;

/** Null and empty keys and values, and headers. */
function varied({ time }: ScenarioState): Uint8Array {
  const headers = [
    { key: "trace", value: encodeUtf8("1") },
    { key: "trace", value: null },
  ];
  return encodeBatch({
    records: [
      { key: encodeUtf8("k"), value: encodeUtf8("a"), headers, timestamp: time },
      { key: encodeUtf8("k"), value: null, timestamp: time + 10 },
      { key: new Uint8Array(0), value: new Uint8Array(0), timestamp: time + 20 },
    ],
  });
}

function damaged(state: ScenarioState): Uint8Array {
  const batch = Uint8Array.from(batchOf(state, ["damaged"]));
  batch[batch.length - 2]! ^= 1;
  return batch;
}

const WRITE_AND_READ: readonly CheckStep[] = [
  step("first-batch", "Produce", (s) => produce(s, varied(s)), { vital }),
  step("second-batch", "Produce", (s) => produce(s, batchOf(s, ["d", "e"], {}, 100)), { vital }),
  step("fetch-all", "Fetch", (s) => fetchFrom(s, 0)),
  step("latest-offset", "ListOffsets", (s) => listOffsets(s, LATEST)),
];

/** Producing, fetching and offsets. */
export const RECORDS: readonly Scenario[] = [
  {
    id: "behaviour/records",
    topic: "needed",
    steps: [
      step("fetch-empty", "Fetch", (s) => fetchFrom(s, 0)),
      step("latest-offset-of-empty", "ListOffsets", (s) => listOffsets(s, LATEST)),
      ...WRITE_AND_READ,
      step("fetch-second-batch", "Fetch", (s) => fetchFrom(s, 3)),
      step("fetch-inside-batch", "Fetch", (s) => fetchFrom(s, 4)),
      step("fetch-at-end", "Fetch", (s) => fetchFrom(s, 5)),
      step("fetch-after-end", "Fetch", (s) => fetchFrom(s, 6)),
      step("fetch-over-limit", "Fetch", (s) => fetchFrom(s, 0, {}, { partitionMaxBytes: 1 })),
      step("earliest-offset", "ListOffsets", (s) => listOffsets(s, EARLIEST)),
      step("offset-at-time", "ListOffsets", (s) => listOffsets(s, s.time + 10)),
      step("offset-between-times", "ListOffsets", (s) => listOffsets(s, s.time + 50)),
      step("offset-after-last-time", "ListOffsets", (s) => listOffsets(s, s.time + 500)),
      step("offset-of-max-timestamp", "ListOffsets", (s) => listOffsets(s, MAX_TIMESTAMP), { versions: [7] }),
      step("acks-1", "Produce", (s) => produce(s, batchOf(s, ["f"]), { acks: 1 })),
    ],
  },
  { id: "behaviour/records-oldest", topic: "needed", oldest: true, steps: WRITE_AND_READ },
  {
    id: "behaviour/record-errors",
    topic: "needed",
    steps: [
      step("wrong-crc", "Produce", (s) => produce(s, damaged(s))),
      step("invalid-acks", "Produce", (s) => produce(s, batchOf(s, ["a"]), { acks: 2 })),
      step("produce-unknown-partition", "Produce", (s) => produce(s, batchOf(s, ["a"]), {}, NO_PARTITION)),
      step("nothing-stored", "ListOffsets", (s) => listOffsets(s, LATEST)),
      step("fetch-unknown-partition", "Fetch", (s) => fetchFrom(s, 0, {}, { partition: NO_PARTITION })),
      step("offset-of-unknown-partition", "ListOffsets", (s) => listOffsets(s, LATEST, {}, NO_PARTITION)),
      step("fetch-unknown-topic", "Fetch", (s) => fetchFrom(missingOf(s), 0), { versions: [4, 12], needsNoTopic }),
      step("fetch-unknown-topic-id", "Fetch", (s) => fetchFrom(missingOf(s), 0), { versions: [13], needsNoTopic }),
      step("produce-unknown-topic", "Produce", (s) => produce(missingOf(s), batchOf(s, ["a"])), {
        versions: [3, 12],
        needsNoTopic,
      }),
    ],
  },
  ...COMPRESSION_TYPES.map((compression): Scenario => {
    const values = ["first ".repeat(10), "second ".repeat(10)];
    const isNew = compression === "zstd";
    return {
      id: `behaviour/compression-${compression}`,
      topic: "needed",
      steps: [
        step("produce", "Produce", (s) => produce(s, batchOf(s, values, { compression })), {
          vital,
          versions: [isNew ? 7 : 3],
        }),
        step("fetch", "Fetch", (s) => fetchFrom(s, 0), { versions: [isNew ? 10 : 4] }),
      ],
    };
  }),
  {
    id: "behaviour/delete-records",
    topic: "needed",
    steps: [
      step("produce", "Produce", (s) => produce(s, batchOf(s, ["a", "b", "c"])), { vital }),
      ...[
        { name: "after-end", offset: 4 },
        { name: "delete", offset: 2 },
      ].map(({ name, offset }) =>
        step(name, "DeleteRecords", (s) => ({ topics: [{ name: s.name, partitions: [{ offset }] }], timeoutMs }), {
          vital,
        }),
      ),
      step("earliest-offset", "ListOffsets", (s) => listOffsets(s, EARLIEST)),
      step("fetch-before-start", "Fetch", (s) => fetchFrom(s, 0)),
    ],
  },
];
