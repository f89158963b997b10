import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import type { Expected } from "../../../src/inspect/recognize/index.ts";
import { kwire } from "../../cli/run.ts";
import { withSize } from "../../site/wrong-messages.ts";
import { locatePaste } from "./paste-forms.ts";
import { explainAndFix } from "./wrong-frames.ts";
import { writeJoin } from "./wrong-members.ts";

const AS_LEAVE: Expected = { name: "LeaveGroup", version: 1, direction: "request" };
const LEAVE_HEADER = "000d0001" + "00000007" + "000474657374";
/** The group `orders-group`, and the member `member-1`. */
const LEAVE_BODY = "000c6f72646572732d67726f7570" + "00086d656d6265722d31";
const ADVICE = "with text are left over. A length or a count before them may be missing or too small.";

test("an assignment without its length keeps its topic", async () => {
  const file = locatePaste("no-length.hex");
  expect(explainAndFix(readFileSync(file, "utf8").trim())).toEqual({
    faults: [`25 bytes ${ADVICE}`, expect.stringMatching(/^Or, if you didn't mean to write that text/)],
    fixed: undefined,
  });
  expect(await kwire(["explain", "--corrected", file])).toMatchObject({ code: 1, stdout: "" });
  const { code, stderr } = await kwire(["decode"], readFileSync(file, "utf8"));
  expect(code).toBe(1);
  expect(stderr).toContain(ADVICE);
  expect(stderr).not.toMatch(/Fix|Corrected/);
});

test.each([
  ["a name", "0005616c706861"],
  ["a short name", "00027431"],
  ["a name in another script", "0006e8aea2e58d95"],
  ["JSON", "00007b2261223a317d"],
])("no fix drops %s from the end of a frame or a body", (_kind, leftover) => {
  const frame = LEAVE_HEADER + LEAVE_BODY + leftover;
  for (const hex of [withSize(frame), frame, LEAVE_BODY + leftover]) {
    const { faults, fixed } = explainAndFix(hex, AS_LEAVE);
    expect(faults[0]).toContain(ADVICE);
    expect(fixed).toBeUndefined();
  }
});

test("a field of another version is still named, but its text stays", () => {
  const heartbeat = "000c0002" + "00000007" + "000474657374" + "000167" + "00000003" + "00016d";
  const { faults, fixed } = explainAndFix(withSize(`${heartbeat}0006686f73742d31`));
  expect(faults).toEqual([
    "The header says v2, but the body has the layout of v3.",
    expect.stringContaining("GroupInstanceId"),
    "kwire gives no fix, because that would remove 8 bytes with text.",
  ]);
  expect(fixed).toBeUndefined();
});

test("no fix drops text from the end of a member's bytes", () => {
  // The count of the topics `orders` and `refunds` is an int16.
  const subscription = "0000" + "0002" + "00066f7264657273" + "0007726566756e6473" + "ffffffff";
  expect(explainAndFix(writeJoin(subscription)).fixed).toBeDefined();
  const { faults, fixed } = explainAndFix(writeJoin(`${subscription}00067261636b2d31`));
  expect(faults[0]).toContain(ADVICE);
  expect(fixed).toBeUndefined();
});

test.each(["00000000", "00007530", "ffffffffff"])("a fix drops the leftover number %s", (leftover) => {
  const frame = LEAVE_HEADER + LEAVE_BODY;
  expect(explainAndFix(withSize(frame + leftover)).fixed).toBe(withSize(frame));
});

test("a fix moves text that comes too late", () => {
  const header = "000c0000" + "00000007" + "000474657374" + "000c6f72646572732d67726f7570";
  const [generation, member] = ["00000003", "00086d656d6265722d31"];
  expect(explainAndFix(withSize(header + member + generation)).fixed).toBe(withSize(header + generation + member));
});

test("a count that is too small is still named, and the bytes after its last element are counted", () => {
  const topics = "00000001" + "00066f7264657273" + "0007726566756e6473";
  const { faults, fixed } = explainAndFix(withSize(`0003000100000007000474657374${topics}`));
  expect([faults[0], fixed]).toEqual([`9 bytes ${ADVICE}`, undefined]);
  expect(faults[1]).toContain("The count of Topics is one too small");
});
