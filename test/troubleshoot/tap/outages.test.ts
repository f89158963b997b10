import { once } from "node:events";
import type { Socket } from "node:net";
import { beforeAll, expect, test } from "vitest";
import { requests, responses } from "../../../src/core/messages/index.ts";
import { RuleBook } from "../../../src/live/faults/index.ts";
import { startTap, type Tap } from "../../../src/troubleshoot/tap/index.ts";
import { Outages } from "../../../src/troubleshoot/tap/outages.ts";
import { startScripted, startServer, type TestBroker } from "../../live/client/brokers.ts";
import { batch, produce, produced } from "./scripted-link.ts";
import { ask, dial } from "./sockets.ts";

const POLL = { timeout: 30_000 };
const nodes: TestBroker[] = [];
beforeAll(async () => {
  for (const _ of [1, 2]) nodes.push(await startScripted(respond));
  return () => {
    for (const node of nodes) node[Symbol.dispose]();
  };
});

function respond({ apiKey, correlationId }: { apiKey: number; correlationId: number }): Uint8Array {
  if (apiKey === 0) return produced(correlationId);
  const brokers = nodes.map(({ to }, i) => ({ nodeId: i + 1, host: "127.0.0.1", port: Number(to.split(":")[1]) }));
  return responses.Metadata(12).encodeFrame({ correlationId }, { brokers });
}

async function portsOf(tap: Tap): Promise<string[]> {
  const { brokers } = await ask(tap.address, requests.Metadata(12), {});
  return brokers.map(({ host, port }) => `${host}:${port}`);
}

const stateOf = (address: string) =>
  ask(address, requests.Metadata(12), {}).then(
    () => "up",
    ({ code }) => (code === "ECONNREFUSED" ? "refused" : "reset"),
  );

test("down closes one broker's connections, refuses new ones, and ends with its rule", async () => {
  await using tap = await startTap({ to: nodes[0]!.to });
  const [one, two] = await portsOf(tap);
  const open = dial(two!);
  open.write(produce(1));
  await once(open, "data");
  const fault = tap.faults.add("broker=2 down");
  await once(open, "close");
  expect([await stateOf(one!), await stateOf(two!), await stateOf(tap.address)]).toEqual(["up", "refused", "up"]);
  expect(fault.hits).toBe(1);
  fault.remove();
  expect(await stateOf(two!)).toBe("up");
});

test("an outage has no hit until a client meets it", async () => {
  await using tap = await startTap({ to: nodes[0]!.to, faults: ["broker=2 down"] });
  const [, two] = await portsOf(tap);
  expect(tap.report().verdict).toBe("failed");
  expect(await stateOf(two!)).toBe("reset");
  await expect.poll(() => stateOf(two!), POLL).toBe("refused");
  expect(tap.report()).toMatchObject({
    verdict: "passed",
    faults: [{ hits: expect.toSatisfy((hits) => hits > 0) }],
  });
});

test("the bootstrap port is down with its broker, unless it has another one", async () => {
  for (const [to, expected] of [
    [nodes[0]!.to, "refused"],
    [`${nodes[0]!.to},${nodes[1]!.to}`, "up"],
  ] as const) {
    await using tap = await startTap({ to });
    await portsOf(tap);
    tap.faults.add("broker=1 down");
    await stateOf(tap.address);
    await expect.poll(() => stateOf(tap.address), POLL).toBe(expected);
  }
});

test("a new test ends an outage, even if it has the same rule", async () => {
  const faults = ["Produce outage=600s times=1"];
  await using tap = await startTap({ to: nodes[0]!.to, faults });
  await portsOf(tap);
  dial(tap.address).resume().write(produce(1));
  await expect.poll(() => stateOf(tap.address), POLL).toBe("refused");
  tap.startTest({ faults });
  expect(await stateOf(tap.address)).toBe("up");
});

test("an outage lasts when the tap learns the node ID of its broker", () => {
  const rules = new RuleBook(1);
  const ports = { setAccepting() {} } as never;
  const outages = new Outages({
    rules,
    ports,
    links: () => [],
    nodeIdsOf: () => [],
    onOutage() {},
  });
  let nodeId: number | undefined;
  outages.start(() => nodeId, 600_000, rules.add("Produce outage=600s").id);
  outages.close();
  nodeId = 1;
  expect([outages.refuses(1), outages.refuses(2)]).toEqual([true, false]);
});

test("an outage with a length ends by itself", async () => {
  await using tap = await startTap({ to: nodes[0]!.to });
  const open = dial(tap.address);
  open.write(produce(1));
  await once(open, "data");
  const fault = tap.faults.add("down for=300ms");
  await once(open, "close");
  await expect.poll(() => stateOf(tap.address), POLL).toBe("up");
  expect(fault.hits).toBeGreaterThan(0);
});

