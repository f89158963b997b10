// The checks in checks/reading, just below and just above their thresholds.
import { describe } from "vitest";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { beMember, type Membership } from "../member.ts";
import { batch, range, seal, spread } from "../script.ts";
import { verdicts } from "../verdicts.ts";

describe("open-transaction", () => {
  const problem = "problem open-transaction";
  verdicts(
    { seconds: 10.1, earlier: 0, maxWaitMs: 500, isolationLevel: 1, offset: 50, end: 51 },
    (script, { seconds, earlier, ...read }) => {
      const app = script.connect("app").fetch(0, { ...read, offset: 40, stable: 40 });
      for (const at of [earlier, earlier + seconds]) app.fetch(at, { ...read, stable: 50 });
    },
    [
      [{}, problem],
      [{ seconds: 9.9 }, "nothing"],
      [{ earlier: 4, seconds: 11.9 }, "nothing"],
      [{ earlier: 4, seconds: 12.1 }, problem],
      [{ maxWaitMs: 6000, seconds: 11.9 }, "nothing"],
      [{ maxWaitMs: 6000, seconds: 12.1 }, problem],
      [{ isolationLevel: 0 }, "nothing"],
      [{ offset: 49 }, "nothing"],
      [{ end: 50 }, "nothing"],
    ],
  );
});

describe("offset-reset", () => {
  verdicts(
    { errorCode: 1, replicaId: -1 },
    (script, read) => script.connect("app").fetch(0, { offset: 5, end: 9, ...read }),
    [
      [{}, "problem offset-reset"],
      [{ errorCode: 6 }, "nothing"],
      [{ replicaId: 0 }, "nothing"],
    ],
  );
});

describe("consumer-lag", () => {
  const problem = "problem consumer-lag";
  verdicts(
    { lags: [0, 250, 501], rate: 100, maxWaitMs: 500, heldFor: 0, hasGap: false, groups: [] as string[] },
    (script, { lags, rate, maxWaitMs, heldFor, hasGap, groups }) => {
      const app = script.connect("app");
      const endAt = (at: number): number => Math.round(10_000 + rate * at);
      for (const [i, lag] of lags.entries()) {
        app.fetch(10 * i, { offset: endAt(10 * i) - lag, end: endAt(10 * i), maxWaitMs });
        if (hasGap && i === 0) app.lose(5);
      }
      for (const groupId of groups) app.commit(0, 0, { groupId });
      if (heldFor === 0) return;
      const other = script.connect("other");
      other.fetch(1, { offset: 0, end: endAt(1), stable: 0 });
      other.fetch(1 + heldFor, { offset: 0, end: endAt(1 + heldFor) });
    },
    [
      [{}, problem],
      [{ lags: [0, 250, 499] }, "nothing"],
      [{ lags: [0, 900] }, "nothing"],
      [{ rate: 1, lags: [0, 10, 19] }, "nothing"],
      [{ rate: 1, lags: [0, 10, 20] }, problem],
      [{ rate: 0 }, "nothing"],
      [{ maxWaitMs: 3000, lags: [0, 250, 599] }, "nothing"],
      [{ maxWaitMs: 3000, lags: [0, 250, 601] }, problem],
      [{ heldFor: 3, lags: [0, 250, 599] }, "nothing"],
      [{ heldFor: 3, lags: [0, 250, 601] }, problem],
      [{ lags: [0, 600, 600] }, "nothing"],
      [{ lags: [0, 599, 600] }, problem],
      [{ lags: [0, 100, 200, 300, 1000, 899] }, "nothing"],
      [{ lags: [0, 100, 200, 300, 1000, 901] }, problem],
      [{ lags: [0, 10, 20, 30, 99, 1000] }, "nothing"],
      [{ lags: [0, 10, 20, 30, 101, 1000] }, problem],
      [{ hasGap: true, lags: [0, 500, 999] }, "nothing"],
      [{ hasGap: true, lags: [0, 500, 1001] }, problem],
      [{ groups: ["a"] }, problem],
      [{ groups: ["a", "b"] }, "nothing"],
    ],
  );
});

