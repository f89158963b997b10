import fs, { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { syncBuiltinESMExports } from "node:module";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { HeldRows } from "../../src/cli/commands/capture/held-rows.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { requests, responses } from "../../src/core/messages/index.ts";
import { dissectCapture, type Exchange, type ExchangeRow, rowOf, TopicNames } from "../../src/traffic/dissect/index.ts";
import { PCAP_HEAD, TcpScript } from "../traffic/capture/tcp-script.ts";
import { kwire } from "./run.ts";

const ORDERS = "N4gBbtrPQKyacB4UIurH5g";
const FORMER_ORDERS = "S7j_Jy_mQT2KbvjenX4UZQ";
const UNNAMED = "cp_pGQyhScWJ5gZNw7BObg";
const NOT_LEADER = 6;

const folder = mkdtempSync(join(tmpdir(), "kwire-held-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** Produce exchanges for these IDs, and then the names. Every third exchange fails. */
function lateNames(writes: readonly string[][], clientIdOf = (_: number) => "writer"): Buffer {
  const tcp = new TcpScript();
  const packets = tcp.handshake();
  for (const [i, ids] of writes.entries()) {
    const header = { correlationId: i, clientId: clientIdOf(i) };
    const topicData = ids.map((topicId) => ({ topicId, partitionData: [{ index: 0, records: null }] }));
    const partitionResponses = [{ index: 0, errorCode: i % 3 === 0 ? NOT_LEADER : 0 }];
    const results = ids.map((topicId) => ({ topicId, partitionResponses }));
    packets.push(...tcp.send("client", requests.Produce(13).encodeFrame(header, { acks: 1, topicData })));
    packets.push(...tcp.send("broker", responses.Produce(13).encodeFrame(header, { responses: results })));
  }
  const header = { correlationId: -1, clientId: "writer" };
  const topics = [ORDERS, FORMER_ORDERS].map((topicId) => ({ name: "orders", topicId }));
  packets.push(...tcp.send("client", requests.Metadata(13).encodeFrame(header, {})));
  packets.push(...tcp.send("broker", responses.Metadata(13).encodeFrame(header, { topics })));
  return Buffer.concat([PCAP_HEAD, ...packets]);
}

/** Returns the rows from their topics on, and how often the file was read. */
async function tableOf(file: Buffer, ...flags: string[]): Promise<{ rows: string[]; stderr: string; reads: number }> {
  const path = join(folder, "late.pcap");
  writeFileSync(path, file);
  const open = vi.spyOn(fs, "openSync").mockClear();
  syncBuiltinESMExports();
  onTestFinished(() => {
    open.mockRestore();
    syncBuiltinESMExports();
  });
  const { stdout, stderr } = await kwire(["capture", path, ...flags]);
  const rows = stdout.trimEnd().split("\n").slice(1);
  const reads = open.mock.calls.filter(([opened]) => opened === path).length;
  return { rows: rows.map((row) => row.split(":9092 ")[1]!), stderr, reads };
}

const WRITES = [[ORDERS], [UNNAMED], [ORDERS, FORMER_ORDERS], [UNNAMED, ORDERS]];

test("the table reads a file once, and its rows get the names that come later", async () => {
  const { rows, stderr, reads } = await tableOf(lateNames(WRITES));
  expect(rows).toEqual([
    "orders NOT_LEADER_OR_FOLLOWER (orders-0)",
    UNNAMED,
    "orders",
    `${UNNAMED} +1 NOT_LEADER_OR_FOLLOWER (${UNNAMED}-0, orders-0)`,
    "orders",
  ]);
  expect(stderr).toContain("1 topic ID had no name, in 2 exchanges.");
  expect(reads).toBe(1);
});

test("filters see the names that come later", async () => {
  const { rows, stderr, reads } = await tableOf(lateNames(WRITES), "--topic", "orders", "--api", "Produce");
  expect(rows).toHaveLength(3);
  expect(stderr).toContain("1 topic ID had no name, in 2 exchanges.");
  expect(reads).toBe(1);
});

test("if the rows don't fit into memory, the table searches for names, and has each row once", async () => {
  const writes = Array.from({ length: 400 }, (_, i) => [i % 2 === 0 ? ORDERS : UNNAMED]);
  const { rows, stderr, reads } = await tableOf(lateNames(writes, (i) => String(i).padEnd(30_000, "x")));
  expect(rows.map((row) => row.split(" ")[0])).toEqual([
    ...writes.map((_, i) => (i % 2 ? UNNAMED : "orders")),
    "orders",
  ]);
  expect(stderr).toContain("1 topic ID had no name, in 200 exchanges.");
  expect(reads).toBe(2);
});

test("a row comes back as it was, whichever fact sets it apart from the one before", () => {
  let first: Exchange | undefined;
  const { capture } = dissectCapture({
    catalog: defaultCatalog(),
    onEvent(event) {
      if (event.kind === "exchange") first ??= { ...event.exchange, errors: [] };
    },
  });
  capture.push(lateNames([[UNNAMED]]));
  // A new fact doesn't compile until it is here. The key stands for the name of the API.
  const others: Omit<ExchangeRow, "apiName"> = {
    number: 2 ** 31,
    time: Number.NaN,
    latencyMs: null,
    client: "[::1]:1",
    broker: "[::1]:2",
    apiKey: 1,
    apiVersion: 1,
    correlationId: -5,
    clientId: null,
    clientSoftware: "other 1.0",
    topics: ["a", "b"],
    groups: ["g"],
    errors: [{ code: 1, name: "E", topic: undefined, partition: 1, group: "g" }],
    outcome: "waiting",
    throttleMs: 1,
    requestBytes: 2 ** 31 + 3,
    responseBytes: null,
    sessionTopics: [],
    unnamedTopics: [],
    maxWaitMs: 1,
    queuedMs: 0.5,
    flaws: [{ kind: "leftover", direction: "request", leftoverBytes: 1 }],
    mistakes: [{ kind: "wrong-correlation-id", direction: "response", expected: 1, got: 2 }],
    injected: "drop",
  };
  const variants = Object.entries(others).flatMap(([key, value]) => [first!, { ...first!, [key]: value }]);
  const exchanges = Array.from({ length: 50 }, () => variants).flat();
  const released: ExchangeRow[] = [];
  const held = new HeldRows(new TopicNames(), (row) => released.push(row));
  for (const exchange of exchanges) held.add(exchange, true);
  held.releaseIfNamed();
  expect(released).toEqual([]);
  held.release();
  expect(released).toEqual(exchanges.map(rowOf));
});
