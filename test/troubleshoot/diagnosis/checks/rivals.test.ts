// Causes that look the same at first. Each row changes only the fact that tells them apart.
import { describe, expect, test } from "vitest";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { beMember } from "../member.ts";
import { batch, type Peer, range, Script } from "../script.ts";

const textOf = async (script: Script): Promise<string> =>
  (await script.report()).findings
    .flatMap(({ severity, id, summary, details, fix, commands }) => [
      severity,
      id,
      summary,
      ...details,
      fix,
      ...commands,
    ])
    .join(" ");

describe("a consumer gets the same records again", () => {
  const SKIP = /--to-offset OFFSET/;
  test.for<[string, (app: Peer, at: number) => unknown, RegExp, boolean]>([
    ["in its only partition", () => 0, /one of these records, or on something that all records need/, true],
    [
      "while it commits another partition",
      (app, at) => app.read(at, at, 1, { partition: 1 }).commit(at, at + 1, { partition: 1 }),
      /makes progress on 1 other partition of the topic, so it may fail on one of the records that it fetches again/,
      true,
    ],
    [
      "in all partitions",
      (app, at) => app.read(at, 3, 2, { partition: 1 }),
      /`orders-1` together.*whole batches/,
      false,
    ],
    [
      "while its commits fail",
      (app, at) => app.commit(at, 9, { errorCode: errorCodes.OFFSET_METADATA_TOO_LARGE }),
      /OFFSET_METADATA_TOO_LARGE/,
      false,
    ],
  ])("%s", async ([, also, cause, maySkip]) => {
    const script = new Script();
    const app = beMember(script.connect("app"), { until: 8, partitions: [0, 1] });
    for (const at of range(8)) also(app.read(at, 7, 2), at);
    const text = await textOf(script);
    expect(text).toMatch(cause);
    expect(SKIP.test(text)).toBe(maySkip);
  });

  test.for([
    [4.9, ""],
    [5.1, "problem stuck-consumer"],
  ] as const)("twice, %d s apart", async ([pause, verdict]) => {
    const script = new Script();
    const app = beMember(script.connect("app"), { until: 2 * pause });
    for (const i of range(3)) app.read(i * pause, 7, 2);
    expect((await textOf(script)).slice(0, 22)).toBe(verdict);
  });
});

describe("an offset is out of range", () => {
  const out = { errorCode: errorCodes.OFFSET_OUT_OF_RANGE, end: -1 };
  test.for<[string, (app: Peer) => unknown, RegExp]>([
    [
      "before the start",
      (app) => app.fetch(1, { offset: 5, ...out }).read(2, 90, 1, { start: 40 }),
      /skipped 85 offsets.*was deleted.*also skipped offsets 40 to 89.*retention\.ms/,
    ],
    [
      "beyond the end",
      (app) => app.fetch(1, { offset: 500, ...out }).read(2, 90, 1, { start: 0 }),
      /^(?!.*retention).*beyond the end.*never reads offsets 0 to 89/,
    ],
    [
      "after a seek",
      (app) =>
        app
          .read(0, 50, 1)
          .fetch(1, { offset: 5, ...out })
          .read(2, 51, 1),
      /^(?!.*retention).*the application chose 5/,
    ],
  ])("%s", async ([, play, cause]) => {
    const script = new Script();
    play(script.connect("app"));
    expect(await textOf(script)).toMatch(cause);
  });

  test.for([
    [60, /problem offset-reset Client `app` skipped 60 offsets of topic `orders`, which was created again/],
    [0, /^$/],
  ] as const)("a new topic is longer than the old one, and the consumer goes on at %d", async ([offset, text]) => {
    const script = new Script();
    const app = script.connect("app").speaks({ Fetch: 13, Metadata: 12 });
    const read = (at: number, topicId: string, from: number): void => {
      const partitions = [
        { highWatermark: BigInt(from + 10), logStartOffset: 0n, records: batch({ offset: from, count: 10 }) },
      ];
      app.ask(at, "Metadata", {}, { topics: [{ name: "orders", topicId }] });
      const topics = [{ topicId, partitions: [{ fetchOffset: BigInt(from) }] }];
      app.ask(at, "Fetch", { topics }, { responses: [{ topicId, partitions }] });
    };
    read(1, "Fx8KlQUkSKaM8HnHFxOb_Q", 50);
    read(5, "Gx8KlQUkSKaM8HnHFxOb_Q", offset);
    expect(await textOf(script)).toMatch(text);
  });
});