describe("stuck-consumer", () => {
  const problem = "problem stuck-consumer";
  verdicts(
    {
      fetches: 5,
      seconds: 3.1,
      committed: -1,
      commitError: 0,
      goesOnFor: 0,
      reconnects: false,
      isEmpty: false,
      timeouts: 0,
    },
    (script, { fetches, seconds, committed, commitError, goesOnFor, reconnects, isEmpty, timeouts }) => {
      const app = script.connect("app");
      const read = { offset: 7, end: 9, records: isEmpty ? new Uint8Array(0) : batch({ offset: 7, count: 2 }) };
      app.fetch(0, read);
      for (const at of spread(fetches - 1, 1 + seconds, 1)) (reconnects ? script.connect("app") : app).fetch(at, read);
      if (committed >= 0) app.commit(0.5, committed, { errorCode: commitError });
      if (goesOnFor) app.fetch(1 + seconds + goesOnFor, { offset: 9, end: 9 });
      if (timeouts) app.ask(0.5, "Heartbeat", { groupId: "g", memberId: "m" }, { errorCode: 25 });
    },
    [
      [{}, problem],
      [{ fetches: 4 }, "nothing"],
      [{ seconds: 2.9 }, "nothing"],
      [{ isEmpty: true }, "nothing"],
      [{ committed: 7 }, problem],
      [{ committed: 8 }, problem],
      [{ committed: 8, reconnects: true }, "note repeated-records"],
      [{ committed: 8, reconnects: true, commitError: 16 }, problem],
      [{ goesOnFor: 3 }, problem],
      [{ goesOnFor: 3.2 }, "nothing"],
      [{ reconnects: true }, "nothing"],
      [{ reconnects: true, committed: 7 }, problem],
      [{ timeouts: 1, fetches: 4 }, "nothing"],
      [{ timeouts: 1 }, problem],
    ],
  );
});

describe("skipped-records: a group without an offset starts at the end", () => {
  verdicts(
    { start: 50, fetchAt: 11, commits: true, isRunning: false, gapOf: "" },
    (script, { start, fetchAt, commits, isRunning, gapOf }) => {
      const app = beMember(script.connect("app"), { until: 18, partitions: [0, 1] });
      const topics = [{ name: "orders", partitions: [{ committedOffset: -1n }] }];
      if (isRunning) app.read(1, 0, 1, { partition: 1 }).commit(2, 1, { partition: 1 });
      app.ask(10, "OffsetFetch", { groupId: "g", topics: null }, { topics }).read(fetchAt, start, 1, { start: 0 });
      if (commits) app.commit(17, start + 1);
      if (gapOf) script.lose(10.5, gapOf);
    },
    [
      [
        {},
        "note skipped-records",
        [
          "Group `g` skipped 50 offsets of topic `orders`",
          "The group had no offset for partition 0, so client `app` started at 50. The log starts at 0.",
          "That's fine if the group only needs new records.",
          "To read all records, set the equivalent of Java's auto.offset.reset=earliest in client `app`. The setting only applies to partitions for which the group has no committed offset.",
        ],
      ],
      [{ start: 0 }, "nothing"],
      [{ isRunning: true }, "problem skipped-records"],
      [{ fetchAt: 14.9 }, "note skipped-records"],
      [{ fetchAt: 15.1 }, "nothing"],
      [{ commits: false }, "nothing"],
      [{ gapOf: "app" }, "nothing"],
      [{ gapOf: "other" }, "note skipped-records"],
    ],
  );
});

describe("skipped-records: a member seeks forward", () => {
  verdicts(
    { next: 12, isMember: true, hasGap: false },
    (script, { next, isMember, hasGap }) => {
      const app = script.connect("app");
      if (isMember) beMember(app, { until: 3 });
      app.read(1, 0, 10);
      if (hasGap) app.lose(1.5);
      app.read(2, next, 1);
    },
    [
      [
        {},
        "note skipped-records",
        [
          "Group `g` skipped 2 offsets of topic `orders`",
          "Client `app` (10.0.0.100) had read partition 0 up to offset 10, and went on at 12.",
          "If that isn't intended, look for a call of seek() in the application.",
        ],
      ],
      [{ next: 11 }, "nothing"],
      [{ hasGap: true }, "nothing"],
      [{ isMember: false }, "nothing"],
    ],
  );
});

