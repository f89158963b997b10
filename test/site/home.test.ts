import { expect, test } from "vitest";
import { createWrongRequest, EDITABLE_OFFSET, renderRequest } from "../../site/src/home/first-request.ts";
import { describeVerdict } from "../../site/src/home/request-verdict.ts";
import { recognize } from "../../site/src/workbench/recognition.ts";
import { editedBytes, toHex } from "../../src/core/wire/index.ts";
import { sample } from "../sample.ts";

const WRONG = "00000020 0012 0004 00000007 00066d792d617070 00 096d792d636c69656e74 04312e30 00".replaceAll(" ", "");

const examine = (bytes: Uint8Array) => recognize(bytes, {}).opinions[0]!;
const listDrawnBytes = (html: string) =>
  [...html.matchAll(/<code class="f.*?<\/code>/g)]
    .map(([code]) => code.replace(/<input[^>]* value="(\w+)"[^>]*>/, "$1").replace(/<[^>]*>| /g, ""))
    .join("");

test("the request has the plain length of its software name", () => {
  expect(toHex(createWrongRequest())).toBe(WRONG);
  expect(describeVerdict(examine(createWrongRequest()))).toEqual({
    state: "wrong",
    html: "<b>Wrong length at byte 0x15 (clientSoftwareName).</b> Write the length plus one, as a varint.",
    action: "Replace 09 with 0a at 0x15",
  });
});

test("each value of the byte is drawn whole, only 0a is valid, and kwire's fix gives a valid request", () => {
  const values = Array.from({ length: 256 }, (_, value) => value);
  for (const value of [0x0a, ...sample(values, { slow: 32 })]) {
    const bytes = createWrongRequest().with(EDITABLE_OFFSET, value);
    const opinion = examine(bytes);
    const fixed = editedBytes(bytes, opinion.fix?.edits ?? []);
    expect([value, describeVerdict(opinion).state]).toEqual([value, value === 0x0a ? "fits" : "wrong"]);
    expect([value, examine(fixed).title, examine(fixed).faults]).toEqual([value, "ApiVersions request v4", []]);
    for (const shown of [bytes, fixed]) {
      expect(listDrawnBytes(renderRequest(shown))).toBe(toHex(shown));
      expect(renderRequest(shown).match(/<input/g)).toHaveLength(1);
    }
  }
});
