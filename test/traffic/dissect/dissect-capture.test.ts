import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { describe, expect, test } from "vitest";
import { OutputBuffer } from "../../../src/cli/io/output-buffer.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { listFolder } from "../../../src/live/folders/index.ts";
import {
  type CapturedMessage,
  type DissectedMessage,
  type Dissection,
  dissectCapture,
  type Exchange,
  JsonWriter,
  messagesOf,
} from "../../../src/traffic/dissect/index.ts";
import { damaged, randomOf, SEED } from "../../random.ts";
import { linesBy, readData } from "./data.ts";

const catalog = defaultCatalog();

/** An exchange with what a test has taken from its messages. */
type Kept<T> = Exchange & { kept: T[] };

/** Reads a capture in chunks whose memory is used again. */
function dissect<T>(
  file: Uint8Array,
  keep: (message: DissectedMessage) => T,
): { exchanges: Kept<T>[]; counts: Dissection["counts"] } {
  const exchanges: Kept<T>[] = [];
  const onExchange = (exchange: Exchange): void =>
    void exchanges.push({ ...exchange, kept: messagesOf(exchange).map(keep) });
  const { capture, counts } = dissectCapture({
    catalog,
    bytes: "borrowed",
    onEvent: (event) => event.kind === "exchange" && onExchange(event.exchange),
  });
  const memory = new Uint8Array(20_000);
  for (let at = 0; at < file.length; at += memory.length) {
    const chunk = file.subarray(at, at + memory.length);
    memory.set(chunk);
    capture.push(memory.subarray(0, chunk.length));
  }
  capture.endFile();
  capture.end();
  return { exchanges, counts };
}

function jsonWriter(showSecrets: boolean): (message: DissectedMessage) => string {
  const parts: Buffer[] = [];
  const out = new OutputBuffer((bytes) => parts.push(Buffer.from(bytes)));
  const writer = new JsonWriter(catalog, out, { showSecrets });
  return (message) => {
    writer.write(message);
    out.flush();
    return Buffer.concat(parts.splice(0)).toString();
  };
}

/** A message as a line of `messages.tsv`. */
function lineOf({ kind, bytes, request }: CapturedMessage): string {
  const size = new DataView(bytes.buffer, bytes.byteOffset).getInt32(0);
  const { apiKey, apiVersion, correlationId } = request;
  return [kind === "request" ? "Q" : "R", size, apiKey, apiVersion, correlationId].join("\t");
}

const names = listFolder(new URL("data/", import.meta.url))
  .filter((file) => file.endsWith(".pcap.gz"))
  .map((file) => file.replace(".pcap.gz", ""));

describe("finds every message, and reads it to its last byte", () => {
  const expected = linesBy("messages.tsv", (line) => line.split("\t", 1)[0]!);
  /** Frames that end too early. Another reader left them out. */
  const TRUNCATED = new Map([["raw-pipelined", ["Q\t17\t3\t1\t300"]]]);

  test("68 captures", () => expect(names).toHaveLength(68));

  test.each(names)("%s", (name) => {
    const lines: string[] = [];
    const { exchanges, counts } = dissect(readData(`${name}.pcap`), ({ frame }) => lines.push(lineOf(frame!)));
    const own = expected.get(name)?.map((line) => line.slice(name.length + 1)) ?? [];
    expect(lines.sort()).toEqual([...own, ...(TRUNCATED.get(name) ?? [])].sort());
    const messages = exchanges.flatMap(messagesOf);
    expect(messages).toHaveLength(lines.length);
    expect(messages.reduce((sum, { leftoverBytes }) => sum + leftoverBytes, 0)).toBe(0);
    // It has a request whose size is too small.
    expect(messages.filter(({ isMalformed }) => isMalformed)).toHaveLength(name === "raw-unknown" ? 1 : 0);
    expect(counts.missing).toBe(0);
  });
});

/** A line of a broker's request log. */
interface LogLine {
  capture: string;
  port: number;
  apiKey: number;
  apiVersion: number;
  correlationId: number;
  clientId: string;
  request: unknown;
  response: unknown;
}

/** What a broker's log has in another form: configurations are hidden, and share fetches have an empty text as records. */
function normalized(apiKey: number, json: unknown): string {
  return JSON.stringify(sorted(json), (key, value) => {
    // kwire adds the fields of subscriptions and assignments.
    if (key.endsWith("Decoded")) return undefined;
    if (key === "value" && (apiKey === 33 || apiKey === 44)) return "[hidden]";
    return apiKey === 78 && (key === "records" || key === "recordsSizeInBytes") ? undefined : value;
  });
}

