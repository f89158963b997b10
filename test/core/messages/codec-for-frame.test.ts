import { expect, test } from "vitest";
import { codecForFrame, createFrameReader, type RequestFrame } from "../../../src/core/messages/index.ts";
import { toHex } from "../../../src/core/wire/index.ts";

const readRequest = (hex: string) => [...createFrameReader("server").push(Buffer.from(hex, "hex"))][0] as RequestFrame;
/** OffsetFetch v1 of group `g`, for partition 0 of a topic with one letter. */
const writeOffsetFetch = (letter: string) => `0000001c0009000100000007ffff000167000000010001${letter}0000000100000000`;

test("a frame of any API can be encoded again, without a cast", () => {
  const frame = readRequest(writeOffsetFetch("61"));
  expect(toHex(codecForFrame(frame).encodeFrame(frame, frame.decode()))).toBe(writeOffsetFetch("61"));
});

test("listFields finds nested fields with their entity types, and changes reach the bytes", () => {
  const frame = readRequest(writeOffsetFetch("61"));
  const codec = codecForFrame(frame);
  const { header, body } = codec.decodeFrame(frame.bytes);
  const fields = codec.listFields(body);
  expect(fields.map(({ key, entityType }) => `${key} ${entityType}`)).toEqual([
    "groupId groupId",
    "topics undefined",
    "name topicName",
    "partitionIndexes undefined",
  ]);
  fields[2]!.parent.name = "b";
  expect(toHex(codec.encodeFrame(header, body))).toBe(writeOffsetFetch("62"));
});

test("listFields has null fields and tagged structs, and no field that a body leaves out", () => {
  const listKeys = (kind: "request" | "response", apiKey: number, body: object) =>
    codecForFrame({ kind, apiKey, apiVersion: 10 })
      .listFields(body)
      .map(({ key }) => key);
  expect(listKeys("request", 3, { topics: null })).toEqual(["topics"]);
  expect(listKeys("response", 0, { nodeEndpoints: [{ port: 1 }] })).toEqual(["nodeEndpoints", "port"]);
});

test("an unknown version and a token have no codec", () => {
  expect(() => codecForFrame({ kind: "request", apiKey: 3, apiVersion: 99 })).toThrow(
    expect.objectContaining({ code: "unknown-version" }),
  );
  expect(() => codecForFrame({ kind: "token" } as never)).toThrow('got the kind "token"');
});
