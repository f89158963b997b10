// The workbench chooses and searches a segment as `kwire log` does.
import { expect, test } from "vitest";
import { ListedFile } from "../../site/src/workbench/listing/listed-file.ts";
import { recordQueryOf } from "../../site/src/workbench/listing/records/record-search.ts";
import { type FoundBatches, segmentSearch } from "../../site/src/workbench/listing/search-segment.ts";
import { clausesOf, termsIn } from "../../site/src/workbench/listing/typed-filter.ts";
import { otherFileVerdict, preferredFiles } from "../../site/src/workbench/other-file.ts";
import { encodeBatch } from "../../src/core/records/index.ts";
import { recordMatcher, shownKey } from "../../src/traffic/analysis/index.ts";
import { kwire } from "../cli/run.ts";
import { fc } from "../fast-check.ts";
import { batchOf, PASSWORD_RECORD } from "../traffic/log/metadata-values.ts";

const ZERO = "0".repeat(20);
const LATER = `${"0".repeat(18)}78`;
const { signal } = new AbortController();

function search(batches: readonly Uint8Array[], typed: string, showSecrets?: boolean): Promise<FoundBatches> {
  const query = { clauses: clausesOf(termsIn(typed), "batches"), batchCount: batches.length };
  return segmentSearch(new File([Buffer.concat(batches)], "copy.log"), undefined, showSecrets)(query, () => {}, signal);
}

/** Returns the offset of the first match in each batch that has one. */
function marksIn({ matches, offsets }: FoundBatches): number[] {
  return Array.from(offsets, Number).filter((_, i) => matches.every((chosen) => chosen[i]));
}

test("the page finds the batches of kwire log, and marks the first record that it prints", async () => {
  const word = fc.constantFrom("red", "pear", "it's", "é");
  const text = fc.oneof(
    word,
    fc.tuple(word, fc.constantFrom(" ", "  "), word).map((parts) => parts.join("")),
  );
  const record = fc.record({ key: word, value: text });
  const segment = fc.array(fc.array(record, { minLength: 3, maxLength: 3 }), { minLength: 3, maxLength: 3 });
  const filters = fc.record({ contains: text, key: word, offset: fc.nat(8).map((n) => `${n}-`) }, { requiredKeys: [] });
  const property = fc.asyncProperty(segment, filters, async (lists, filter) => {
    const batches = lists.map((records, i) => encodeBatch({ baseOffset: 3 * i, baseTimestamp: 1, records }));
    const given = Object.entries(filter);
    const typed = given.map(([name, value]) => (name === "contains" ? value : `${name}=${value}`)).join(" ");
    const flags = given.flatMap(([name, value]) => [`--${name}`, value]);
    const { stdout } = await kwire(["log", "-", "--records", "--ndjson", ...flags], Buffer.concat(batches));
    const printed = stdout
      .split("\n")
      .filter(Boolean)
      .map((line) => JSON.parse(line));
    const marks = marksIn(await search(batches, typed)).map((mark, i) => Math.max(mark, printed[i]?.baseOffset ?? 0));
    expect(marks).toEqual(printed.map(({ records }) => records[0].offset));
  });
  await fc.assert(property, { numRuns: 30 });
});

test("the words of a search are one text", async () => {
  const batches = [batchOf(["red apple", "green pear"]), batchOf(["plum", "red  pear", "red pear"], 2)];
  expect(marksIn(await search(batches, "red pear"))).toEqual([4]);
  expect(marksIn(await search(batches, "red  pear"))).toEqual([3]);
  expect(marksIn(await search(batches, "offset=0 offset=4"))).toEqual([0, 4]);
});

const KEY_TEXT = fc.string({ unit: fc.constantFrom(..."a1 \"'\\n\n\t=-{}:é😀\u202e\ufeff\0") });

