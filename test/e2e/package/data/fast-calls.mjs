// Runs the fast calls with nothing but standard JavaScript, so that each runtime can.
import { createFrameReader, requests, responses } from "kafka-wire/messages";
import { encodeBatchInto, loadCodecs, RecordCursor } from "kafka-wire/records";
import { fromHex, toHex } from "kafka-wire/wire";

const reader = createFrameReader("client", { reuseMemory: true });
const cursor = new RecordCursor({ checkCrc: false });

function fetchTexts(records, reading) {
  const rows = [];
  const frame = responses.Fetch(12).encodeFrame({ correlationId: 1 }, { responses: [{ partitions: [{ records }] }] });
  reader.sent(requests.Fetch(12).encodeFrame({ correlationId: 1 }, {}));
  for (let at = 0; at < frame.length; at += 100)
    for (const response of reader.push(frame.subarray(at, at + 100))) {
      reading.open(response.decode().responses[0].partitions[0], 0);
      while (reading.next()) rows.push([`${reading.offset}`, reading.keyText(), reading.valueText()]);
    }
  return rows;
}

function fetchDamaged(batch) {
  return Array.from({ length: 60 }, (_, i) => {
    const at = 61 + Math.floor(((batch.length - 62) * i) / 59);
    try {
      return fetchTexts(batch.with(at, batch[at] ^ 0x14), cursor).join();
    } catch (error) {
      return error.message;
    }
  });
}

export async function runFastCalls({ batches, texts }) {
  await loadCodecs();
  const memory = new Uint8Array(1 << 16);
  const records = texts.map((text) => ({ key: text, value: text }));
  const written = ["none", "gzip", "snappy", "lz4", "zstd"].map((compression) =>
    toHex(encodeBatchInto({ records, compression }, memory).bytes),
  );
  const damaged = written.map((hex) => fetchDamaged(fromHex(hex)));
  return {
    written,
    damaged,
    read: [...batches, ...written].map((hex) => fetchTexts(fromHex(hex), new RecordCursor())),
  };
}
