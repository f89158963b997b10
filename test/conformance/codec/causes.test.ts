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

test("different errors in the versions of one API are one cause", () => {
  const next = "SyncGroupResponse:1";
  expect(listCauses(failPlainVector(SYNC, "bad length"), failPlainVector(next, "surplus"))).toEqual([[SYNC, next]]);
});
