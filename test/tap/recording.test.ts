import { expect, test } from "vitest";
import { readCapture } from "../../src/traffic/analysis/index.ts";
import { PCAP_HEAD, TcpScript } from "../capture/tcp-script.ts";
import { kwire } from "../cli/run.ts";
import { readStreams } from "../conversation/streams.ts";
import { type Chunk, record } from "./record.ts";
import { batch, produce, produced } from "./scripted-link.ts";

const STREAMS = readStreams().filter(({ name }) => !/truncated/.test(name)) as unknown as {
  name: string;
  chunks: Chunk[];
}[];
const exchange = (id: number, size = 10, rule?: string): Chunk[] => [
  ["request", produce(id, [batch(-1, 0, size)])],
  ["response", produced(id), rule],
];

async function rowsOf(capture: Buffer, ...options: string[]) {
  const { stdout } = await kwire(["capture", "-", "--ndjson", "--records", ...options], capture);
  return stdout
    .split("\n")
    .filter(Boolean)
    .map((line) => JSON.parse(line));
}

test.each(STREAMS)("the recording of $name has the messages of a capture", async ({ chunks }) => {
  const tcp = new TcpScript();
  const packets = [
    tcp.handshake(),
    ...chunks.map(([from, bytes]) => tcp.send(from === "request" ? "client" : "broker", bytes)),
  ];
  const bodiesOf = async (capture: Buffer, ...options: string[]) =>
    (await rowsOf(capture, ...options)).map(({ apiKey, request, response }) => ({ apiKey, request, response }));
  const expected = await bodiesOf(Buffer.concat([PCAP_HEAD, ...packets.flat()]), "--show-secrets");
  expect(expected.length).toBeGreaterThan(0);
  expect(await bodiesOf(record([chunks], { showSecrets: true }), "--show-secrets")).toEqual(expected);
  const blanked = await kwire(["capture", "-"], record([chunks]));
  expect(blanked.stderr).toMatch(new RegExp(`^${expected.length} exchanges? .* 0 not read`));
});

test("tokens after SaslHandshake v0 are blanked", () => {
  const { chunks } = STREAMS.find(({ name }) => name.includes("SaslHandshake"))!;
  const token = Buffer.from(chunks.filter(([direction]) => direction === "request")[1]![1].subarray(4));
  expect(record([chunks], { showSecrets: true }).includes(token)).toBe(true);
  expect(record([chunks]).includes(token)).toBe(false);
});

test("records stay as they are, also in a frame of several packets", async () => {
  const [row] = await rowsOf(record([exchange(1, 200_000)]));
  expect(JSON.stringify(row.request)).toContain("\\u0000".repeat(200_000));
  expect(row).toMatchObject({ latencyMs: 1, time: "2023-11-14T22:13:20.001000Z", warnings: [] });
});

test("only the exchange that a rule hit is marked", async () => {
  const capture = record([[...exchange(1), ...exchange(2, 10, "Produce delay=1s"), ...exchange(3)]]);
  expect((await rowsOf(capture)).map(({ warnings }) => warnings)).toEqual([[], ["injected (Produce delay=1s)"], []]);
  expect((await kwire(["capture", "-", "--summary"], capture)).stderr).toContain(
    "(1 with a fault that the tap injected)",
  );
  expect((await kwire(["capture", "-"], capture)).stdout.match(/injected/g)).toHaveLength(1);
});

test.each([
  ["::1", "2001:db8::7:1", "[::1]:50000", "[2001:db8::7:1]:9092"],
  ["10.0.0.7", "fe80::1%eth0", "[::ffff:a00:7]:50000", "[fe80::1]:9092"],
  ["10.0.0.7", "kafka-0.example", "10.0.0.7:50000", "198.18.0.1:9092"],
  ["10.0.0.7", "localhost", "10.0.0.7:50000", "127.0.0.1:9092"],
])("%s and %s are recorded as %s and %s", async (client, broker, ...expected) => {
  const [row] = await rowsOf(record([exchange(1)], { client, broker }));
  expect([row.client, row.broker]).toEqual(expected);
});

test("frames that a slow disk loses show as a gap", async () => {
  let calls = 0;
  // The handshake has three packets.
  const capture = readCapture(record([[1, 2, 3].flatMap((id) => exchange(id))], { isFull: () => ++calls === 7 }));
  const outcomes: string[] = [];
  for await (const { correlationId, outcome } of capture) outcomes[correlationId - 1] = outcome;
  expect(outcomes).toEqual(["response", "not-captured", "response"]);
  expect(capture.notRead[0]).toMatchObject({ kind: "lost-bytes", isFault: true });
});
