import { randomBytes } from "node:crypto";
import { expect, test } from "vitest";
import { searchChunks } from "../../site/src/workbench/listing/search-chunks.ts";

const MIB = 1 << 20;
const bytes = randomBytes(4 * MIB + 1000);

test.each([0, 999, bytes.length])("the chunks from byte %i on are the rest of the file", async (start) => {
  const chunks: Uint8Array[] = [];
  for await (const chunk of searchChunks(new Blob([bytes]), start, () => {})) chunks.push(chunk);
  expect(Buffer.concat(chunks).equals(bytes.subarray(start))).toBe(true);
  expect(chunks.filter(({ length }) => length > MIB / 4)).toEqual([]);
});

test("a search shows each percent once, and lets other tasks run within one read", async () => {
  const shares: number[] = [];
  let chunksBeforeTask: number | undefined;
  let chunkCount = 0;
  for await (const _ of searchChunks(new Blob(Array(8).fill(bytes)), 0, (share) => shares.push(share)))
    if (chunkCount++ === 0) setImmediate(() => (chunksBeforeTask = chunkCount));
  expect(shares.map((share) => Math.floor(100 * share))).toEqual([...Array(100).keys()]);
  expect(chunksBeforeTask).toBeLessThan(16);
});
