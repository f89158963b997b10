import { describe, expect, test } from "vitest";
import { errorCodes } from "../../../src/core/messages/index.ts";
import type { TestPlan } from "../../../src/troubleshoot/verdict/index.ts";
import { fc } from "../../fast-check.ts";
import { inTransaction, numbered } from "./scene.ts";
import { BY_KEY, ORDERS } from "./service.ts";
import { ACCEPT, LOCK_MS, REJECT, RELEASE, RENEW } from "./share-group.ts";
import { type Marks, mark, shareScene } from "./share-member.ts";

const LAG = "lag queue = 0";
const FROM_LATEST = { "share.auto.offset.reset": "latest" };
const AT_LEAST_ONCE: TestPlan = { expect: [BY_KEY], allow: ["duplicates"] };

type Scene = ReturnType<typeof shareScene>;
type Member = ReturnType<Scene["join"]>;

/** Fetches until nothing has come several times, with the acknowledgements in the next fetch. */
function serve(member: Member, handle = (offsets: number[]): Marks => mark(member.work(offsets))): void {
  let marks: Marks = [];
  for (let empty = 0; empty < 12; empty++) {
    const offsets = member.fetch(marks);
    marks = handle(offsets);
    if (offsets.length > 0) empty = 0;
  }
}

const poisoned = (member: Member, type: number) => (offsets: number[]) => [
  ...mark(member.work(offsets.filter((offset) => offset !== 7))),
  ...mark(offsets.includes(7) ? [7] : [], type),
];

async function judged(own: Scene) {
  const { verdict, reasons, checked, notChecked, expectations, findings } = await own.finalReport();
  const details = expectations.map(({ detail }) => detail).join(" ");
  return { verdict, text: [...reasons, ...checked, ...notChecked].join("\n"), details, findings, expectations };
}

const result = (verdict: string, text: string) => ({ verdict, text: expect.stringContaining(text) });

describe("a record is done once its acknowledgement is confirmed", () => {
  test("a correct member meets each and lag", async () => {
    const own = shareScene({ expect: [BY_KEY, LAG] });
    serve(own.join());
    expect(await judged(own)).toMatchObject(result("passed", "Share group `queue` has no lag in topic `orders`"));
  });

  test.each([
    ["accepted", ACCEPT, 5],
    ["rejected", REJECT, 5],
    ["released", RELEASE, 10],
    ["renewed", RENEW, 10],
  ])("five of ten records are %s", async (_name, type, lag) => {
    const own = shareScene({ expect: [LAG] });
    const member = own.join();
    member.acknowledge(mark(member.fetch(), type));
    expect(await judged(own)).toMatchObject(result("failed", `has a lag of ${lag} records`));
  });

  test("an acknowledgement counts if only its response was lost", async () => {
    const own = shareScene({ expect: [BY_KEY, LAG], faults: ["ShareAcknowledge disconnect after"] });
    const member = own.join();
    for (const _ of [1, 2]) member.acknowledge(mark(member.work(member.fetch())));
    expect((await judged(own)).verdict).toBe("passed");
  });

  test("a refused acknowledgement doesn't count", async () => {
    const own = shareScene({ expect: [LAG] }, numbered(5));
    const member = own.join();
    const offsets = member.fetch();
    own.group.unlock();
    member.acknowledge(mark(offsets));
    expect(await judged(own)).toMatchObject(result("failed", "has a lag of 5 records"));
  });

  test.each([
    ["got", 5],
    ["never got", 4],
  ])("a marker is no lag if the member %s it", async (_name, maxRecords) => {
    const own = shareScene({ expect: [LAG], trust: ["orders"] }, []);
    own.connect("test").send(numbered(4), inTransaction(0)).end(true);
    own.group.maxRecords = maxRecords;
    const member = own.join();
    member.acknowledge(mark(member.fetch().slice(0, 4)));
    expect(await judged(own)).toMatchObject(result("passed", "has no lag"));
  });

  test("the records that an earlier run did are no input", async () => {
    const own = shareScene({ expect: [BY_KEY, LAG] });
    for (const offset of [0, 1, 4, 5]) own.group.at(offset).state = "done";
    serve(own.join());
    expect(await judged(own)).toMatchObject(result("passed", "6 inputs and 6 outputs"));
  });

  test("a record that another run still locks is input", async () => {
    const own = shareScene({ expect: [BY_KEY] });
    own.group.at(0).state = "acquired";
    serve(own.join());
    expect(await judged(own)).toMatchObject(result("failed", "Its key is `n0`, at offset 0 of orders-0"));
  });
});

