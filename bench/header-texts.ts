// `npm run bench -- header-texts FOLDER`: how many times as fast as FOLDER, a built 0.9.0, the fast path reads records
// whose key, value and six headers become text. 0.9.0 decodes each header value with Buffer, which beats TextDecoder.
// A turn is a process that reads Fetch responses of about 1 MB in chunks of 64 KiB, and prints its CPU time.
import { execFileSync } from "node:child_process";
import { resolve } from "node:path";
import { loadBuild } from "./data-path/calls.ts";
import { CLICKS } from "./data-path/events.ts";
import { formatRange } from "./data-path/table.ts";

const ROUNDS = 7;
const RESPONSES = 400;
const CHUNK_SIZE = 65_536;
const HEADERS = Object.entries({
  traceparent: "00-7d1c9a3be5f04c6d8a21b47e90c3f5d2-5e8b1a7c3d9f2046-01",
  "content-type": "application/json",
  ce_specversion: "1.0",
  ce_type: "com.example.page.clicked",
  ce_source: "/shop/frontend",
  ce_id: "0b6f6c1e-52a4-4f0d-9d3b-7a1f8e2c4d55",
}).map(([key, value]) => ({ key, value }));

async function timeReading(folder: string | undefined): Promise<number> {
  const { createFrameReader, encodeBatch, RecordCursor, requests, responses } = await loadBuild(folder);
  const records = CLICKS.slice(0, 3072).map(([key, value]) => ({ key, value, headers: HEADERS }));
  const batches = Map.groupBy(records, (_, index) => Math.floor(index / 64)).values();
  const partitions = Array.from(batches, (batch) => ({ records: encodeBatch({ records: batch }) }));
  const request = requests.Fetch(17).encodeFrame({ correlationId: 1 }, {});
  const response = responses.Fetch(17).encodeFrame({ correlationId: 1 }, { responses: [{ partitions }] });
  const reader = createFrameReader("client", { reuseMemory: true });
  const cursor = new RecordCursor();
  const toText = (bytes: Uint8Array) => Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length).toString();
  const readHeaders = folder
    ? () => cursor.headers().map(({ key, value }) => ({ key, value: toText(value!) }))
    : () => cursor.headerTexts();

  function readResponse(): number {
    let characters = 0;
    reader.sent(request);
    for (let start = 0; start < response.length; start += CHUNK_SIZE)
      for (const frame of reader.push(response.subarray(start, start + CHUNK_SIZE)))
        if (frame.kind === "response" && frame.is("Fetch", 17))
          for (const partition of frame.decode().responses[0]!.partitions) {
            cursor.open(partition, 0n);
            while (cursor.next()) {
              characters += cursor.keyText()!.length + cursor.valueText()!.length;
              for (const { value } of readHeaders()) characters += value!.length;
            }
          }
    return characters;
  }

  const texts = records.flatMap(({ key, value, headers }) => [key, value, ...headers.map((header) => header.value)]);
  const expected = texts.join("").length;
  for (let turn = 0; turn < RESPONSES / 4; turn++) readResponse();
  const start = process.cpuUsage();
  for (let turn = 0; turn < RESPONSES; turn++) if (readResponse() !== expected) throw new Error("text is missing");
  const { user, system } = process.cpuUsage(start);
  return user + system;
}

function runTurn(...folder: string[]): number {
  return Number(execFileSync(process.execPath, [import.meta.filename, "--turn", ...folder], { encoding: "utf8" }));
}

const [first, second] = process.argv.slice(2);
if (!first) throw new Error("expected the folder of a built 0.9.0");
if (first === "--turn") console.log(await timeReading(second));
else console.log(formatRange(Array.from({ length: ROUNDS }, () => runTurn(resolve(first)) / runTurn())));
