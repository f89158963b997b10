// Profiles from captures that lack packets.
import { expect, test } from "vitest";
import { diagnose } from "../../../../src/public/traffic.ts";
import { randomOf } from "../../../random.ts";
import { every } from "../member.ts";
import { type Sieve, WholeCapture } from "../partial-captures.ts";
import { read } from "../recorded.ts";
import { Peer, Script } from "../script.ts";
import { eventLines, profileIn } from "./profile.ts";

const cut = (name: string, keeps: Sieve): Buffer => new WholeCapture(read(`${name}.pcap.gz`)).only(keeps);

test.each([
  "healthy-own-offsets-java",
  "healthy-failover-confluent-kafka",
  "healthy-static-restart-confluent-kafka",
  "healthy-recreated-topic-kafkajs",
  "healthy-rolling-restart-franz",
])("a hole in %s isn't a limit or a missing response", async (name) => {
  const { findings, clients } = await diagnose(cut(name, ({ share }) => share < 0.3 || share > 0.75));
  expect(findings.map(({ id }) => id)).not.toContain("unanswered-requests");
  expect(clients!.flatMap(({ work }) => work.flatMap(({ limit }) => limit ?? []))).toEqual([]);
  expect(clients!.flatMap(eventLines).filter((line) => line.includes("no response to Fetch"))).toEqual([]);
});

test.each([
  ["healthy-rolling-restart-franz", 0.005, "packer-2", 1],
  ["healthy-rolling-restart-franz", 0.03, "books", 2],
  ["rebalance-storm-java", 0.03, "dispatch-2", 1],
  ["healthy-recreated-topic-kafkajs", 0.03, "checker", 4],
])("in %s, a loss of %d gives %s no seek and no limit", async (name, loss, client, seed) => {
  const random = randomOf(seed);
  const profile = await profileIn(
    cut(name, () => random() > loss),
    client,
  );
  expect(eventLines(profile).filter((line) => line.includes("Went"))).toEqual([]);
  expect(profile.work).toMatchObject([{ limit: null }]);
});

test.each([
  [20, 55, "networkOrBroker"],
  [50, 25, undefined],
])("a gap from 15 s to %d s leaves %d s, and the limit %s", async (until, seconds, by) => {
  const script = new Script();
  const { send } = script.connect("app");
  const peer = new Peer(
    "app",
    (at, from, flags, data) => send(at, from, flags, data, at > 15.1995 && at < until - 0.0005),
    new Map(),
  );
  for (const [i, at] of every(0.2, 60, 0.2).entries()) peer.read(at, 10 * i, 10, { latency: 0.199, end: 100_000 });
  const [work] = (await profileIn(script, "app")).work;
  expect([Math.round(work!.seconds), Math.round(work!.time!.itself), work!.limit?.by]).toEqual([seconds, 0, by]);
});

test("a pause is only about the brokers that the capture has", async () => {
  const capture = cut("healthy-rolling-restart-franz", ({ brokerPort }) => brokerPort === 21_514);
  expect(eventLines(await profileIn(capture, "packer-2")).join()).toContain("up to 54 s (captured brokers only)");
});
