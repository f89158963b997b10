import type { Socket } from "node:net";
import { Duplex } from "node:stream";
import { setImmediate as settle } from "node:timers/promises";
import { expect, onTestFinished, test, vi } from "vitest";
import { requests, responses } from "../../../src/core/messages/index.ts";
import { Injector } from "../../../src/live/faults/index.ts";
import { LinkPool } from "../../../src/troubleshoot/tap/link-pool.ts";
import { SocketLink } from "../../../src/troubleshoot/tap/socket-link.ts";
import { batch, produce, produced } from "./scripted-link.ts";

/** A socket whose peer reads only while the test lets it. */
class FakeSocket extends Duplex {
  isReading = true;
  wasReset = false;
  #done: (() => void) | undefined;

  constructor() {
    super({ writableHighWaterMark: 16 });
  }

  override _read(): void {}

  override _write(_: Buffer, __: string, done: () => void): void {
    if (this.isReading) done();
    else this.#done = done;
  }

  readAgain(): void {
    this.isReading = true;
    this.#done?.();
  }

  setKeepAlive(): void {}

  resetAndDestroy(): void {
    this.wasReset = true;
    this.destroy();
  }
}

function connected(rule?: string, route = async (): Promise<void> => {}) {
  const client = new FakeSocket();
  const broker = new FakeSocket();
  const injector = new Injector();
  const pool = new LinkPool<SocketLink>();
  const lines: string[] = [];
  const closings: string[] = [];
  if (rule) injector.rules.add(rule);
  const link = new SocketLink({
    sockets: { client: client as unknown as Socket, broker: broker as unknown as Socket },
    addresses: { client: "c:1", broker: "b:2" },
    observer: { frame() {}, close: ({ how, by }) => closings.push(`${how} by ${by}`) },
    nodeId: () => 1,
    injector,
    onlyWatches: false,
    pool,
    route,
    warn: (line) => lines.push(line),
    notice() {},
    startOutage() {},
    refuseTls: () => "",
    killProgram() {},
    stopProgram() {},
  });
  onTestFinished(() => pool.close());
  const send = async (from: FakeSocket, ...frames: Uint8Array[]): Promise<void> => {
    from.push(Buffer.concat(frames));
    await settle();
  };
  const paused = () => ({ client: client.isPaused(), broker: broker.isPaused() });
  return { client, broker, link, pool, lines, closings, send, paused };
}

test("while the client doesn't read, the tap reads from neither side", async () => {
  const { client, broker, send, paused } = connected();
  client.isReading = false;
  await send(client, produce(1));
  await send(broker, produced(1));
  expect(paused()).toEqual({ client: true, broker: true });
  client.readAgain();
  await settle();
  expect(paused()).toEqual({ client: false, broker: false });
});

test("while the broker doesn't read, the tap still takes its responses, and counts what it holds", async () => {
  const { client, broker, link, send, paused } = connected();
  broker.isReading = false;
  await send(client, produce(1));
  expect(paused()).toEqual({ client: true, broker: false });
  expect(link.heldBytes).toBe(produce(1).length + 512);
  broker.readAgain();
  await send(broker, produced(1));
  expect([paused(), link.heldBytes]).toEqual([{ client: false, broker: false }, 0]);
});

test.each([
  [1_000_000, false],
  [1_100_000, true],
])("a delay that holds %i bytes pauses their sender: %s", async (size, isPaused) => {
  const up = connected("delay=1000s");
  await up.send(up.client, produce(1, [batch(-1, 0, size)]));
  expect(up.paused()).toEqual({ client: isPaused, broker: false });
  const down = connected("delay=1000s after");
  const codec = requests.SaslAuthenticate(0);
  await down.send(down.client, codec.encodeFrame({ correlationId: 1 }, {}));
  await down.send(down.broker, codec.response.encodeFrame({ correlationId: 1 }, { authBytes: new Uint8Array(size) }));
  expect(down.paused()).toEqual({ client: isPaused, broker: isPaused });
});

