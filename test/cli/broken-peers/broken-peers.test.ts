import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { applyFix } from "../../../src/inspect/recognize/index.ts";
import { diagnose, readCapture } from "../../../src/public/traffic.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { kwire } from "../run.ts";
import { BATCH, batchOfLength, captureOf, dataPath, frame, hex, int32, MESSAGES, type Sent } from "./frames.ts";

const IDS = ["wrong-correlation-id", "wrong-response-version", "length-counts-itself"] as const;
const [WRONG_ID, WRONG_VERSION, COUNTS_ITSELF] = IDS;
const { metadataV0, metadataV0Response, heartbeatV4, heartbeatV4Response } = MESSAGES;
const { produceV7, produceV7Response, produceV9, fetchV4, fetchV4Response } = MESSAGES;
const PARTITION = `00000000 00000049 ${BATCH}`;
/** The record has 11 bytes, and says 12. The CRC is still that of the right bytes. */
const LONG_RECORD = `${BATCH.slice(0, 122)}18${BATCH.slice(124)}`;

const client = (text: string, excess = 0): Sent => ["client", frame(text, excess)];
const broker = (text: string, excess = 0): Sent => ["broker", frame(text, excess)];
const together = (...sent: Sent[]): Sent => [sent[0]![0], Buffer.concat(sent.map(([, bytes]) => bytes))];

async function warningsIn(capture: Buffer): Promise<string[]> {
  const warnings: string[] = [];
  for await (const exchange of readCapture(capture)) warnings.push(...exchange.warnings);
  return warnings;
}

async function mistakesIn(capture: Buffer): Promise<string[]> {
  const { findings } = await diagnose(capture);
  return findings.map(({ id }) => id).filter((id) => IDS.some((own) => own === id));
}

/** A title, the messages, the ID of the finding, the warning of the row, and the sentence. */
const CASES: [string, Sent[], string, string, string, string?][] = [
  [
    "a correlation ID of 0",
    [client(metadataV0(7)), broker(metadataV0Response(0))],
    WRONG_ID,
    "wrong correlation ID 0",
    "Expected correlation ID 7, as in the request, got 0.",
  ],
  [
    "a correlation ID in little-endian order",
    [client(heartbeatV4(7)), broker(heartbeatV4Response(0x0700_0000))],
    WRONG_ID,
    "wrong correlation ID 117440512",
    "got 117440512. Its bytes are in little-endian order.",
  ],
  [
    "the correlation ID of the next request",
    [client(metadataV0(7)), client(heartbeatV4(8)), broker(metadataV0Response(8)), broker(heartbeatV4Response(9))],
    WRONG_ID,
    "wrong correlation ID 8",
    "Expected correlation ID 7, as in the request, got 8.",
  ],
  [
    "a response in an older version",
    [client(heartbeatV4(7)), broker("00000007 00000000 001b")],
    WRONG_VERSION,
    "wrong response version (v1, v2 or v3)",
    "The request is v4, but the response is v1, v2 or v3.",
  ],
  [
    "a response in a flexible version",
    [client("000c 0000 00000007 0001 63 0001 67 00000001 0001 6d"), broker(heartbeatV4Response(7))],
    WRONG_VERSION,
    "wrong response version (v4)",
    "The request is v0, but the response is v4.",
  ],
  [
    "the size of a request",
    [client(metadataV0(7), 4)],
    COUNTS_ITSELF,
    "size counts itself in the request",
    "size counts itself: expected 18, got 22.",
  ],
  [
    "the size of a request that gets a response",
    [client(metadataV0(7), 4), broker(metadataV0Response(7))],
    COUNTS_ITSELF,
    "size counts itself in the request",
    "size counts itself: expected 18, got 22.",
  ],
  [
    "the size of a response",
    [client(heartbeatV4(7)), broker(heartbeatV4Response(7), 4)],
    COUNTS_ITSELF,
    "size counts itself in the response",
    "size counts itself: expected 12, got 16.",
  ],
  [
    "the lengths of two records fields",
    [client(produceV7(7, [`00000000 0000004d ${BATCH}`, `00000001 0000004d ${BATCH}`]))],
    COUNTS_ITSELF,
    "records length counts itself in the request",
    "records length at byte 0x26 counts itself: expected 73, got 77.",
    "The length of Records counts itself.",
  ],
  [
    "the compact length of a records field",
    [client(produceV9(7, `4b ${BATCH}`))],
    COUNTS_ITSELF,
    "records length counts itself in the request",
    "records length at byte 0x1f counts itself: expected 73, got 74.",
    "The length of Records counts itself.",
  ],
  [
    "the lengths of a frame, its records and their batch",
    [client(produceV7(7, [`00000000 0000004d ${batchOfLength(65)}`]), 4)],
    COUNTS_ITSELF,
    "records length counts itself in the request",
    "records length at byte 0x26 counts itself: expected 73, got 77.",
    "The length of Records counts itself.",
  ],
  [
    "the length of a batch",
    [client(produceV9(7, `4a ${batchOfLength(65)}`))],
    COUNTS_ITSELF,
    "batch length counts itself in the request",
    "batch length at byte 0x28 counts itself: expected 61, got 65.",
    "BatchLength counts itself.",
  ],
  [
    "the lengths of fetched batches, with their offsets",
    [client(fetchV4(7)), broker(fetchV4Response(7, int32(146) + batchOfLength(73).repeat(2)))],
    COUNTS_ITSELF,
    "batch length counts itself in the response",
    "batch length at byte 0x3d counts itself and the offset before it: expected 61, got 73.",
    "BatchLength counts itself and the offset before it.",
  ],
  [
    "the length of a record",
    [client(produceV7(7, [`00000000 00000049 ${LONG_RECORD}`]))],
    COUNTS_ITSELF,
    "record length counts itself in the request",
    "record length at byte 0x67 counts itself: expected 11, got 12.",
    "The length of a record counts itself.",
  ],
  [
    "the length of a string",
    [client("0003 0000 00000007 0001 63 00000002 0005 6f6e65 0005 74776f")],
    COUNTS_ITSELF,
    "string length counts itself in the request",
    "string length at byte 0x13 counts itself: expected 3, got 5.",
    "The length of Name counts itself.",
  ],
];

