// Records that are too many or too large for the tap. The text before a colon is the key.
import { describe, expect, test } from "vitest";
import { loadCodecs } from "../../../src/public/records.ts";
import { RecordHistory } from "../../../src/troubleshoot/verdict/records/record-history.ts";
import { numbered, resultOf, scene } from "./scene.ts";

await loadCodecs();

const REFUSAL = "Produce topic=invoices error=INVALID_RECORD times=1";
const INVOICES = { topic: "invoices" };

describe("an application's new attempt", () => {
  test.each([
    ["a", 1],
    ["b", 0],
  ])("is judged after the tap has forgotten the record with key %s that overtook it", (key, reordered) => {
    const { connect, watch, report } = scene([REFUSAL]);
    const history = new RecordHistory(() => ({ hasAny: false, between: () => undefined }), 50_000);
    watch.run.history = watch.writes.history = history;
    const shop = connect().send(["a:1"], INVOICES);
    for (let i = 0; i < 100; i++) shop.send(i === 50 ? [`${key}:2`] : numbered(100, `c:${i}-`), INVOICES);
    shop.send(["a:1"], INVOICES);
    expect([history.batches.start > 52, report().records.reordered]).toEqual([true, reordered]);
  });

  test("is unknown after a batch whose keys the tap can't read", () => {
    const { connect, report } = scene([REFUSAL]);
    const shop = connect().send(["a:1"], INVOICES);
    shop.send([`a:${"2".repeat(9 << 20)}`], { ...INVOICES, compression: "gzip" }).send(["a:1"], INVOICES);
    expect(report()).toMatchObject({
      verdict: "unknown",
      reasons: [expect.stringContaining("Turn compression off"), expect.stringMatching(/^The last refused/)],
    });
  });
});

test("a huge record is followed by its batch, and named", async () => {
  const { connect, finalReport } = scene(["Produce error=NOT_LEADER_OR_FOLLOWER times=1"]);
  const huge = ["x".repeat(9 << 20)];
  connect().send(huge, { compression: "gzip" }).send(huge, { compression: "gzip" }).send(numbered(5));
  const report = await finalReport();
  expect(resultOf(report)).toEqual({ verdict: "passed", sent: 6, stored: 6 });
  expect(report.notChecked).toContainEqual(expect.stringContaining("from client `shop` for orders-0"));
});
