import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";
import { batchOf, hex, recordOf } from "../../core/payload/helpers.ts";
import { startRegistry } from "./stub-registry.ts";

const record = (name: string, fields: Record<string, string>): string =>
  JSON.stringify({ type: "record", name, fields: Object.entries(fields).map(([name, type]) => ({ name, type })) });

/** Both contexts have the ID 1 and the subject `item`. */
const schemas = [
  { id: 1, subject: "users-value", schema: record("User", { name: "string", age: "int" }) },
  { id: 2, subject: "item", schema: record("Item", { wrong: "string" }) },
  {
    id: 1,
    subject: ":.prod:orders-value",
    schema: record("Order", { item: "Item", amount: "int" }),
    references: [{ name: "Item", subject: "item", version: 1 }],
  },
  { id: 2, subject: ":.prod:item", schema: record("Item", { sku: "string" }) },
];
const VALUE = "00 00000001 08412d3137 54";

const folder = mkdtempSync(join(tmpdir(), "kwire-contexts-"));
afterAll(() => rmSync(folder, { recursive: true }));
const segments = ["orders-0", "users-0"].map((partition) => {
  mkdirSync(join(folder, partition));
  const path = join(folder, partition, "00000000000000000000.log");
  writeFileSync(path, batchOf([recordOf(hex(VALUE))]));
  return path;
});

test.each([false, true])(
  "a log's topic chooses the context of a schema and its references (old: %s)",
  async (isOld) => {
    const { url } = await startRegistry({ schemas, isOld });
    const { stdout, stderr } = await kwire(["log", ...segments, "--records", "--registry", url]);
    expect(stdout.match(/(?<="valueDecoded":).*(?=\}$)/gm)).toEqual([
      '{"item":{"sku":"A-17"},"amount":42}',
      '{"name":"A-17","age":42}',
    ]);
    expect(stderr).not.toContain("warning");
    expect((await kwire(["log", segments[0]!, "--tree", "0", "--registry", url])).stdout).toContain(
      'sku string = "A-17"',
    );
  },
);

test("a value without a topic gets the default context, and a warning", async () => {
  const { url } = await startRegistry({ schemas });
  const { stdout, stderr } = await kwire(["explain", VALUE, "--registry", url]);
  expect(stdout).toContain('{"name":"A-17","age":42}');
  expect(stderr).toMatch(/schema 1 may be the wrong one.*--registry http:\S+\/contexts\/\.NAME/s);
});

test.each([
  "--records",
  "--records --ndjson",
  "--records --ndjson --contains Zürich",
  "--contains SEALED",
  "--key k0 --json",
  "--tree 10",
  "--tree 36",
])("capture %s names the subject of each ID", async (flags) => {
  const { url, requests } = await startRegistry({ schemas: [1, 3, 4, 6].map((id) => ({ id, schema: '"bytes"' })) });
  await kwire(["capture", "examples/orders.pcap.gz", ...flags.split(" "), "--registry", url]);
  const asked = (await requests()).filter((request) => request.includes("/ids/"));
  expect(asked.length).toBeGreaterThan(0);
  for (const request of asked) expect(request).toMatch(/\?subject=orders-[a-z-]+-value$/);
});

test.each([false, true])("a topic whose subject lacks the ID gets a warning (old: %s)", async (isOld) => {
  const { url } = await startRegistry({ schemas: [schemas[0]!, schemas[3]!], isOld });
  const { stderr } = await kwire(["log", segments[0]!, "--records", "--registry", url]);
  expect(stderr).toContain("schema 1 may be the wrong one");
});
