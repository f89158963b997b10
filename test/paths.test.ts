// A URL's `pathname` is no file path: it has `%20` for a space, and on Windows a slash before the drive.
import { expect, test } from "vitest";
import { filesBelow, readText } from "./source-file.ts";

const PATHNAME_OF_FILE = /(?:import\.meta\.url|\b[A-Z_]{2,})\)*\.pathname/;

test("no code takes a file's path from the pathname of its URL", () => {
  const folders = ["src", "site/src", "site/scripts", "scripts", "test", "bench", "examples"];
  const files = folders.flatMap((folder) => filesBelow(folder, /\.(?:m?[jt]s|astro)$/));
  expect(files.filter((file) => PATHNAME_OF_FILE.test(readText(file)))).toEqual([]);
});

test.each([
  ['new URL("data", import.meta.url)', true],
  ['new URL("site", ROOT)', true],
  ["new URL(request.url)", false],
])("the pathname of %s is a file's: %s", (url, expected) => {
  expect(PATHNAME_OF_FILE.test(`${url}.pathname`)).toBe(expected);
});
