// The checks in checks/commits, just below and just above their thresholds.
import { describe, expect, test } from "vitest";
import { beMember } from "../member.ts";
import { range, Script } from "../script.ts";
import { verdicts } from "../verdicts.ts";

describe("no-commits", () => {
  verdicts(
    { seconds: 70.1, commits: false, restartsAt: 0, from: 0, gapOf: "", clientId: "app" },
    (script, { seconds, commits, restartsAt, from, gapOf, clientId }) => {
      const app = beMember(script.connect(clientId), { until: seconds }).read(1, 0, 10);
      if (!restartsAt) app.fetch(seconds, { offset: 10, end: 10 });
      if (commits) app.commit(2, 10);
      if (restartsAt) script.connect(clientId, { at: restartsAt }).read(restartsAt, from, 10);
      if (gapOf) script.lose(5, gapOf);
    },
    [
      [
        {},
        "note no-commits",
        [
          "Group `g` doesn't commit",
          "The group's members fetched 10 records in 70 s, and sent no OffsetCommit.",
          "After a restart, the members will repeat or skip records, unless they store their offsets elsewhere.",
          "Commit after you have handled the records, or set the equivalent of Java's enable.auto.commit=true in client `app`.",
        ],
      ],
      [{ seconds: 69.9 }, "nothing"],
      [{ commits: true }, "nothing"],
      [{ gapOf: "app" }, "nothing"],
      [{ gapOf: "app", seconds: 140.1 }, "note no-commits"],
      [{ gapOf: "other" }, "note no-commits"],
      [{ seconds: 9, restartsAt: 6.1 }, "problem no-commits"],
      [{ seconds: 9, restartsAt: 5.9 }, "nothing"],
      // It stores its offsets elsewhere.
      [{ seconds: 9, restartsAt: 6.1, from: 10 }, "nothing"],
    ],
  );

  test("Sarama only commits what the application has marked", async () => {
    const script = new Script();
    beMember(script.connect("sarama"), { until: 71 }).read(1, 0, 10);
    expect((await script.finding()).fix).toMatch(/^Call MarkMessage for each record/);
  });
});

describe("stale-commits", () => {
  const problem = "problem stale-commits";
  verdicts(
    { commits: 3, pause: 1, seconds: 10.1, backlog: 30, isMember: true, isPending: false, gapOf: "" },
    (script, { commits, pause, seconds, backlog, isMember, isPending, gapOf }) => {
      const app = script.connect("app");
      const last = commits * pause;
      const offset = 10 * commits;
      beMember(app, { until: isMember ? last + seconds : last });
      for (const i of range(commits)) app.read((i + 1) * pause, 10 * i, 10).commit((i + 1) * pause, 10 * i + 10);
      if (backlog) app.read(last, offset, backlog);
      const topics = [{ name: "orders", partitions: [{ committedOffset: BigInt(offset + backlog) }] }];
      if (isPending) app.ask(last, "TxnOffsetCommit", { transactionalId: "tx", groupId: "g", topics }, {});
      if (gapOf) script.lose(last + 1, gapOf);
    },
    [
      [
        {},
        problem,
        [
          "Group `g` has stopped committing partition `orders-0`",
          "The committed offset in partition 0 has stayed at 30 for 10 s.",
          "Client `app` (10.0.0.100) is still in the group. It has fetched 30 offsets that it hasn't committed.",
          "Take a thread dump of client `app`. It may hang on the record at that offset, or on a later one, while its library fetches ahead. If it doesn't hang, the application has paused, or it skips the commit.",
        ],
      ],
      [{ seconds: 9.9 }, "nothing"],
      [{ pause: 4, seconds: 11.9 }, "nothing"],
      [{ pause: 4, seconds: 12.1 }, problem],
      [{ commits: 2 }, "nothing"],
      [{ backlog: 29 }, "note stale-commits"],
      [{ backlog: 0 }, "nothing"],
      [{ isMember: false }, "nothing"],
      [{ isPending: true }, "nothing"],
      [{ gapOf: "app" }, "nothing"],
      [{ gapOf: "other" }, problem],
    ],
  );
});

describe("wrong-commits: beyond the fetched records", () => {
  verdicts(
    { committed: 21, next: 10 as number | null, gapOf: "", hasMoved: false },
    (script, { committed, next, gapOf, hasMoved }) => {
      const app = script.connect("app").read(0, 0, 10, { end: 20 }).commit(1, committed);
      if (next !== null) (hasMoved ? script.connect("app") : app).fetch(2, { offset: next, end: 20 });
      if (gapOf) script.lose(0.5, gapOf);
    },
    [
      [
        {},
        "problem wrong-commits",
        [
          "Group `g` commits offsets that it hasn't read in topic `orders`",
          "Client `app` (10.0.0.100) committed offset 21 of partition 0, but had only fetched up to 10.",
          "After a restart, the group skips records, or its offset is out of range.",
          "Commit the offset of the last record that you handled in that partition, plus one.",
        ],
      ],
      [{ committed: 20 }, "note wrong-commits"],
      [{ committed: 11 }, "note wrong-commits"],
      [{ committed: 10 }, "nothing"],
      [{ gapOf: "app", committed: 20 }, "nothing"],
      [{ gapOf: "other", committed: 20 }, "note wrong-commits"],
      // No fetch can explain an offset beyond the end.
      [{ gapOf: "app" }, "problem wrong-commits"],
      // It has read on at another broker.
      [{ committed: 20, next: null }, "nothing"],
      [{ committed: 20, next: 20, hasMoved: true }, "nothing"],
    ],
  );
});

describe("wrong-commits: backwards", () => {
  verdicts(
    { setbacks: 3, second: "other" },
    (script, { setbacks, second }) => {
      const [app, other] = [script.connect("app"), script.connect(second)];
      for (const i of range(setbacks)) {
        app.commit(2 * i, 100 + i);
        other.commit(2 * i + 1, i);
      }
    },
    [
      [
        {},
        "problem wrong-commits",
        [
          "Group `g` keeps moving its committed offsets backwards in topic `orders`",
          "The offset of partition 0 went down 3 times in 4.0 s. The commits are from clients `app` and `other`.",
          "After a restart, the group repeats or skips records.",
          "This command shows which client is assigned the partition. If another application commits offsets for the partition too, give that application its own group ID. If a former owner still commits, make it stop when it loses the partition.",
        ],
      ],
      [{ setbacks: 2 }, "nothing"],
      [{ second: "app" }, "note wrong-commits"],
    ],
  );
});

describe("wrong-commits: short by one", () => {
  verdicts(
    { commits: 3, pause: 2.1, catchesUp: false, idles: 0 },
    (script, { commits, pause, catchesUp, idles }) => {
      const app = beMember(script.connect("app"), { until: (commits - 1) * pause + idles });
      for (const i of range(commits)) app.read(i * pause, 10 * i, 10).commit(i * pause, 10 * i + 9);
      if (catchesUp) app.commit(commits * pause, 10 * commits);
    },
    [
      [
        {},
        "note wrong-commits",
        [
          "Group `g` never commits the last record of topic `orders`",
          "Client `app` committed the offset of the last record in partition 0 3 times, and never the next offset.",
          "So the lag never reaches 0, and each restart repeats a record.",
          "Commit the offset of the last record that you handled, plus one.",
        ],
      ],
      [{ commits: 2 }, "nothing"],
      [{ pause: 1.9 }, "nothing"],
      [{ pause: 1.9, idles: 30 }, "note wrong-commits"],
      [{ catchesUp: true }, "nothing"],
    ],
  );
});