describe("unread-records and mixed-subscriptions", () => {
  const problem = "problem unread-records";
  verdicts(
    { seconds: 10.1, reads: 3, pause: 1, member: {} as Partial<Membership>, leaves: false, gapOf: "" },
    (script, { seconds, reads, pause, member, leaves, gapOf }) => {
      const end = 21 + seconds;
      const writer = script.connect("writer").leaders(0, [1]).produce(0, { count: 1 });
      const app = beMember(script.connect("app"), { until: end, ...member });
      for (const i of range(reads)) {
        const at = 20 - pause * (reads - 1 - i);
        if (i > 0) writer.produce(at);
        app.read(at, i, 1).commit(at, i + 1);
      }
      writer.produce(21).produce(end);
      if (leaves) app.leave(member.until!, "m");
      if (gapOf) script.lose(25, gapOf);
      if (gapOf === "app") script.connect("app").ask(22, "ApiVersions", {}, {}).lose(24);
    },
    [
      [
        {},
        problem,
        [
          "Group `g` doesn't read partition `orders-0`",
          "The group has been at offset 3 of partition 0 for 10 s. In all, 2 records wait.",
          "Client `app` (10.0.0.100) is assigned the partition and sends heartbeats, but it neither fetches new records nor commits.",
          "Take a thread dump of client `app`. It may hang on a record, or have paused the partition.",
        ],
      ],
      [{ seconds: 9.9 }, "nothing"],
      [{ pause: 4, seconds: 11.9 }, "nothing"],
      [{ pause: 4, seconds: 12.1 }, problem],
      [{ gapOf: "other" }, problem],
      [{ gapOf: "app" }, "nothing"],
      [{ gapOf: "app", seconds: 12.1 }, problem],
      // It may still be busy with its first poll.
      [{ reads: 2, seconds: 59 }, "note unread-records"],
      [{ reads: 2, seconds: 61 }, problem],
      [{ member: { until: 20.5 } }, problem],
      [{ member: { until: 20.5 }, leaves: true }, "note unread-records"],
      [{ member: { topic: "other" }, reads: 0 }, "problem mixed-subscriptions"],
      [{ member: { partitions: [], leads: true }, reads: 0 }, problem],
    ],
  );
});

describe("repeated-records: two members read one partition", () => {
  verdicts(
    { seconds: 5.1, commits: true },
    (script, { seconds, commits }) => {
      for (const name of ["a", "b"]) {
        const app = script.connect(name).ask(0, "Heartbeat", { groupId: "g", memberId: name }, {});
        for (const [i, at] of spread(3, 1 + seconds, 1).entries()) app.read(at, 10 * i, 10);
        if (commits) app.commit(7, 30);
      }
    },
    [
      [
        {},
        "problem repeated-records",
        [
          "Group `g` read 30 offsets of topic `orders` again",
          "Client `a` (10.0.0.100) and client `b` (10.0.0.100) both read partition 0 for 5.1 s.",
          "This command shows which client is assigned the partition. If the other client assigns partitions itself, give it its own group ID. If it subscribes, it keeps reading after it has lost the partition.",
        ],
      ],
      [{ seconds: 4.9 }, "nothing"],
      [{ commits: false }, "nothing"],
    ],
  );
});

describe("repeated-records: a member goes back before its commit", () => {
  verdicts(
    { rounds: 3, back: 5, seeks: false, pause: 10 },
    (script, { rounds, back, seeks, pause }) => {
      let app = script.connect("app").read(0, 0, 20).commit(0, 10);
      for (const i of range(rounds)) {
        const at = pause * (i + 1);
        const committed = 10 + 20 * i;
        if (!seeks) app = script.connect("app", { at });
        app.read(at, committed - back, 30 + back).commit(at, committed + 20);
      }
    },
    [
      [
        {},
        "problem repeated-records",
        [
          "Group `g` read 45 offsets of topic `orders` again",
          "Client `app` (10.0.0.100) went back to offset 5 of partition 0, although the group had committed 10.",
          "If that isn't intended, look in client `app` for a seek, or for an assignment with a fixed offset.",
        ],
      ],
      [{ rounds: 2 }, "note repeated-records"],
      [{ pause: 4.9 }, "note repeated-records"],
      // It had only fetched these ahead.
      [{ back: 0 }, "nothing"],
      [{ seeks: true }, "note repeated-records"],
      [{ seeks: true, rounds: 1 }, "nothing"],
    ],
  );
});