describe.each(CASES)("%s", (_, sent, id, warning, sentence, explained = sentence) => {
  const capture = captureOf(sent);

  test("is named by explain", () => {
    const { verdicts } = explain(defaultCatalog(), together(...sent)[1]);
    expect(verdicts[0]!.faults.join(" ")).toContain(explained);
  });

  test("is named in the table, its notes and the tree", async () => {
    const { stdout, stderr } = await kwire(["capture", "-"], capture);
    expect(stdout).toContain(warning);
    expect(stderr).toContain(sentence);
    expect((await kwire(["capture", "-", "--tree", "1"], capture)).stdout).toContain(sentence);
  });

  test("is a problem for diagnose, and no malformed message", async () => {
    const { findings } = await diagnose(capture);
    expect(findings).toMatchObject([{ id, severity: "problem" }]);
    expect(findings[0]!.details.join(" ")).toContain(sentence);
  });

  test("is found if each byte has its own packet", async () => {
    expect(await warningsIn(captureOf(sent, { segmentBytes: 1 }))).toContain(warning);
  });
});

test.each([
  ["correlation-zero.pcap", WRONG_ID, "ApiVersions: Expected correlation ID 1, as in the request, got 0."],
  ["response-of-older-version.pcap", WRONG_VERSION, "Fetch: The request is v1, but the response is v0."],
])("%s has one finding, and capture exits with 1", async (name, id, detail) => {
  const { findings } = await diagnose(dataPath(name));
  expect(findings.map((finding) => [finding.id, finding.details[0]])).toEqual([[id, detail]]);
  expect((await kwire(["capture", dataPath(name)])).code).toBe(1);
});

test("--tree also shows a response in the version that fits", async () => {
  const { stdout } = await kwire(["capture", dataPath("response-of-older-version.pcap"), "--tree", "1"]);
  expect(stdout.match(/^Fetch v\d \w+$/gm)).toEqual(["Fetch v1 request", "Fetch v1 response", "Fetch v0 response"]);
});

