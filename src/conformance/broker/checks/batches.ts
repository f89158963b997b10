import { encodeBatch, type NewBatch, readBatches } from "../../../core/records/index.ts";
import { type Body, type CheckStep, type Scenario, type ScenarioState, step } from "../scenario.ts";
import * as to from "./bodies.ts";

const vital = true;
const DAY_MS = 86_400_000;
const NOT_UTF8 = Uint8Array.of(0xff, 0x00, 0xc3, 0x28);
const EMPTY = new Uint8Array(0);

const write = (name: string, makeBatch: (s: ScenarioState) => Uint8Array, more?: Partial<CheckStep>): CheckStep =>
  step(name, "Produce", (s) => to.produce(s, makeBatch(s)), more);
const readRecords = (response: Body) =>
  readBatches(to.fetched(response)?.records ?? EMPTY).batches.flatMap(({ records }) => records ?? []);
const readAppendTime = ({ responses }: Body): number =>
  Number(responses[0]?.partitionResponses[0]?.logAppendTimeMs ?? -1);
const encodeAtTimes = ({ time }: ScenarioState, deltas: readonly number[], more?: Partial<NewBatch>): Uint8Array =>
  encodeBatch({ records: deltas.map((delta) => ({ key: null, value: EMPTY, timestamp: time + delta })), ...more });
const nothingStored = step("nothing-stored", "ListOffsets", (s) => to.listOffsets(s, to.LATEST));

/** Writes a batch, and reads it at its offset. */
function roundTrip(
  name: string,
  offset: number,
  makeBatch: (s: ScenarioState) => Uint8Array,
  more?: Partial<CheckStep>,
): CheckStep[] {
  return [write(`produce/${name}`, makeBatch, { vital }), step(name, "Fetch", (s) => to.fetchFrom(s, offset), more)];
}

/** What a leader does with unusual and invalid batches, and with the settings of their topic. */
export const BATCHES: readonly Scenario[] = [
  {
    id: "behaviour/contents",
    suite: 2,
    topic: "needed",
    steps: [
      ...roundTrip("binary", 0, (s) =>
        encodeBatch({ records: [{ key: NOT_UTF8, value: NOT_UTF8, timestamp: s.time }] }),
      ),
      ...roundTrip("null-and-empty", 1, (s) => {
        const records = [null, EMPTY].map((bytes) => ({ key: bytes, value: bytes, timestamp: s.time }));
        return encodeBatch({ records, compression: "gzip" });
      }),
      ...roundTrip("headers", 3, (s) => {
        const headers = [
          { key: "z", value: EMPTY },
          { key: "", value: null },
          { key: "z", value: Uint8Array.of(0x31) },
        ];
        return encodeBatch({ records: [{ key: null, value: null, headers, timestamp: s.time }] });
      }),
      ...roundTrip("distant-times", 4, (s) => encodeAtTimes(s, [0, -30 * DAY_MS]), {
        facts: (response, s) => ({
          "(days from the start)": readRecords(response)
            .slice(-2)
            .map(({ timestamp }) => (Number(timestamp) - s.time) / DAY_MS)
            .join(),
        }),
      }),
      ...roundTrip("no-timestamp", 6, () => encodeBatch({ records: [{ key: null, value: EMPTY, timestamp: -1 }] })),
      ...roundTrip("long-value", 7, (s) => to.batchOf(s, ["a".repeat(70_000)])),
    ],
  },
  {
    id: "behaviour/lookups",
    suite: 2,
    topic: "needed",
    steps: [
      step("time-in-empty-log", "ListOffsets", (s) => to.listOffsets(s, s.time)),
      write("produce", (s) => encodeAtTimes(s, [10, 50, 20, 90, 30], { compression: "gzip" }), { vital }),
      step("time-0", "ListOffsets", (s) => to.listOffsets(s, 0)),
      step("unordered-times", "ListOffsets", (s) => to.listOffsets(s, s.time + 20)),
      step("max-inside-batch", "ListOffsets", (s) => to.listOffsets(s, to.MAX_TIMESTAMP), { versions: [7] }),
      step("earliest-local", "ListOffsets", (s) => to.listOffsets(s, -4), { versions: [8] }),
      step("latest-tiered", "ListOffsets", (s) => to.listOffsets(s, -5), { versions: [9] }),
      step("timestamp-too-new", "ListOffsets", (s) => to.listOffsets(s, -6), { versions: [1, 10] }),
      step("unknown-timestamp", "ListOffsets", (s) => to.listOffsets(s, -99)),
      step("max-too-new", "ListOffsets", (s) => to.listOffsets(s, to.MAX_TIMESTAMP), { versions: [1, 6] }),
      step("repeated-partition", "ListOffsets", (s) => to.forPartitions(to.listOffsets(s, to.LATEST), [0, 0])),
    ],
  },
  {
    id: "behaviour/invalid-batches",
    suite: 2,
    topic: "needed",
    steps: [
      write("no-batch", () => EMPTY),
      write("two-batches", (s) => Buffer.concat([to.batchOf(s, ["a"]), to.batchOf(s, ["b"])])),
      write("no-records", (s) => to.batchOf(s, [], { lastOffset: 0 })),
      write("wrong-last-offset", (s) => to.batchOf(s, ["a"], { lastOffset: 5 })),
      write("control-batch", (s) => {
        const abortMarker = { key: new Uint8Array(4), value: new Uint8Array(6), timestamp: s.time };
        return encodeBatch({ records: [abortMarker], control: true });
      }),
      write("zstd-too-new", (s) => to.batchOf(s, ["a"], { compression: "zstd" }), { versions: [3, 6] }),
      nothingStored,
    ],
  },
  {
    id: "behaviour/append-time",
    suite: 2,
    topic: "needed",
    settings: { "message.timestamp.type": "LogAppendTime" },
    steps: [
      write("produce", (s) => encodeAtTimes(s, [-DAY_MS, DAY_MS]), {
        vital,
        keep: (response) => ({ appendTime: readAppendTime(response) }),
        facts: (response) => ({ "(has an append time)": String(readAppendTime(response) > 0) }),
      }),
      step("fetch", "Fetch", (s) => to.fetchFrom(s, 0), {
        only: /(?<!timestamp)$/i,
        facts: (response, s) => ({
          "(ms after the append time)": readRecords(response)
            .map(({ timestamp }) => Number(timestamp) - s.appendTime!)
            .join(),
        }),
      }),
      step("offset-at-time", "ListOffsets", (s) => to.listOffsets(s, s.appendTime!), {
        only: /(?<!timestamp)$/,
        facts: ({ topics }, s) => ({
          "(ms after the append time)": String(Number(topics[0]?.partitions[0]?.timestamp) - s.appendTime!),
        }),
      }),
      step("offset-after-time", "ListOffsets", (s) => to.listOffsets(s, s.appendTime! + 1)),
    ],
  },
  {
    id: "behaviour/compacted-topic",
    suite: 2,
    topic: "needed",
    settings: { "cleanup.policy": "compact" },
    steps: [
      write("no-key", (s) =>
        encodeBatch({ records: [EMPTY, null].map((key) => ({ key, value: EMPTY, timestamp: s.time })) }),
      ),
      nothingStored,
    ],
  },
  {
    id: "behaviour/batch-size",
    suite: 2,
    topic: "needed",
    settings: { "max.message.bytes": "1000" },
    steps: [
      write("too-large", (s) => to.batchOf(s, ["a".repeat(500), "b".repeat(500)])),
      write("fits-compressed", (s) => to.batchOf(s, ["a".repeat(2000)], { compression: "gzip" })),
    ],
  },
];
