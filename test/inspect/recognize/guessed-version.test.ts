import { expect, test } from "vitest";
import { defaultCatalog, explain } from "../../../src/public/index.ts";

test.each([
  [
    "Metadata response v11, v12",
    "The header lacks its tag buffer.",
    "00000065000000070000000002000000010962726f6b65722d3100002384000009636c75737465725800000001020000076f7264657273c8c9cacbcccdcecfd0d1d2d3d4d5d6d700020000000000000000000100000005020000000102000000010100800000000000",
  ],
  [
    "Metadata response v3, v4",
    "The length of Host is one too large.",
    "0000006d00000003000000000000000100000001000a3132372e302e302e3100004a94ffff0016414141414141414141414141414141414141414141510000000100000001000000096b6361742d6e6f6e6500000000010000000000000000000100000001000000010000000100000001",
  ],
  // Its sizes are unusual, so it's cheaper to take them for 16 extra bytes in v3.
  [
    "DescribeLogDirs response v4",
    "The length of LogDir is one too large.",
    "000000560000002a00000000000000020000172f7661722f6c69622f6b61666b612f646174612d3102076f72646572730200000000000000002bc0000000000000001261e70000000000007d000000000000007d000000000000",
  ],
  // In v2, the same kind of mistake needs two repairs.
  [
    "DescribeCluster response v1",
    "lacks its tag buffer.",
    "000000550000002a000000000000000001177650654f4357797071554f5365704576783063626f67000000010200000001146b61666b612d312e6578616d706c652e636f6d000023840b65752d776573742d31610000000038",
  ],
])("the version with the fewest repairs wins: %s", (title, mistake, hex) => {
  const [verdict] = explain(defaultCatalog(), Buffer.from(hex, "hex")).verdicts;
  expect(verdict).toMatchObject({ title, mistakes: [{ text: expect.stringContaining(mistake) }] });
});
