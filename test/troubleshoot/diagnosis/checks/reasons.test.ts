// How the capture explains an error that has no incident of its own.
import { expect, test } from "vitest";
import { requests } from "../../../../src/core/messages/index.ts";
import { ACK } from "../../../traffic/capture/tcp-script.ts";
import { batch, type Peer, Script, spread } from "../script.ts";

/** Returns what a finding says if a client does the same on three connections, which the broker then closes. */
async function textAfter(play: (app: Peer, at: number) => unknown): Promise<string> {
  const script = new Script();
  for (const at of spread(3, 12)) {
    const app = script.connect("app", { at }).ask(at, "ApiVersions", {}, {});
    play(app, at);
    app.close(at + 3, "broker");
  }
  const { details, fix } = await script.finding();
  return [...details, fix].join("\n");
}

function produceFrame(version: number): Uint8Array {
  const topicData = [{ name: "orders", partitionData: [{ records: batch({ size: 5000 }) }] }];
  return requests.Produce(version as 3).encodeFrame({ correlationId: 1, clientId: "app" }, { acks: 1, topicData });
}

test.each([
  [1, "as the leader, but the broker there disagrees"],
  [2, "but Metadata names broker 2 as the leader"],
])("NOT_LEADER_OR_FOLLOWER from broker 1, while broker %i leads: %s", async (leader, text) => {
  const script = new Script();
  const app = script.connect("app").leaders(0, [leader], [1, 2]);
  for (const at of spread(3, 12)) app.listOffsets(at, 6);
  expect((await script.finding()).details[1]).toContain(text);
});

test.each([
  [2, true],
  [3, false],
])("Produce v%i is too old: %j", async (version, isOld) => {
  const text = await textAfter((app, at) => app.send(at, "client", ACK, produceFrame(version)));
  expect(text.includes("may not support that version: current brokers need v3 or later.")).toBe(isOld);
});

test.each([
  [1000, true],
  [6000, false],
])("a request of which %i bytes have arrived is too large: %j", async (length, isTooLarge) => {
  const text = await textAfter((app, at) => app.send(at, "client", ACK, produceFrame(3).subarray(0, length)));
  expect(text.includes("socket.request.max.bytes")).toBe(isTooLarge);
});

test.each([
  [1900n, true],
  [9000n, false],
  [0n, false],
])("a login for %s ms has expired after 2 s: %j", async (sessionLifetimeMs, hasExpired) => {
  const text = await textAfter((app, at) =>
    app.ask(at, "SaslAuthenticate", {}, { sessionLifetimeMs }).ask(at + 2, "ListOffsets", {}, null),
  );
  expect(text.includes("the client didn't renew it")).toBe(hasExpired);
});

test.each<[string, (app: Peer) => unknown]>([
  ["no advertised address is the one in the capture", (app) => app.leaders(12, [2], [2, 3])],
  ["the leader has moved", (app) => app.leaders(0, [1], [1, 2]).leaders(12, [2], [1, 2])],
  ["Metadata is older than the errors", (app) => app.leaders(0, [1], [1, 2])],
])("NOT_LEADER_OR_FOLLOWER gets no reason if %s", async (_, play) => {
  const script = new Script();
  const app = script.connect("app");
  play(app);
  for (const at of spread(3, 12, 1)) app.listOffsets(at, 6);
  expect((await script.finding()).details.join()).not.toContain("Metadata names");
});

test("the fix for INVALID_RECORD from Produce says nothing about telemetry", async () => {
  const script = new Script();
  script.connect("app").produce(0, { errorCode: 87 });
  expect((await script.finding()).fix).toBe(
    "A record breaks a rule, for example it has no key in a compacted topic. The broker refuses the whole batch. Fix the record. The response may say which one it is.",
  );
});