describe("a group that stops", () => {
  const lagging = (count: number) =>
    result("unknown", `has a lag of ${count} records in topic \`orders\`. Add --expect 'lag queue = N'`);

  test.each([
    [
      "ShareFetch error=INVALID_SHARE_SESSION_EPOCH before skip=1 times=1",
      "ShareFetch, with INVALID_SHARE_SESSION_EPOCH",
    ],
    ["ShareFetch acknowledging error=INVALID_RECORD_STATE", "ShareFetch, with INVALID_RECORD_STATE"],
  ])("after `%s` is unknown, and the refusal is named", async (fault, refusal) => {
    const own = shareScene({ faults: [fault], trust: ["orders"] });
    const member = own.join();
    member.fetch(mark(member.fetch()));
    expect(await judged(own)).toMatchObject(lagging(10));
    expect((await judged(own)).text).toContain(`for group \`queue\` was ${refusal}.`);
  });

  test.each<[TestPlan, string]>([
    [{}, "untested"],
    [{ expect: ["count dlq = 0"], trust: ["orders"] }, "unknown"],
    [{ expect: ["lag queue = 5"], trust: ["orders"] }, "passed"],
    [{ expect: ["count dlq = 0"], trust: ["orders", "queue"] }, "passed"],
  ])("halfway, under %j, is %s", async (plan, verdict) => {
    const own = shareScene(plan);
    const member = own.join();
    member.acknowledge(mark(member.fetch()));
    expect((await judged(own)).verdict).toBe(verdict);
  });

  test("without any acknowledgement doesn't pass, although it has all outputs", async () => {
    const own = shareScene({ expect: [BY_KEY] });
    const member = own.join();
    serve(member, (offsets) => mark(member.work(offsets), RENEW));
    expect(await judged(own)).toMatchObject(lagging(10));
  });

  test.each<TestPlan>([
    {},
    { ...AT_LEAST_ONCE, trust: ["queue"] },
    { ...AT_LEAST_ONCE, faults: ["ShareFetch delay=2ms"] },
  ])("fails under %j if the broker has refused its invalid acknowledgements", async (plan) => {
    const own = shareScene(plan, ORDERS.slice(0, 5));
    const member = own.join();
    const offsets = member.work(member.fetch());
    // Its ranges end one offset too late.
    member.acknowledge(mark([...offsets, 5]));
    const { verdict, reasons, rows } = await own.finalReport();
    expect([verdict, rows.at(-1)]).toMatchObject(["failed", { name: "queue", verdict: "failed" }]);
    expect(reasons).toEqual([
      "Share group `queue` left 5 records of topic `orders`, because the broker refused its invalid acknowledgements.",
      "The last refused request for group `queue` was ShareAcknowledge, with INVALID_RECORD_STATE.",
    ]);
    expect((await own.finalReport({ remarks: [["excuse", "Stopped."]] })).verdict).toBe("failed");
    member.acknowledge(mark(offsets));
    expect((await judged(own)).verdict).not.toBe("failed");
  });

  test("isn't blamed for an invalid acknowledgement if it has left other records", async () => {
    const own = shareScene({ ...AT_LEAST_ONCE, onlyTopics: ["orders"] });
    const member = own.join();
    const offsets = member.work(member.fetch());
    member.acknowledge(mark([...offsets, 5]));
    member.work(member.fetch(mark(offsets)));
    expect(await judged(own)).toMatchObject(lagging(5));
  });

  test("with offsets that the tap may not read can only be trusted", async () => {
    const own = shareScene({ expect: [BY_KEY] });
    own.group.describeError = errorCodes.GROUP_AUTHORIZATION_FAILED;
    serve(own.join());
    expect(await judged(own)).toMatchObject(result("unknown", "can't be read: the broker responds with GROUP_AUTH"));
    expect((await judged(own)).text).toContain(". Add --trust queue.");
  });

  test("a member that never fetches leaves all its input", async () => {
    const own = shareScene({ expect: [BY_KEY, LAG] });
    own.join();
    expect((await judged(own)).details).toMatch(/^10 inputs have no output.* has a lag of 10 records/);
  });

  test("a new group that started at the end gets advice", async () => {
    const own = shareScene({ expect: [BY_KEY] });
    Object.assign(own.group, { start: ORDERS.length, settings: FROM_LATEST });
    serve(own.join());
    expect(await judged(own)).toMatchObject(result("unknown", "started at the end of topic `orders`"));
  });

  test.each([
    [{ "share.auto.offset.reset": "by_duration:PT1H" }, "failed", "has a lag of 10 records"],
    [{ "share.auto.offset.reset": "by_duration:PT1S" }, "unknown", "has no lag"],
    [undefined, "unknown", "it has no offset in orders-0, and the tap may not read its settings"],
  ])("a partition without an offset, with the settings %j", async (settings, verdict, text) => {
    const own = shareScene({ expect: [LAG] });
    own.group.settings = settings;
    own.pass(10_000);
    own.join();
    expect(await judged(own)).toMatchObject(result(verdict, text));
  });

  test("a later test doesn't wait for the offsets of a deleted topic", async () => {
    const own = shareScene();
    const member = own.join();
    serve(member, mark);
    own.broker.topics.delete("orders");
    own.startTest({ expect: [LAG] });
    member.heartbeat();
    expect((await judged(own)).details).toContain("never subscribed to a topic that exists");
  });

  test("records that came after such a start are a lag", async () => {
    const own = shareScene({ expect: [LAG] });
    Object.assign(own.group, { start: ORDERS.length, settings: FROM_LATEST });
    own.join().fetch();
    own.write(numbered(3));
    expect((await judged(own)).details).toContain("has a lag of 3 records");
  });
});

