import { expect, test } from "vitest";
import { type Peer, Script } from "./script.ts";

/** Returns what isn't checked if more happens in traffic that leaves nothing open. */
async function notCheckedWith(play: (app: Peer, script: Script) => unknown): Promise<string[]> {
  const script = new Script();
  const app = script.connect("app").produce(0, { content: 1 }).read(1, 0, 1).commit(601, 1);
  play(app, script);
  return (await script.report()).notChecked;
}

const inCluster = (app: Peer, clusterId: string) =>
  app.ask(2, "Metadata", {}, { clusterId, topics: [{ name: "orders" }] });
const OLD_FORMAT = Buffer.from("00000000000000000000000ea7ec68030000ffffffffffffffff", "hex");

test.each<[string, (app: Peer, script: Script) => unknown, string[]]>([
  ["nothing else", () => {}, []],
  [
    "a leader that isn't captured",
    (app) => app.leaders(2, [1, 2]),
    ["The partitions that broker 2 leads: the capture has no traffic there."],
  ],
  [
    "two such leaders",
    (app) => app.leaders(2, [3, 1, 2]),
    ["The partitions that brokers 2 and 3 lead: the capture has no traffic there."],
  ],
  [
    "such a leader with a host name and the same port",
    (app) => {
      const brokers = [1, 2].map((nodeId) => ({ nodeId, host: `kafka-${nodeId}`, port: 9092 }));
      const partitions = [1, 2].map((leaderId, partitionIndex) => ({ partitionIndex, leaderId }));
      app.ask(2, "Metadata", {}, { brokers, topics: [{ name: "orders", partitions }] });
    },
    ["The partitions that broker 2 leads: the capture has no traffic there."],
  ],
  ["a broker that leads nothing", (app) => app.leaders(2, [1], [1, 2]), []],
  ["a proxy in front of all brokers", (app) => app.leaders(2, [2, 3]), []],
  [
    "two clusters",
    (app) => ["east", "west"].map((id) => inCluster(app, id)),
    ["Offsets of topic `orders`: two clusters use the same name. Capture one cluster."],
  ],
  [
    "acks=0",
    (app) => app.produce(2, { acks: 0, latency: null }),
    ["Whether each record of client `app` was stored: with acks=0, brokers don't respond."],
  ],
  [
    "an old batch",
    (app) =>
      app.ask(2, "Produce", { acks: 1, topicData: [{ name: "old", partitionData: [{ records: OLD_FORMAT }] }] }, {}),
    [
      "The records inside 1 compressed or old batch with a right CRC. To read them, run kwire capture FILE --records.",
      "Some counts of 1 partition: the capture may begin in the middle of a batch, or have the formats before Kafka 0.11.",
    ],
  ],
])("%s", async (_, play, texts) => {
  expect(await notCheckedWith(play)).toEqual(texts);
});

test("lost packets", async () => {
  expect(await notCheckedWith((_, script) => script.lose(2))).toEqual([
    expect.stringContaining("missing 20 bytes"),
    expect.stringContaining("run tcpdump with"),
    "What happened in the gaps: some messages of client `unlucky` are missing or can't be read. A single lost or repeated record can hide there.",
  ]);
});

test("neither a producer nor a consumer", async () => {
  expect((await new Script().until(0).until(16).report()).notChecked).toEqual([
    "Lost records and duplicates: the capture has no producer whose batches can be read.",
    "Lag, offsets and open transactions: the capture has no consumer.",
  ]);
});
