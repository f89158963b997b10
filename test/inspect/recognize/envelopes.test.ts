import { expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";

test.each([
  ["00000017", "possible", true],
  ["00000001", "certain", false],
])("23 bytes after %s are a %s registry value", async (start, certainty, mayBeFrame) => {
  const { stdout } = await kwire(["explain", `${start}2b7c51e9736f6d65207465787420676f65732068657265`, "--json"]);
  expect(JSON.parse(stdout).verdicts[0]).toMatchObject({ kind: "foreign", certainty });
  expect(stdout.includes("may be a frame")).toBe(mayBeFrame);
});
