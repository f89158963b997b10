import { expect, test } from "vitest";
import { createWrongRequest, renderRequest } from "../../site/src/home/first-request.ts";
import { describeVerdict } from "../../site/src/home/request-verdict.ts";
import { recognize } from "../../site/src/workbench/recognition.ts";
import { editedBytes, toHex } from "../../src/core/wire/index.ts";
import { sample } from "../long.ts";

const WRONG = "00000020 0012 0004 00000007 00066d792d617070 00 096d792d636c69656e74 03312e30 00".replaceAll(" ", "");

const examine = (bytes: Uint8Array) => recognize(bytes, {}).opinions[0]!;
const listDrawnBytes = (html: string) =>
  [...html.matchAll(/<code class="f.*?<\/code>/g)]
    .map(([code]) => code.replace(/<input[^>]* value="(\w+)"[^>]*>/g, "$1").replace(/<[^>]*>| /g, ""))
    .join("");

test("the request has the plain lengths of both strings", () => {
  expect(toHex(createWrongRequest())).toBe(WRONG);
  expect(describeVerdict(examine(createWrongRequest()))).toEqual({
    state: "wrong",
    html: "<b>The lengths of ClientSoftwareName and ClientSoftwareVersion are one too small.</b> Write the length plus one, as an unsigned varint.",
    action: "Apply fix",
  });
});

test("kwire's fix adds one to both lengths", () => {
  const bytes = createWrongRequest();
  expect(toHex(editedBytes(bytes, examine(bytes).fix!.edits))).toBe(
    WRONG.replace("096d", "0a6d").replace("0331", "0431"),
  );
});

test.each([0, 1])(
  "each value of length %i is drawn whole, only one is valid, and kwire's fix gives a valid request",
  (index) => {
    const right = [0x0a, 0x04];
    const values = Array.from({ length: 256 }, (_, value) => value);
    for (const value of [right[index]!, ...sample(values, 32)]) {
      const bytes = createWrongRequest(right.with(index, value));
      const opinion = examine(bytes);
      const fixed = editedBytes(bytes, opinion.fix?.edits ?? []);
      expect([value, describeVerdict(opinion).state]).toEqual([value, value === right[index] ? "fits" : "wrong"]);
      expect([value, examine(fixed).title, examine(fixed).faults]).toEqual([value, "ApiVersions request v4", []]);
      for (const shown of [bytes, fixed]) {
        expect(listDrawnBytes(renderRequest(shown))).toBe(toHex(shown));
        expect(renderRequest(shown).match(/<input/g)).toHaveLength(2);
      }
    }
  },
);
