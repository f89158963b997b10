import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { generateWireshark } from "../../../../src/generate/index.ts";
import { filesBelow, readText } from "../../../source-file.ts";

const plugin = generateWireshark(defaultCatalog());
const files = filesBelow("src", /\.lua$/)
  .map((path) => ({ path, start: plugin.indexOf(readText(path)) }))
  .sort((a, b) => a.start - b.start);

/** Returns the file and line that a line of the plugin comes from. */
function sourceOf(line: number): string {
  const places = files.map(({ path, start }) => ({ path, line: line + 1 - plugin.slice(0, start).split("\n").length }));
  const place = places.findLast(({ line }) => line > 0) ?? { path: "kwire.lua", line };
  return `${place.path}:${place.line}`;
}

function luacheck(input: string): { status: number | null; warnings: string } {
  const args = ["-", "--formatter", "plain", "--no-color"];
  const { status, stdout, error } = spawnSync("luacheck", args, { input, encoding: "utf8" });
  if (error) throw error;
  return { status, warnings: stdout.trim().replace(/^stdin:(\d+)/gm, (_, line) => sourceOf(Number(line))) };
}

test("the plugin has every Lua file", () => {
  expect(files.filter(({ start }) => start < 0)).toEqual([]);
});

test("luacheck finds nothing in the plugin", () => {
  expect(luacheck(plugin)).toEqual({ status: 0, warnings: "" });
});

test("a misspelled name is reported with its file and line", () => {
  const { warnings } = luacheck(plugin.replace("---- Records", "read_int33() ---- Records"));
  expect(warnings).toMatch(/^src\S+\/records\.lua:1:1: accessing undefined variable 'read_int33'$/);
});
