import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { nameMistakes } from "../../../src/inspect/malformed/index.ts";
import { canLeadTo } from "../../../src/inspect/recognize/encoder/change.ts";

const fromHex = (hex: string) => Buffer.from(hex.replaceAll(" ", ""), "hex");

// biome-ignore format: a table
test.each<[string, [number, number, string][], string, boolean]>([
  ["abc", [], "abc", true],
  ["abc", [], "xabc", false],
  ["axbc", [[1, 1, ""]], "abc", true],
  ["axbc", [[3, 1, ""]], "abc", false],
  ["ad", [[1, 0, "?"]], "abcd", true],
  ["ad", [[1, 0, "??"]], "abd", false],
  ["ad", [[1, 0, "?"]], "xabd", false],
  ["ad", [[1, 0, "?"]], "abdx", false],
  ["bc", [[0, 0, "?"]], "abc", true],
  ["axxce", [[1, 2, "?"], [4, 0, "?"]], "abcde", true],
  ["axxce", [[1, 2, "?"], [4, 0, "?"]], "acbde", false],
])("%s with the changes %j can lead to %s: %s", (written, edits, intended, expected) => {
  const changes = edits.map(([at, remove, text]) => ({ at, remove, insert: Buffer.from(text) }));
  expect(canLeadTo(Buffer.from(written), changes, Buffer.from(intended))).toBe(expected);
});

async function explainInitProducerId(written: string, intended?: string): Promise<string[]> {
  const start = "00018a89 0000 000000012a05f5eb";
  const answer = await nameMistakes(defaultCatalog(), {
    reading: { kind: "message", name: "InitProducerIdResponse", version: 1, stored: false },
    source: "user",
    bytes: fromHex(start + written),
    ...(intended && { intended: fromHex(start + intended) }),
  });
  return answer!.lines;
}

test("the intended bytes decide a tie", async () => {
  expect(await explainInitProducerId("000003ec")).toHaveLength(3);
  expect(await explainInitProducerId("000003ec", "03ec")).toContain("ProducerEpoch is an int32. It must be an int16.");
});

test("another version is still named if it leads to the intended bytes", async () => {
  expect((await explainInitProducerId("03ec 00", "03ec"))[0]).toMatch(/^Expected v1, but .* layout of v2/);
});
