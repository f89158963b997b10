// Memory that is used again gives an error or the right bytes, and never those of other records.
import { setImmediate } from "node:timers/promises";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { beforeAll, describe, expect, test } from "vitest";
import { SpareBlocks } from "../../../src/core/conversation/spare-blocks.ts";
import { createFrameReader, requests, responses } from "../../../src/public/messages.ts";
import {
  choosePartition,
  encodeBatch,
  iterateBatches,
  iterateRecords,
  loadCodecs,
  RecordCursor,
  readBatches,
  readPartition,
} from "../../../src/public/records.ts";

const MISTAKE = /with reuseMemory, finish or copy a frame before the next push/;
const CHUNK_SIZE = 65_536;

beforeAll(() => loadCodecs());

/** A connection whose responses each take two chunks, and have their records at the same place. */
function connect(compression: "none" | "lz4" = "none") {
  const reader = createFrameReader("client", { reuseMemory: true });
  const chunks: Uint8Array[] = [];
  function receive(index: number) {
    const record = { key: `partition ${index}`, value: "v", headers: [{ key: "id", value: `${index}` }] };
    const batches = [0, 2].map((baseOffset) => encodeBatch({ baseOffset, compression, records: [record, record] }));
    const padding = encodeBatch({ baseOffset: 4, records: [{ key: null, value: "x".repeat(70_000) }] });
    const partitions = [{ partitionIndex: index, records: Buffer.concat([...batches, padding]) }];
    const header = { correlationId: index };
    const bytes = responses.Fetch(12).encodeFrame(header, { responses: [{ topic: "t", partitions }] });
    reader.sent(requests.Fetch(12).encodeFrame(header, {}));
    const pieces = [bytes.slice(0, CHUNK_SIZE), bytes.slice(CHUNK_SIZE)];
    chunks.push(pieces[0]!, pieces[1]!);
    const [frame] = pieces.flatMap((chunk) => [...reader.push(chunk)]);
    if (frame?.kind !== "response" || !frame.is("Fetch", 12)) throw new Error("expected a Fetch response");
    return { frame, partition: frame.decode().responses[0]!.partitions[0]! };
  }
  return { receive, chunks };
}

type Received = ReturnType<ReturnType<typeof connect>["receive"]>;

function openCursor({ partition }: Received): RecordCursor {
  const cursor = new RecordCursor();
  cursor.open(partition, 0n);
  cursor.next();
  return cursor;
}

/** Takes some items, and returns the step that takes the next one. */
function advance(iterator: Iterator<unknown>, count: number): () => unknown {
  for (let i = 0; i < count; i++) iterator.next();
  return () => iterator.next();
}

/** Each gets a response while it's valid, and returns what it does after the next one has come. */
const MISTAKES: Record<string, (received: Received) => () => unknown> = {
  open: (received) => () => openCursor(received),
  readPartition:
    ({ partition }) =>
    () =>
      readPartition(partition, 0n),
  iterateRecords:
    ({ partition }) =>
    () => [...iterateRecords(partition.records)],
  iterateBatches:
    ({ partition }) =>
    () => [...iterateBatches(partition.records)],
  readBatches:
    ({ partition }) =>
    () =>
      readBatches(partition.records!),
  decode:
    ({ frame }) =>
    () =>
      frame.decode(),
  decodeFrame:
    ({ frame }) =>
    () =>
      responses.Fetch(12).decodeFrame(frame.bytes),
  "a Buffer of the same memory"({ partition: { records } }) {
    const buffer = Buffer.from(records!.buffer, records!.byteOffset, records!.length);
    return () => readPartition({ records: buffer }, 0n);
  },
  "an iterator that hasn't started": ({ partition }) => advance(iterateRecords(partition.records), 0),
  "an iterator inside a batch": ({ partition }) => advance(iterateRecords(partition.records), 1),
  "an iterator between batches": ({ partition }) => advance(iterateRecords(partition.records), 2),
  "an iterator of batches": ({ partition }) => advance(iterateBatches(partition.records), 1),
  "the records of a kept batch"({ partition }) {
    const [batch] = iterateBatches(partition.records);
    return () => [...batch!.records()];
  },
  ...Object.fromEntries(
    (["next", "keyText", "valueText", "headers", "headerTexts"] as const).map((method) => [
      `cursor.${method}`,
      (received: Received) => {
        const cursor = openCursor(received);
        return () => cursor[method]();
      },
    ]),
  ),
  ...Object.fromEntries(
    (["key", "value", "headers"] as const).map((field) => [
      `encodeBatch with a kept record's ${field}`,
      ({ partition }: Received) => {
        const record = { key: null, value: null, [field]: readPartition(partition, 0n).records[0]![field] };
        return () => encodeBatch({ records: [record] });
      },
    ]),
  ),
  choosePartition({ partition }) {
    const { key } = readPartition(partition, 0n).records[0]!;
    return () => choosePartition(key!, 100);
  },
  "cursor.bytes"(received) {
    const cursor = openCursor(received);
    return () => cursor.bytes;
  },
};