describe("Kafka's own dead letters", () => {
  const WITH_LETTERS = "each orders -> invoices,dlq by key";

  async function play(plan: TestPlan, type: number, prepare = (_own: Scene): void => {}) {
    const own = shareScene(plan);
    own.group.hasDeadLetters = true;
    prepare(own);
    await own.watch.noteOutputEnds(own.broker.access);
    const member = own.join();
    serve(member, poisoned(member, type));
    return own;
  }

  test.each([
    ["rejected", REJECT, {}],
    ["exhausted", RELEASE, {}],
    ["rejected, and the tap may not read the group's settings", REJECT, { settings: undefined }],
  ])("are outputs, and no bypass, if a record is %s", async (_name, type, traits) => {
    // An earlier run has left one for the same offset.
    const own = await play({ expect: [WITH_LETTERS, LAG] }, type, ({ group }) =>
      Object.assign(group, traits).writeDeadLetter(3),
    );
    const { verdict, expectations } = await judged(own);
    expect([verdict, expectations[0]]).toEqual([
      "passed",
      { expectation: WITH_LETTERS, verdict: "passed", detail: "The log has 10 inputs and 10 outputs." },
    ]);
  });

  test("count once, and only for their group", async () => {
    const own = await play({ expect: ["each orders -> invoices,d* by key", "count dlq = 1"] }, REJECT);
    own.group.writeDeadLetter(7);
    own.group.writeDeadLetter(8, "other");
    expect((await judged(own)).verdict).toBe("passed");
    own.group.writeDeadLetter(8);
    expect(await judged(own)).toMatchObject(result("failed", "1 output too many"));
  });

  test.each<[TestPlan, string, string]>([
    [{}, "untested", "Kafka wrote 1 dead letter for share group `queue` to topic `dlq`."],
    [{ expect: ["count invoices = 9"] }, "unknown", "Topic `dlq` got 1 record"],
    [{ expect: [BY_KEY] }, "failed", "Its key is `n7`"],
    [{ expect: ["count invoices = 9", "count dlq = 0"] }, "failed", "The log has 1 record"],
  ])("under %j, an exhausted record gives %s", async (plan, verdict, text) => {
    expect(await judged(await play(plan, RELEASE))).toMatchObject(result(verdict, text));
  });

  test("only settle their own offsets of a range", async () => {
    const own = shareScene({}, ORDERS.slice(0, 3));
    own.group.hasDeadLetters = true;
    serve(own.join(), (offsets) => mark(offsets, RELEASE));
    own.broker.log("dlq").truncate(1);
    expect(await judged(own)).toMatchObject(result("failed", "left 2 records of topic `orders` unprocessed"));
  });

  test("that the broker didn't write leave their record unprocessed", async () => {
    const own = await play({ expect: [WITH_LETTERS] }, RELEASE);
    own.broker.log("dlq").truncate(0);
    expect(await judged(own)).toMatchObject(result("failed", "left 1 record of topic `orders` unprocessed"));
  });
});

