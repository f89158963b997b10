import { Readable } from "node:stream";
import type { Command } from "commander";
import { describe, expect, test } from "vitest";
import { Terminal } from "../../src/cli/io/terminal.ts";
import { createProgram } from "../../src/cli/program.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { fromHex } from "../../src/core/wire/index.ts";
import { openDoc, placeOf, readShare } from "../../src/inspect/edit/index.ts";
import { kwire } from "../cli/run.ts";
import { DIFFERENCES } from "./differences.ts";
import { readReleases } from "./release.ts";
import { shapeOf } from "./shapes.ts";

async function outputOf(args: string[], input: string): Promise<string> {
  const { code, stdout, stderr } = await kwire(args, input);
  expect(code, stderr).toBe(0);
  return stdout;
}

const { stdout, stderr } = process;
const program = await createProgram(
  new Terminal({ stdin: Readable.from([]), stdout, stderr, colours: false }),
  undefined,
);

/** Most command lines are in every release. */
const shapesToday: Record<string, string[]> = {};

test("the first five releases are recorded", () => {
  expect(readReleases().map(([name]) => name)).toEqual(
    expect.arrayContaining(["995ee40", "e8d0598", "0.2.0", "0.3.0", "0.4.0"]),
  );
});

describe.each(readReleases())("release %s", (name, release) => {
  const { commands = {}, keys = {} } = DIFFERENCES[name] ?? {};

  test.each(Object.entries(release.flags))("kwire %s has its flags", (path, flags) => {
    let command: Command = program;
    for (const word of path.split(" ").filter(Boolean)) command = command.commands.find((one) => one.name() === word)!;
    const today = command.options.flatMap(({ short, long, required }) => [
      // The help shows a flag's second name first, and its value only after the last name.
      short,
      long + (required ? "=" : ""),
    ]);
    expect(flags.filter((flag) => !today.includes(flag))).toEqual([]);
  });

  test.each(Object.entries(release.shapes))("%s has its keys and their types", async (line, shape) => {
    const command = commands[line] ?? line;
    shapesToday[command] ??= await shapeOf(outputOf, command);
    const today = new Set(shapesToday[command]);
    expect(shape).not.toEqual([]);
    expect(shape.filter((key) => !today.has(key))).toEqual(keys[line] ?? []);
  });

  test.each(release.messages)("the JSON of $encode gives its bytes", async ({ encode, json, hex }) => {
    const line = `encode ${encode}`;
    expect(await outputOf((commands[line] ?? line).split(" "), json)).toBe(`${hex}\n`);
  });

  test.each(release.links)("a share link opens at $select", ({ fragment, subject, hex, select }) => {
    const shared = readShare(fragment)!;
    expect(shared).toEqual({ doc: { subject, bytes: fromHex(hex), locks: [select] }, select });
    expect(placeOf(openDoc(defaultCatalog(), shared.doc), select)).toBeDefined();
  });
});
