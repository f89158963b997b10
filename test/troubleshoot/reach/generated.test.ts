import { mkdtempSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { sampleSize } from "../../long.ts";
import { type Program, readWithKwire, writeSettings } from "./generated-settings.ts";

const { folder } = temporaryFiles();

// bench/settings/compare.ts --save wrote the expected values.
test.each<Program>(["spring", "jaas", "librdkafka", "compose"])("generated files are read as by %s", (program) => {
  const [seed, ...expected] = readFileSync(new URL(`data/${program}.txt`, import.meta.url), "utf8")
    .trimEnd()
    .split("\n");
  const count = sampleSize({ slow: Math.ceil(expected.length / 3), long: expected.length });
  const paths = writeSettings(program, mkdtempSync(`${folder}/`), Number(seed), count);
  expect(paths.map((path) => readWithKwire(program, path))).toEqual(expected.slice(0, count));
});