describe("redeliveries", () => {
  test("of thousands of records are all followed", async () => {
    const own = shareScene(
      AT_LEAST_ONCE,
      numbered(5000).map((key) => `${key}:order`),
    );
    own.group.maxRecords = 100;
    const member = own.join();
    const isLater = (offset: number): boolean => offset % 2 === 1 && own.group.at(offset).deliveries === 1;
    serve(member, (offsets) => {
      member.work(offsets);
      return offsets.map((offset) => [offset, isLater(offset) ? RELEASE : ACCEPT]);
    });
    expect(await judged(own)).toMatchObject(result("passed", "2,500 records were written twice, which you allow"));
    expect((await judged(own)).text).not.toContain("too many");
  });

  test("a released record may come again", async () => {
    const own = shareScene({ expect: [BY_KEY, LAG] });
    const member = own.join();
    member.acknowledge(mark(member.fetch(), RELEASE));
    serve(member);
    expect((await judged(own)).verdict).toBe("passed");
  });

  test.each([
    [{ expect: [BY_KEY] }, "failed"],
    [AT_LEAST_ONCE, "passed"],
  ])("repeated work after a lost lock, under %j", async (plan, verdict) => {
    const own = shareScene(plan);
    const first = own.join();
    first.work(first.fetch());
    own.group.unlock();
    serve(own.join("second"));
    const { findings, ...rest } = await judged(own);
    expect(rest.verdict).toBe(verdict);
    expect(findings[0]!.details[0]).toContain("Share group `queue` got records again");
    expect(findings[0]!.fix).toContain("no transaction covers that");
  });

  test.each([[{}], [{ expect: [LAG] }], [AT_LEAST_ONCE]])("a record at the limit fails under %j", async (plan) => {
    const own = shareScene(plan);
    const member = own.join();
    serve(member, poisoned(member, RELEASE));
    expect(await judged(own)).toMatchObject(result("failed", "Offset 7 of orders-0 was delivered 3 times"));
  });

  test("a record at the limit fails while an earlier one is still open", async () => {
    const own = shareScene();
    own.group.at(0).state = "acquired";
    const member = own.join();
    serve(member, poisoned(member, RELEASE));
    expect(await judged(own)).toMatchObject(result("failed", "left 1 record of topic `orders` unprocessed"));
  });

  test.each([
    ["before its first delivery", "ShareFetch disconnect before times=1", "failed"],
    ["between its deliveries", "ShareFetch disconnect after skip=2 times=1", "unknown"],
    ["that only delays a little", "ShareFetch delay=2ms", "failed"],
    ["after its last delivery", "ShareFetch disconnect before skip=8 times=1", "failed"],
  ])("a record at the limit, with a fault %s", async (_name, fault, verdict) => {
    const own = shareScene({ ...AT_LEAST_ONCE, faults: [fault] });
    const member = own.join();
    serve(member, poisoned(member, RELEASE));
    expect(await judged(own)).toMatchObject({ verdict, expectations: [{ verdict }] });
  });

  test("a service that writes all outputs and never acknowledges doesn't pass after a fault", async () => {
    const own = shareScene({ ...AT_LEAST_ONCE, faults: ["ShareFetch disconnect after skip=2 times=1"] });
    const member = own.join();
    for (let round = 0; round < 3; round++) {
      serve(member, (offsets) => mark(member.work(offsets), RENEW));
      own.group.unlock();
    }
    expect(await judged(own)).toMatchObject(result("unknown", "has a lag of 10 records"));
  });

  test("records whose deliveries were all lost don't pass as skipped", async () => {
    const own = shareScene({ ...AT_LEAST_ONCE, faults: ["ShareFetch disconnect after times=3"] });
    serve(own.join());
    expect(own.group.offsetsIn("archived")).toEqual([0, 1, 2, 3, 4]);
    expect(await judged(own)).toMatchObject(result("unknown", "was delivered 3 times, and no member got it"));
  });

  test("lost deliveries count over all members, with other responses between them", async () => {
    const own = shareScene(
      { ...AT_LEAST_ONCE, faults: ["ShareFetch client-id=unlucky disconnect after"] },
      numbered(5),
    );
    for (const id of ["a", "b", "c"]) own.join(id, "unlucky").fetch();
    serve(own.join());
    expect(await judged(own)).toMatchObject(result("unknown", "no member got it"));
  });

  test("requests that the broker never got use up nothing", async () => {
    const own = shareScene({ ...AT_LEAST_ONCE, faults: ["ShareFetch disconnect before times=5"] });
    own.group.start = 5;
    serve(own.join());
    expect(await judged(own)).toMatchObject(result("passed", "5 inputs and 5 outputs"));
  });

  test("acknowledgements that never reach the broker don't count", async () => {
    const own = shareScene({ expect: [LAG], faults: ["ShareAcknowledge disconnect before"] }, numbered(5));
    const member = own.join();
    for (const _ of [1, 2, 3]) member.acknowledge(mark(member.fetch()));
    expect(await judged(own)).toMatchObject(result("unknown", "its acknowledgement got no response"));
  });

  test("a loss excuses only the expectations about its group", async () => {
    const own = shareScene({ expect: [LAG, "count dlq = 1"], faults: ["ShareFetch disconnect after times=3"] });
    serve(own.join());
    expect((await judged(own)).expectations.map(({ verdict }) => verdict)).toEqual(["unknown", "failed"]);
  });

  test("a record that a member outside the tap finishes is a doubt", async () => {
    const own = shareScene(AT_LEAST_ONCE);
    const member = own.join();
    member.acknowledge(mark(member.fetch(), RELEASE));
    own.group.at(0).state = "done";
    serve(member);
    expect(await judged(own)).toMatchObject(result("unknown", "Let all members of the group use the tap"));
  });
});

