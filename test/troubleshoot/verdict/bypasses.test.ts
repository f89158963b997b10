import { expect, test } from "vitest";
import { verdictJunit } from "../../../src/cli/commands/tap/verdict-junit.ts";
import { verdictText } from "../../../src/cli/commands/tap/verdict-text.ts";
import { KwireError } from "../../../src/core/error/index.ts";
import { errorCodes } from "../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../src/public/records.ts";
import type { Log } from "./broker.ts";
import { numbered, scene } from "./scene.ts";
import { BY_KEY, EACH, ORDERS } from "./service.ts";

const KEYS = numbered(10);
const ADVICE = "If your service wrote them, its producer must use the tap.";

function writeDirectly(log: Log, keys: string[], transactional = false): void {
  const records = keys.map((key) => ({ key, value: "direct" }));
  log.append(
    encodeBatch({ baseTimestamp: -1, records, transactional, producerId: 7n, producerEpoch: 0, baseSequence: 0 }),
  );
}

/** A service has read and committed its input. Its output has a record from before the test. */
async function startService(expectation: string, failure?: KwireError) {
  const own = scene();
  const output = own.broker.log("invoices");
  writeDirectly(output, ["old"]);
  own.startTest({ expect: [expectation], trust: ["*"] });
  own.broker.failure = failure;
  await own.watch.noteOutputEnds(own.broker.access);
  own.broker.failure = undefined;
  own.connect("test").send(ORDERS);
  return { ...own, output, service: own.connect("service").join().commit(10) };
}

test("a failed expectation says how many outputs bypassed the tap", async () => {
  const { output, finalReport } = await startService(EACH);
  writeDirectly(output, KEYS);
  const totals = "The log has 10 inputs and 0 outputs (not counting 10 that bypassed the tap).";
  const detail = `10 outputs are missing. ${totals} 10 records in topic \`invoices\` bypassed the tap. ${ADVICE}`;
  const report = await finalReport();
  expect(report.expectations).toEqual([{ expectation: EACH, verdict: "failed", detail, bypassed: 10 }]);
  expect(report).not.toHaveProperty("warnings");
});

test.each([
  ["count invoices = 10", "before", true],
  ["count invoices = 10", "in another partition", true],
  ["count invoices = 12", "after", false],
  ["count invoices >= 10", "before", false],
  ["count invoices <= 12", "before", false],
  ["keys invoices = 10", "before", false],
  [BY_KEY, "before", true],
])(
  "`%s` passes with 2 records that bypass the tap %s, and gets a warning: %s",
  async (expectation, place, isWarned) => {
    const { output, broker, service, finalReport } = await startService(expectation);
    if (place !== "after") writeDirectly(place === "before" ? output : broker.log("invoices", 1), KEYS.slice(0, 2));
    service.send(ORDERS, { topic: "invoices" });
    if (place === "after") writeDirectly(output, KEYS.slice(0, 2));
    const report = await finalReport();
    expect(report).toMatchObject({ verdict: "passed", expectations: [{ bypassed: 2 }] });
    expect("warnings" in report).toBe(isWarned);
  },
);

test("the warning is right under the verdict", async () => {
  const { output, watch, broker } = await startService("count invoices = 0");
  writeDirectly(output, KEYS);
  const trial = { rules: [], removedRules: [], seed: 1, nodeIds: [1] };
  const judgement = await watch.conclude(trial, broker.access);
  const warning = /passed\S*\n {2}Warning: \S+ invoices = \S+ is only met without 10 records in topic `invoices`/;
  expect(verdictText(judgement, trial, undefined)).toMatch(warning);
  expect(verdictJunit(watch.report(trial, judgement), "test")).toMatch(warning);
});

test("markers, aborted records and those of an open transaction don't count", async () => {
  const { output, broker, finalReport } = await startService("count invoices = 0");
  for (const isCommitted of [true, false]) {
    writeDirectly(output, KEYS.slice(0, 3), true);
    broker.endTransaction(isCommitted);
  }
  writeDirectly(output, KEYS, true);
  expect((await finalReport()).expectations[0]!.bypassed).toBe(3);
});

test.each([-1, 0])("the tap's own writes with acks=%i haven't bypassed it", async (acks) => {
  const { service, finalReport } = await startService(EACH);
  service.send(ORDERS, { topic: "invoices", acks });
  const detail = "The log has 10 inputs and 10 outputs.";
  expect((await finalReport()).expectations).toEqual([{ expectation: EACH, verdict: "passed", detail }]);
});

test.each(["start", "end"])("a failure to count at the %s leaves the verdict as it is", async (moment) => {
  const failure = moment === "start" ? new KwireError("refused", { code: "usage" }) : undefined;
  const { output, finalReport } = await startService("count invoices = 0", failure);
  writeDirectly(output, KEYS);
  if (moment === "end") output.read = () => ({ errorCode: errorCodes.TOPIC_AUTHORIZATION_FAILED });
  const report = await finalReport();
  expect(report).toMatchObject({ verdict: "passed", basis: "log" });
  expect(report.expectations[0]).not.toHaveProperty("bypassed");
});