test("outage= takes down the broker of its request, until its time is up or its rule is removed", async () => {
  await using tap = await startTap({ to: nodes[0]!.to });
  const [one, two] = await portsOf(tap);
  const other = dial(two!);
  other.write(produce(1));
  await once(other, "data");
  const fault = tap.faults.add("Metadata outage=900s times=1");
  await Promise.all([stateOf(two!), once(other, "close")]);
  expect([await stateOf(one!), await stateOf(two!), fault.hits]).toEqual(["up", "refused", 1]);
  fault.remove();
  expect(await stateOf(two!)).toBe("up");
  tap.faults.add("Metadata outage=50ms times=1");
  expect(await stateOf(two!)).toBe("reset");
  await expect.poll(() => stateOf(two!), POLL).toBe("up");
});

test("broker= selects the requests to one broker", async () => {
  await using tap = await startTap({ to: nodes[0]!.to, faults: ["Produce broker=2 error=6"] });
  const topicData = [{ name: "orders", partitionData: [{ records: batch() }] }];
  const codes: number[] = [];
  for (const address of await portsOf(tap)) {
    const response = await ask(address, requests.Produce(9), { acks: 1, topicData });
    codes.push(response.responses[0]!.partitionResponses[0]!.errorCode);
  }
  expect(codes).toEqual([0, 6]);
  const failed = tap.exchanges({ api: ["Produce"], errors: true });
  expect(failed).toMatchObject([{ broker: nodes[1]!.to, injected: "Produce broker=2 error=6" }]);
  expect(tap.exchanges().flatMap((one) => (one.is("Produce") ? one.decode().request!.acks : []))).toEqual([1, 1]);
});

const UNCOUNTED = expect.stringMatching(/^Topic `orders` got \d records?, and nothing says whether that is too few/);

async function write(address: string): Promise<void> {
  const topicData = [{ name: "orders", partitionData: [{ records: batch() }] }];
  await ask(address, requests.Produce(9), { acks: 1, topicData });
}

test("an outage that was removed without a hit makes no test", async () => {
  await using tap = await startTap({ to: nodes[0]!.to });
  const [one] = await portsOf(tap);
  tap.faults.add("broker=2 down").remove();
  await write(one!);
  await tap.close();
  expect(tap.report()).toMatchObject({ verdict: "untested", faults: [{ hits: 0, removed: true }] });
});

test("an outage counts for a producer that only looks its topic up, and not for the next test", async () => {
  await using tap = await startTap({ to: nodes[0]!.to });
  const [one, two] = await portsOf(tap);
  tap.startTest({ faults: ["Metadata outage=600s times=1"] });
  await stateOf(two!);
  await ask(one!, requests.Metadata(12), { topics: [{ name: "orders" }] });
  expect(tap.report().reasons).toContainEqual(UNCOUNTED);
  tap.startTest();
  await write(one!);
  expect(tap.report().verdict).toBe("untested");
});

test("a real broker that refuses connections makes a test", async () => {
  const gone = await startScripted(respond);
  gone[Symbol.dispose]();
  await using tap = await startTap({ to: `${gone.to},${nodes[0]!.to}`, onWarning() {} });
  await write(tap.address);
  expect(tap.report().reasons).toEqual([UNCOUNTED]);
});

test.each([
  ["an outage", [UNCOUNTED]],
  ["a reset by the client", ["No harm seen. Nothing was asserted."]],
])("after %s, the tap still reads what the broker stored", async (cause, reasons) => {
  const held = Promise.withResolvers<Socket>();
  using slow = await startServer((socket) => socket.once("data", () => held.resolve(socket)));
  await using tap = await startTap({ to: slow.to, onWarning() {} });
  const client = dial(tap.address).resume();
  client.write(produce(1));
  const socket = await held.promise;
  if (cause === "an outage") tap.faults.add("down");
  else client.resetAndDestroy();
  await expect.poll(() => tap.exchanges(), POLL).toHaveLength(1);
  expect(tap.report().verdict).toBe("unknown");
  socket.write(produced(1));
  await once(socket, "close");
  expect(tap.report()).toMatchObject({ reasons, records: { stored: 1, unconfirmed: 1 } });
});

test("the report outlives the tap, and needs its watch", async () => {
  const tap = await startTap({ to: nodes[0]!.to, faults: ["Fetch silence"], seed: 7 });
  await tap.close();
  expect(tap.report()).toMatchObject({ verdict: "failed", seed: 7, faults: [{ rule: "Fetch silence", hits: 0 }] });
  expect(() => tap.exchanges({ apis: ["Produce"] } as never)).toThrow('did you mean "api"?');
  await using blind = await startTap({ to: nodes[0]!.to, watch: false });
  expect(() => blind.report()).toThrow("leave out watch: false");
});
