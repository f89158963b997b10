import { expect, test } from "vitest";
import { contentOf } from "../../../src/troubleshoot/ledger/index.ts";
import { RecordHistory } from "../../../src/troubleshoot/verdict/records/record-history.ts";
import { numbered, resultOf, scene } from "./scene.ts";

test.each([0, 3, 9])("a million numbers after %i other bytes have different hashes", (start) => {
  const bytes = Buffer.alloc(start + 11, "x");
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const hashes = new Float64Array(1e6).map((_, i) => {
    bytes.write(`${i}`, start, "latin1");
    return contentOf(view, { key: 0, value: 0, valueSize: bytes.length } as never);
  });
  expect(hashes.sort().findIndex((hash, i) => hash === hashes[i + 1])).toBe(-1);
});

test("a full history judges its oldest records from the wire, and still reads the log for the newest", async () => {
  const { connect, watch, broker, finalReport } = scene([
    "Produce disconnect after times=1",
    "Produce error=6 times=1",
  ]);
  const history = new RecordHistory(() => ({ hasAny: false, between: () => undefined }), 50_000);
  watch.run.history = watch.writes.history = history;
  connect().send(["twice"]);
  const shop = connect().send(["late"]).send(["twice"]);
  for (let i = 0; i < 100; i++) shop.send(numbered(100, `${i}-`));
  shop.send(["late"]).send(["lost"]);
  broker.log().truncate(10_003);
  const report = await finalReport();
  expect(resultOf(report)).toEqual({
    verdict: "failed",
    sent: 10_003,
    stored: 10_002,
    lost: 1,
    writtenTwice: 1,
    reordered: 1,
  });
  expect([report.basis, history.batches.bytes < 55_000]).toEqual(["wire", true]);
  expect(report.notChecked).toContainEqual(expect.stringContaining("sent confirmed records again"));
});
