import { expect, test } from "vitest";
import { requests } from "../../../src/core/messages/index.ts";
import { inTransaction, numbered, scene } from "./scene.ts";

function startService(rules: string[] = []) {
  const own = scene(rules);
  own.connect("test").send(numbered(10));
  return { ...own, idle: own.watch.idle, service: own.connect("service") };
}

test("a service has work until it has committed its input, and again after a restart", () => {
  const { idle, service } = startService();
  expect(idle.findOpenInput()).toContain("hadn't begun");
  service.join().commit(5);
  expect(idle.findOpenInput()).toBe("group `billing` hadn't finished orders-0");
  service.commit(10);
  expect(idle.findOpenInput()).toBeUndefined();
  idle.addRestart();
  expect(idle.findOpenInput()).toContain("hadn't begun");
});

test("heartbeats, empty fetches and repeated commits aren't progress, but writes are", () => {
  const { idle, service } = startService();
  service.join().commit(10);
  const { progress } = idle;
  service.heartbeat().fetch(10).commit(10);
  expect(idle.progress).toBe(progress);
  service.send(["a"], { topic: "invoices" });
  expect(idle.progress).toBeGreaterThan(progress);
});

test.each([
  [["Produce topic=invoices error=NOT_ENOUGH_REPLICAS"], {}, "its last write had failed"],
  [[], inTransaction(0), "a transaction was open"],
])("a write can leave work (%#)", (rules, sending, work) => {
  const { idle, service } = startService(rules);
  service
    .join()
    .commit(10)
    .send(["a"], { topic: "invoices", ...sending });
  expect([idle.findOpenInput(), idle.findOpenWrite()]).toEqual([undefined, work]);
});

test.each([
  [0, 0, true],
  [9, 9, true],
  [10, 0, false],
  [0, 10, false],
])("with %i outputs and a commit at %i of 10, input is unfinished: %s", (outputCount, offset, isUnfinished) => {
  const { idle, service } = startService();
  service.join().commit(offset);
  if (outputCount > 0) service.send(numbered(outputCount), { topic: "invoices" });
  expect(idle.hasUnfinishedInput).toBe(isUnfinished);
});

test("a service only has unfinished input once its current start has fetched records", () => {
  const { idle, service } = startService();
  expect(idle.hasUnfinishedInput).toBe(false);
  service.join();
  idle.addRestart();
  expect(idle.hasUnfinishedInput).toBe(false);
  service.join();
  expect(idle.hasUnfinishedInput).toBe(true);
});

test("a service isn't idle between the stop by a rule and its restart", () => {
  const { idle } = startService();
  idle.addStop();
  expect(idle.isWaiting).toBe(true);
  idle.addRestart();
  expect(idle.isWaiting).toBe(false);
});

test.each([
  ["without a commit starts at the end", -1, 10, true],
  ["without a commit starts at the beginning", -1, 0, false],
  ["without a commit gets the newest records", -1, 5, false],
  ["goes on at its commit", 5, 5, false],
])("the advice on auto.offset.reset, for a group that %s", (_name, committed, start, hasAdvice) => {
  const { idle, service, broker, report } = startService(["Heartbeat error=UNKNOWN_MEMBER_ID skip=9"]);
  broker.committed = committed;
  service.join(start);
  expect(idle.hasStartedAtEnd).toBe(hasAdvice);
  expect(report().verdict).toBe("failed");
  expect(report().reasons.at(-1)!.includes("auto.offset.reset=earliest")).toBe(hasAdvice);
});

test("a group that has committed all its input before is told to get new input", () => {
  const { idle, service, broker, report } = startService(["Heartbeat error=UNKNOWN_MEMBER_ID skip=9"]);
  broker.committed = 10;
  service.join(10);
  expect([idle.hasStartedAtEnd, report().reasons.at(-1)]).toEqual([
    true,
    "Group `billing` had already committed all records of topic `orders`. Write new input, or use a new group.",
  ]);
});

test("a group that has committed only a part of its input isn't told that it has committed all", () => {
  const { idle, service, broker } = startService();
  broker.committed = 5;
  service.join(10);
  expect(idle.hasStartedAtEnd).toBe(false);
});

test("a group of an empty topic isn't told that it has committed all records", () => {
  const { connect, watch } = scene([], 1);
  connect("service").join(0);
  expect(watch.idle.hasStartedAtEnd).toBe(false);
});

test("the unfinished work of an earlier test doesn't count", () => {
  const { idle, service, startTest, connect, write } = startService();
  service
    .join()
    .commit(5)
    .send(["a"], { topic: "invoices", ...inTransaction(0) });
  startTest({});
  expect([idle.needsInput, idle.findOpenWrite()]).toEqual([true, undefined]);
  service.heartbeat();
  expect(idle.needsInput).toBe(false);
  write(["a"], "dlq");
  connect("other").ask(requests.Fetch(12), { topics: [{ topic: "dlq", partitions: [{}] }] });
  expect([idle.needsInput, idle.findOpenInput()]).toEqual([true, undefined]);
});

test("a test needs input once a member joins, or if an expectation has one", () => {
  const { idle, service, startTest } = startService();
  expect(idle.needsInput).toBe(false);
  service.heartbeat();
  expect(idle.needsInput).toBe(true);
  for (const [expectation, needsInput] of [
    ["count a = 1", false],
    ["each a -> b", true],
  ] as const) {
    startTest({ expect: [expectation] });
    service.metadata();
    expect(idle.needsInput).toBe(needsInput);
  }
});

test.each([
  ["billing-totals-changelog", undefined],
  ["totals-changelog", "a consumer hadn't finished totals-changelog-0"],
])("a consumer that stays behind in %s leaves the input: %s", (topic, input) => {
  const { idle, service, broker, connect } = startService();
  broker.topics.set(topic, broker.topics.get("dlq")!);
  connect("restore").ask(requests.Fetch(12), { topics: [{ topic, partitions: [{}] }] });
  service.join().send(["a"], { topic }).commit(10);
  expect(idle.findOpenInput()).toBe(input);
});
