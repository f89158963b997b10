import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { fromHex } from "../../../src/core/wire/index.ts";
import type { Explanation } from "../../../src/inspect/recognize/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { kwire } from "../../cli/run.ts";

const catalog = defaultCatalog();

describe("the work for one input is limited, and the answer says what was left out", () => {
  test("many pieces of bytes", () => {
    const { notes, frames } = explain(catalog, "0000000a0000004d000000000000".repeat(2_000));
    expect(notes.join("\n")).toMatch(/Explained only the first \d+ of 28000 bytes/);
    expect(frames.every((frame) => frame.verdicts.length > 0)).toBe(true);
  });

  test("a request with too many fields to read is still recognized by its header", () => {
    const names = 1_200_000;
    const bytes = new Uint8Array(18 + 2 * names);
    bytes.set(fromHex("000000000003000100000007ffff")!);
    const view = new DataView(bytes.buffer);
    view.setInt32(0, bytes.length - 4);
    view.setInt32(14, names);
    const [verdict] = explain(catalog, bytes).verdicts;
    expect(verdict).toMatchObject({ title: "Metadata request v1", certainty: "certain" });
    expect(verdict!.decoded!.error).toMatchObject({ code: "limit" });
  });

  test("frames after one that has used up the fields", () => {
    const frame = Buffer.alloc(18 + 2 * 300_000);
    frame.write("000927ce0003000100000007ffff000493e0", "hex");
    const { notes } = explain(catalog, Buffer.concat([frame, frame]));
    expect(notes).toEqual(["Explained only the first 600018 of 1200036 bytes."]);
  });

  test("a conversation is explained to its end: its responses belong to their requests", () => {
    const pair = "00000010001200000000000700066b616673612d" + "0000000a00000007000000000000";
    const { frames, notes } = explain(catalog, pair.repeat(200));
    expect(notes).toEqual([]);
    expect(frames).toHaveLength(400);
  });
});

describe("texts from the input can't steer a terminal, and are short", () => {
  function texts({ notes, verdicts }: Explanation): string[] {
    return [...notes, ...verdicts.flatMap(({ title, why, advice }) => [title, ...why, ...advice])];
  }

  test.each([
    ["what an error says", "Error reading field x: \u001b]0;pwn\u0007"],
    ["the name of a field", `Error reading field '${"x".repeat(100_000)}'`],
  ])("%s", (_title, input) => {
    const all = texts(explain(catalog, input));
    expect(all.join("")).toMatch(/u001b|xxx/);
    expect(all.filter((text) => /[\p{Cc}\u202e]/u.test(text) || text.length > 1_100)).toEqual([]);
  });
});

test("a thousand frames with one cause all get their answer", () => {
  const frame = "00000020001200040000000700066d792d61707000096d792d636c69656e7403312e3000";
  const { frames } = explain(catalog, frame.repeat(1000));
  expect(frames.filter(({ verdicts }) => verdicts[0]!.mistakes?.length === 1)).toHaveLength(1000);
});

test("--corrected doesn't drop the frames beyond the limit", async () => {
  const requests = "0000000e0012000000000001000464656d6f".repeat(1002);
  expect(await kwire(["explain", "--corrected"], requests)).toMatchObject({ stdout: "", code: 1 });
});

test("frames that weren't read aren't called valid", async () => {
  const { stdout } = await kwire([
    "explain",
    "--no-tree",
    "00000014000300010000000700066d792d617070ffffffff".repeat(1010),
  ]);
  expect(stdout).toContain("Explained only the first");
  expect(stdout).not.toContain("Valid bytes");
});