describe("a lag grows", () => {
  /** Each of three partitions gets 10 records a second. The consumer only commits the first one. */
  async function reportWith(otherLagAt: (at: number) => number): ReturnType<Script["report"]> {
    const script = new Script();
    const app = beMember(script.connect("app"), { until: 40, partitions: [0, 1, 2] });
    for (const at of range(41)) {
      const end = 5000 + 10 * at;
      app.fetch(at, { offset: end, end }).commit(at, 4800 + 2 * at);
      for (const partition of [1, 2]) app.fetch(at, { partition, offset: end - otherLagAt(at), end });
    }
    return script.report();
  }

  test("its numbers cover all partitions, as the table does", async () => {
    const { findings, flows } = await reportWith((at) => 100 + 10 * at);
    expect(flows[0]!.lag ?? flows[0]!.seen?.lag).toBe(1520);
    expect(findings[0]!.details.slice(0, 2)).toEqual([
      "The lag grew from 400 to 1,520 records in 40 s, on 3 partitions.",
      "Producers wrote 30 records per second, and group `g` handled 2.0.",
    ]);
  });

  test("it's no problem if the consumer catches up in all", async () => {
    const { findings } = await reportWith((at) => 2000 - 30 * at);
    expect(findings.filter(({ severity }) => severity === "problem")).toEqual([]);
  });

  test("a partition that waits for a busy member doesn't hang", async () => {
    const script = new Script();
    const app = beMember(script.connect("app"), { until: 40, partitions: [0, 1] });
    for (const at of range(3)) app.read(at, at, 1, { partition: 1 }).commit(at, at + 1, { partition: 1 });
    app.read(3, 3, 500, { partition: 1 }).read(3, 0, 900);
    for (const at of range(37)) app.commit(4 + at, 10 * at);
    expect(await textOf(script)).toMatch(/^note stale-commits.*busy with a backlog in partition `orders-0`/);
  });

  test.for([
    [0.9, /waiting for Fetch responses/],
    [0.1, /Handle records faster/],
  ] as const)("each fetch takes %d s of a second", async ([latency, fix]) => {
    const script = new Script();
    const app = script.connect("app");
    for (const at of range(20)) app.read(at, 10 * at, 10, { end: 100 + 100 * at, latency });
    expect((await script.report()).findings.find(({ id }) => id === "consumer-lag")?.fix).toMatch(fix);
  });
});

test.for([
  ["has a commit for it", true, /^problem unread-records.*thread dump/],
  ["never read it", false, /^note unread-records.*pause\(\)/],
] as const)("a member reads another topic, and its group %s", async ([, hasCommit, text]) => {
  const script = new Script();
  const writer = script.connect("writer").leaders(0, [1]);
  const app = beMember(script.connect("app"), { until: 30 });
  if (hasCommit) app.commit(0, 0);
  for (const at of range(31)) {
    writer.produce(at);
    const topics = [{ name: "clicks", partitions: [{ committedOffset: BigInt(at + 1) }] }];
    app.read(at, at, 1, { topic: "clicks" }).ask(at, "OffsetCommit", { groupId: "g", topics }, {});
  }
  expect(await textOf(script)).toMatch(text);
});

test("a lag shows in commits and writes alone", async () => {
  const script = new Script();
  const [writer, app] = [script.connect("writer"), script.connect("app")];
  for (const at of range(20)) {
    writer.produce(at, { count: 50 });
    app.commit(at, at);
  }
  expect(await textOf(script)).toMatch(/^problem consumer-lag.*from 50 to 981 records/);
});

test.for([
  [101, /^note unread-records No member of group `g` in the capture reads partition `orders-1`/],
  [100, /^$/],
] as const)("after a late start, host %d writes a partition that no member reads", async ([host, text]) => {
  const script = new Script();
  const [writer, app] = [script.connect("writer", { host }), script.connect("app")];
  for (const at of range(20)) {
    writer.produce(at).produce(at, { partition: 1 });
    app
      .read(at, at, 1)
      .commit(at, at + 1)
      .ask(at, "Heartbeat", { groupId: "g", memberId: "m" }, {});
  }
  expect(await textOf(script)).toMatch(text);
});

test.for([
  [5.6, null, /^problem repeated-records.*stopped without a last commit/],
  [5.4, null, /^$/],
  [5.6, "static", /^$/],
] as const)("a member is silent for %d s, with the instance ID %s", async ([pause, groupInstanceId, text]) => {
  const script = new Script();
  const heartbeat = (memberId: string): object => ({ groupId: "g", memberId, groupInstanceId });
  script.connect("a").ask(0, "Heartbeat", heartbeat("a"), {}).commit(0, 10).read(0.1, 0, 20);
  script.connect("b").ask(pause, "Heartbeat", heartbeat("b"), {}).read(pause, 10, 20);
  expect(await textOf(script)).toMatch(text);
});

test.for([
  [2, false, /handled 2\.0\. Handle records faster/],
  [0, true, /handled 0\S* The offset doesn't move at all/],
] as const)("a group with a growing lag reads %d records a second, and commits: %s", async ([speed, commits, text]) => {
  const script = new Script();
  const app = beMember(script.connect("app"), { until: 20 });
  const topics = [{ name: "orders", partitions: [{ committedOffset: 0n }] }];
  app.ask(0, "OffsetFetch", { groupId: "g", topics: null }, { topics });
  for (const at of range(20)) {
    if (commits) app.commit(at, 0).fetch(at, { offset: 50 * at, end: 50 * at });
    else app.read(at, speed * at, speed, { end: 10 + 50 * at });
  }
  expect(await textOf(script)).toMatch(text);
});
