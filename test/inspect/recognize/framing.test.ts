import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { explainBytes } from "../../../src/inspect/recognize/explain-bytes.ts";
import type { Expected } from "../../../src/inspect/recognize/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { kwire } from "../../cli/run.ts";
import { withSize } from "../../site/wrong-messages.ts";
import { locatePaste, toPaste } from "./paste-forms.ts";
import { explainAndFix, hintOf, readWrongFrames } from "./wrong-frames.ts";

const METADATA_1: Expected = { name: "Metadata", version: 1, direction: "response" };
const METADATA_3: Expected = { ...METADATA_1, version: 3 };
/** One broker, as the versions 1 to 8 of Metadata have it. */
const BROKERS = "0000000100000003000762726f6b65723300002384ffff";
const BODY_1 = `${BROKERS}0000000300000000`;
/** A body of v3 after its ThrottleTimeMs. */
const REST_3 = `${BROKERS}000263310000000300000000`;

const explainAs = (input: string | Uint8Array, as?: Expected) => explain(defaultCatalog(), input, { as });
const listFramings = (hex: string, as: Expected) =>
  explainAs(hex, as).verdicts.map(({ assumedFraming }) => assumedFraming);
const run = async (...args: string[]) => (await kwire(["explain", "--no-tree", ...args])).stdout;
const toLog = (...frames: string[]) =>
  frames.map((hex) => toPaste("dump without its first row", Buffer.from(hex, "hex"), 0)).join("\n");

describe("a frame without its size", () => {
  test.each(["00000001", "00000030", "000000c9", "075bcd15"])("keeps the correlation ID %s in its fix", (id) => {
    expect(explainAndFix(`${id}00000000${BODY_1}`, METADATA_1)).toEqual({
      faults: ["The message has ThrottleTimeMs, which only exists from v3 on. Leave it out."],
      fixed: id + BODY_1,
    });
  });

  test("gets both readings, and each option selects one", async () => {
    const args = ["--as", "Metadata 1 response", locatePaste("no-size.hex")];
    const both = await run(...args);
    expect(both).toMatch(
      /^Metadata response v1 \(possible\).*kwire assumed a frame without its size \(--no-size-prefix\)/s,
    );
    expect(both).toContain("Or, as a whole frame (--frame): The size is wrong: expected 35, got 201.");
    expect(both).not.toContain("Schema Registry");
    expect(await run(...args, "--no-size-prefix")).not.toMatch(/assumed|possible|Or/);
    expect(await run(...args, "--frame", "--corrected")).toBe(`0000002300000000${BODY_1}\n`);
    expect(await run(...args, "--brief")).toContain("kwire assumed");
    expect((await kwire(["explain", ...args, "--frame", "--body"])).code).toBe(2);
  });

  test("is known by the correlation ID of its request, although it is also a valid body", () => {
    const { verdicts } = explainAs(toLog("00030003000000c900066d792d617070ffffffff", `000000c9${REST_3}`)).frames[1]!;
    expect(verdicts[0]).toMatchObject({ reading: { sizePrefix: false, version: 3 } });
    expect(verdicts[0]!.mistakes![0]!.text).toContain("lacks ThrottleTimeMs");
    expect(verdicts[0]!.assumedFraming).toBeUndefined();
  });

  test("is known by a request's header", () => {
    const header = "001200040000000700066d792d61707000";
    const as: Expected = { name: "ApiVersions", version: 4, direction: "request" };
    expect(explainAndFix(`${header}096d792d636c69656e7403312e3000`, as).fixed).toBe(
      `${header}0a6d792d636c69656e7404312e3000`,
    );
    expect(listFramings(`${header}096d792d636c69656e7403312e3000`, as)).toEqual([undefined]);
  });

  test("is the other reading if its correlation ID equals its size", () => {
    const [, other] = explainAs(withSize(`00000000${REST_3}`), METADATA_3).verdicts;
    expect(other).toMatchObject({ assumedFraming: "no-size-prefix", faults: [] });
  });
});

test("a body's fix is a body, and its first int32 may still be a correlation ID", () => {
  const body = `00000000${REST_3.replace("ffff", "")}`;
  expect(explainAndFix(body, METADATA_3).fixed).toHaveLength(body.length + 4);
  expect(listFramings(body, METADATA_3)).toEqual(["body", "no-size-prefix"]);
});

test.each(["0000001f", "00000027", "23000000", "00000000", "00000030"])("the wrong size %s is still named", (size) => {
  expect(explainAndFix(`${size}00000007${BODY_1}`, METADATA_1).fixed).toBe(`0000002300000007${BODY_1}`);
});

test("a request that is truncated in its header isn't corrected as a body", () => {
  expect(explainAndFix("0000005b0002000b00", { name: "ListOffsets", version: 11, direction: "request" })).toEqual({
    faults: ["Truncated: the size is 91, but only 5 bytes follow."],
    fixed: undefined,
  });
});

