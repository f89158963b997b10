import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { nameMistakes } from "../../../src/inspect/malformed/index.ts";
import { canLeadTo } from "../../../src/inspect/recognize/encoder/intended-bytes.ts";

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
  ["axc", [[1, 1, ""]], "abc", false],
  ["bc", [[0, 0, "?"]], "abc", true],
  ["axxce", [[1, 2, "b"], [4, 0, "?"]], "abcde", true],
  ["axxce", [[1, 2, "?"], [4, 0, "?"]], "abcde", false],
  ["ace", [[1, 1, "?c"], [2, 0, "?"]], "abcde", true],
  ["ace", [[1, 1, "?c"], [2, 0, "?"]], "acbde", false],
  ["ab", [[2, 0, "?"]], "abcd", true],
  ["ab", [[2, 0, "?"], [2, 0, "?"]], "abcd", true],
  ["a0", [[1, 1, "00"]], "a00", true],
  ["a0", [[1, 0, "??"]], "a010", true],
  ["ab", [[1, 1, "?b"]], "abcb", false],
  ["ab", [[1, 0, "bc"], [1, 1, ""]], "abc", false],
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
  expect(await explainInitProducerId("000003ec", "03ec")).toEqual(["ProducerEpoch is an int32. It must be an int16."]);
});

test("another version is still named if it leads to the intended bytes", async () => {
  expect((await explainInitProducerId("03ec 00", "03ec"))[0]).toMatch(/^Expected v1, but .* layout of v2/);
});

test("right bytes that end inside a field get no mistake", async () => {
  expect(await explainInitProducerId("03", "03ec")).toEqual(["The bytes are right, but they end 1 byte early."]);
});

test("a count isn't blamed for its missing element", async () => {
  // The list of mechanisms has "A" and "B".
  const intended = fromHex("0000 00000002 000141 000142");
  const reading = { kind: "message", name: "SaslHandshakeResponse", version: 1, stored: false } as const;
  const bytes = intended.subarray(0, -3);
  const answer = await nameMistakes(defaultCatalog(), { reading, source: "user", bytes, intended });
  expect(answer!.lines).toEqual(["The bytes are right, but they end 3 bytes early."]);
});

test("another version isn't blamed if it drops the wrong field", async () => {
  // Fetch v3 without MinBytes has the layout of v2, which lacks MaxBytes.
  const [start, end] = ["ffffffff 000001f4", "00000400 00000000"];
  const reading = { kind: "message", name: "FetchRequest", version: 3, stored: false } as const;
  const input = { reading, source: "user", bytes: fromHex(start + end) } as const;
  expect((await nameMistakes(defaultCatalog(), input))!.lines[0]).toContain("the layout of");
  const { lines } = (await nameMistakes(defaultCatalog(), {
    ...input,
    intended: fromHex(`${start} 00000001 ${end}`),
  }))!;
  expect(lines).toEqual([expect.stringMatching(/^The message lacks MinBytes/)]);
});

test("right bytes that no encoder explains end early too", async () => {
  const reading = { kind: "message", name: "SaslHandshakeRequest", version: 1, stored: false } as const;
  const intended = Buffer.from("\0\rSCRAM-SHA-512");
  const answer = await nameMistakes(defaultCatalog(), {
    reading,
    source: "user",
    bytes: intended.subarray(0, 8),
    intended,
  });
  expect(answer).toEqual({
    headline: "SaslHandshakeRequest v1",
    lines: ["The bytes are right, but they end 7 bytes early."],
  });
});
