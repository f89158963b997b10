import { crc32 } from "node:zlib";
import { expect, test } from "vitest";
import { crc32c } from "../../../src/core/wire/index.ts";
import { int, writeProduce, writeBatch as writeSimpleBatch, zigzag } from "./batch-writer.ts";
import { explainAndFix } from "./wrong-frames.ts";

type Content = [key: string | null, value: string | null, ...headers: [string, string][]];
/** Returns what is added to a length or count in the record with this index. */
type Excess = (field: string, index: number) => number;

const hexOf = (text: string): string => Buffer.from(text, "latin1").toString("hex");
const exact: Excess = () => 0;
const offBy =
  (excess: number, fields: string, only?: number): Excess =>
  (field, index) =>
    fields.split(" ").includes(field) && index === (only ?? index) ? excess : 0;

function writeBatch(contents: Content[], excess: Excess): string {
  const records = contents.map(([key, value, ...headers], index) => {
    const sized = (field: string, text: string | null) =>
      text === null ? zigzag(-1) : zigzag(text.length + excess(field, index)) + hexOf(text);
    const fields = [
      `0000${zigzag(index)}${sized("key", key)}${sized("value", value)}`,
      zigzag(headers.length + excess("count", index)),
      ...headers.map(([name, text]) => sized("headerKey", name) + sized("headerValue", text)),
    ].join("");
    return zigzag(fields.length / 2 + excess("record", index)) + fields;
  });
  const times = int(8)(1760000123456).repeat(2);
  const body = `0000${int(4)(contents.length - 1)}${times}${"ff".repeat(14)}${int(4)(contents.length)}${records.join("")}`;
  return `${int(8)(0)}${int(4)(body.length / 2 + 9)}ffffffff02${int(4)(crc32c(Buffer.from(body, "hex")))}${body}`;
}

const PLAIN: Content[] = [["k1", "hello"]];
const WITH_HEADERS: Content[] = [0, 1, 2].map((i) => [`order-${i}`, `paid ${i}`, ["trace", `t-${i}`], ["from", "web"]]);
const ALL_LENGTHS = "key value headerKey headerValue";

test.each<[string, Content[], Excess]>([
  ["The length of Value is one too large.*Or, about as likely: The count of Headers", PLAIN, offBy(1, "value")],
  ["The length of Key is one too large", PLAIN, offBy(1, "key")],
  ["The length of Value is one too small", PLAIN, offBy(-1, "value")],
  ["The length of Key is one too large", [["user-7", null]], offBy(1, "key")],
  ["The length of Key is one too large", [["k0", ""]], offBy(1, "key")],
  ["The length of a header's key is one too large", [["k0", "v", ["trace", ""]]], offBy(1, "headerKey")],
  ["The length of Value is one too large", [[null, "x".repeat(63)]], offBy(1, "value")],
  ["The count of Headers is one too large", WITH_HEADERS, offBy(1, "count")],
  ["The length of a header's key is one too small", WITH_HEADERS, offBy(-1, "headerKey")],
  ["The length of a header's value is one too large", WITH_HEADERS, offBy(1, "headerValue", 1)],
  ["The length of Value is one too large", WITH_HEADERS, offBy(1, "value", 0)],
  ["Each length in Headers is one too large", WITH_HEADERS, offBy(1, "headerKey headerValue")],
  ["The length of Key and of Value is one too large", WITH_HEADERS, offBy(1, "key value")],
  ["The length of each Key and Value is one too large", WITH_HEADERS, offBy(1, ALL_LENGTHS)],
  ["Each length and count inside a record is one too large", PLAIN, offBy(1, `${ALL_LENGTHS} count`)],
  ["like each length and count in it, is one too large", [[null, "hello"]], offBy(1, "record value count")],
])("the fix keeps the data: %s (case %#)", (text, contents, excess) => {
  for (const wrap of [(batch: string) => batch, writeProduce]) {
    const { faults, fixed } = explainAndFix(wrap(writeBatch(contents, excess)));
    expect(faults.join()).toMatch(new RegExp(text));
    expect(fixed).toBe(wrap(writeBatch(contents, exact)));
  }
});

test("a record that also fits as it is gets the same fix as the one before it", () => {
  // Without its last byte, the second key is followed by a value of two bytes.
  const contents: Content[] = [
    ["first", "a"],
    ["key\x04", "b"],
  ];
  expect(explainAndFix(writeBatch(contents, offBy(-1, "key"))).fixed).toBe(writeBatch(contents, exact));
});

test("an extra zero after a record doesn't become part of its value", () => {
  const { faults, fixed } = explainAndFix(writeSimpleBatch(1, { headers: int(2) }));
  expect(faults.join()).toMatch(/^The count of Headers is an int16/);
  expect(fixed).toBe(writeSimpleBatch(1));
});

test("an old message's length can be off by one too", () => {
  const writeMessage = (valueLength: number): string => {
    const body = `0100${int(8)(1760000123456)}00000002${hexOf("k1")}${int(4)(valueLength)}${hexOf("hello")}`;
    return `${int(8)(0)}${int(4)(body.length / 2 + 4)}${int(4)(crc32(Buffer.from(body, "hex")))}${body}`;
  };
  expect(explainAndFix(writeMessage(6))).toEqual({
    faults: ["The length of Value is one too large. Write the exact number."],
    fixed: writeMessage(5),
  });
});
