import { expect, test } from "vitest";
import { verdictJunit } from "../../../src/cli/commands/tap/verdict-junit.ts";
import type { TestPlan } from "../../../src/troubleshoot/verdict/index.ts";
import { numbered, scene } from "./scene.ts";
import { EACH, ORDERS, play, SAFE } from "./service.ts";

const ORDER_COUNT = "count orders = 10";
const expired = (records: string) => [expect.stringContaining(`so ${records} may have expired inside a producer`)];

test.each<[TestPlan, string]>([
  [{}, "unknown"],
  [{ allow: ["given-up", "duplicates"] }, "unknown"],
  [{ expect: ["count orders <= 40"] }, "unknown"],
  [{ expect: ["count orders >= 0"] }, "unknown"],
  [{ expect: ["count ord* >= 10"] }, "passed"],
  [{ expect: ["keys orders = 10"] }, "passed"],
  [{ expect: [ORDER_COUNT] }, "passed"],
  [{ expect: ["count orders = 40"] }, "failed"],
])("after an outage, a producer with %j is %s", async (plan, verdict) => {
  const { connect, startTest, watch, finalReport } = scene();
  startTest(plan);
  watch.addUnreachable();
  connect().send(ORDERS);
  expect((await finalReport()).verdict).toBe(verdict);
});

test("the doubt names the flags, is an error in JUnit, and ends with a check", async () => {
  const { connect, watch, finalReport } = scene();
  watch.addUnreachable();
  connect().send(ORDERS);
  const report = await finalReport();
  expect(report.reasons).toEqual([
    "A broker couldn't be reached, so records for topic `orders` may have expired inside a producer. Add an expectation such as --expect 'count orders = N', or --check with a command that tests the results.",
  ]);
  expect(verdictJunit(report, "shop")).toMatch(/<error[^>]*may have expired/);
  watch.run.hasCheckResult = true;
  expect((await finalReport()).verdict).toBe("passed");
});

test.each<[TestPlan, string, unknown[]]>([
  [{ expect: ["lag billing = 0"] }, SAFE, expired("records for topics `orders` and `invoices`")],
  [{ expect: [EACH] }, SAFE, expired("records for topic `orders`")],
  [{ expect: [ORDER_COUNT] }, SAFE, expired("records for topic `invoices`")],
  [{ expect: [EACH, ORDER_COUNT] }, SAFE, []],
  [{ expect: [EACH, ORDER_COUNT] }, `${SAFE} dlq0-1`, expired("records for topic `dlq`")],
  [{ expect: [EACH, ORDER_COUNT], onlyTopics: ["orders"] }, `${SAFE} dlq0-1`, []],
])("after an outage, each written topic needs an expectation: %j with %s", async (plan, steps, reasons) => {
  expect((await play(`outage ${steps}`, plan).finalReport()).reasons).toEqual(reasons);
});

test("the outputs of Kafka Streams stand for its internal topics", async () => {
  const { connect, finalReport, broker } = play(`outage ${SAFE}`, { expect: [EACH, ORDER_COUNT] });
  broker.topics.set("billing-totals-changelog", broker.topics.get("dlq")!);
  broker.topics.delete("dlq");
  connect("service").send(numbered(3), { topic: "billing-totals-changelog" });
  expect((await finalReport()).verdict).toBe("passed");
});

test.each([
  ["Produce silence times=1", "unknown"],
  ["Metadata disconnect times=1", "unknown"],
  ["Metadata truncate before times=1", "unknown"],
  ["Metadata delay=1", "passed"],
  ["Produce disconnect times=1", "passed"],
])("`%s` is only an outage if it keeps a client from its broker: %s", async (rule, verdict) => {
  const { connect, finalReport } = scene([rule]);
  connect().metadata().close("client");
  connect().send(["a"]).close("client");
  if (rule.startsWith("Produce")) connect().send(["a"]);
  const report = await finalReport();
  expect([report.verdict, report.reasons]).toEqual([
    verdict,
    verdict === "passed" ? [] : expired("records for topic `orders`"),
  ]);
});

test("a consumer passes an outage, unless a producer has started and written nothing", async () => {
  const { connect, startTest, watch, finalReport } = scene();
  connect("test").send(ORDERS);
  startTest({});
  watch.addUnreachable();
  connect("service").metadata().join().commit(10);
  expect((await finalReport()).verdict).toBe("passed");
  connect("service").restart();
  expect((await finalReport()).reasons).toEqual(expired("records"));
});
