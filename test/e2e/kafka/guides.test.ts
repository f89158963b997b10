import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { connect, type Socket } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import { guides } from "../../../site/src/guides/index.ts";
import type { Message } from "../../../site/src/guides/message.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import type { StructValue, Value } from "../../../src/core/layout/index.ts";
import { decodeFrame, encodeFrame } from "../../../src/core/protocol/index.ts";
import { encodeBatch, readBatches } from "../../../src/core/records/index.ts";
import { joinBytes } from "../../../src/core/wire/index.ts";
import { until } from "./cluster.ts";

const run = promisify(execFile);
const BROKER = fileURLToPath(new URL("broker.sh", import.meta.url));
const catalog = defaultCatalog();
/** IDs in the guides. The broker has others. */
const IDS = ["topicId", "memberId", "sessionId", "producerId"];
const TOPIC_IDS: Readonly<Record<string, string>> = {
  orders: "5L6g3nShT-eMCtK--X86sw",
  invoices: "mB2bQxXzS0eKjU7dVw3h9A",
};
const known = new Map<Value | undefined, Value | undefined>();
let directory: string;
let socket: Socket;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "kwire-guides-"));
  await run(BROKER, ["start", directory, "--port", "0"], { env: { ...process.env, KAFKA_HEAP: "256m" } });
  const [, host, port] = /^PLAINTEXT=(.+):(\d+)$/m.exec(readFileSync(join(directory, "env"), "utf8"))!;
  socket = connect(Number(port), host);
  await once(socket, "connect");
  const topics = ["orders", "invoices"].map((name) => ({ name, numPartitions: 1, replicationFactor: 1 }));
  const created = await ask("CreateTopics", 7, {}, { topics, timeoutMs: 10_000 });
  for (const { name, topicId } of created.topics as StructValue[])
    known.set(TOPIC_IDS[String(name)], topicId as string);
  // Kafka confirms a new topic before its leader is ready.
  const partitions = [{ partitionIndex: 0, timestamp: -1n }];
  const lookup = { replicaId: -1, topics: topics.map(({ name }) => ({ name, partitions })) };
  await until("the leaders", async () => {
    const errors = errorsIn(await ask("ListOffsets", 7, {}, lookup));
    return errors.every((error) => error.endsWith("errorCode 0"));
  });
}, 300_000);
afterAll(async () => {
  socket?.destroy();
  await run(BROKER, ["stop", directory]);
  rmSync(directory, { recursive: true, force: true });
}, 60_000);

/** Sends a request and reads its response. */
async function ask(name: string, version: number, header: StructValue, body: StructValue): Promise<StructValue> {
  const api = catalog.api(name);
  socket.write(encodeFrame(catalog, { api, direction: "request", version, header, body }));
  let bytes = Buffer.alloc(0);
  while (bytes.length < 4 || bytes.length < 4 + bytes.readInt32BE()) bytes = Buffer.concat([bytes, await next()]);
  const response = decodeFrame(catalog, api, "response", version, bytes);
  expect(response.error).toBeUndefined();
  expect(response.header.correlationId).toBe(header.correlationId ?? 0);
  return response.body;
}

async function next(): Promise<Buffer> {
  const [chunk] = await once(socket, "data");
  return chunk as Buffer;
}

/** Learns the IDs of a response. */
function learn(guide: Value | undefined, real: Value | undefined, key = ""): void {
  if (IDS.includes(key) && real !== undefined && guide !== 0 && guide !== -1n) known.set(guide, real);
  if (typeof guide !== "object" || guide === null || guide instanceof Uint8Array) return;
  for (const [name, value] of Object.entries(guide))
    learn(value as Value, (real as StructValue | undefined)?.[name] as Value, name);
}

/** The same value with the broker's IDs. */
function translated(value: Value, key = ""): Value {
  if (IDS.includes(key) && known.has(value)) return known.get(value)!;
  if (Array.isArray(value)) return value.map((element) => translated(element));
  if (value instanceof Uint8Array) return key === "records" ? translatedBatches(value) : value;
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, inner]) => [name, translated(inner as Value, name)]));
}

function translatedBatches(records: Uint8Array): Uint8Array {
  const batches = readBatches(records).batches.map((batch) =>
    encodeBatch({ ...batch, producerId: translated(batch.producerId ?? -1n, "producerId") as bigint }),
  );
  return joinBytes(batches);
}

/** All error codes of a response, with their places. */
function errorsIn(value: unknown, path = ""): string[] {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return [];
  return Object.entries(value).flatMap(([key, inner]) =>
    key === "errorCode" ? [`${path}${key} ${inner}`] : errorsIn(inner, `${path}${key}.`),
  );
}

function bodyOf({ subject, traced }: Message): { header: StructValue; body: StructValue } {
  if (subject?.kind !== "frame") throw new Error("expected a request or response");
  return decodeFrame(catalog, catalog.api(subject.api), subject.direction, subject.version, traced.bytes);
}

test.each([
  { slug: "first-conversation", connection: 0, without: [] },
  // A leader that has moved, and an offset that is gone.
  { slug: "read-records", connection: 0, without: [6, 7] },
  // A second member joins.
  { slug: "consumer-groups", connection: 0, without: [7] },
  { slug: "consumer-groups", connection: 1, without: [] },
  // Needs a member of the group.
  { slug: "transactions", connection: 0, without: [6] },
])("a broker responds to the requests of $slug as the guide says", async ({ slug, connection, without }) => {
  const messages = guides.find((guide) => guide.slug === slug)!.connections![connection]!;
  for (let i = 0; i < messages.length; i += 2) {
    if (without.includes(i / 2)) continue;
    const [{ subject }, expected] = [messages[i]!, bodyOf(messages[i + 1]!).body];
    if (subject?.kind !== "frame") throw new Error("expected a request");
    const { header, body } = bodyOf(messages[i]!);
    const send = (): Promise<StructValue> => ask(subject.api, subject.version, header, translated(body) as StructValue);
    let response = await send();
    // The coordinator of a new cluster needs a moment.
    for (; /errorCode 1[456]/.test(errorsIn(response).join()); response = await send())
      await new Promise((done) => setTimeout(done, 200));
    learn(expected, response);
    expect([subject.api, ...errorsIn(response)]).toEqual([subject.api, ...errorsIn(expected)]);
  }
});
