import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { type ByteEdit, editedBytes, fromHex, toHex } from "../../../src/core/wire/index.ts";
import { openBroken, openDoc, PRESETS, presetDoc } from "../../../src/inspect/edit/index.ts";
import { nameOf } from "../../../src/inspect/render/index.ts";
import { leavesOf, tilingProblems } from "../../trace.ts";

const catalog = defaultCatalog();

const frame = (api: string, direction: "request" | "response", version: number) =>
  ({ kind: "frame", api, direction, version, sizePrefix: true }) as const;

const leavesAt = (hex: string, edits: readonly ByteEdit[]) => {
  const doc = { subject: frame("ApiVersions", "response", 4), bytes: fromHex(hex)!, locks: [] };
  const { view, touched } = openBroken(catalog, doc, edits);
  const texts = leavesOf(view.root).map((leaf) => [
    nameOf(leaf),
    toHex(doc.bytes.subarray(leaf.start, leaf.end)),
    leaf.value,
  ]);
  return { texts, wrong: touched.map(({ node }) => [nameOf(node), node.start, node.end]) };
};

test("a byte too many is a leaf of its own, and everything after it is read", () => {
  const hex = "00000014 00000007 00 0000 02 0012 0000 0004 00 00000000 00".replaceAll(" ", "");
  const { texts, wrong } = leavesAt(hex, [
    { at: 8, remove: 1, insert: new Uint8Array(0) },
    { at: 0, remove: 4, insert: Uint8Array.of(0, 0, 0, 0x13) },
  ]);
  expect(wrong).toEqual([
    ["size", 0, 4],
    ["extra", 8, 9],
  ]);
  expect(texts.slice(0, 6)).toEqual([
    ["size", "00000014", 20],
    ["correlation_id", "00000007", 7],
    ["extra", "00", undefined],
    ["ErrorCode", "0000", 0],
    ["length", "02", 2],
    ["ApiKey", "0012", 18],
  ]);
});

test("a missing field has no bytes, and everything after it is read", () => {
  const hex = "00000012 00000007 0000 02 0012 0000 0004 00000000 00".replaceAll(" ", "");
  const { texts, wrong } = leavesAt(hex, [{ at: 17, remove: 0, insert: Uint8Array.of(0) }]);
  expect(wrong).toEqual([["tagged_fields", 17, 17]]);
  expect(texts.at(-2)).toEqual(["ThrottleTimeMs", "00000000", 0]);
});

describe("every byte has one leaf, wherever bytes were removed, inserted or replaced", () => {
  const subjects = [frame("Fetch", "response", 12), frame("Produce", "request", 9), frame("Metadata", "response", 12)];
  test.each(PRESETS.flatMap((preset) => subjects.map((subject) => ({ preset, subject, name: subject.api }))))(
    "$name, $preset",
    ({ preset, subject }) => {
      const doc = presetDoc(catalog, subject, preset);
      const { length } = doc.bytes;
      for (let at = 0; at <= length; at += 1 + Math.floor(length / 150))
        for (const [removed, inserted] of [
          [0, 1],
          [1, 0],
          [3, 0],
          [0, 5],
          [2, 2],
          [4, 1],
          [1, 4],
        ] as const) {
          if (at + removed > length) continue;
          const mistake = { at, remove: removed, insert: new Uint8Array(inserted).fill(0xab) };
          const bytes = editedBytes(doc.bytes, [mistake]);
          const fix = { at, remove: inserted, insert: doc.bytes.slice(at, at + removed) };
          const { view } = openBroken(catalog, { ...doc, bytes }, [fix]);
          expect(view.root.end).toBe(bytes.length);
          expect(tilingProblems(view.root), `${JSON.stringify(mistake)}`).toEqual([]);
        }
    },
  );
});

test("without edits, it is what openDoc makes", () => {
  const doc = presetDoc(catalog, frame("Vote", "request", 2), "realistic");
  expect(openBroken(catalog, doc, []).view).toEqual(openDoc(catalog, doc));
});

test.each([
  ["has the size of the right one", "14", 10],
  ["is longer than the right one", "c801", 100],
  ["is negative", "01", -1],
])("a wrong record length that %s shows the value of its own bytes", (_, length, value) => {
  const head = `${"00".repeat(8)} 00000038 00000000 02 ${"00".repeat(40)} 00000001`;
  const bytes = fromHex(`${head} ${length} 00 00 00 01 01 00`.replaceAll(" ", ""))!;
  const fix = { at: 61, remove: length.length / 2, insert: Uint8Array.of(0x0c) };
  const { touched } = openBroken(catalog, { subject: { kind: "records" }, bytes, locks: [] }, [fix]);
  expect(touched.map(({ node }) => [nameOf(node), node.value])).toEqual([["length", value]]);
});
