// Repeats without progress are a problem. A guess at their cause only orders the findings.
import { describe, expect, test } from "vitest";
import { errorCodes, newTopicId } from "../../../../src/core/messages/index.ts";
import { diagnose } from "../../../../src/troubleshoot/diagnosis/index.ts";
import { beMember } from "../member.ts";
import { type Peer, range, Script, verdictOf } from "../script.ts";

const STUCK = "problem stuck-consumer";

function callToRebalance(peer: Peer, at: number, memberId = "m"): Peer {
  return peer.ask(at, "Heartbeat", { groupId: "g", memberId }, { errorCode: errorCodes.REBALANCE_IN_PROGRESS });
}

async function isStuck(script: Script): Promise<boolean> {
  return /stuck|going back/.test(JSON.stringify((await script.report()).findings));
}

test.each([
  ["seek-auto", STUCK, /stuck at offset 37 .*offsets 37 to 158\./],
  ["new-ids", STUCK, /^Group .* is stuck at offset 70 .*Its members, with client IDs .* again 7 times/],
  ["crash", STUCK, /stuck at offset 37 .*reconnects each time.*As a result: Group .* rebalanced/],
  ["reload", STUCK, /reread records on purpose/],
  ["bad-record-17", STUCK, /offsets 10 to 29\. The traffic doesn't show which record fails/],
  ["rejoin-loop", STUCK, /stuck at offset 1 .*because client `otel-collector` keeps rejoining it/],
  ["no-commits", "problem no-commits", /^(?!.*going back)/],
  ["blocked", "note stale-commits", /stayed at 38 for 83 s/],
])("the real capture %s gives %s", async (name, verdict, text) => {
  const { findings } = await diagnose(`test/troubleshoot/diagnosis/checks/data/${name}.pcapng.gz`);
  expect(verdictOf(findings)).toBe(verdict);
  expect([findings[0]!.summary, ...findings[0]!.details].join(" ")).toMatch(text);
});

describe("three members get the same records in turn", () => {
  function takeTurns(between: (old: Peer, next: Peer, at: number) => unknown): Script {
    const script = new Script();
    const members = range(3).map((i) => script.connect(`app-${i}`));
    for (const [i, member] of members.entries()) {
      beMember(member, { id: `m${i}`, generation: i + 1, from: 6 * i, until: 6 * i + 4 }).read(6 * i + 1, 10, 5);
      if (i > 0) between(members[i - 1]!, member, 6 * i - 1);
    }
    return script;
  }

  test("their repeats count for the group", async () => {
    expect(await isStuck(takeTurns(() => {}))).toBe(true);
  });

  test("but not if a rebalance has interrupted the old owner", async () => {
    expect(await isStuck(takeTurns((old, _next, at) => callToRebalance(old, at)))).toBe(false);
  });

  test("or has called the new one", async () => {
    expect(await isStuck(takeTurns((_old, next, at) => callToRebalance(next, at)))).toBe(false);
  });
});

test("one rebalance excuses one repeat, even if a response arrives after it", async () => {
  const play = (fetches: number): Script => {
    const script = new Script();
    const app = beMember(script.connect("app"), { until: 30 }).read(1, 10, 5);
    callToRebalance(app, 2).read(2.1, 15, 1);
    for (const i of range(fetches)) app.read(3 + 10 * i, 10, 6);
    return script;
  };
  expect([await isStuck(play(2)), await isStuck(play(3))]).toEqual([false, true]);
});

test.each([
  ["a new connection is the member that restarted", true],
  ["an old connection is a member that was called", false],
])("if members share a client ID and one leaves, %s", async (_, reconnects) => {
  const script = new Script();
  const other = beMember(script.connect("app"), { id: "other", until: 20 });
  for (const i of range(3)) {
    const app = reconnects ? script.connect("app", { at: 6 * i }) : other;
    beMember(app, { id: `m${i}`, generation: i + 1, from: 6 * i, until: 6 * i + 1 }).read(6 * i + 1, 10, 5);
    app.leave(6 * i + 2, `m${i}`);
    callToRebalance(other, 6 * i + 3, "other");
  }
  expect(await isStuck(script)).toBe(reconnects);
});

test("a tool that reads from the start in a new group each time isn't stuck", async () => {
  const script = new Script();
  for (const i of range(5)) {
    const tool = script.connect("console-consumer", { at: 6 * i });
    beMember(tool, { group: `console-${i}`, from: 6 * i, until: 6 * i + 2 }).read(6 * i + 1, 0, 5);
  }
  expect(await isStuck(script)).toBe(false);
});

test("another reader in the group doesn't hide a stuck member", async () => {
  const script = new Script();
  const app = beMember(script.connect("app"), { until: 10 });
  const backfill = beMember(script.connect("backfill"), { id: "b", until: 10 });
  for (const at of range(9)) {
    app.read(at + 1, 500, 5);
    backfill.read(at + 1.5, 10 * at, 10);
  }
  expect(await isStuck(script)).toBe(true);
});

test("a rebalance of another group with the same client ID excuses nothing", async () => {
  const script = new Script();
  const app = beMember(script.connect("app"), { until: 30 });
  const other = beMember(script.connect("app"), { group: "h", topic: "emails", partitions: [], until: 30 });
  for (const i of range(3)) {
    app.read(10 * i + 1, 10, 5);
    other.ask(
      10 * i + 5,
      "Heartbeat",
      { groupId: "h", memberId: "m" },
      { errorCode: errorCodes.REBALANCE_IN_PROGRESS },
    );
  }
  expect(await isStuck(script)).toBe(true);
});

test.each([
  [4, true],
  [3, false],
])("after a commit that passes the offset, %i repeats are stuck: %s", async (repeats, expected) => {
  const script = new Script();
  const app = beMember(script.connect("app"), { until: 12 });
  for (const at of range(3)) app.read(at + 1, 7, 5);
  app.commit(4, 8);
  for (const i of range(repeats)) app.read(5 + i, 7, 5).commit(5.5 + i, 8);
  expect(await isStuck(script)).toBe(expected);
});

test.each([
  ["keeps its connection", false, "rebalance-storm"],
  ["reconnects", true, "stuck-consumer"],
])("a member that keeps timing out and %s", async (_, reconnects, first) => {
  const script = new Script();
  const steady = script.connect("app").commit(0, 10);
  for (const i of range(4)) {
    const app = reconnects ? script.connect("app", { at: 8 * i }) : steady;
    beMember(app, { id: `m${i}`, generation: i + 1, from: 8 * i, until: 8 * i + 1 }).read(8 * i + 1, 10, 5);
    app.ask(8 * i + 7, "Heartbeat", { groupId: "g", memberId: `m${i}` }, { errorCode: errorCodes.UNKNOWN_MEMBER_ID });
  }
  const { findings } = await script.report();
  expect(findings.map(({ id }) => id)).toEqual([first]);
  expect(JSON.stringify(findings)).toContain("is stuck at offset 10");
});

describe("a group rebalances 11 times", () => {
  async function describeRebalances(leads: boolean, idOf: (generation: number) => string): Promise<string> {
    const script = new Script();
    for (const i of range(12)) {
      const app = script.connect("app", { at: i });
      beMember(app, { id: idOf(i), generation: i + 1, from: i, until: i + 0.5, leads });
      if (idOf(i) !== idOf(i + 1)) app.commit(i + 0.6, i + 1).leave(i + 0.7, idOf(i));
    }
    const { findings } = await script.report();
    return findings.flatMap(({ severity, summary, details, fix }) => [severity, summary, ...details, fix]).join(" ");
  }

  test("its only member is named if it keeps rejoining", async () => {
    expect(await describeRebalances(true, () => "m")).toMatch(/^problem .* client `app` keeps rejoining it/);
    expect(await describeRebalances(true, () => "m")).toContain("Read the log of client `app`.");
  });

  test("but not if it's a worker of Connect, which rejoins for each change of a connector", async () => {
    const script = new Script();
    const worker = script.connect("worker");
    for (const i of range(12)) {
      const response = { memberId: "m", generationId: i + 1, members: [{ memberId: "m" }] };
      worker.ask(i, "JoinGroup", { groupId: "g", protocolType: "connect" }, response);
    }
    expect(await script.verdict()).toBe("note rebalance-storm");
  });

  test("a follower can't tell who causes that", async () => {
    expect(await describeRebalances(false, () => "m")).toMatch(/^note .*A member on another host/);
  });

  test("a job that runs again and again stays a note", async () => {
    expect(await describeRebalances(true, (i) => `m${i}`)).toMatch(/^note (?!.*(?:problem|another host))/);
  });
});

test.each([
  [69, "nothing"],
  [72, "note stale-commits"],
])("a member that has committed once, and holds records for %i s, gives %s", async (until, verdict) => {
  const script = new Script();
  const app = beMember(script.connect("app"), { until }).commit(0.5, 10).read(1, 10, 500);
  for (const at of range(until - 1)) app.fetch(2 + at, { offset: 510, end: 510 });
  expect(await script.verdict()).toBe(verdict);
});

test("two groups whose offsets don't move get a note each", async () => {
  const script = new Script();
  for (const group of ["g", "h"]) {
    const commit = { groupId: group, topics: [{ name: "orders", partitions: [{ committedOffset: 10n }] }] };
    const app = beMember(script.connect(`app-${group}`), { group, until: 72 });
    app.ask(0.5, "OffsetCommit", commit, { topics: [{ name: "orders", partitions: [{}] }] }).read(1, 10, 500);
    for (const at of range(71)) app.fetch(2 + at, { offset: 510, end: 510 });
  }
  expect(await script.verdict()).toBe("note stale-commits, note stale-commits");
});

test("a client's first group excuses no repeat", async () => {
  const script = new Script();
  const app = script.connect("app").read(1, 10, 5).read(11, 10, 5);
  beMember(app, { from: 20, until: 22 }).read(21, 10, 5);
  expect(await isStuck(script)).toBe(true);
});

test.each([
  ["loses it in between", [1], false],
  ["keeps it", [0], true],
])("a member of the new protocol repeats a partition's records, and %s", async (_, between, expected) => {
  const script = new Script();
  const topicId = newTopicId();
  const app = script.connect("app").ask(0, "Metadata", {}, { topics: [{ name: "orders", topicId, partitions: [{}] }] });
  const assign = (at: number, partitions: number[]): Peer => {
    const assignment = { topicPartitions: partitions.length > 0 ? [{ topicId, partitions }] : [] };
    return app.ask(at, "ConsumerGroupHeartbeat", { groupId: "g", memberId: "m" }, { memberEpoch: 1, assignment });
  };
  for (const i of range(3)) {
    assign(10 * i + 1, between);
    assign(10 * i + 2, [0]).read(10 * i + 3, 10, 5);
  }
  expect(await isStuck(script)).toBe(expected);
});
