import { expect, test } from "vitest";
import { renderFormat } from "../../../src/cli/commands/show-format.ts";
import { toPrintable } from "../../../src/cli/io/style.ts";
import type { Node } from "../../../src/core/trace/index.ts";
import { type FormatPage, type FormatSample, traceSample } from "../../../src/inspect/formats/index.ts";

const traceParts = (...parts: FormatSample["parts"]) => traceSample({ name: "sample", writer: "a test", parts }).root;

test.each([
  ["bytes", "ff00", Uint8Array.of(255, 0), undefined],
  ["text", "ff", "ff", undefined],
  ["uint8", "ff", 255, undefined],
  ["int8", "ff", -1, undefined],
  ["int32", "00000102", 258, undefined],
  ["uvarint", "8001", 128, undefined],
  ["uint24le", "020100", 258, undefined],
  ["uint32le", "02010000", 258, undefined],
  ["string", "000161", "a", "int16"],
  ["compact_string", "0261", "a", "uvarint"],
  ["compact_bytes", "0261", Uint8Array.of(0x61), "uvarint"],
])("a part of the type %s reads %s", (type, content, value, length) => {
  expect(traceParts(["a", type, "", content]).children).toMatchObject([{ value, of: { kind: "value", length } }]);
});

test("a header and a trailer are the frame around a sample's other parts", () => {
  const holding = (name: string) => [name, "", "", [["a", "uint8", "", "00"]]] as const;
  const { children } = traceParts(holding("header"), holding("block"), holding("trailer"));
  expect(children!.map(({ of, start, end }: Node) => `${of.kind} ${start}-${end}`)).toEqual([
    "frame 0-1",
    "bytes 1-2",
    "frame 2-3",
  ]);
});

const tableOfWidth = (width: number) => ({ columns: ["a", "b"], rows: [["`x`", "y".repeat(width - 3)]] });
const SAMPLE: FormatSample = { name: "token", writer: "a test", parts: [["flags", "bits", "Two flags.", "05"]] };
const PAGE: FormatPage = {
  slug: "small",
  title: "A small format",
  group: "",
  aliases: [],
  related: [],
  about: "It has one `byte`.",
  rules: [],
  sections: [
    { id: "a", title: "Two samples", texts: ["One text.", "Another."], sample: SAMPLE, code: ["x = 1", "y = 2"] },
    { id: "b", title: "The second", texts: [], sample: SAMPLE },
    { id: "c", title: "A table that fits", texts: [], table: tableOfWidth(80) },
    { id: "d", title: "A wider one", texts: [], table: tableOfWidth(81) },
  ],
};

test("a page has its texts, samples, tables and code, and a flag chooses a part", async () => {
  expect([...renderFormat(PAGE, "bytes")]).toEqual([5, 5]);
  const texts = [undefined, "hex", "tree"].map((part) => `--- ${part ?? "page"}\n${renderFormat(PAGE, part)}`);
  await expect(toPrintable(texts.join(""), false)).toMatchFileSnapshot("small-page.txt");
});