test("each key can be typed, both in a segment and in Records", () => {
  const property = fc.property(KEY_TEXT, (key) => {
    const typed = `key=${JSON.stringify(key)}`;
    expect(recordQueryOf(typed, {}).key).toEqual([key]);
    expect(clausesOf(termsIn(typed), "batches")).toEqual([{ filter: { key: [key] }, isExcluded: false }]);
  });
  fc.assert(property);
});

test("each key is found by the text that is shown for it", () => {
  const keys = fc.oneof(
    KEY_TEXT.map((text) => Buffer.from(text)),
    fc.uint8Array({ maxLength: 9 }),
  );
  const property = fc.property(keys, (key) => {
    const record = { key, value: null, headers: [] };
    const shown = shownKey(record)!;
    const isEscaped = shown.startsWith('"') && shown !== Buffer.from(key).toString();
    expect(shown).not.toMatch(/\p{Cc}/u);
    expect(recordMatcher(recordQueryOf(`key=${isEscaped ? shown : JSON.stringify(shown)}`, {}))!(record)).toBe(true);
  });
  fc.assert(property);
});

test.each([
  ['{"id":8}', '{"id":8}'],
  ['{"id": 8}', '{"id": 8}'],
  ["two  spaces", "two  spaces"],
  ["a\nb", '"a\\nb"'],
  ["a ", '"a "'],
  ["", '""'],
  ["\0\0\0*", "0x0000002a"],
  ['\0\0\0\0\x01{"id": 8}', '{"id":8}'],
])("the key %j is shown as %s", (key, shown) => {
  expect(shownKey({ key: Buffer.from(key), value: null, headers: [] })).toBe(shown);
});

test("the row of a batch has a key's line break", async () => {
  const file = new File([Buffer.from(batchOf([["a\nb", "c\nd"]]))], "copy.log");
  expect((await new ListedFile(file, () => {}).list())!.entries[0]!.summary).toBe('"a\\nb": c d');
});

test("a search doesn't confirm a password, unless secrets are shown", async () => {
  const batches = [batchOf([PASSWORD_RECORD])];
  const right = await search(batches, "hunter2");
  expect(right).toEqual(await search(batches, "hunter3"));
  expect(right.metadataGaps).toEqual([expect.stringContaining("are hidden, and aren't searched")]);
  const shown = await search(batches, "hunter2", true);
  expect([marksIn(shown), shown.metadataGaps]).toEqual([[0], undefined]);
});

test.each([
  [
    [`${ZERO}.index.deleted`, `${ZERO}.log.deleted`, `${LATER}.log`, ".lock", "notes.txt", `${ZERO}.log`],
    [`${ZERO}.log`, `${LATER}.log`, "notes.txt"],
  ],
  [
    ["quorum-state", `${ZERO}-0000000000.checkpoint`, `${LATER}.log`],
    [`${LATER}.log`, `${ZERO}-0000000000.checkpoint`, "quorum-state"],
  ],
  [[`${ZERO}.log.deleted`], [`${ZERO}.log.deleted`]],
  [
    ["b.pcap", "a.pcap"],
    ["b.pcap", "a.pcap"],
  ],
])("of the files %j, the page tries %j", (given, tried) => {
  expect(preferredFiles(given.map((name) => new File([], name))).map(({ name }) => name)).toEqual(tried);
});

test.each([`${ZERO}.index`, `${ZERO}.index.deleted`, `${ZERO}.snapshot`, "meta.properties"])(
  "%s isn't read as a segment",
  async (name) => {
    const file = new File([new Uint8Array(8)], name);
    expect((await otherFileVerdict(file))?.sentences).toEqual([expect.stringContaining(`kwire log ${name}`)]);
    expect(await new ListedFile(file, () => {}).list()).toBeUndefined();
  },
);

test("a segment of Redpanda is refused in the command's words", async () => {
  await expect(otherFileVerdict(new File(["x"], "0-1-v1.log"))).rejects.toThrow("is a segment of Redpanda");
});