test("a stall gets one line after 10 seconds and a reset after 10 minutes, and traffic restarts the clock", async () => {
  const { client, link, lines, closings, send } = connected();
  await send(client, produce(1).subarray(0, 20));
  link.tick(5000);
  await send(client, produce(1).subarray(20, 30));
  link.tick(5000);
  expect(lines).toEqual([]);
  for (let ms = 10_000; ms < 600_000; ms += 5000) link.tick(5000);
  expect([lines, closings]).toEqual([["c:1 → b:2: the client has stopped in the middle of a frame"], []]);
  link.tick(5000);
  expect(closings).toEqual(["reset by broker"]);
});

test("an idle connection isn't stalled, and neither is one that a rule delays", async () => {
  const { client, link, closings, send } = connected("delay=1000s");
  link.tick(600_000);
  await send(client, produce(1), produce(2).subarray(0, 20));
  link.tick(600_000);
  expect(closings).toEqual([]);
});

test("a delay ends on its timer, and a closed connection leaves no timer", async () => {
  vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] });
  onTestFinished(() => void vi.useRealTimers());
  const { client, broker, link, send } = connected("delay=2s");
  broker.isReading = false;
  await send(client, produce(1), produce(2));
  vi.advanceTimersByTime(1999);
  expect(broker.writableLength).toBe(0);
  vi.advanceTimersByTime(1);
  expect(broker.writableLength).toBe(produce(1).length);
  link.destroy("closed");
  expect(vi.getTimerCount()).toBe(0);
});

test.each(["client", "broker"] as const)("a lost %s closes both sockets, and is reported once", async (peer) => {
  const { lines, closings, ...sockets } = connected();
  sockets[peer].destroy(Object.assign(new Error(), { code: "ECONNRESET" }));
  await settle();
  expect([sockets.client.destroyed, sockets.broker.destroyed]).toEqual([true, true]);
  expect([lines, closings]).toEqual([[`c:1 → b:2: lost the ${peer}: connection reset`], [`reset by ${peer}`]]);
});

test("the client's end reaches the broker, and counts as the cause of the close", async () => {
  const { client, broker, lines, closings } = connected();
  client.push(null);
  await settle();
  expect([broker.writableEnded, client.writableEnded]).toEqual([true, false]);
  broker.push(null);
  await settle();
  expect([lines, closings, client.destroyed]).toEqual([[], ["closed by client"], true]);
});

test.each([
  ["nothing", [], false],
  ["a request", [produce(2)], true],
  ["a part of a request", [produce(2).subarray(0, 20)], true],
])("a client that sends %s after a disconnect gets a reset only for unread bytes", async (_, more, wasReset) => {
  const { client, broker, closings, send } = connected("disconnect after");
  await send(client, produce(1), ...more);
  await send(broker, produced(1));
  expect([client.destroyed, client.wasReset, broker.writableEnded]).toEqual([true, wasReset, true]);
  expect(closings).toEqual(["closed by broker"]);
});

test("a port that can't be opened closes the connection", async () => {
  const { client, broker, lines, closings, send } = connected(undefined, () => Promise.reject(new Error("no port")));
  await send(client, requests.Metadata(1).encodeFrame({ correlationId: 1 }, {}));
  await send(broker, responses.Metadata(1).encodeFrame({ correlationId: 1 }, { brokers: [{ host: "k", port: 9 }] }));
  expect([lines, closings]).toEqual([["c:1 → b:2: no port"], ["reset by broker"]]);
});

test("the end of the tap is nobody's close", () => {
  const { pool, closings } = connected();
  pool.close();
  expect(closings).toEqual(["capture-ended by undefined"]);
});

test("the pool allows 512 MiB, and a removed connection frees its share once", () => {
  const pool = new LinkPool();
  onTestFinished(() => pool.close());
  const gone = { heldBytes: 0, tick() {}, destroy: vi.fn() };
  const open = { heldBytes: 0, tick() {}, destroy: vi.fn() };
  pool.add(gone);
  pool.add(open);
  pool.hold(gone, 1000);
  pool.remove(gone);
  pool.remove(gone);
  pool.hold(open, 5);
  pool.hold(open, 512 << 20);
  expect(open.destroy).not.toHaveBeenCalled();
  pool.hold(open, (512 << 20) + 1);
  expect(open.destroy).toHaveBeenCalledOnce();
});
