import { expect, test } from "vitest";
import { findDifferences, markSwaps } from "../../../src/conformance/codec/differences.ts";
import { ReplyJudge } from "../../../src/conformance/codec/reply-judge.ts";
import { chooseVectorSets } from "../../../src/conformance/vectors/index.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";

// biome-ignore format: a table
test.each([
  ["each other's numbers", { a: 1, b: 2 }, { a: 2n, b: 1n }, ["b", "a"]],
  ["one copied value", { a: 1, b: 2 }, { a: 2, b: 3 }, []],
  ["inverted booleans", { a: true, b: false }, { a: false, b: true }, []],
  ["lists that only print alike", { a: [{ x: 1 }], b: [{ x: 2 }, { x: 3 }] }, { a: [{ x: 4 }, { x: 5 }], b: [{ x: 6 }] }, []],
  ["another type", { a: 1 }, { a: "1" }, []],
])("fields with %s are swapped with the right ones", (_, expected, actual, paths) => {
  expect(markSwaps([...findDifferences(expected, actual)]).flatMap(({ swappedWith }) => swappedWith ?? [])).toEqual(paths);
});

test("a failure names the other field, in written bytes and in a value", () => {
  const sets = chooseVectorSets(defaultCatalog(), { messages: ["FindCoordinator"] });
  const set = sets.find(({ id }) => id === "FindCoordinator/v0/response")!;
  const vector = set.vectors[0]!;
  const sample = vector.makeSample();
  // ErrorCode, NodeId, Host and Port
  const hex = Buffer.from(sample.bytes)
    .toString("hex")
    .replace(/^(.{4})(.{8})(.*)(.{8})$/, "$1$4$3$2");
  const value = { ...sample.value, nodeId: sample.value!.port, port: sample.value!.nodeId };
  for (const reply of [{ hex }, { value }])
    expect(new ReplyJudge(set).judge(vector, sample, reply as never, false)!.reason).toMatch(
      / It is swapped with port\.$/,
    );
});
