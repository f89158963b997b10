import { expect, test } from "vitest";
import { batch, type Peer, range, Script } from "./script.ts";

function reportOn(play: (app: Peer, script: Script) => unknown) {
  const script = new Script();
  play(script.connect("app"), script);
  return script.report();
}

test.each([
  [20, []],
  [21, ["1 more case of throttled isn't listed."]],
  [22, ["2 more cases of throttled aren't listed."]],
])("of %i cases, 20 are listed", async (count, texts) => {
  const { findings, notChecked } = await reportOn((_, script) =>
    range(count).map((i) => script.connect(`app-${i}`).ask(0, "ListOffsets", {}, { throttleTimeMs: 2000 })),
  );
  expect([findings.length, notChecked.filter((text) => text.includes("listed"))]).toEqual([20, texts]);
});

test("a finding has at most 50 subjects, 4 ACLs and 8 lines", async () => {
  const { findings } = await reportOn((app) => range(60).map((i) => app.listOffsets(0, 29, `t${i}`)));
  const [{ subjects, commands, picture }] = findings as [(typeof findings)[0]];
  expect([subjects.length, commands.length, picture.lines.length]).toEqual([50, 4, 8]);
});

test("a member ID of more than 300 characters isn't followed", async () => {
  const verdictWith = (length: number): Promise<string> => {
    const script = new Script();
    const id = "m".repeat(length);
    script.connect("app").join(0, id, 1).leave(1, id, "timeout");
    return script.verdict();
  };
  expect([await verdictWith(300), await verdictWith(301)]).toEqual(["note rebalance-storm", "nothing"]);
});

const SHORT = "Lag, open transactions and lasting errors: the capture is too short. Record more than 15 s.";
const SLOW = "Record 10 minutes to find slow rebalance loops.";

test.each([
  [14.9, true, [SHORT, SLOW]],
  [15.1, true, [SLOW]],
  [599, true, [SLOW]],
  [601, true, []],
  [601, false, ["Rebalances and commits: the capture has no traffic with a group's coordinator."]],
])("%f s of traffic, with a group: %j, leave out %j", async (seconds, hasGroup, texts) => {
  const { notChecked } = await reportOn((app) => {
    app.produce(0).fetch(seconds, { offset: 0, end: 0 });
    if (hasGroup) app.commit(0, 0);
  });
  expect(notChecked).toEqual(texts);
});

/** A name counts once more for each 128 characters. With the rest of its key, each of these counts 100 times. */
const long = (i: number): string => String(i).padEnd(99 * 128, "x");
const inOneRequest = (count: number, entry: (i: number) => object): object[] => range(count).map(entry);

test.each<[string, number, (app: Peer, script: Script, count: number) => unknown]>([
  [
    "clients",
    200,
    (_, script, count) => range(count).map((i) => script.connect(long(i)).ask(0, "ApiVersions", {}, {})),
  ],
  ["addresses", 250, (app, script, count) => [app.produce(0), range(count).map((i) => script.refuse(1, i + 1))]],
  ["group members", 200, (app, _, count) => range(count).map((i) => app.ask(0, "Heartbeat", { groupId: long(i) }, {}))],
  ["errors", 100, (app, _, count) => range(count).map((i) => app.listOffsets(0, 6, long(i)))],
  ["partitions", 200, (app, _, count) => range(count).map((i) => app.metadata(0, { name: long(i) }))],
  [
    "partitions",
    20_000,
    (app, _, count) => {
      const partitionData = inOneRequest(count, (index) => ({ index }));
      app.ask(0, "Produce", { acks: 1, topicData: [{ name: "t", partitionData }] }, {});
    },
  ],
  [
    "partitions",
    200,
    (app, _, count) => {
      const partitions = inOneRequest(count, (partitionIndex) => ({ partitionIndex, replicaNodes: [1] }));
      app.metadata(0, { name: long(0), partitions });
    },
  ],
  [
    "partitions",
    20_000,
    (_, script, count) => {
      // Two readers of half as many partitions.
      for (const [i, length] of [10_000, count - 10_000].entries()) {
        const partitions = inOneRequest(length, (partition) => ({ partition }));
        script.connect(`app-${i}`).ask(0, "Fetch", { topics: [{ topic: "t", partitions }] }, {});
      }
    },
  ],
  [
    "transactions",
    200,
    (app, _, count) => range(count).map((i) => app.ask(0, "EndTxn", { transactionalId: long(i) }, {})),
  ],
  [
    "transactions",
    200,
    (app, _, count) => range(count).map((partition) => app.produce(0, { partition, transactionalId: long(0) })),
  ],
  [
    "unanswered batches",
    10_000,
    (app, _, count) => {
      // A batch that is confirmed makes room again.
      app.produce(0, { content: 1 });
      const partitionData = inOneRequest(count, (index) => ({ index, records: batch({ content: 2 }) }));
      app.ask(1, "Produce", { acks: 1, topicData: [{ name: "t", partitionData }] }, null);
    },
  ],
])("case %#: the diagnosis says that it left out %s after %i", async (name, limit, play) => {
  const overflowsAt = async (count: number): Promise<string[]> =>
    (await reportOn((app, script) => play(app, script, count))).notChecked.filter((text) => text.includes("too many"));
  expect(await overflowsAt(limit)).toEqual([]);
  expect(await overflowsAt(limit + 1)).toEqual([
    `There were too many ${name} to follow them all, so later ones were left out. Capture fewer hosts.`,
  ]);
});
