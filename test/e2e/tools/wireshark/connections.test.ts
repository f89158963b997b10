import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { readStreams } from "../../../core/conversation/streams.ts";
import { type Chunk, record } from "../../../troubleshoot/tap/record.ts";
import { type Sent, writePcap } from "./pcap.ts";
import { recordTls } from "./record-tls.ts";
import { runTshark, TSHARKS } from "./tshark.ts";

const FIELDS = ["length", "api_key", "api_version", "correlation_id"];
/** The other connections have odd bytes on purpose. */
const STREAMS = readStreams().filter(({ name }) => !/truncated|v99|999|no client ID|SaslHandshake/.test(name));
const SENT: Sent[] = STREAMS.flatMap(({ chunks }, stream) =>
  chunks.map(([direction, bytes]) => ({ stream, isFromClient: direction === "request", bytes: bytes as Uint8Array })),
);

/** The messages of each stream, requests first, as the references have them. */
async function framesOf(...[tshark, capture, args, keyLog]: Parameters<typeof runTshark>): Promise<string[][]> {
  const names = ["tcp.stream", "kwire.request_in", ...FIELDS.map((name) => `kwire.${name}`), "_ws.expert.message"];
  const output = await runTshark(
    tshark,
    capture,
    [...args, "-Y", "kwire", "-T", "fields", ...names.flatMap((name) => ["-e", name])],
    keyLog,
  );
  const frames: string[][] = [];
  for (const line of output.split("\n").filter(Boolean)) {
    const [stream, requestIn, ...cells] = line.split("\t");
    expect(cells.pop()).not.toMatch(/Lua|Byte \d/);
    const columns = cells.map((cell) => cell.split(","));
    const messages = columns[0]!.map((_, i) =>
      [requestIn ? "response" : "request", ...columns.map((column) => column[i])].join(" "),
    );
    frames[Number(stream)] = [...(frames[Number(stream)] ?? []), ...messages];
  }
  return frames.map((messages) =>
    messages.sort((a, b) => Number(b.startsWith("request")) - Number(a.startsWith("request"))),
  );
}

const FIRST = SENT.filter(({ stream }) => stream === 0);
const EXPECTED = STREAMS.map(({ frames }) => frames);

test.for(TSHARKS)(
  "every message of real clients is found and paired, on any port, by the %s tshark",
  async (tshark) => {
    for (const port of [9092, 19_092]) expect(await framesOf(tshark, writePcap(SENT, port), [])).toEqual(EXPECTED);
  },
);

test.for(TSHARKS)(
  "a recording of the tap has every message, its marks and its host, in the %s tshark",
  async (tshark) => {
    const connections = STREAMS.map(({ chunks }) => [...chunks] as Chunk[]);
    connections[0]![1] = ["response", connections[0]![1]![1], "delay=1s"];
    const recording = record(connections, { broker: "kafka.example" });
    expect(await framesOf(tshark, recording, [])).toEqual(EXPECTED);
    const fields = ["-N", "n", "-T", "fields", "-e", "ip.src_host", "-e", "frame.comment"];
    expect(await runTshark(tshark, recording, ["-Y", "frame.comment || tcp.analysis.flags", ...fields])).toBe(
      "kafka.example\tinjected by kwire tap: delay=1s\n",
    );
  },
);

function inPieces(sent: readonly Sent[], size: number): Sent[] {
  return sent.flatMap(({ bytes, ...rest }) =>
    Array.from({ length: Math.ceil(bytes.length / size) }, (_, i) => ({
      ...rest,
      bytes: bytes.subarray(i * size, (i + 1) * size),
    })),
  );
}

test.for(TSHARKS)("messages are put together from small segments, by the %s tshark", async (tshark) => {
  expect(await framesOf(tshark, writePcap(inPieces(SENT, 100)), [])).toEqual(EXPECTED);
  expect(await framesOf(tshark, writePcap(inPieces(FIRST, 11), 19_092), [])).toEqual([EXPECTED[0]]);
});

test.for(TSHARKS)("clients with the same port are kept apart, also in two passes, by the %s tshark", async (tshark) => {
  const sent = FIRST.flatMap((one) => [one, { ...one, stream: 10_000 }]);
  const list = await runTshark(tshark, writePcap(inPieces(sent, 100)), ["-2"]);
  expect(list.match(/ v\d+ (request|response)/g)).toHaveLength(2 * EXPECTED[0]!.length);
});

test.for(TSHARKS)("messages are found inside TLS if there is a key log, by the %s tshark", async (tshark) => {
  const encrypted: Sent[] = [];
  const keyLog = await recordTls(inPieces(FIRST, 100), "1.2", (sent) => encrypted.push(sent));
  for (const port of [9092, 9093])
    expect(await framesOf(tshark, writePcap(encrypted, port), [], keyLog)).toEqual([EXPECTED[0]]);
});

test.for(TSHARKS)("a capture may start with a response that looks like a request, in the %s tshark", async (tshark) => {
  const capture = readFileSync(new URL("../../../traffic/capture/data/midstream.pcap.gz", import.meta.url));
  const list = await runTshark(tshark, capture, ["-c", "3"]);
  expect(list.match(/Produce v\d+ \w+/g)).toEqual(["Produce v7 request", "Produce v7 response"]);
});

const V2 = "0d0a0d0a000d0a515549540a";
/** Written by hand from HAProxy's proxy-protocol.txt. */
const PROXY_HEADERS: [Buffer, string][] = [
  [Buffer.from("PROXY TCP4 203.0.113.7 10.0.0.1 50000 9092\r\n"), "203.0.113.7:50000"],
  [Buffer.from("PROXY TCP6 2001:db8::7 ::1 5 9092\r\n"), "[2001:db8::7]:5"],
  [Buffer.from("PROXY UNKNOWN\r\n"), ""],
  [Buffer.from(`${V2}2111000ccb0071080a000001c3502384`, "hex"), "203.0.113.8:50000"],
  [Buffer.from(`${V2}2121002420010db8${"0".repeat(20)}0100${"0".repeat(31)}100052384`, "hex"), "[2001:db8::100]:5"],
  [Buffer.from(`${V2}20000000`, "hex"), ""],
];

test.for(TSHARKS)("messages after a PROXY header have the real client, in the %s tshark", async (tshark) => {
  const [request, response] = FIRST as [Sent, Sent];
  const sent = PROXY_HEADERS.flatMap(([header], i): Sent[] => [
    { ...request, stream: 2 * i, bytes: header },
    { ...request, stream: 2 * i },
    { ...response, stream: 2 * i },
    { ...request, stream: 2 * i + 1, bytes: Buffer.concat([header, request.bytes]) },
    { ...response, stream: 2 * i + 1 },
  ]);
  const fields = ["-Y", "kwire.api", "-T", "fields", "-e", "kwire.api", "-e", "kwire.real_client"];
  expect(await runTshark(tshark, writePcap(sent), fields)).toBe(
    PROXY_HEADERS.map(([, client]) => `ApiVersions\t${client}\n`.repeat(4)).join(""),
  );
  // On other ports, Wireshark's own PROXY dissector may take the header first. The messages must still be found.
  expect(await runTshark(tshark, writePcap(sent, 19_092), fields.slice(0, -2))).toBe(
    "ApiVersions\n".repeat(4 * PROXY_HEADERS.length),
  );
});
