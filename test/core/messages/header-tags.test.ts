import { expect, test } from "vitest";
import { codecForFrame, requests, responses } from "../../../src/core/messages/index.ts";
import { fromHex, toHex } from "../../../src/core/wire/index.ts";

const hex = (text: string): Uint8Array => fromHex(text.replaceAll(" ", ""))!;

/** Heartbeat v4, with the tags 5 and 300 in the header. */
const REQUEST = hex("0000001b 000c 0004 00000007 0001 61 02 05 02 abcd ac02 00 01 00000001 01 00 00");
const RESPONSE = hex("00000013 00000007 02 05 02 abcd ac02 00 00000000 0000 00");
const TAGS = [
  { tag: 5, data: Uint8Array.of(0xab, 0xcd) },
  { tag: 300, data: Uint8Array.of() },
];

test.each([
  ["request", REQUEST],
  ["response", RESPONSE],
] as const)("a %s keeps the tagged fields of its header", (kind, frame) => {
  const codec = codecForFrame({ kind, apiKey: 12, apiVersion: 4 });
  const { header, body } = codec.decodeFrame(frame);
  expect(header.unknownTaggedFields).toEqual(TAGS);
  expect(toHex(codec.encodeFrame(header, body))).toBe(toHex(frame));
});

test("a response doesn't repeat the tags of its request's header", () => {
  const { header } = requests.Heartbeat(4).decodeFrame(REQUEST);
  const response = responses.Heartbeat(4).encodeFrame(header, {});
  expect(response).toEqual(hex("0000000c 00000007 00 00000000 0000 00"));
  expect(responses.Heartbeat(4).decodeFrame(response).header).toStrictEqual({ correlationId: 7 });
});

test.each([
  ["in the wrong order", 4, TAGS.toReversed(), "invalid-value"],
  ["in a version without tags", 3, TAGS, "unsupported-field"],
] as const)("tags %s are refused", (_, version, unknownTaggedFields, code) => {
  expect(() => requests.Heartbeat(version).encodeFrame({ correlationId: 7, unknownTaggedFields }, {})).toThrow(
    expect.objectContaining({ code, path: "unknownTaggedFields" }),
  );
});

test("the tags of header and body share one limit", () => {
  const frame = hex("00000012 00000007 02 0500 0600 00000000 0000 01 0700");
  const decode = (maxElements: number) => () => responses.Heartbeat(4).decodeFrame(frame, { maxElements });
  expect(decode(6)).not.toThrow();
  expect(decode(5)).toThrow(expect.objectContaining({ code: "limit", subject: "HeartbeatResponse v4" }));
  expect(decode(3)).toThrow(expect.objectContaining({ code: "limit", subject: "ResponseHeader v1" }));
});