describe("repeated-records: a share group gets a record again", () => {
  verdicts(
    { deliveries: 5 },
    (script, { deliveries }) => {
      const app = script.connect("app");
      const topicId = "Fx8KlQUkSKaM8HnHFxOb_Q";
      for (const at of range(deliveries)) {
        const acquiredRecords = [{ firstOffset: 7n, lastOffset: 7n, deliveryCount: at + 1 }];
        const partitions = [{ records: batch({ offset: 7 }), acquiredRecords }];
        app.ask(at, "ShareFetch", { groupId: "g" }, { responses: [{ topicId, partitions }] });
      }
    },
    [
      [
        {},
        "problem repeated-records",
        [
          "Share group `g` gets records of topic `Fx8KlQUkSKaM8HnHFxOb_Q` again and again",
          "Client `app` (10.0.0.100) got 4 responses with records that had been delivered before.",
          "Offset 7 of partition 0 was delivered 5 times. By default, the broker drops a record after 5 deliveries.",
          "Look for the error in the consumer's log. Acknowledge records before their lock expires, and reject those that can't be handled.",
        ],
      ],
      [{ deliveries: 4 }, "note repeated-records"],
      [{ deliveries: 3 }, "note repeated-records"],
      [{ deliveries: 2 }, "nothing"],
    ],
  );
});

describe("aborted-records", () => {
  verdicts(
    { type: 0, isolationLevel: 0, isMember: true },
    (script, { type, isolationLevel, isMember }) => {
      const app = script.connect("app");
      const marker = batch({ offset: 1, keys: [String.fromCharCode(0, 0, 0, type)] });
      seal(marker.fill(0x30, 22, 23));
      if (isMember) beMember(app, { until: 1 });
      app.fetch(1, { offset: 0, end: 2, isolationLevel, records: Buffer.concat([batch(), marker]) });
    },
    [
      [
        {},
        "note aborted-records",
        [
          "Group `g` gets the records of aborted transactions from topic `orders`",
          "Client `app` (10.0.0.100) fetches with read_uncommitted. 1 response had an abort marker.",
          "If the group should only get committed records, set the equivalent of Java's isolation.level=read_committed in client `app`.",
        ],
      ],
      [{ type: 1 }, "nothing"],
      [{ isolationLevel: 1 }, "nothing"],
      [{ isMember: false }, "nothing"],
    ],
  );
});

describe("unread-records: a member only sends heartbeats", () => {
  verdicts(
    { until: 32.1, committed: 4, fetchesAt: 0, closesAt: 0, gapOf: "", firstAt: 0.5, failsAt: 0 },
    (script, { until, committed, fetchesAt, closesAt, gapOf, firstAt, failsAt }) => {
      const app = beMember(script.connect("app"), { from: -20, until });
      app.read(firstAt, 0, 2).read(1, 2, 8).commit(2, committed);
      if (failsAt) app.commit(failsAt, 10, { errorCode: errorCodes.COORDINATOR_LOAD_IN_PROGRESS });
      if (fetchesAt) app.fetch(fetchesAt, { offset: 10, end: 10 });
      if (closesAt) app.ask(closesAt, "Fetch", { sessionId: 7, sessionEpoch: -1 }, {});
      if (gapOf) script.lose(15, gapOf);
    },
    [
      [
        {},
        "note unread-records",
        [
          "A member of group `g` fetched nothing and committed nothing new for 30 s",
          "Client `app` (10.0.0.100) had fetched 6 records that it didn't commit, from offset 4 of partition `orders-0` on. It stayed in the group.",
          "The traffic doesn't show why. A slow handler looks the same as one that hangs, or fails on a record.",
          "Read the log of client `app`, or take a thread dump.",
        ],
      ],
      [{ until: 31.9 }, "nothing"],
      [{ committed: 10 }, "nothing"],
      [{ committed: 9 }, "note unread-records"],
      [{ fetchesAt: 20 }, "nothing"],
      [{ failsAt: 31 }, "nothing"],
      [{ closesAt: 32 }, "note unread-records"],
      [{ gapOf: "app" }, "nothing"],
      [{ gapOf: "other" }, "note unread-records"],
      [{ firstAt: -8.9 }, "note unread-records"],
      [{ firstAt: -9.1 }, "nothing"],
    ],
  );
});
