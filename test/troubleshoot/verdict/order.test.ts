// The order of records after a failed write. The text before a colon is the key.
import { describe, expect, test } from "vitest";
import { loadCodecs } from "../../../src/public/records.ts";
import { numbered, type Sending, scene } from "./scene.ts";

await loadCodecs();

const failure = (error: string): string => `Produce topic=invoices error=${error} times=1`;
const REFUSAL = failure("INVALID_RECORD");
const RETRIABLE = failure("NOT_ENOUGH_REPLICAS");
const INVOICES = { topic: "invoices" };

/** Sends each record in a batch of its own. */
function play(faults: string[], records: string[], sending: Sending = {}, clientId = "shop") {
  const own = scene(faults);
  const producer = own.connect(clientId);
  for (const record of records) producer.send([record], { ...INVOICES, ...sending });
  return own;
}

describe("an application's new attempt", () => {
  test("passes after records with other keys", async () => {
    const { verdict, checked } = await play([REFUSAL], ["a:1", "b:2", "3", "a:1", "a:4"]).finalReport();
    expect(verdict).toBe("passed");
    expect(checked).toContain("The application sent 1 record again after later ones, which had other keys.");
  });

  test.each<Sending>([{}, { compression: "gzip" }])("fails after a later record with its key: %j", async (sending) => {
    const own = play([REFUSAL], ["a:1", "b:2", "c:3", "a:4", "a:5", "a:1"], sending);
    const { verdict, records, findings } = await own.finalReport();
    expect([verdict, records.reordered, own.report().verdict]).toEqual(["failed", 1, "failed"]);
    expect(findings[0]!.details[1]).toBe("The record is at offset 4 of invoices-0, after a later record at offset 2.");
    expect(findings[0]!.fix).toMatch(/^Wait until a record is confirmed before you send the next one with its key/);
  });

  test("needs a key in each record that it overtakes, and the advice says so", () => {
    expect(play([REFUSAL], ["1", "2", "1"]).report().reasons).toEqual([
      "The application sent 1 record again after later ones. The tap needs their keys to judge that. Give each record a key, or add --allow reordering.",
      expect.stringMatching(/^The last refused request/),
    ]);
  });

  test.each([
    [
      REFUSAL,
      "a:2",
      "The first try got the error INVALID_RECORD",
      "Before the application sent the record again, a later one with the same key was stored.",
    ],
    [RETRIABLE, "b:2", "The first try got the error NOT_ENOUGH_REPLICAS", ", and later records were stored first."],
  ])("after `%s` and %s, the finding says what was overtaken", (fault, second, start, end) => {
    const [detail] = play([fault], ["a:1", second, "a:1"]).report().findings[0]!.details;
    expect(detail).toContain(start);
    expect(detail).toContain(end);
  });

  test("fails although another client or topic has had its key first", () => {
    const { connect, report } = scene([REFUSAL]);
    const shop = connect().send(["a:1"], INVOICES).send(["b:2"], INVOICES).send(["a:3"]);
    connect("till").send(["c:4", "a:5"], INVOICES);
    shop.send(["a:6"], INVOICES).send(["a:1"], INVOICES);
    expect(report().records.reordered).toBe(1);
  });

  test.each([
    [[], "unknown"],
    [["reordering"], "passed"],
  ] as const)("without a key, and with the allowances %j, is %s", (allow, verdict) => {
    const { connect, startTest, report } = scene();
    startTest({ faults: [REFUSAL], allow: [...allow], trust: ["invoices"] });
    connect().send(["1"], INVOICES).send(["2"], INVOICES).send(["1"], INVOICES);
    expect(report().verdict).toBe(verdict);
  });

  test("shows in a new timestamp, if the library would keep the old one", () => {
    const verdictOf = (sending: Sending) =>
      play([RETRIABLE], ["a:1", "b:2", "a:1"], sending, "rdkafka").report().verdict;
    expect([verdictOf({}), verdictOf({ timestamp: 1 })]).toEqual(["passed", "failed"]);
  });

  test.each<[Sending, string]>([
    [{}, "passed"],
    [{ timestamp: 1 }, "failed"],
  ])("shows in a record that is made again from its input: %j is %s", async (sending, verdict) => {
    const { connect, finalReport } = scene([RETRIABLE]);
    const invoices = { ...INVOICES, ...sending };
    connect("test").send(["a:1", "b:2"]);
    connect("service").join().send(["a:1"], invoices).close("client");
    connect("service").join().send(["b:2"], invoices).send(["a:1"], invoices).commit(2);
    expect((await finalReport()).verdict).toBe(verdict);
  });
});

describe("a producer's retry", () => {
  test.each(["NOT_ENOUGH_REPLICAS", "MESSAGE_TOO_LARGE", "UNKNOWN_PRODUCER_ID", "INVALID_PRODUCER_EPOCH"])(
    "after %s fails if any record overtakes it",
    (error) => expect(play([failure(error)], ["a:1", "b:2", "a:1"]).report().records.reordered).toBe(1),
  );

  test.each([
    [["a:1", "a:1", "b:2", "a:1"], 1],
    [["a:1", "b:2", "a:1", "a:1"], 0],
  ])("of a new attempt only counts the records after that attempt: %j", (records, reordered) => {
    const { connect, book, report } = scene([REFUSAL]);
    const shop = connect();
    for (const [i, record] of records.entries()) {
      if (i === records.indexOf("a:1", 1)) book.add(RETRIABLE);
      shop.send([record], INVOICES);
    }
    expect(report().records).toMatchObject({ stored: 2, reordered });
  });
});

test.each([
  [REFUSAL, "a:2", "kafkajs", false, true],
  [RETRIABLE, "b:2", "kafkajs", false, true],
  // Its overlapping sends can lose records, so it never gets that advice.
  [REFUSAL, "b:2", "kafkajs", false, false],
  [REFUSAL, "a:2", "rdkafka", false, true],
  [REFUSAL, "b:2", "rdkafka", true, false],
])(
  "after `%s` and %s, %s isn't told both to wait and to send asynchronously",
  (fault, second, client, isAdvised, waits) => {
    const { findings } = play([fault], ["a:1", second, "a:1", ...numbered(120, "c:")], {}, client).report();
    const fixes = findings.map(({ fix }) => fix).join();
    expect([/send asynchronously/.test(fixes), /Await each|Wait until/.test(fixes)]).toEqual([isAdvised, waits]);
  },
);
