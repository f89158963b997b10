// Runs the fast calls with nothing but standard JavaScript, so that each runtime can.
import { createFrameReader, requests, responses } from "../../../src/public/messages.ts";
import { encodeBatchInto, loadCodecs, RecordCursor } from "../../../src/public/records.ts";
import { fromHex, toHex } from "../../../src/public/wire.ts";

const reader = createFrameReader("client", { reuseMemory: true });

function fetchTexts(records: Uint8Array, cursor: RecordCursor) {
  const rows = [];
  const frame = responses.Fetch(12).encodeFrame({ correlationId: 1 }, { responses: [{ partitions: [{ records }] }] });
  reader.sent(requests.Fetch(12).encodeFrame({ correlationId: 1 }, {}));
  for (let at = 0; at < frame.length; at += 100)
    for (const response of reader.push(frame.subarray(at, at + 100))) {
      if (response.kind !== "response" || !response.is("Fetch", 12)) continue;
      cursor.open(response.decode().responses[0]!.partitions[0]!, 0);
      while (cursor.next()) rows.push([`${cursor.offset}`, cursor.keyText(), cursor.valueText()]);
    }
  return rows;
}

function fetchDamaged(batch: Uint8Array) {
  return Array.from({ length: 60 }, (_, i) => {
    const at = 61 + Math.floor(((batch.length - 62) * i) / 59);
    try {
      return fetchTexts(batch.with(at, batch[at]! ^ 0x14), new RecordCursor({ checkCrc: false })).join();
    } catch (error) {
      return String(error);
    }
  });
}

export async function runFastCalls({ batches, texts }: { batches: string[]; texts: string[] }) {
  await loadCodecs();
  const memory = new Uint8Array(1 << 16);
  const records = texts.map((text) => ({ key: text, value: text }));
  const written = (["none", "gzip", "snappy", "lz4", "zstd"] as const).map((compression) =>
    toHex(encodeBatchInto({ baseTimestamp: -1, records, compression }, memory).bytes!),
  );
  const damaged = written.map((hex) => fetchDamaged(fromHex(hex)!));
  return {
    written,
    damaged,
    read: [...batches, ...written].map((hex) => fetchTexts(fromHex(hex)!, new RecordCursor())),
  };
}