test("a later test judges only its own records, although its member joined before", async () => {
  const own = shareScene();
  const member = own.join();
  serve(member, poisoned(member, RELEASE));
  own.startTest({ expect: [BY_KEY, LAG] });
  own.write(["a:order", "b:order"]);
  serve(member);
  expect(await judged(own)).toMatchObject(result("passed", "2 inputs and 2 outputs"));
});

test("an offset that is missing after an acknowledgement isn't taken for a new group", async () => {
  const own = shareScene({ expect: [LAG] });
  serve(own.join(), mark);
  own.group.isStored = false;
  expect(await judged(own)).toMatchObject(result("unknown", "its coordinator doesn't respond"));
});

test("a group without a stored offset begins at its first record, whatever its settings say", async () => {
  const own = shareScene({ expect: [LAG] });
  Object.assign(own.group, { start: 2, settings: FROM_LATEST });
  own.join().fetch();
  expect((await judged(own)).details).toContain("has a lag of 8 records");
});

test("an idle service doesn't wait for a gap that it hasn't acknowledged", async () => {
  const own = shareScene({}, []);
  own.connect("test").send(numbered(4), inTransaction(0)).end(true);
  const member = own.join();
  member.acknowledge(mark(member.fetch().slice(0, 4)));
  const countOpen = async () =>
    (await own.watch.readShareProgress(own.broker.access)).get("queue")!.countOpen("orders-0");
  expect(await countOpen()).toBe(0);
  own.write(numbered(3));
  expect(await countOpen()).toBe(3);
});

