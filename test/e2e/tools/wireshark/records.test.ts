import { expect, test } from "vitest";
import { readRecordsVectors } from "../../../core/records/vectors.ts";
import { writePcap } from "./pcap.ts";
import { type Item, readPdml } from "./pdml.ts";
import { produceRequest } from "./produce-request.ts";
import { runTshark, TSHARKS } from "./tshark.ts";

interface KafkaRecord {
  offset: number;
  timestamp: number;
  key: string | null;
  value: string | null;
  headers: { key: string; value: string | null }[];
}

test.for(TSHARKS)(
  "records that Kafka's code wrote are shown, also compressed ones, by the %s tshark",
  async (tshark) => {
    const vectors = readRecordsVectors().filter(({ hex }) => hex !== "");
    const sent = vectors.map(({ hex }, stream) => ({ stream, isFromClient: true, bytes: produceRequest(hex) }));
    const output = await runTshark(tshark, writePcap(sent), ["-T", "pdml"]);
    expect(output).not.toContain("Lua Error");
    // Large requests take several packets, of which the last one has the message.
    const packets = readPdml(output).filter((messages) => messages.length > 0);
    const problems = vectors.flatMap((vector, i) => {
      if (vector.expected.error !== undefined || vector.id.startsWith("broken/")) return [];
      const batches = vector.expected.batches as unknown as {
        magic: number;
        compression: string;
        records: KafkaRecord[];
      }[];
      // Wireshark 4.0 has no zstd for plugins.
      if (tshark === "installed" && batches.some(({ compression }) => compression === "zstd")) return [];
      const records = batches.flatMap(({ records }) => records);
      // Lua 5.2 counts to 2^53. Real offsets and times are smaller.
      if (records.some(({ offset, timestamp }) => !Number.isSafeInteger(offset) || !Number.isSafeInteger(timestamp)))
        return [];
      const expected = batches.flatMap(({ magic, records }) => records.map((record) => linesOf(record, magic)));
      const shown = recordsOf(packets[i]!);
      return JSON.stringify(shown) === JSON.stringify(expected) ? [] : [vector.id];
    });
    expect(problems).toEqual([]);
  },
);

/** Offsets of messages of magic 0 and 1 can be relative, and Kafka's code invents times for magic 0. */
function linesOf({ offset, timestamp, key, value, headers }: KafkaRecord, magic: number): string[] {
  const headerTexts = headers.flatMap((header) => [Buffer.from(header.key).toString("hex"), header.value]);
  const ends = [key, value, ...headerTexts].map((text) => text ?? "");
  return magic < 2 ? ends : [String(offset), String(timestamp), ...ends];
}

/** What the records have, in the order of their bytes. */
function recordsOf(items: readonly Item[]): string[][] {
  return items.flatMap((item) => {
    const isMessage = /^Message(,|$)/.test(item.text);
    const inner = recordsOf(item.items);
    if (inner.length > 0 || (!isMessage && !item.text.startsWith("Record at"))) return inner;
    const own = item.items.filter(({ name }) => /^kwire\.record\./.test(name));
    const ends = own.filter(({ name }) => !isMessage || /key|value/.test(name));
    return [ends.map(({ name, show, hex }) => (/offset|timestamp/.test(name) ? show : hex))];
  });
}