function sorted(json: unknown): unknown {
  if (Array.isArray(json)) return json.map(sorted);
  if (typeof json !== "object" || json === null) return json;
  return Object.fromEntries(
    Object.entries(json)
      .sort()
      .map(([key, value]) => [key, sorted(value)]),
  );
}

describe("writes the JSON of a broker's request log", () => {
  const log = linesBy("request-log.jsonl", (line) => (JSON.parse(line) as LogLine).capture);

  test("60 captures have one", () => expect(log.size).toBe(60));

  test.each([...log.keys()])("%s", (name) => {
    const { exchanges } = dissect(readData(`${name}.pcap`), jsonWriter(true));
    const keyOf = (port: number, { apiKey, apiVersion, correlationId }: CapturedMessage["request"]): string =>
      [port, apiKey, apiVersion, correlationId].join();
    const byKey = Map.groupBy(exchanges, (own) => keyOf(own.connection.client.port, own));
    for (const line of log.get(name)!) {
      const entry = JSON.parse(line) as LogLine;
      const exchange = byKey.get(keyOf(entry.port, entry))?.shift();
      const { apiKey } = entry;
      expect(normalized(apiKey, JSON.parse(exchange!.kept[0]!))).toBe(normalized(apiKey, entry.request));
      expect(normalized(apiKey, JSON.parse(exchange!.kept[1] ?? "null"))).toBe(normalized(apiKey, entry.response));
      expect(exchange!.clientId ?? "").toBe(entry.clientId);
    }
  });
});

test("secrets are hidden unless asked for", () => {
  const capture = readData("java-sasl-plain.pcap");
  const textOf = (showSecrets: boolean): string => {
    return dissect(capture, jsonWriter(showSecrets))
      .exchanges.map(({ kept }) => kept[0])
      .join();
  };
  const password = Buffer.from("\0alice\0alice-secret").toString("base64");
  expect(textOf(true)).toContain(password);
  expect(textOf(false)).not.toContain(password);
  expect(textOf(false)).toContain('"authBytes":"[hidden]"');
});

describe("a capture that lacks bytes", () => {
  const variant = (name: string): Uint8Array =>
    gunzipSync(readFileSync(new URL(`../capture/data/${name}.gz`, import.meta.url)));
  test.each([
    ["missing.pcap", { exchanges: 24, frames: 7252, unread: 7073, missing: 1072 }],
    ["midstream.pcap", { exchanges: 17, frames: 8971, unread: 124, missing: 0 }],
    ["one-direction.pcap", { exchanges: 24, frames: 6840, unread: 0, missing: 0 }],
    ["snap96.pcap", { exchanges: 24, frames: 1393, unread: 150, missing: 13_854 }],
  ])("%s: counts every byte once", (name, expected) => {
    const { exchanges, counts } = dissect(variant(name), () => undefined);
    const { frames, notRead: unread, missing } = counts;
    expect({ exchanges: exchanges.length, frames, unread, missing }).toEqual(expected);
  });

  test("a lost packet doesn't change the times and latencies of other exchanges", () => {
    const timesOf = (name: string): string[] =>
      dissect(variant(name), () => undefined)
        .exchanges.filter(({ sent, received }) => !sent.isTruncated && !received?.isTruncated)
        .map(({ time, latencyMs }) => `${time} ${latencyMs}`);
    const times = timesOf("missing.pcap");
    expect(times).toHaveLength(22);
    expect(timesOf("mss536.pcap")).toEqual(expect.arrayContaining(times));
  });
});

test("TLS is named, and not read", () => {
  const { exchanges, counts } = dissect(readData("java-tls.pcap"), () => undefined);
  expect(exchanges).toEqual([]);
  expect([...counts.foreign]).toEqual([["TLS", 46_641]]);
});

test("topic IDs get the names that earlier messages have", () => {
  const { exchanges } = dissect(readData("java-none.pcap"), () => undefined);
  const fetches = exchanges.filter(({ apiKey }) => apiKey === 1);
  expect(fetches.map(({ topics }) => topics)).toContainEqual(["java-none"]);
});

test("damaged captures end in exchanges, and their bytes add up", () => {
  const random = randomOf(SEED);
  for (const name of ["java-txn", "kcat-group", "raw-pipelined", "kafkajs-none"]) {
    const file = readData(`${name}.pcap`);
    for (let run = 0; run < 60; run++) {
      const { exchanges, counts } = dissect(damaged(file, random), jsonWriter(true));
      for (const json of exchanges.flatMap(({ kept }) => kept)) expect(() => JSON.parse(json)).not.toThrow();
      expect(counts.total).toBeLessThanOrEqual(file.length + 100);
    }
  }
});
