// What real libraries do, and a rule could take for something else.
import { expect, test } from "vitest";
import { beMember } from "../member.ts";
import { batch, range, Script, stampAt } from "../script.ts";

const TWO_DAYS = 2 * 86_400;
const TOPIC_ID = "Fx8KlQUkSKaM8HnHFxOb_Q";

function slowMember(script: Script): void {
  const slow = beMember(script.connect("slow"), { until: 60 });
  for (const at of range(60)) slow.read(at, 10 * at, 10, { end: 10 + 100 * at }).commit(at + 0.5, 10 * at + 10);
}

function endsWithoutLeaving(script: Script, name: string, commitsLast: boolean): void {
  const old = beMember(script.connect(name), { until: 9 }).read(1, 0, 100).commit(5, 50).read(9, 100, 100);
  if (commitsLast) old.commit(10, 50);
  beMember(script.connect("next"), { id: "n", generation: 2, from: 56, until: 60 }).read(57, 50, 150);
}

test.for<[title: string, play: (script: Script) => unknown, findings: RegExp]>([
  [
    "kafka-go connects for each partition at its start and at a rebalance",
    (script) => {
      for (const at of [0, 20].flatMap((start) => range(32).map((i) => start + i / 1000)))
        script
          .connect("app", { at })
          .ask(at, "ApiVersions", {}, {})
          .leaders(at, [1])
          .close(at + 0.002);
    },
    /^$/,
  ],
  [
    "60 workers start one after the other, and stay connected",
    (script) => {
      for (const i of range(60)) {
        script
          .connect(`worker-${i}`, { at: i / 4 })
          .leaders(i / 4, [1])
          .close(i / 4 + 0.01);
        script.connect(`worker-${i}`, { at: i / 4 }).produce(i / 4 + 0.02, { content: i });
      }
    },
    /^$/,
  ],
  [
    "one outage hits two idle connections",
    (script) => {
      for (const partition of [0, 1]) {
        const app = script
          .connect("app")
          .produce(1, { partition })
          .produce(20, { partition, sequence: 1, latency: null });
        for (const at of [20.2, 20.6, 21.4, 23, 26]) app.resend(at);
        app.close(50);
      }
      script.connect("app", { at: 51 }).produce(51, { content: 1 });
    },
    /lost a connection after it was idle.*or the network was down/,
  ],
  [
    "a member asks for its records, and gets an error",
    (script) => {
      const writer = script.connect("writer").leaders(0, [1]);
      beMember(script.connect("app"), { until: 30 }).commit(0, 0);
      for (const at of range(31)) writer.produce(at, { content: at });
      script.connect("app").fetch(25, { offset: 0, end: 0, errorCode: 56 });
    },
    /keeps asking for its records(?!.*thread dump)/,
  ],
  [
    "a sink of Connect goes back in the only partition of the capture",
    (script) => {
      const sink = beMember(script.connect("connector-consumer-s-0"), { until: 40 });
      for (const at of range(40)) sink.read(at, at % 10, 1);
    },
    /^problem stuck-consumer Client \S+ keeps going back to offset 0(?!.*dead-letter).*flush/,
  ],
  ["a consumer commits, and ends without leaving", (script) => endsWithoutLeaving(script, "app", true), /^$/],
  [
    "Streams ends without leaving",
    (script) => endsWithoutLeaving(script, "a-StreamThread-1", false),
    /^note repeated(?!.*Close)/,
  ],
  [
    "a member goes back to its commit at a rebalance, and that is deleted",
    (script) =>
      beMember(script.connect("app"), { until: 20 })
        .read(1, 0, 500, { start: 0 })
        .commit(8, 320)
        .fetch(10, { offset: 320, end: -1, errorCode: 1 })
        .read(11, 9000, 10, { start: 4000 }),
    /^problem offset-reset.*retention\.ms/,
  ],
  [
    "a mirror writes timestamps that are two days old, next to an offset out of range",
    (script) => {
      script.connect("mirror").produce(0, { offset: 9000, timestamp: stampAt(-TWO_DAYS) });
      script.connect("app").fetch(1, { offset: 100, end: -1, errorCode: 1 }).read(2, 4000, 10, { start: 4000 });
    },
    /^problem offset-reset(?!.*timestamp).*retention\.ms/,
  ],
  [
    "a replay's records are deleted after they were read",
    (script) => {
      const [writer, app] = [script.connect("replay"), script.connect("app")];
      for (const at of range(30)) {
        writer.produce(at, { count: 10, sequence: 10 * at, timestamp: stampAt(at - TWO_DAYS) });
        app.read(at + 0.1, 10 * at, 10, { start: at > 20 ? 100 : 0 });
      }
    },
    /^$/,
  ],
  [
    "one member catches up while another one falls behind",
    (script) => {
      slowMember(script);
      const fast = beMember(script.connect("fast", { host: 101 }), { id: "n", partitions: [1], until: 60 });
      for (const at of range(60))
        fast.read(at, 100 * at, 100, { partition: 1, end: 6000 }).commit(at + 0.5, 100 * at + 100, { partition: 1 });
    },
    /^problem consumer-lag.*from 50 to 5,310.*client `slow` handled 10/,
  ],
  [
    "a slow consumer with read_committed waits for each transaction",
    (script) => {
      const [app, member] = [script.connect("app"), beMember(script.connect("app"), { until: 60 })];
      for (const i of range(150))
        app.read(0.4 * i, 40 * i, 40, { stable: 40 * i + 40, end: 40 * i + 45, isolationLevel: 1, latency: 0.39 });
      for (const i of range(12)) member.commit(5 * i + 1, 50 * i + 10);
    },
    /^problem consumer-lag.*Handle records faster/,
  ],
  [
    "one partition hangs, and another one has a steady lag",
    (script) => {
      const app = beMember(script.connect("app"), { until: 60, partitions: [0, 1] });
      for (const at of range(60)) {
        app.read(at, 10 * at, 10).read(at, 10 * at, 10, { partition: 1, end: 10 * at + 200 });
        for (const partition of at < 10 ? [0, 1] : [1]) app.commit(at + 0.5, 10 * at + 10, { partition });
      }
    },
    /^problem stale-commits.*thread dump/,
  ],
  [
    "a member fetches the same records again at each rebalance",
    (script) => {
      const app = script.connect("app");
      for (const i of range(3))
        beMember(app, { generation: i + 1, from: 7 * i, until: 7 * i + 5 })
          .read(7 * i + 1, 10, 10)
          .ask(7 * i + 6, "Heartbeat", { groupId: "g", memberId: "m" }, { errorCode: 27 });
      app.commit(0.5, 10);
    },
    /^$/,
  ],
  [
    "a client fetches one topic by its ID, and commits another one at far lower offsets",
    (script) => {
      const app = beMember(script.connect("app").speaks({ Fetch: 13 }), { until: 30 });
      for (const at of range(30)) {
        const offset = 1_000_000 + 100 * at;
        const partitions = [{ highWatermark: BigInt(offset + 100), records: batch({ offset, count: 100 }) }];
        const topics = [{ topicId: TOPIC_ID, partitions: [{ fetchOffset: BigInt(offset) }] }];
        app.ask(at, "Fetch", { topics }, { responses: [{ topicId: TOPIC_ID, partitions }] }).commit(at + 0.5, 500 + at);
      }
    },
    /^$/,
  ],
])("%s", async ([, play, expected]) => {
  const script = new Script();
  play(script);
  const { findings } = await script.report();
  const texts = findings.flatMap(({ severity, id, summary, details, fix }) => [severity, id, summary, ...details, fix]);
  expect(texts.join(" ")).toMatch(expected);
});