test("an idle service waits for a lock only while a record is open", async () => {
  const own = shareScene();
  const { idle } = own.watch;
  const member = own.join();
  const look = async () => {
    await idle.askBrokers(own.broker.access);
    return [idle.findOpenInput(), idle.lockMs, idle.hasUnfinishedInput];
  };
  const open = "share group `queue` hadn't finished orders-0";
  idle.add({ kind: "request", exchange: { apiName: "ShareFetch" } } as never);
  const offsets = member.fetch();
  expect(await look()).toEqual([open, LOCK_MS, true]);
  const { progress } = idle;
  member.acknowledge(mark(offsets, RENEW));
  expect(idle.progress).toBe(progress);
  member.acknowledge(mark(offsets));
  expect(idle.progress).toBeGreaterThan(progress);
  expect(await look()).toEqual([open, 0, false]);
  serve(member, poisoned(member, RELEASE));
  expect(await look()).toEqual([undefined, 0, false]);
});

test("a random run passes if and only if each record was processed, unless the tap is to blame", async () => {
  const faults = ["ShareFetch disconnect before", "ShareFetch disconnect after", "ShareAcknowledge disconnect after"];
  const steps = fc.constantFrom("accept", "accept", "accept", "commit", "release", "crash", "skip", "forget");
  const runs = fc.record({
    seed: fc.integer({ min: 1, max: 1000 }),
    faults: fc.subarray(faults.map((fault) => `${fault} chance=20% optional`)),
    steps: fc.array(fc.tuple(fc.nat(1), steps), { maxLength: 8 }),
    finishes: fc.boolean(),
  });
  const property = fc.asyncProperty(runs, async ({ seed, faults, steps, finishes }) => {
    const orders = numbered(20).map((key) => `${key}:order`);
    const own = shareScene({ expect: [BY_KEY, LAG], allow: ["duplicates"], faults }, orders, seed);
    const members = [own.join("a"), own.join("b")];
    const pending: Marks[] = [[], []];
    for (const [index, step] of steps) {
      const member = members[index]!;
      const offsets = member.fetch(pending[index]!.splice(0));
      if (step !== "skip" && step !== "release") member.work(offsets);
      if (step === "crash") own.group.unlock();
      else if (step === "commit") member.acknowledge(mark(offsets));
      else if (step !== "forget") pending[index] = mark(offsets, step === "release" ? RELEASE : ACCEPT);
    }
    for (let round = 0; finishes && round < 3; round++) {
      own.group.unlock();
      serve(members[0]!);
    }
    const outputs = new Set([0, 1].flatMap((index) => own.broker.log("invoices", index).values));
    const isWhole = outputs.size === orders.length && own.group.offsetsIn("done").length === orders.length;
    const { verdict, text } = await judged(own);

    if (!isWhole) expect(verdict, text).not.toBe("passed");
    if (isWhole) expect(verdict, text).not.toBe("failed");
    if (faults.length === 0 && outputs.size > 0) expect(verdict, text).toBe(isWhole ? "passed" : "failed");
  });
  await fc.assert(property, { numRuns: 60 });
});
