import { expect, test } from "vitest";
import { type CodecResult, groupByCause } from "../../../src/conformance/codec/index.ts";
import { chooseVectorSets } from "../../../src/conformance/vectors/index.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";

const [AUTH, SYNC] = ["SaslAuthenticateResponse:0", "SyncGroupResponse:0"];

function failPlainVector(message: string, symptom: string, size = 10): CodecResult {
  const set = chooseVectorSets(defaultCatalog(), { messages: [message] })[0]!;
  const vector = set.vectors.find(({ change }) => change === "plain")!;
  return { id: message, set, vector, size, result: "fail", deviation: { result: "fail", symptom, reason: symptom } };
}

const listCauses = (...results: CodecResult[]): string[][] =>
  groupByCause(results, results).map((group) => group.map(({ id }) => id));

test.each(["damaged-text", "tag-order", "null-or-empty: null", "changes ErrorCode", "unknown version N"])(
  "the symptom %j in two APIs is one cause, which starts with the smaller vector",
  (symptom) => {
    expect(listCauses(failPlainVector(AUTH, symptom), failPlainVector(SYNC, symptom, 5))).toEqual([[SYNC, AUTH]]);
  },
);

test("an error that different bugs can end in is a cause for each API", () => {
  const failures = [AUTH, SYNC].map((message) => failPlainVector(message, "unexpected end of input"));
  expect(listCauses(...failures)).toEqual([[AUTH], [SYNC]]);
});

test("different errors in the versions of one message are one cause", () => {
  const next = "SyncGroupResponse:1";
  expect(listCauses(failPlainVector(SYNC, "bad length"), failPlainVector(next, "surplus"))).toEqual([[SYNC, next]]);
});

// biome-ignore format: a table
test.each<[string, number, Record<string, string>]>([
  ["different errors", 2, { "Request:1": "bad length", "Response:1": "out of range" }],
  ["one error in different versions", 2, { "Request:3": "EOF", "Response:1": "EOF", "Response:3": "EOF" }],
  ["one error in the same versions", 1, { "Request:3": "EOF", "Request:4": "EOF", "Response:4": "EOF", "Response:3": "EOF" }],
])("a request and its response with %s have %i causes", (_, count, symptoms) => {
  const failures = Object.entries(symptoms).map(([message, symptom]) => failPlainVector(`Heartbeat${message}`, symptom));
  expect(listCauses(...failures)).toHaveLength(count);
});

test("wrong bytes in a request and its response are only one cause if they are wrong in the same way", () => {
  const writeSurplus = (message: string, count: number): CodecResult => {
    const failure = failPlainVector(message, "surplus");
    const written = { bytes: new Uint8Array(count), byteOffset: 0 };
    return { ...failure, deviation: { ...failure.deviation!, reason: `${count} bytes`, written } };
  };
  expect(listCauses(writeSurplus("HeartbeatRequest:1", 2), writeSurplus("HeartbeatResponse:1", 2))).toHaveLength(1);
  expect(listCauses(writeSurplus("HeartbeatRequest:1", 2), writeSurplus("HeartbeatResponse:1", 4))).toHaveLength(2);
});

test.each([
  [1, 1],
  [4294967295, 2],
])("a response that reads -1 as 1, and a request that reads it as %i, have %i causes", (requestValue, count) => {
  const misread = (message: string, value: number): CodecResult => {
    const failure = failPlainVector(message, "value");
    const vector = failure.set.vectors.find(({ fieldType }) => fieldType?.kind === "int32")!;
    return { ...failure, vector, deviation: { ...failure.deviation!, path: vector.path, reason: `got ${value}` } };
  };
  expect(listCauses(misread("HeartbeatRequest:1", requestValue), misread("HeartbeatResponse:1", 1))).toHaveLength(
    count,
  );
});
