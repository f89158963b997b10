import { connect } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import {
  type ClusterTraits,
  type NodeCall,
  ScriptedCluster,
  serveCluster,
} from "../../../src/conformance/cluster/index.ts";
import { encodeRequest } from "./direct-client.ts";

const HEARTBEAT = encodeRequest("Heartbeat", 0);
/** The size, the correlation ID and NOT_COORDINATOR. */
const RESPONSE = "00000006000000070010";
/** The cluster closes the connection at this frame. */
const EMPTY_FRAME = new Uint8Array(4);

async function serve(traits: ClusterTraits = {}) {
  const cluster = new ScriptedCluster(traits);
  const calls: NodeCall[] = [];
  const pieces: unknown[] = [];
  const server = await serveCluster(cluster, { onCall: (call) => calls.push(call), onError: () => server.close() });
  onTestFinished(server.close);
  /** Sends each chunk after a response to the one before. Returns the hex of all that arrives until the connection ends. */
  const exchange = (...chunks: Uint8Array[][]) =>
    new Promise<string>((resolve) => {
      let received = "";
      const socket = connect(Number(server.bootstrap.split(":")[1]), "127.0.0.1");
      const sendNext = () => chunks.length > 0 && socket.write(Buffer.concat(chunks.shift()!));
      socket
        .on("connect", sendNext)
        .on("error", () => {})
        .on("close", () => resolve(received));
      socket.on("data", (bytes) => {
        pieces.push(bytes);
        received += bytes.toString("hex");
        sendNext();
      });
    });
  return { cluster, calls, pieces, exchange, server };
}

test.each([
  ["whole", RESPONSE + RESPONSE],
  ["byte-by-byte", RESPONSE + RESPONSE],
  ["none", RESPONSE],
  ["half", RESPONSE.slice(0, 10)],
  ["close", ""],
])("the first of two responses has the delivery %s", async (delivery, expected) => {
  const { cluster, calls, exchange } = await serve();
  cluster.script.after("Heartbeat", 1, (_, call) => Object.assign(call, { delivery }));
  expect(await exchange([HEARTBEAT, HEARTBEAT, EMPTY_FRAME])).toBe(expected);
  const served = expected.includes(RESPONSE) ? ["→ NOT_COORDINATOR", "→ NOT_COORDINATOR"] : [];
  expect(calls.map(({ lines }) => lines.at(-1)!).map(({ request, result }) => `${request} → ${result}`.trim())).toEqual(
    [...served, "→ the connection closes"],
  );
});

test("it reads many requests in one chunk, and one request in two", async () => {
  const { cluster, exchange } = await serve();
  let waitingCount = 0;
  cluster.script.before("Heartbeat", 1, (_, { connection }) => ({ waitingCount } = connection));
  const first = [...new Array(20).fill(HEARTBEAT), HEARTBEAT.subarray(0, -1)];
  expect([await exchange(first, [HEARTBEAT.subarray(-1), EMPTY_FRAME]), waitingCount]).toEqual([
    RESPONSE.repeat(21),
    19,
  ]);
});

test.each([
  ["malformed", {}, Buffer.from("GET / HTTP/1.1")],
  ["no-login", { sessionLifetimeMs: 0 }, HEARTBEAT],
])("it closes a connection for the refusal %s", async (refusal, traits, bytes) => {
  const { calls, exchange } = await serve(traits);
  expect([await exchange([bytes]), calls]).toMatchObject(["", [{ refusal, nodeId: 1 }]]);
});

test("a node that moves drops its connections, and its old port only counts the first tries", async () => {
  const { cluster, exchange } = await serve();
  expect(new Set([0, cluster.sparePort, ...cluster.nodes.map(({ port }) => port)]).size).toBe(5);
  cluster.script.after("Heartbeat", 1, () => Object.assign(cluster.nodes[0]!, { port: cluster.sparePort }));
  expect(await exchange([HEARTBEAT], [HEARTBEAT, EMPTY_FRAME])).toBe(RESPONSE);
  for (const count of [1, 2, 3, 3])
    expect([await exchange([EMPTY_FRAME]), cluster.misdirectedCount]).toEqual(["", count]);
});

test("closing the cluster ends its connections", async () => {
  const { cluster, calls, exchange, server } = await serve();
  cluster.script.before("Heartbeat", 1, server.close);
  expect(await exchange([HEARTBEAT])).toBe("");
  await expect.poll(() => calls[0]?.connection.isOpen).toBe(false);
});

test("a response that is sent byte by byte arrives in pieces", async () => {
  const { cluster, exchange, pieces } = await serve();
  cluster.script.after("Heartbeat", 1, (_, call) => Object.assign(call, { delivery: "byte-by-byte" }));
  await exchange([HEARTBEAT, EMPTY_FRAME]);
  expect(pieces.length).toBeGreaterThan(2);
});
