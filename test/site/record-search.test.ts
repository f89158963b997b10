import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { recordQueryOf } from "../../site/src/workbench/listing/records/record-search.ts";
import { fileSearch } from "../../site/src/workbench/listing/records/search-file.ts";

const CAPTURE = new URL("../troubleshoot/diagnosis/data/consumer-lag-java.pcap.gz", import.meta.url);

test.each([
  ["", {}],
  [" New York ", { contains: ["New York"] }],
  ['"New  York"', { contains: ["New  York"] }],
  ['"city": "Bern"', { contains: ['"city": "Bern"'] }],
  ["New  York", { contains: ["New  York"] }],
  ["New key=k York", { key: ["k"], contains: ["New York"] }],
  [String.raw`key="it's \"x\"\n\u00e9\\" 'a\n'`, { key: ['it\'s "x"\né\\'], contains: ["a\\n"] }],
  [String.raw`"C:\Users\u"`, { contains: [String.raw`C:\Users\u`] }],
  ["-5", { contains: ["-5"] }],
  ["O'Brien's", { contains: ["O'Brien's"] }],
  ['key=k6 partition=2 topic=orders "a=b"', { key: ["k6"], partition: ["2"], topic: ["orders"], contains: ["a=b"] }],
  [`clientId='a "b"'`, { clientId: ['a "b"'] }],
])("the text %j is the query %j", (text, query) => {
  expect(recordQueryOf(text, {})).toEqual({ ...query, scope: {} });
});

test.each([
  [
    { topic: "refunds", partition: 0 },
    { topic: ["refunds"], partition: ["0"] },
  ],
  [{ connection: { client: "10.0.0.7:1", broker: "10.0.0.1:9092" } }, { address: ["10.0.0.7:1"] }],
])("the scope %j applies next to the text", (scope, filter) => {
  expect(recordQueryOf("topic=orders", scope)).toEqual({ topic: ["orders"], scope: filter });
});

test("a filter with a minus is refused", () => {
  expect(() => recordQueryOf("-topic=orders", {})).toThrow("can't exclude");
});

test("a search that is stopped reads no further, and returns what it has found", async () => {
  const search = fileSearch(new File([gunzipSync(readFileSync(CAPTURE))], "file"), undefined, undefined);
  const query = { topic: ["clicks"] };
  const stopping = new AbortController();
  const part = await search(query, ({ matchCount = 0 }) => matchCount > 0 && stopping.abort(), stopping.signal);
  const whole = await search(query, () => {}, new AbortController().signal);
  expect(whole.stories).toHaveLength(3520);
  expect(part.stories.length).toBeGreaterThan(0);
  expect(part.stories.length).toBeLessThan(2000);
});