describe("after the frame reader has taken a partition's memory back", () => {
  test.each(Object.keys(MISTAKES))("%s throws an error that names the mistake", (name) => {
    const { receive } = connect();
    const useStaleMemory = MISTAKES[name]!(receive(0));
    receive(1);
    expect(useStaleMemory).toThrow(MISTAKE);
  });

  test("a proxy can't forward its records as if they were empty", () => {
    const { receive } = connect();
    const { partition } = receive(0);
    receive(1);
    const body = { responses: [{ topic: "t", partitions: [partition] }] };
    expect(() => responses.Fetch(12).encodeFrame({ correlationId: 0 }, body)).toThrow(/detached/);
    expect(() => responses.Fetch(12).encodeFramePieces({ correlationId: 0 }, body)).toThrow(/detached/);
  });

  test("a cursor has the rest of its decompressed record, but doesn't go on", () => {
    const { receive } = connect("lz4");
    const cursor = openCursor(receive(0));
    receive(1);
    expect(cursor.keyText()).toBe("partition 0");
    expect(() => cursor.next()).toThrow(MISTAKE);
  });

  test("a kept value is empty, the new partition is right, and the caller's chunks are whole", () => {
    const { receive, chunks } = connect();
    const [kept] = readPartition(receive(0).partition, 0n).records;
    expect(openCursor(receive(1)).keyText()).toBe("partition 1");
    expect(kept!.key).toHaveLength(0);
    expect(chunks.filter(({ length }) => length === 0)).toEqual([]);
  });
});

describe("the cursor's headers", () => {
  test.each(["none", "lz4"] as const)("stay valid with the compression %s", (compression) => {
    const values = [1, 64, 65, 5000, 5000, 9000, 3].map((size, i) => `${i}`.repeat(size));
    const batches = values.map((value, baseOffset) =>
      encodeBatch({ baseOffset, compression, records: [{ key: null, value: "v", headers: [{ key: "id", value }] }] }),
    );
    const records = Buffer.concat(batches);
    const cursor = new RecordCursor();
    const kept = [];
    for (cursor.open({ records }, 0n); cursor.next();) kept.push(cursor.headers()[0]!);
    records.fill(0);
    expect(kept.map(({ value }) => Buffer.from(value!).toString())).toEqual(values);
  });

  test("can be transferred, without harm to later ones", () => {
    const cursor = openCursor(connect().receive(7));
    const buffer = cursor.headers()[0]!.value!.buffer as ArrayBuffer;
    structuredClone(buffer, { transfer: [buffer] });
    cursor.next();
    expect(cursor.headers()).toEqual([{ key: "id", value: Uint8Array.of(0x37) }]);
  });

  test("can be read as text, with null, empty and invalid values", () => {
    const values = [null, "", "Zoë 🚀", Uint8Array.of(0x61, 0xff)];
    const headers = values.map((value) => ({ key: "id", value }));
    const records = encodeBatch({
      records: [
        { key: null, value: null, headers },
        { key: "k", value: "v" },
      ],
    });
    const cursor = new RecordCursor();
    const texts = [];
    for (cursor.open({ records }, 0n); cursor.next();) texts.push(cursor.headerTexts());
    expect(texts).toEqual([[null, "", "Zoë 🚀", "a\ufffd"].map((value) => ({ key: "id", value })), []]);
    expect(() => cursor.headerTexts()).toThrow("the cursor isn't on a record");
  });
});

test("the error for an unpaired surrogate says how to replace it", () => {
  expect(() => encodeBatch({ records: [{ key: null, value: "\ud800" }] })).toThrow(
    expect.objectContaining({ hint: expect.stringContaining("toWellFormed()") }),
  );
});

test.each([iterateBatches, iterateRecords])(
  "a program may transfer its own bytes after the last item of %o",
  (iterate) => {
    const bytes = encodeBatch({ records: [{ key: "k", value: "v" }] });
    const iterator = iterate(bytes);
    iterator.next();
    structuredClone(bytes, { transfer: [bytes.buffer as ArrayBuffer] });
    expect(iterator.next().done).toBe(true);
  },
);

test("a view that a socket may still be writing keeps its memory from being freed", async () => {
  setFlagsFromString("--expose-gc");
  const collectGarbage = runInNewContext("gc");
  const [stale, movedBuffer] = (() => {
    const blocks = new SpareBlocks();
    const first = blocks.take(CHUNK_SIZE);
    blocks.giveBack(first);
    blocks.giveBack(blocks.take(CHUNK_SIZE));
    return [first, new WeakRef(blocks.take(CHUNK_SIZE).buffer)] as const;
  })();
  await setImmediate();
  collectGarbage();
  expect([stale.length, movedBuffer.deref()?.byteLength]).toEqual([0, CHUNK_SIZE]);
});
