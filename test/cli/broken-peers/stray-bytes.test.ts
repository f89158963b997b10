import { describe, expect, test } from "vitest";
import { diagnose, readCapture } from "../../../src/public/traffic.ts";
import { kwire } from "../run.ts";
import { BATCH, captureOf, dataPath, frame, hex, MESSAGES, type Sent } from "./frames.ts";

const { heartbeatV4, heartbeatV4Response, produceV7, produceV7Response } = MESSAGES;
const IDS = ["stray-bytes", "response-to-acks-0"];
const client = (text: string, excess = 0): Sent => ["client", frame(text, excess)];
const broker = (text: string, excess = 0): Sent => ["broker", frame(text, excess)];
const withSize = (from: Sent[0], size: string, text: string): Sent => [from, hex(size + text)];
const withoutAcks = (id: number): Sent => client(produceV7(id, [`00000000 00000049 ${BATCH}`], "0000"));
const HEALTHY = [client(heartbeatV4(6)), broker(heartbeatV4Response(6))];

async function findingsIn(capture: Buffer) {
  return (await diagnose(capture)).findings.filter(({ id }) => IDS.includes(id));
}

/** A title, what follows a healthy exchange, the ID of the finding, and what the bytes are. */
const CASES: [string, Sent[], string, string][] = [
  [
    "a response to acks=0",
    [withoutAcks(7), withoutAcks(8), broker(produceV7Response(7)), broker(produceV7Response(8))],
    "response-to-acks-0",
    "a response to exchange 2, which has acks=0",
  ],
  [
    "a response to acks=0 while another request waits",
    [withoutAcks(7), client(heartbeatV4(8)), broker(produceV7Response(7)), broker(heartbeatV4Response(8))],
    "response-to-acks-0",
    "a response to exchange 2, which has acks=0",
  ],
  ["a second response", [broker(heartbeatV4Response(6))], "stray-bytes", "a second response with the ID of exchange 1"],
  [
    "a response without a request",
    [broker(heartbeatV4Response(99))],
    "stray-bytes",
    "a response with correlation ID 99, which no request waits for",
  ],
  [
    "a negative size of a response",
    [client(heartbeatV4(7)), withSize("broker", "ffffffff", heartbeatV4Response(7))],
    "stray-bytes",
    "the negative size -1",
  ],
  [
    "a negative size of a request",
    [withSize("client", "fffffff0", heartbeatV4(7))],
    "stray-bytes",
    "the negative size -16",
  ],
  [
    "a size of 0",
    [client(heartbeatV4(7)), withSize("broker", "00000000", heartbeatV4Response(7))],
    "stray-bytes",
    "the size 0, which is too small for a response",
  ],
  [
    "a size in little-endian order",
    [withSize("client", "16000000", heartbeatV4(7))],
    "stray-bytes",
    "the size 22 in little-endian order",
  ],
  [
    "text instead of a response",
    [client(heartbeatV4(7)), ["broker", Buffer.from("upstream connect error\n")]],
    "stray-bytes",
    "the size 1,970,303,860, which is too large",
  ],
  [
    "an unknown API key without a header",
    [client("7777 0000 00000007 ffee 0102 0304")],
    "stray-bytes",
    "unknown API key 30583",
  ],
];

describe.each(CASES)("%s", (_, sent, id, text) => {
  test("is a problem that says what the bytes are", async () => {
    const findings = await findingsIn(captureOf([...HEALTHY, ...sent]));
    expect(findings).toMatchObject([{ id, severity: "problem" }]);
    expect(findings[0]!.details[0]).toContain(text);
    expect(findings[0]!.evidence).toHaveLength(1);
  });

  test("is named by a capture, with the bytes that weren't read", async () => {
    const capture = readCapture(captureOf([...HEALTHY, ...sent]));
    for await (const _ of capture);
    expect(capture.notRead.find(({ kind }) => kind === "lost-bytes")!.details[0]).toContain(text);
  });

  test("is found in packets of one byte", async () => {
    expect(await findingsIn(captureOf([...HEALTHY, ...sent], { segmentBytes: 1 }))).toMatchObject([{ id }]);
  });

  test.each([{ isLate: true }, { lost: 0 }, { lost: 1 }])("proves nothing in a capture with %j", async (script) => {
    const before = [...HEALTHY, client(heartbeatV4(5)), broker(heartbeatV4Response(5))];
    expect(await findingsIn(captureOf([...before, ...sent], script))).toEqual([]);
  });
});

test("a first request with a wrong size is a problem, because its header shows Kafka", async () => {
  const findings = await findingsIn(captureOf([withSize("client", "16000000", heartbeatV4(7))]));
  expect(findings).toMatchObject([{ id: "stray-bytes", severity: "problem", evidence: [] }]);
});

test("the traffic of another protocol is no finding", async () => {
  const login = hex("ffff0001 00030000 75736572 00626f62 0000 0102030405060708");
  expect(
    await findingsIn(
      captureOf([
        ["client", login],
        ["broker", login],
      ]),
    ),
  ).toEqual([]);
});

test("the response to a request that couldn't be read isn't the broker's mistake", async () => {
  const sent = [...HEALTHY, withSize("client", "ffffffff", heartbeatV4(7)), broker(heartbeatV4Response(7))];
  const findings = await findingsIn(captureOf(sent));
  expect(findings.map(({ summary }) => summary)).toEqual([expect.stringMatching(/^Client `c` sent /)]);
});

test("the command names a response to acks=0 first, and exits with 3", async () => {
  const { stdout, code } = await kwire(["diagnose", dataPath("acks-zero-response.pcap")]);
  expect(stdout).toMatch(/^1 problem in .*\n\nBroker 192\.0\.2\.2:9092 responds to Produce requests with acks=0\n/);
  expect(code).toBe(3);
});
