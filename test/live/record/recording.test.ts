import { expect, test } from "vitest";
import { type Direction, defaultCatalog } from "../../../src/core/catalog/index.ts";
import { Conversation } from "../../../src/core/conversation/index.ts";
import { requests } from "../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../src/core/records/index.ts";
import { Recording } from "../../../src/live/record/index.ts";
import { readCapture } from "../../../src/traffic/analysis/index.ts";
import { endpointOf } from "../../../src/traffic/capture/index.ts";
import { TopicNames, type TrafficEvent } from "../../../src/traffic/dissect/index.ts";
import { observeEvents } from "../../../src/troubleshoot/tap/index.ts";
import { kwire } from "../../cli/run.ts";
import { readStreams } from "../../core/conversation/streams.ts";
import { PCAP_HEAD, TcpScript } from "../../traffic/capture/tcp-script.ts";
import { type Chunk, record } from "../../troubleshoot/tap/record.ts";
import { batch, produce, produced } from "../../troubleshoot/tap/scripted-link.ts";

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

test.each([10, 5000])("%i configurations lose their secrets, and keep the rest", async (length) => {
  const codec = requests.DescribeConfigs(4);
  const configs = Array.from({ length }, (_, i) =>
    i % 2 ? { name: "ssl.key.password", value: "hünter2" } : { name: "retention.ms", value: "77" },
  );
  const capture = record([
    [
      ["request", codec.encodeFrame({ correlationId: 1 }, {})],
      ["response", codec.response.encodeFrame({ correlationId: 1 }, { results: [{ configs }] })],
    ],
  ]);
  const [{ response }] = await rowsOf(capture, "--show-secrets");
  expect(response.results[0].configs.slice(-2)).toMatchObject([{ value: "77" }, { value: "xxxxxxxx" }]);
  expect(capture.includes("nter2")).toBe(false);
});

test("unknown tags are blanked in headers and bodies, and the records next to them stay", () => {
  const unknownTaggedFields = [{ tag: 7, data: Buffer.from("hunter2") }];
  const records = encodeBatch({ records: [{ key: null, value: Buffer.from("an order") }] });
  const body = { acks: 1, topicData: [{ name: "orders", partitionData: [{ records }] }] };
  const frame = Buffer.from(requests.Produce(9).encodeFrame({ correlationId: 1, clientId: "c" }, body));
  const inHeader = Buffer.concat([frame.subarray(0, 15), Buffer.from("\x01\x07\x07hunter2"), frame.subarray(16)]);
  inHeader.writeInt32BE(inHeader.length - 4);
  for (const bytes of [
    inHeader,
    requests.Produce(9).encodeFrame({ correlationId: 1 }, { ...body, unknownTaggedFields }),
  ])
    expect(["hunter2", "xxxxxxx", "an order"].map((text) => record([[["request", bytes]]]).includes(text))).toEqual([
      false,
      true,
      true,
    ]);
});

test("the views keep at most 128 MiB of requests that wait, and count the responses that they miss", () => {
  const recording = new Recording({ write() {}, isFull: () => false }, true);
  const outcomes: string[] = [];
  const rows = { add: (event: TrafficEvent) => event.kind === "exchange" && outcomes.push(event.exchange.outcome) };
  const observer = observeEvents([rows, recording], new TopicNames());
  const request = produce(1, [batch(-1, 0, 10 << 20)]);
  const senders = Array.from({ length: 13 }, (_, port) => {
    const conversation = new Conversation({ apis: defaultCatalog(), onFault: "pass" });
    const connection = observer.open(endpointOf("127.0.0.1", port), endpointOf("127.0.0.2", 9092), 0);
    return (direction: Direction, bytes: Uint8Array) => {
      for (const piece of conversation.push(direction, bytes))
        if (piece.kind !== "unknown") connection.frame(piece, 0, undefined);
    };
  });
  for (const send of senders) send("request", request);
  for (const send of senders) send("response", produced(1));
  expect(outcomes).toEqual([...Array(7).fill("not-captured"), ...Array(6).fill("response")]);
  expect(recording.droppedCount).toBe(7);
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

// kafka-go writes version 1, and then the fields of version 0: the topic "refunds" and user data.
test.each([1, 2000])(
  "%i subscriptions with the fields of an older version lose only their user data",
  async (length) => {
    const metadata = Buffer.from("\0\x01\0\0\0\x01\0\x07refunds\0\0\0\x07hunter2");
    const protocols = Array.from({ length }, () => ({ name: "range", metadata }));
    const frame = requests.JoinGroup(2).encodeFrame({ correlationId: 1 }, { protocolType: "consumer", protocols });
    const [{ request }] = await rowsOf(record([[["request", frame]]]), "--show-secrets");
    expect(request.protocols.at(-1).metadataDecoded).toEqual({ topics: ["refunds"], userData: btoa("xxxxxxx") });
  },
);