test("bytes that fit no framing get the place where decoding stopped, and no fix", () => {
  expect(explainAndFix("9c41e7d2b85f3a6691c4ee07a3d95b28f6c1847d", METADATA_1)).toEqual({
    faults: [expect.stringMatching(/^At byte 0x/)],
    fixed: undefined,
  });
});

describe("a dump that starts at a later offset", () => {
  const dumpAt16 = (hex: string) =>
    toPaste("dump without its first row", Buffer.from("00".repeat(16) + hex, "hex"), 16)!;

  test.each([undefined, { name: "Metadata", version: 9 }])("lacks its first bytes, with the hint %j", (as) => {
    const [verdict] = explainAs(readFileSync(locatePaste("second-row.txt")), as).verdicts;
    expect(verdict!.faults).toEqual(["The first 16 bytes are missing: the dump starts at offset 0x10."]);
    expect(verdict!.fix).toBeUndefined();
  });

  test("is explained if a size or an option says that a message starts there", () => {
    const wrong = `000000c900000000${BODY_1}`;
    expect(explainAs(dumpAt16(withSize(wrong)), METADATA_1).verdicts[0]!.fix).toBeDefined();
    expect(explainAs(dumpAt16(wrong), { ...METADATA_1, framing: "no-size-prefix" }).verdicts[0]!.fix).toBeDefined();
    expect(explainAs(dumpAt16(BODY_1), METADATA_1).verdicts[0]!.faults).toEqual([]);
  });
});

describe("a hint doesn't hide", () => {
  test("the dumps of a log with raw bytes", async () => {
    const hinted = await run("--as", "Heartbeat 4 response", locatePaste("control-byte.txt"));
    expect(hinted).toContain("Frame 2: The header lacks its tag buffer.");
    expect(hinted).toBe(await run(locatePaste("control-byte.txt")));
  });

  test("a bare record batch", async () => {
    const batch = readWrongFrames("wrong-batches.jsonl")[0]!.correctedBatch!;
    expect(await run("--as", "Heartbeat 4 response", batch)).toMatch(/^Record batch\n.*without that hint/);
    expect(await run("--records", batch)).toMatch(/^Record batch\n.*Valid bytes/s);
  });
});

test("among zeros, extra bytes are the answer", () => {
  const hex = readFileSync(locatePaste("zeros.hex"), "utf8").trim();
  expect(explainAndFix(hex, { name: "FetchResponse", version: 16 })).toEqual({
    faults: ["The message has 2 bytes too many.", expect.stringContaining("Among zeros")],
    fixed: withSize(hex.slice(8, -4)),
  });
});

test("a frame without its last byte is corrected, unless its size says that it's truncated", () => {
  const valid = "00000007 00000001 00066f7264657273 00000002 000000000000 000000010000".replaceAll(" ", "");
  const as = { name: "OffsetCommitResponse", version: 2 };
  expect(explainAndFix(withSize(valid.slice(0, -2)), as).fixed).toBe(withSize(valid));
  expect(explainAndFix(withSize(valid).slice(0, -2), as).fixed).toBeUndefined();
});

test("valid bytes get the next steps, whose commands work, and their JSON has no new keys", async () => {
  const args = ["--as", "Metadata 1 response", BODY_1];
  const text = await run(...args);
  expect(text).toContain("This is a body without size and header.");
  expect(text).toContain("If the first 4 bytes are a correlation ID, add --no-size-prefix.");
  expect(await run(...args, "--body")).not.toContain("If the first");
  const commands = text.match(/(?<=: kwire ).*/g)!;
  expect(commands).toEqual(["test codec --help", "show Metadata 1 --preset recorded"]);
  for (const command of commands) expect((await kwire(command.split(" "))).code).toBe(0);
  expect(await run(...args, "--json")).not.toMatch(/assumed|Valid bytes|isTruncated/);
  expect(await run(locatePaste("conversation.txt"))).not.toContain("Valid bytes");
});

describe("in a log", () => {
  const toRequest = (id: string) => `00030001${id}00066d792d617070ffffffff`;

  test.each([
    [toRequest("00000001"), `00000001${BODY_1}`],
    [withSize(toRequest("00000001")), BODY_1],
    [withSize(toRequest("00000003")), BODY_1],
    [toRequest("00000000"), "001200000000000100066d792d617070", `00000000${BODY_1}`],
  ])("a count or a node ID isn't taken for the correlation ID of %s", (...frames) => {
    expect(explainAs(toLog(...frames)).verdicts[0]!.faults).toEqual([]);
  });

  test("a wrong correlation ID is found without a size", () => {
    expect(explainAs(toLog(toRequest("00000007"), `00000009${BODY_1}`)).verdicts[0]!.faults[0]).toMatch(
      /correlation ID/i,
    );
  });

  test("arrows separate a request from its response", () => {
    const { verdicts } = explainAs(`> ${toRequest("00000007")}\n< 0000000700000000${BODY_1}`);
    expect(verdicts[0]!.faults).toEqual([expect.stringMatching(/^Frame 2: The message has ThrottleTimeMs/)]);
  });

  test("a later dump can lack its first row", () => {
    const response = toLog(withSize(`00000007${BODY_1}`)).replace(/.*/, "Received:");
    expect(explainAs(`${toLog(withSize(toRequest("00000007")))}\n${response}`).verdicts[0]!.faults).toEqual([
      "Frame 2: The first 16 bytes are missing: the dump starts at offset 0x10.",
    ]);
  });
});

