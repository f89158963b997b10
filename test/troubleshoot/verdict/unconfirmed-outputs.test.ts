import { expect, test } from "vitest";
import { play } from "./service.ts";

// The first two outputs are stored, but the service gets no response. It makes them again, with new IDs.
test.each([
  ["count invoices <= 12", "passed", "The log has 12 records"],
  ["count invoices <= 11", "unknown", "the extra records can be duplicates"],
  ["count invoices = 10", "unknown", "the extra records can be duplicates"],
  ["count invoices <= 9", "failed", "The log has 12 records"],
  ["count invoices >= 10", "passed", "The log has 12 records"],
  ["count invoices >= 11", "unknown", "may have made 2 records again"],
  ["count invoices >= 13", "failed", "The log has 12 records"],
])("with 12 outputs, of which 2 are unconfirmed, `%s` is %s", async (expectation, verdict, detail) => {
  const { book, connect, finalReport } = play("start 0-8", { expect: [expectation], allow: ["duplicates"] }, true);
  book.add("Produce disconnect after times=1");
  connect("service").send(["n8:first", "n9:first"], { topic: "invoices" });
  connect("service").send(["n8:second", "n9:second"], { topic: "invoices" }).commit(10);
  expect((await finalReport()).expectations).toMatchObject([{ verdict, detail: expect.stringContaining(detail) }]);
});
