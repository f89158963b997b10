import { expect, test, vi } from "vitest";
import { listLines, Transcript } from "../../../src/conformance/client/transcript.ts";
import { type CallLine, NodeCall, type NodeConnection } from "../../../src/conformance/cluster/call.ts";
import { writeFrameCapture } from "../../../src/live/record/frame-capture.ts";

vi.mock("../../../src/live/record/frame-capture.ts", { spy: true });

const CONNECTION = { nodeId: 1, port: 9092, clientPort: 50_000 } as NodeConnection;
const REQUEST = Uint8Array.of(1, 2);

function record(...calls: Partial<NodeCall>[]): Transcript {
  const transcript = new Transcript();
  for (const call of calls) transcript.add(Object.assign(new NodeCall(CONNECTION, REQUEST), call));
  return transcript;
}

const exchange = (api: string, facts: Partial<CallLine> = {}, partition?: string) => ({
  api,
  lines: [{ partition, request: "", result: `${facts.errorCode}`, errorCode: 0, ...facts }],
});
const nameApi = (text: string) => text.split(" ")[0];

test("it shows the errors, the rule's APIs, and the partition's log", () => {
  const transcript = record(
    exchange("Metadata"),
    exchange("JoinGroup", { errorCode: 79 }),
    exchange("SyncGroup", { errorCode: 999 }),
    exchange("Heartbeat", { ending: "close" }),
    exchange("Fetch", {}, "a-0"),
    exchange("Produce", {}, "a-1"),
    exchange("EndTxn"),
  );
  const show = (apis: string[], partition?: string) => transcript.showExchanges(apis, partition).map(nameApi).join(" ");
  expect(show(["Metadata"], "a-0")).toBe("Metadata SyncGroup Heartbeat Fetch EndTxn");
  expect(show([], "a-1")).toBe("SyncGroup Heartbeat Produce EndTxn");
  expect(show(["Produce"])).toBe("SyncGroup Heartbeat Produce");
  expect(show([])).toBe("Metadata JoinGroup SyncGroup Heartbeat Fetch Produce EndTxn");
});

test("the most repeated exchange comes first, and periodic ones don't count", () => {
  const transcript = record(
    exchange("OffsetCommit", { errorCode: 9 }),
    ...["Fetch", "Fetch", "OffsetCommit", "ApiVersions", "SaslAuthenticate"].map((api) => exchange(api)),
  );
  expect(transcript.listRepetitions(0).map(({ api, count }) => `${api} ${count}`)).toEqual([
    "Fetch 2",
    "OffsetCommit 1",
  ]);
});

test("it is full at 4 MiB of requests, records and responses", () => {
  expect([5, 4].map((rest) => record({ inflatedBytes: (4 << 20) - rest, responseBytes: REQUEST }).isFull)).toEqual([
    false,
    true,
  ]);
});

test.each([
  ["whole", [Uint8Array.of(3)]],
  ["half", [Uint8Array.of(3), undefined]],
  ["close", [undefined]],
  ["none", []],
] as const)("a capture has what the broker sent with the delivery %s", (delivery, sent) => {
  record({ delivery, responseBytes: sent[0], requestedAt: 1, respondedAt: 2 }).writeCapture();
  expect(writeFrameCapture).toHaveBeenLastCalledWith([
    { ...CONNECTION, from: "client", time: 1, bytes: REQUEST },
    ...sent.map((bytes) => ({ ...CONNECTION, from: "broker", time: 2, bytes })),
  ]);
});

test("a line keeps the parts of its text", () => {
  const lost = exchange("Fetch", { request: "from 2", result: "batch 2", isLost: true }, "a-0");
  const lines = listLines(record(lost, exchange("Fetch", { ending: "close" })).calls);
  expect(lines.map((line) => line.exchange)).toMatchObject([
    { message: "Fetch v0", request: "a-0 from 2", response: "batch 2 (never arrives)", closesConnection: false },
    { nodeId: 1, closesConnection: true },
  ]);
});
