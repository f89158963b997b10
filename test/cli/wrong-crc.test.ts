import { expect, test } from "vitest";
import { kwire } from "./run.ts";

/** A Produce request whose value was changed from "pay 100" to "pay 101", after its CRC was computed. */
const DAMAGED =
  "0000006a000000090000000000000000ffff0000000002026102000000004d000000000000000000000040ffffffff02780d01bb000000000000ffffffffffffffffffffffffffffffffffffffffffffffffffffffffffff000000011c000000026b0e7061792031303100000000";
const SOUND = DAMAGED.replace("313031", "313030");
const cutBatch = (request: string): string => request.slice(62, -6);

test.each([
  [[], (request: string) => request],
  [["--json"], (request: string) => request],
  [["--records"], cutBatch],
  [["--records", "--json"], cutBatch],
])("decode %j prints a batch with a wrong CRC, and fails", async (flags, cut) => {
  expect(await kwire(["decode", ...flags], cut(SOUND))).toMatchObject({ code: 0, stderr: "" });
  expect(await kwire(["decode", ...flags], cut(DAMAGED))).toEqual({
    code: 1,
    stdout: expect.stringMatching(/pay 101|"raw"/),
    stderr: expect.stringContaining("the CRC is wrong"),
  });
});
