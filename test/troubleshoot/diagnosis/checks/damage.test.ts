// Damaged batches, and what only looks like them.
import { crc32, gzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { batch, range, Script, seal, type Write } from "../script.ts";
import { verdicts } from "../verdicts.ts";

type Spoil = NonNullable<Write["spoil"]>;

const setByte =
  (at: number, value: number): Spoil =>
  (bytes) =>
    bytes.fill(value, at, at + 1);
const setInt32 =
  (at: number, value: number): Spoil =>
  (bytes) => {
    bytes.writeInt32BE(value, at);
    return bytes;
  };
const sealed =
  (spoil: Spoil): Spoil =>
  (bytes) =>
    seal(spoil(bytes));
const WRONG_CRC = setInt32(17, 0);

/** Writes a message of magic 0 with a null key and value. */
function writeOldMessage(crcError = 0, attributes = 0): Buffer {
  const message = Buffer.from("00000000000000000000000e000000000000ffffffffffffffff", "hex");
  message[17] = attributes;
  message.writeUInt32BE((crc32(message.subarray(16)) ^ crcError) >>> 0, 12);
  return message;
}

function fetchRecords(records: Uint8Array): Script {
  const script = new Script();
  script.connect("app").fetch(1, { offset: 0, end: 3, records });
  return script;
}

const DAMAGES: [text: string, field: string, spoil: Spoil][] = [
  ["has a CRC that doesn't match its bytes", "crc", WRONG_CRC],
  ["has a CRC that doesn't match its bytes", "crc", () => writeOldMessage(1)],
  ["has the unknown magic 3", "magic", setByte(16, 3)],
  ["has the unknown compression type 5", "attributes", sealed(setByte(22, 5))],
  ["has the impossible length 48", "batchLength", setInt32(8, 48)],
  ["has the impossible length -1", "batchLength", setInt32(8, -1)],
  ["has a count of 4 records, but 3 offsets", "recordsCount", sealed(setInt32(57, 4))],
  ["has the impossible length 4096", "batchLength", setInt32(8, 4096)],
  ["has the unknown compression type 7", "attributes", () => writeOldMessage(0, 7)],
  ["has a count of -1 records, but 3 offsets", "recordsCount", sealed(setInt32(57, -1))],
  [
    "doesn't have exactly the 2 valid records that its header counts",
    "records",
    sealed((bytes) => setInt32(23, 1)(setInt32(57, 2)(bytes))),
  ],
  ["doesn't have exactly the 3 valid records that its header counts", "records", sealed(setByte(61, 2))],
  ["doesn't decompress to exactly the 3 valid records that its header counts", "records", sealed(setByte(22, 1))],
];

describe.each(DAMAGES)("a batch that %s (%#)", (text, field, spoil) => {
  const firstLine = `The batch, in partition \`orders-0\`, ${text}.`;

  test("is its producer's problem, and isn't counted", async () => {
    const script = new Script();
    script.connect("app").produce(1, { count: 3, spoil }).read(2, 0, 3);
    const { findings, flows } = await script.report();
    const summary = "Client `app` sent a damaged batch for topic `orders`";
    const contrast = text.includes("decompress") ? "" : ", although Kafka refuses such a batch";
    const details = [firstLine, `The broker accepted the write${contrast}.`];
    expect(findings).toMatchObject([{ severity: "problem", summary, details, evidence: [1], fields: [field] }]);
    expect(flows).toMatchObject([{ written: null, read: 3 }]);
  });

  test("is the broker's problem, also after a sound batch", async () => {
    const { findings, flows, notChecked } = await fetchRecords(
      Buffer.concat([batch(), spoil(batch({ offset: 1, count: 3 }))]),
    ).report();
    expect(findings).toMatchObject([{ summary: "Broker 10.0.0.1:9092 sent a damaged batch for topic `orders`" }]);
    expect(findings[0]!.details[0]).toBe(firstLine);
    expect(flows.filter(({ read }) => read !== null)).toEqual([]);
    expect(notChecked.join()).not.toContain("may begin in the middle of a batch");
  });
});

test.each<[string, Uint8Array]>([
  ...[5, 16, 17, 60, 79].map((size): [string, Uint8Array] => [
    `a last batch of which ${size} bytes are there`,
    Buffer.concat([batch(), batch({ offset: 1 }).subarray(0, size)]),
  ]),
  ["a first batch that is truncated", batch().subarray(0, 70)],
  ["an old message", writeOldMessage()],
  ["a compacted batch", sealed(setInt32(23, 9))(batch({ count: 3 }))],
  ["an empty batch", sealed(setInt32(23, 2))(batch({ count: 0 }))],
  ["an empty batch that was compressed", sealed(setByte(22, 1))(batch({ count: 0 }))],
  ["a compressed batch", batch({ count: 3, isCompressed: true })],
])("%s is no damage in a Fetch response", async (_, records) => {
  expect(await fetchRecords(records).verdict()).toBe("nothing");
});

describe("a write", () => {
  const SPOILS: Record<string, Spoil> = {
    crc: WRONG_CRC,
    short: (bytes) => bytes.subarray(0, 16),
    compacted: sealed(setInt32(23, 1)),
    empty: (bytes) => sealed(setInt32(8, 49))(setInt32(57, 0)(setInt32(23, -1)(bytes.subarray(0, 61)))),
    truncated: (bytes) => bytes.subarray(0, 70),
    "truncated after a whole one": (bytes) => Buffer.concat([bytes, bytes.subarray(0, 70)]),
  };
  verdicts(
    { spoil: "crc", errorCode: 0, isFetched: false },
    (script, { spoil, errorCode, isFetched }) => {
      const app = script.connect("app");
      for (const at of range(5)) app.produce(at, { content: at, errorCode, spoil: SPOILS[spoil]! });
      const records = SPOILS[spoil]!(batch({ content: 0 }));
      if (isFetched) script.connect("reader").fetch(5, { offset: 0, end: 5, records });
      script.until(20);
    },
    [
      [
        { errorCode: errorCodes.CORRUPT_MESSAGE },
        "problem damaged-batch",
        [
          "Client `app` sent damaged batches for topic `orders`",
          "That happened 5 times. The first batch, in partition `orders-0`, has a CRC that doesn't match its bytes.",
          "The broker responded with CORRUPT_MESSAGE.",
        ],
      ],
      [{ errorCode: errorCodes.INVALID_RECORD }, "problem damaged-batch"],
      [{ isFetched: true }, "problem damaged-batch", ["Client `app` sent damaged batches for topic `orders`"]],
      [{ isFetched: true, errorCode: errorCodes.CORRUPT_MESSAGE }, "problem damaged-batch, problem damaged-batch"],
      [{ errorCode: errorCodes.NOT_ENOUGH_REPLICAS }, "problem damaged-batch, problem not-enough-replicas"],
      ...["truncated", "short", "compacted", "empty"].map((spoil): [object, string] => [
        { spoil },
        "problem damaged-batch",
      ]),
      [{ spoil: "truncated after a whole one" }, "nothing"],
    ],
  );
});

test("a consumer that is stuck at a damaged batch is listed under it", async () => {
  const script = new Script();
  const app = script.connect("app");
  for (const at of range(6)) app.fetch(at, { offset: 0, end: 1, records: WRONG_CRC(batch()) });
  expect((await script.finding()).details.at(-1)).toMatch(/^As a result: Client `app` is stuck at offset 0/);
});

test("the batches that kwire didn't decompress are counted", async () => {
  const batches = range(2050).map((offset) => batch({ offset, isCompressed: true }));
  expect((await fetchRecords(Buffer.concat(batches)).report()).notChecked).toContain(
    "The records inside 2 compressed or old batches with a right CRC. To read them, run kwire capture FILE --records.",
  );
});

test("a batch that is too large to decompress is no damage", async () => {
  const bytes = Buffer.concat([batch({ isCompressed: true }).subarray(0, 61), gzipSync(Buffer.alloc(9 << 20))]);
  const { findings, notChecked } = await fetchRecords(sealed(setInt32(8, bytes.length - 12))(bytes)).report();
  expect([findings, notChecked.join()]).toEqual([[], expect.stringContaining("inside 1 compressed or old batch with")]);
});

test("a count that is too high doesn't make records look lost", async () => {
  const script = new Script();
  const app = script.connect("app");
  for (const at of range(3)) app.produce(at, { content: at, spoil: sealed(setInt32(57, 2)) });
  for (const at of [4, 20]) app.fetch(at, { offset: 3, end: 3 });
  expect(await script.verdict()).toBe("problem damaged-batch");
});
