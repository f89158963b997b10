import { expect, test } from "vitest";
import { profilesText } from "../../../../src/cli/commands/diagnose/profile-text.ts";
import { wrap } from "../../../../src/cli/io/wrap.ts";
import { openSource } from "../../../../src/traffic/analysis/index.ts";
import { diagnoseFiles } from "../../../../src/troubleshoot/diagnosis/index.ts";
import { kwire } from "../../../cli/run.ts";
import { WholeCapture } from "../partial-captures.ts";
import { DATA, isLarge, RECORDINGS, read } from "../recorded.ts";
import { range, Script } from "../script.ts";
import { profileIn, sharesOf } from "./profile.ts";

const BYSTANDERS = ["kiosk", "stockroom"];

test("the numbers of a producer are those that tshark shows", async () => {
  const profile = await profileIn(read("one-in-flight-sarama.pcap.gz"), "tide-logger");
  expect(sharesOf(profile)).toEqual({ network: 82, broker: 16, itself: 2 });
  expect(profile).toMatchObject({
    topics: ["tide-gauges"],
    settings: { acks: 1, "enable.idempotence": false, "compression.type": "none", "request.timeout.ms": 10_000 },
    work: [{ requests: 1219, records: 12_180, recordsPerMessage: 10, bytesPerMessage: 1213, mostInFlight: 1 }],
  });
  expect(profile.work[0]!.roundTripMs).toBeCloseTo(20, 0);
});

test("a lost response doesn't stay in flight", async () => {
  let packets = 0;
  const lossy = new WholeCapture(read("one-in-flight-sarama.pcap.gz")).only(() => ++packets % 199 !== 0);
  expect((await profileIn(lossy, "tide-logger")).work).toMatchObject([
    { mostInFlight: null, limit: { by: "network" } },
  ]);
});

test.each([
  ["one-in-flight-sarama", "--topic=tide-gauges", /Limit +The network\. Each request follows the last response/],
  ["commit-one-short-confluent-kafka", "--group=tariffs", /1 offset in each of 3 partitions|offset of its last record/],
  [
    "mixed-libraries-kafka-go",
    "--client-id=forecaster",
    /#236 .* as its leader\n.*#240 +Gave up as the leader[\s\S]*v1 with the fields of v0[\s\S]*#442 +Got no partitions/,
  ],
  [
    "sink-rewinds-connect",
    "--group=connect-catalogue",
    /Commits +None[\s\S]*back to offset 0 in partitions 0 to 2 .* 4 times/,
  ],
  ["topic-wiped-java", "--group=seat-plan", /INCONSISTENT_TOPIC_ID[\s\S]*Reset its position from offset 600 to 80/],
  [
    "removed-version-faust",
    "--client-id=faust-0.15.3",
    /#26 +The broker closed .* CreateTopics v1\n.*nothing for the last 28 s/,
  ],
  ["rebalance-storm-kafkajs", "--group=render", /sessionTimeout=6000/],
  ["throttled-java", "--client-id=importer", /Limit +A quota/],
  ["consumer-lag-franz", "--client-id=rollup", /Limit +The client itself/],
])("the profile in %s shows the deciding fact", async (name, flag, fact) => {
  expect((await kwire(["diagnose", `${DATA}/${name}.pcap.gz`, flag])).stdout.replace(/\n {12,}/g, " ")).toMatch(fact);
});

test("without a client ID, a group or a topic, there are no profiles in the text", async () => {
  expect((await kwire(["diagnose", `${DATA}/one-in-flight-sarama.pcap.gz`])).stdout).not.toContain("Settings");
});

test("more than four clients are named, and not shown", async () => {
  const script = new Script();
  for (const i of range(6)) script.connect(`app-${i}`).produce(i, { content: i });
  const text = profilesText(await script.report());
  expect([text.match(/Settings/g)!.length, text.trimEnd().split("\n").at(-1)]).toEqual([
    4,
    "Not shown: 2 more clients (`app-4` and `app-5`). Choose one with --client-id, or add --json.",
  ]);
});

test("--client-id isn't suggested for hosts that share one", async () => {
  const script = new Script();
  for (const i of range(6)) script.connect("app", { host: 100 + i }).produce(i, { content: i });
  expect(profilesText(await script.report())).toContain("Not shown: 2 more clients (`app`). Add --json to see them.");
});

test.each([...new Set(RECORDINGS.map(({ file }) => file))].filter((file) => !isLarge(file)))(
  "the profiles in %s add up, and fit on a screen",
  async (file) => {
    const report = await diagnoseFiles([await openSource(read(file))], {});
    for (const client of report.clients!) {
      const text = wrap(profilesText({ ...report, clients: [client] }).trim(), 80);
      expect(text).not.toMatch(/NaN|undefined|Infinity|Time +\.|takes 0\.0\d ms/);
      expect(text.split("\n").length, text).toBeLessThanOrEqual(client.work.length > 1 ? 36 : 24);
      for (const { exchange } of client.events) expect(exchange).toBeGreaterThan(0);
      for (const { time, seconds, limit } of client.work) {
        if (time) expect(Object.values(time).reduce((sum, part) => sum + part)).toBeCloseTo(seconds, 1);
        if (BYSTANDERS.includes(client.name)) expect(limit).toBeNull();
      }
    }
  },
);
