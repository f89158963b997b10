import { Visitor } from "oxc-parser";
import { expect, test } from "vitest";
import { filesBelow, parseSource, readText } from "./source-file.ts";

/** Functions that put elements into a page. A page with 100,000 elements side by side is too slow anyway. */
const BUILDS_ELEMENTS = /^(?:make|append|replaceChildren)$/;
/** A slice of at most so many items as the text says: `slice(0, 6)`, `subarray(i, i + 4096)`. */
const SHORT_SLICE = /\.(?:slice|subarray)\((?:0, \d+|(\w+), \1 \+ \d+)\)$/;

/** Finds the calls of a file that get a list as their arguments, as `file:line argument`. */
function spreadsIn(file: string, text: string): string[] {
  const found: string[] = [];
  const check = (call: {
    callee: { start: number; end: number };
    arguments: { type: string; start: number; end: number }[];
  }): void => {
    const callee = /\w*$/.exec(text.slice(call.callee.start, call.callee.end))![0];
    for (const { type, start, end } of call.arguments) {
      const argument = text.slice(start, end);
      if (
        type !== "SpreadElement" ||
        SHORT_SLICE.test(argument) ||
        (file.startsWith("site/") && BUILDS_ELEMENTS.test(callee))
      )
        continue;
      found.push(`${file}:${text.slice(0, start).split("\n").length} ${argument}`);
    }
  };
  new Visitor({ CallExpression: check, NewExpression: check }).visit(parseSource(file, text).program);
  return found;
}

// A call with more than about 120,000 arguments ends in a RangeError, and input decides how long most lists are.
test("no call gets a list as its arguments", () => {
  const files = [...filesBelow("src", /\.ts$/), ...filesBelow("site/src", /\.[jt]s$/)];
  const found = files.flatMap((file) => spreadsIn(file, readText(file)));
  expect(found).toEqual([]);
});

test.each([
  ["list.push(...items);", ["x.ts:1 ...items"]],
  ["new Set(\n...items);", ["x.ts:2 ...items"]],
  ["String.fromCharCode(...bytes.subarray(i, i + 4096));", []],
  ["list.push(...items.slice(0, 6));", []],
  ["list.push(...items.slice(start, end));", ["x.ts:1 ...items.slice(start, end)"]],
  ["const both = [...items, ...others];", []],
])("the rule finds in %j: %j", (text, expected) => {
  expect(spreadsIn("x.ts", text)).toEqual(expected);
});
