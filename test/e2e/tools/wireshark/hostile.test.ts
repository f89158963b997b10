import { describe, expect, test } from "vitest";
import { readRecordsVectors } from "../../../core/records/vectors.ts";
import { readVectors } from "../../../core/vectors/vectors.ts";
import { damaged, randomOf, SEED } from "../../../random.ts";
import { type Sent, writePcap } from "./pcap.ts";
import { produceRequest } from "./produce-request.ts";
import { runTshark, TSHARKS } from "./tshark.ts";

const hexOf = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");
const bytesOf = (hex: string): Uint8Array => new Uint8Array(Buffer.from(hex.replaceAll(" ", ""), "hex"));
const int32 = (value: number): string => value.toString(16).padStart(8, "0");
const sized = (hex: string): string => int32(bytesOf(hex).length) + hexOf(bytesOf(hex));
/** A message of magic 0 with a compressed value. */
const compressed = (codec: number, value: string): string =>
  `0000000000000000${sized(`00000000 00 0${codec} ffffffff ${sized(value)}`)}`;

const CASES: [bytes: Uint8Array, problem: string][] = [
  [
    bytesOf(sized("0003 0001 00000001 ffff 00000002 0001 61 0009 62")),
    "Byte 23, topics[1].name: expected 9 bytes, got 1",
  ],
  [bytesOf(sized("0001 0000 00000001 ffff ffffffff 00000000 00")), "Byte 22, minBytes: expected 4 bytes, got 1"],
  // As an int64, the size of this tagged field would lead back to its start.
  [bytesOf(sized("0012 0003 00000001 ffff ffffffff0f 00 f5ffffffffffffffff01")), "expected 18446744073709551616 bytes"],
  // So would the size of this block of snappy, as an int32.
  [produceRequest(compressed(2, "82534e4150505900 00000001 00000001 fffffffc 00")), "expected 4294967292 bytes"],
  [produceRequest(compressed(2, `1b 68 ${compressed(2, "00")}`)), "expected no compression inside"],
  // 70,000 bytes of lz4 that repeat a letter 17 million times.
  [
    produceRequest(compressed(3, `04224d18 604082 75110100 1f61 0100 ${"ff".repeat(70_000)}00`)),
    "expected at most 16777216",
  ],
];

/** Requests, responses and records of Kafka's code, damaged, each in a connection of its own. */
function damagedTraffic(): Sent[] {
  const random = randomOf(SEED);
  const pick = <Item>(items: readonly Item[]): Item => items[Math.floor(random() * items.length)]!;
  const damage = (hex: string): string => hexOf(damaged(bytesOf(hex), random));
  const messages = [...readVectors()].filter(({ frame }) => frame !== undefined && frame.length < 4000);
  const records = readRecordsVectors().filter(({ hex }) => hex.length < 4000);
  return Array.from({ length: 2000 }, (_, stream): Sent[] => {
    if (stream % 2) return [{ stream, isFromClient: true, bytes: produceRequest(damage(pick(records).hex)) }];
    const { type, apiKey, version, frame = "" } = pick(messages);
    const bytes = bytesOf(random() < 0.2 ? damage(frame) : sized(damage(frame.slice(8))));
    if (type === "request") return [{ stream, isFromClient: true, bytes }];
    const header = sized(`${int32(apiKey! * 65_536 + version)} ${frame.slice(8, 16)} ffff`);
    return [
      { stream, isFromClient: true, bytes: bytesOf(header) },
      { stream, isFromClient: false, bytes },
    ];
  }).flat();
}

describe.for(TSHARKS)("the %s tshark", (tshark) => {
  test("says where a message is malformed", async () => {
    const capture = writePcap(CASES.map(([bytes], stream) => ({ stream, isFromClient: true, bytes })));
    const details = await runTshark(tshark, capture, ["-O", "kwire"]);
    expect(details.match(/Error\/Malformed.*/g)).toEqual(CASES.map(([, problem]) => expect.stringContaining(problem)));
  });

  test("reads damaged messages without a Lua error: in the list, with a filter and with details", async () => {
    const capture = writePcap(damagedTraffic());
    for (const args of [[], ["-Y", "frame or kwire.topics or kwire.record.value"], ["-O", "kwire"]]) {
      const output = await runTshark(tshark, capture, [...args, "-z", "expert,error"]);
      expect([...new Set(output.match(/(Lua Error|Dissector bug|Malformed Packet).*/gi))]).toEqual([]);
      expect(output).toContain(", malformed");
    }
  });
});