test("explain corrects a length that counts itself, and adds no bytes", async () => {
  const { stdout } = await kwire(["explain", "--no-tree", dataPath("length-counts-itself.hex")]);
  expect(stdout).toContain("Fix: Replace 00 00 00 4d with 00 00 00 49 at 0x2f.");
});

test.each([
  ["a batch", hex(batchOfLength(65)), hex(BATCH)],
  ["a record", hex(LONG_RECORD), hex(BATCH)],
  [
    "a frame, its records and their batch",
    frame(produceV7(7, [`00000000 0000004d ${batchOfLength(65)}`]), 4),
    frame(produceV7(7, [PARTITION])),
  ],
])("the fix for the length of %s gives the right bytes", (_, wrong, right) => {
  const [verdict] = explain(defaultCatalog(), wrong).verdicts;
  expect(Buffer.from(applyFix(wrong, verdict!.fix!))).toEqual(right);
});

test("frames whose sizes count themselves are told apart in one packet", async () => {
  const capture = captureOf([
    together(client(metadataV0(7), 4), client(heartbeatV4(8), 4)),
    together(broker(metadataV0Response(7), 4), broker(heartbeatV4Response(8), 4)),
  ]);
  const both = ["size counts itself in the request", "size counts itself in the response"];
  expect(await warningsIn(capture)).toEqual([...both, ...both]);
});

test("a constant correlation ID is wrong for each request but its own", async () => {
  const capture = captureOf([1, 2, 3].flatMap((id) => [client(heartbeatV4(id)), broker(heartbeatV4Response(1))]));
  expect(await warningsIn(capture)).toEqual(["wrong correlation ID 1", "wrong correlation ID 1"]);
});

test.each([0, 101, 0x6400_0000])("in a capture that begins late, %i is a wrong ID for request 100", async (id) => {
  const capture = captureOf([client(metadataV0(100)), broker(metadataV0Response(id))], { isLate: true });
  expect(await mistakesIn(capture)).toEqual([WRONG_ID]);
});

test("the password stays hidden in a frame whose size counts itself", async () => {
  const capture = captureOf([client("0024 0000 00000007 0001 63 0000000a 00 75 00 68756e74657232", 4)]);
  for (const flags of [["--tree", "1"], ["--ndjson"]]) {
    const { stdout } = await kwire(["capture", "-", ...flags], capture);
    expect(stdout).toContain("counts itself");
    expect(stdout).not.toMatch(/hunter2|68 ?75 ?6e ?74|AHUAaHVudGVy/);
  }
});

describe("no mistake is found in", () => {
  const pipelined = [7, 8].map((id) => client(heartbeatV4(id)));
  const responses = [7, 8].map((id) => broker(heartbeatV4Response(id)));
  const unasked = [client(produceV7(7, [PARTITION], "0000")), client(produceV7(8, [PARTITION]))];
  const produce = frame(produceV7(8, [PARTITION]));

  test.each<[string, Buffer]>([
    ["a capture that lacks a request", captureOf([...pipelined, ...responses], { lost: 0 })],
    ["a capture that lacks a response", captureOf([...pipelined, ...responses], { lost: 2 })],
    ["a capture that begins between two requests", captureOf([pipelined[1]!, ...responses], { isLate: true })],
    ["responses out of order", captureOf([...pipelined, ...responses.toReversed()])],
    ["acks=0", captureOf([...unasked, broker(produceV7Response(8))])],
    ["a response to acks=0", captureOf([...unasked, broker(produceV7Response(7)), broker(produceV7Response(8))])],
    ["a request whose last 4 bytes never come", captureOf([["client", produce.subarray(0, -4)]])],
    [
      "a fetched batch that lacks its last 4 bytes",
      captureOf([client(fetchV4(7)), broker(fetchV4Response(7, int32(69) + BATCH.slice(0, -8)))]),
    ],
    [
      "ApiVersions v0 with UNSUPPORTED_VERSION",
      captureOf([
        client("0012 0003 00000007 0001 63 00 0261 0231 00"),
        broker("00000007 0023 00000001 0012 0000 0002"),
      ]),
    ],
    ["a request that lacks its last tag buffer", captureOf([client(produceV9(7, `4a ${BATCH}`).slice(0, -3))])],
  ])("%s", async (_, capture) => {
    expect(await mistakesIn(capture)).toEqual([]);
  });
});
