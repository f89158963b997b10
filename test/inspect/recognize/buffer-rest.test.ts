import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import type { Expected } from "../../../src/inspect/recognize/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { kwire } from "../../cli/run.ts";
import { withSize } from "../../site/wrong-messages.ts";
import { locatePaste } from "./paste-forms.ts";
import { explainAndFix } from "./wrong-frames.ts";

const AS_REQUEST: Expected = { name: "Metadata", version: 1, direction: "request" };
const AS_RESPONSE: Expected = { ...AS_REQUEST, direction: "response" };
const REQUEST = withSize("00030001" + "00000007" + "000474657374" + "ffffffff");
/** The broker `localhost`, which is the controller, and no topics. */
const BODY = "00000001" + "00000001" + "00096c6f63616c686f7374" + "00002384ffff" + "0000000100000000";
const RESPONSE = withSize(`00000007${BODY}`);
/** The end of an earlier message, with the names `orders-group` and `other`. */
const STALE = "6f72646572732d67726f757000000003000000010000000200056f746865720000";
const IF_THEY_BELONG = "If they belong to the message, its size and a length or a count are too small.";

const zeros = (count: number) => "00".repeat(count);
const describeRest = (amount: string) =>
  `${amount} follow the frame, probably the rest of a buffer. They must not be sent.`;
const explainAs = (input: string, as?: Expected) => explain(defaultCatalog(), input, { as });

describe.each([
  ["request", REQUEST, undefined],
  ["request", REQUEST, AS_REQUEST],
  ["response", RESPONSE, undefined],
  ["response", RESPONSE, AS_RESPONSE],
  ["response", RESPONSE, { ...AS_RESPONSE, framing: "frame" as const }],
])("a valid %s proves its size (%#)", (direction, frame, as) => {
  test.each([
    [zeros(8), [describeRest("8 zero bytes")]],
    [STALE, [describeRest("33 bytes"), IF_THEY_BELONG]],
    [`00000009${STALE}${zeros(20)}`, [describeRest("57 bytes"), IF_THEY_BELONG]],
  ])("before the rest of a buffer (%#)", (rest, faults) => {
    const { verdicts, frames } = explainAs(frame + rest, as);
    expect(frames).toEqual([]);
    expect(verdicts[0]).toMatchObject({ title: `Metadata ${direction} v1`, faults });
    expect(verdicts[0]!.mistakes ?? []).toEqual([]);
    expect(verdicts[0]!.decoded!.error).toMatchObject({ code: "leftover", byteOffset: frame.length / 2 });
  });
});

test("stale bytes aren't a frame just because they fit some response without a size", () => {
  const stale = "6465727300000001000000000000000100000000";
  expect(explainAs(RESPONSE + stale).verdicts[0]!.faults[0]).toBe(describeRest("20 bytes"));
});

test("a printed read buffer isn't called valid, and none of its fields is blamed", async () => {
  const args = ["--as", "Metadata 1 response", locatePaste("padded.txt")];
  const { stdout, code } = await kwire(["explain", "--no-tree", ...args]);
  expect(stdout.split("\n").slice(0, 2)).toEqual(["Metadata response v1", `  ${describeRest("215 zero bytes")}`]);
  expect(stdout).not.toMatch(/mistake|Valid bytes/);
  expect(code).toBe(0);
});

test("in a conversation, the rest belongs to the frame before it", () => {
  const listFaults = (input: string) => explainAs(input).frames.map(({ end, verdicts }) => [end, verdicts[0]!.faults]);
  expect(listFaults(REQUEST + RESPONSE + zeros(20))).toEqual([
    [22, []],
    [83, [describeRest("20 zero bytes")]],
  ]);
  expect(listFaults(`> ${REQUEST}${zeros(10)}\n< ${RESPONSE}${zeros(20)}`)).toEqual([
    [32, [describeRest("10 zero bytes")]],
    [93, [describeRest("20 zero bytes")]],
  ]);
});

test("a fix removes a rest of zeros, but never one with text", async () => {
  const correct = (hex: string) => kwire(["explain", "--corrected", hex]);
  expect(await correct(RESPONSE + zeros(40))).toMatchObject({ code: 0, stdout: `${RESPONSE}\n` });
  expect(await correct(RESPONSE + STALE)).toMatchObject({ code: 1, stdout: "" });
  expect(await correct(RESPONSE + zeros(983))).toMatchObject({ code: 0, stdout: `${RESPONSE}\n` });
  expect(await correct(REQUEST + zeros(40))).toMatchObject({ code: 0, stdout: `${REQUEST}\n` });
  expect((await correct(REQUEST + RESPONSE + zeros(40))).stdout.replaceAll("\n", "")).toBe(REQUEST + RESPONSE);
});

test("a broken response before a rest gets no fix that would drop the rest", () => {
  const request = withSize("00030003" + "00000007" + "000474657374" + "ffffffff");
  const [verdict] = explainAs(`> ${request}\n< ${RESPONSE}${STALE}`).frames[1]!.verdicts;
  expect(verdict!.faults).toContain(describeRest("33 bytes"));
  expect(verdict!.fix).toBeUndefined();
});

test("decode still fails, and blames no field", async () => {
  const { code, stderr } = await kwire(["decode", "Metadata", "1", "--response"], RESPONSE + zeros(8));
  expect(code).toBe(1);
  expect(stderr).toContain(describeRest("8 zero bytes"));
  expect(stderr).not.toMatch(/mistake|Fix/);
  expect((await kwire(["decode", "Metadata", "1", "--response"], RESPONSE + zeros(7))).stderr).toContain("Fix");
});

describe.each([undefined, AS_RESPONSE])("it isn't the rest of a buffer, with the hint %j", (as) => {
  test.each([
    ["if it's short", RESPONSE + zeros(7)],
    ["if it's a frame", RESPONSE + RESPONSE],
    ["if it's a truncated frame", RESPONSE + RESPONSE.slice(0, -12)],
    ["if it's a truncated frame of another API", `${REQUEST}00000030000b00050000000800047465737400066f7264657273`],
    ["if it's a frame whose size counts itself", `${RESPONSE}0000002900000008${BODY}`],
    ["if it's the response without its size", `${REQUEST}00000007${BODY}`],
    ["if the size counts it", withSize(`00000007${BODY}${zeros(20)}`)],
    ["if the frame is broken", withSize(`00000007${BODY.slice(0, -12)}`) + STALE],
  ])("%s", (_title, hex) => {
    const { verdicts, frames } = explainAs(hex, as);
    const faults = [verdicts, ...frames.map((frame) => frame.verdicts)].flatMap(([best]) => best!.faults);
    expect(faults.join()).not.toContain("follow the frame");
  });

  test("if the size is too small", () => {
    expect(explainAndFix(`0000001d00000007${BODY}`, as)).toEqual({
      faults: ["The size is wrong: expected 37, got 29."],
      fixed: RESPONSE,
    });
  });

  test("if the size is a correlation ID", () => {
    expect(explainAndFix(`0000000a${BODY}`, as).faults).toEqual([]);
  });
});

test("stale bytes after a request aren't its response, unless their size or correlation ID says so", () => {
  const endOfFetch = "000001f40000000103200000000000000100066f72646572730000000100000000000000000000000500100000";
  expect(explainAs(REQUEST + endOfFetch).verdicts[0]!.faults[0]).toBe(describeRest("45 bytes"));
});