test("zeros at the start of a body aren't taken for a correlation ID", () => {
  const as = { name: "AlterPartitionReassignmentsResponse", version: 0 };
  const body = "00000000 0000 00 02 076f7264657273 02 00000001 0000 00 00 00 00".replaceAll(" ", "");
  expect(explainAndFix(`00${body}`, as).fixed).toBe(body);
});

describe("next to the valid start of a frame, another framing", () => {
  const as: Expected = { name: "Metadata", version: 12, direction: "response" };

  test("is shown if it needs one mistake", () => {
    const entry = readWrongFrames("unseen-encoders.jsonl").find(({ id }) => id === "b11")!;
    const { verdicts } = explainAs(`000000c9${entry.hex.slice(16)}`, hintOf(entry));
    expect(verdicts).toMatchObject([{ isTruncated: true }, { assumedFraming: "no-size-prefix", mistakes: [{}] }]);
  });

  test("gets no search for several mistakes, and takes its steps from the one budget", () => {
    const start = "000000d1" + "0000000700" + "00000000" + "04" + "000000010962726f6b65722d31000023840000" + "00000002";
    const bytes = Buffer.from(start, "hex");
    const budget = { left: 500_000, steps: 4_000_000, search: { steps: 200_000 } };
    expect(explainBytes(defaultCatalog(), bytes, budget, { ...as, trust: 1 })).toMatchObject([{ isTruncated: true }]);
    expect(budget.search.steps).toBeGreaterThan(100_000);
    expect(budget.search.steps).toBeLessThan(200_000);
  });
});

test("a fix is only possible if the steps ran out before all framings were searched", () => {
  const bytes = Buffer.from(`075bcd1500000000${BODY_1.slice(0, -8)}`, "hex");
  const explainWithin = (steps: number) => {
    const search = { steps };
    const budget = { left: 500_000, steps: 4_000_000, search };
    const [verdict] = explainBytes(defaultCatalog(), bytes, budget, { ...METADATA_1, trust: 1 });
    return { verdict, usedSteps: steps - search.steps };
  };
  const { verdict, usedSteps } = explainWithin(8_000_000);
  expect(verdict!.certainty).not.toBe("possible");
  expect(explainWithin(usedSteps - 1).verdict).toMatchObject({ certainty: "possible", fix: {} });
});

describe("a body in a log line", () => {
  const as: Expected = { name: "Heartbeat", version: 4, direction: "request" };
  const line = readFileSync(locatePaste("body-in-log.txt"), "utf8").trim();
  const body = line.split(" ").at(-1)!;

  test.each([
    line,
    `INFO trace=4bf92f3577b34da6a3ce929d0e0e4736 body=${body} timeout=30000000`,
    `DEBUG conn=0000002a at=0xc000120000 body=${body}`,
    `{"level":"debug","msg":"received ${body} from the client"}`,
  ])("is read if a message is expected: %s", (text) => {
    const { bytes, verdicts } = explainAs(text, as);
    expect(bytes).toEqual(new Uint8Array(Buffer.from(body, "hex")));
    expect(verdicts[0]).toMatchObject({ title: "Heartbeat request v4", faults: [] });
  });

  test("isn't a number in a known error message", () => {
    const error =
      "org.apache.kafka.common.protocol.types.SchemaException: Error reading field 'topics' at offset 00001234";
    expect(explainAs(error, as).verdicts).toEqual(explainAs(error).verdicts);
  });

  test("may be short", () => {
    const { verdicts } = explainAs("DEBUG sending response 00000000001b", { ...as, version: 1, direction: "response" });
    expect(verdicts[0]).toMatchObject({ title: "Heartbeat response v1", faults: [] });
  });

  test("gets no fix if the log has shortened it", () => {
    expect(explainAs(`DEBUG received: ${body.slice(0, -12)}...`, as).verdicts[0]).toMatchObject({
      faults: [expect.stringContaining("Truncated")],
      fix: undefined,
    });
  });

  test.each([
    [line, undefined],
    ["DEBUG trace 4bf92f3577b34da6a3ce929d0e0e4736 took 30000000 ns", as],
    ["DEBUG member 3f2a0000-77b3-4da6-a3ce-929d0e0e4700 joined at 10:00:00.00001200", as],
  ])("isn't read without a hint, and an ID or a number isn't one: %s", (text, hint) => {
    expect(explainAs(text, hint).bytes).toBeUndefined();
  });
});
