import { crc32 } from "node:zlib";
import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { decodeReading } from "../../../src/inspect/recognize/decode-reading.ts";
import { applyFix, type Verdict } from "../../../src/inspect/recognize/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { kwire } from "../../cli/run.ts";
import { longTest } from "../../long.ts";
import { damaged, readRecorded } from "./faults.ts";

const catalog = defaultCatalog();

function first(input: string | Uint8Array): Verdict {
  return explain(catalog, input).verdicts[0]!;
}

describe("a fix is only offered if the changed bytes decode", () => {
  longTest("real frames with one fault decode after their fix", { timeout: 120_000 }, () => {
    const verdicts = damaged(readRecorded(), 1)
      .filter((_, i) => i % 7 === 0)
      .flatMap(({ bytes }) => explain(catalog, bytes).verdicts)
      .filter(({ fix }) => fix);
    const errors = verdicts.map(
      ({ decoded, fix, reading }) =>
        decodeReading(catalog, reading!, applyFix(decoded!.bytes, fix!), { left: 100_000 }).error?.message,
    );
    expect(new Set(errors)).toEqual(new Set([undefined]));
  });

  test("a Fetch v0 response with a wrong CRC isn't taken for a broken message of another API", () => {
    const value = Buffer.from("An order for two blue chairs, paid. ".repeat(15).slice(0, 507)).toString("hex");
    const partition = "00000000 0000 0000000000000001 00000215";
    const message = `0000000000000000 00000209 12345678 00 00 ffffffff 000001fb ${value}`;
    const { title, faults, fix } = first(`00000009 00000001 0006 6f7264657273 00000001 ${partition} ${message}`);
    expect({ title, fix }).toEqual({ title: "Fetch response v0", fix: undefined });
    expect(faults).toEqual([expect.stringContaining("records[0].crc: the CRC is wrong")]);
  });

  test("a wrong length of records is replaced with that of all batches", () => {
    const content = "00 00 ffffffff 00000005 68656c6c6f";
    const crc = crc32(Buffer.from(content.replaceAll(" ", ""), "hex"))
      .toString(16)
      .padStart(8, "0");
    const messages = [0, 1].map((offset) => `000000000000000${offset} 00000013 ${crc} ${content}`).join(" ");
    const frame = `00000064 00000009 00000001 0006 6f7264657273 00000001 00000000 0000 0000000000000002 00000005 ${messages}`;
    const [verdict] = explain(catalog, frame, { as: { name: "Fetch", version: 0, direction: "response" } }).verdicts;
    expect(verdict!.fix?.text).toBe("Replace 00 00 00 05 with 00 00 00 3e at 0x26");
  });

  test("a request whose body doesn't fit is named by its header, but not with certainty", () => {
    const verdict = first("00000016 0003 0001 00000007 0004 64656d6f 7fffffff 7fff7fff");
    expect(verdict).toMatchObject({ title: "Metadata request v1", certainty: "likely", fix: undefined });
  });

  test("several frames are only certain if each one is", () => {
    const request = "0000000e 0012 0000 00000001 0004 64656d6f";
    expect(first(`${request}\n\n${request}`).certainty).toBe("certain");
    expect(first(`${request}\n\n00000016 0003 0001 00000007 0004 64656d6f 7fffffff 7fff7fff`).certainty).toBe("likely");
  });
});

describe("a shortened paste gets no fix", () => {
  /** An OffsetFetch v1 request without a size. Its last partition number lacks two bytes. */
  const bytes = Buffer.from(
    "0009000100000007000464656d6f000762696c6c696e670000000100066f7264657273000000010000",
    "hex",
  );
  const hex = bytes.toString("hex");
  const pairs = hex.replace(/../g, "$& ");
  const escapes = hex.replace(/../g, "\\x$&");
  const dump = `00000000: ${pairs.slice(0, 72)}\n00000018: ${pairs.slice(72)}\n`;

  test.each([
    [`${hex}@`, "..."],
    [`${hex}@`, "…"],
    [`${hex}@`, " [truncated]"],
    [`${pairs}@`, "(truncated)"],
    [`Sent ${hex}@ to the broker`, "..."],
    [`${"Connecting...\n".repeat(9)}${hex}@`, "..."],
    [`Data@: ${hex}`, " [truncated]"],
    [`<<${bytes.join(", ")}@>>`, ", ..."],
    [`<Buffer ${pairs}@>`, "... 2 more bytes"],
    [`[${bytes.join(" ")}]@`, "..."],
    [`b'${escapes}'@`, "..."],
    [`b'${escapes}@'`, "..."],
    [`"${bytes.toString("base64")}"@`, "…"],
    [`${dump}@`, "..."],
    [`${dump}@`, "*"],
  ])("%s with %s", (text, mark) => {
    expect(first(text.replace("@", "")).fix?.text).toBe("Insert 00 00 at 0x29");
    const verdict = first(text.replace("@", mark));
    expect(verdict).toMatchObject({ names: ["OffsetFetch"], fix: undefined });
  });

  test("it is called truncated, and its size isn't called wrong", () => {
    expect(first(`${hex}...`).faults).toEqual(["Truncated: the text has only 41 bytes of the message."]);
    const whole = `${hex}0000`;
    expect(first(`0000002f${whole}`).faults).toEqual(["The size counts itself: expected 43, got 47."]);
    expect(first(`0000002f${whole}...`).faults).toEqual(["Truncated: the size is 47, but only 43 bytes follow."]);
  });

  test.each([
    ["prose", `Sending request...\n${hex}`],
    ["an address", `Connecting to localhost:9092...\n${pairs}`],
    ["a version", `Sending request v1...\n${hex}`],
    ["the last line", `${hex}\nWaiting for the broker...`],
    ["a Go array", `[...]byte{${bytes.join(", ")}}`],
    ["a comment", `{${bytes.join(", ")}, /* ........ */\n};`],
    ["a dump's characters", `00000000: ${pairs.slice(0, 24)} ........\n00000008: ${pairs.slice(24)}`],
  ])("dots in %s don't shorten it", (_title, text) => {
    expect(first(text).fix?.text).toBe("Insert 00 00 at 0x29");
  });

  test("decode follows explain", async () => {
    expect((await kwire(["decode"], `00000029${hex}`)).stderr).toContain("Fix: Insert 00 00");
    expect((await kwire(["decode"], `00000029${hex}...`)).stderr).not.toContain("Fix:");
  });
});
