// Incidents from public reports, recorded on Kafka 4.4 while they were under way. Each has a rival that looks the same.
import { expect, test } from "vitest";
import { diagnose } from "../../../src/public/traffic.ts";
import { range, Script } from "./script.ts";

test.for([
  // aiokafka assigns its partitions itself, and has the group ID of a subscriber.
  ["commits-without-membership", /its own group ID/, /session/],
  // A link drops packets above 1,400 bytes, and some records have 4 KB.
  ["small-mtu", /correct the MTU/, /idle/],
  // kafkajs has no Snappy codec, and its application restarts it.
  ["missing-codec", /unable to decode.*compression/, /flush|dead-letter/],
] as const)("%s gets its cause among the candidates, and not its rival", async ([name, cause, rival]) => {
  const { findings } = await diagnose(`test/troubleshoot/diagnosis/late/${name}.pcap.gz`);
  const text = findings.flatMap(({ summary, details, fix }) => [summary, ...details, fix]).join(" ");
  expect(text).toMatch(cause);
  expect(text).not.toMatch(rival);
});

test("fetches for 0 bytes don't need a longer wait", async () => {
  const script = new Script();
  const app = script.connect("app");
  for (const i of range(2000)) app.fetch(i / 100, { offset: 0, end: 0, minBytes: 0, maxWaitMs: 10_000 });
  expect((await script.finding()).fix).toMatch(/^(?!.*wait\.ms).*fetch\.min\.bytes to 1/);
});

test("a short burst of slow responses and one straggler don't last", async () => {
  const script = new Script();
  const app = script.connect("app");
  for (const i of range(40)) app.produce(i / 100, { content: i, latency: 2 });
  app.produce(30, { content: 40, latency: 2 });
  expect(await script.verdict()).toBe("nothing");
});
