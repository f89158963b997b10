import { readFileSync } from "node:fs";
import { gunzipSync } from "node:zlib";
import { expect, test } from "vitest";
import { readInput } from "../../../src/inspect/input/index.ts";
import { randomOf, SEED } from "../../random.ts";

const COUNT = 4000;
const SIGNS = [
  "\n",
  "*",
  "|",
  '"',
  "'",
  "\\",
  "…",
  "<",
  ">",
  "[",
  "0",
  "ff",
  " ",
  "\t",
  ",",
  "0x",
  "\ufffd",
  "{",
  "#",
  ":",
];

test("cut and changed dumps, lists and literals end in a reading", { timeout: 60_000 }, () => {
  const { outputs } = JSON.parse(
    gunzipSync(readFileSync(new URL("printed.json.gz", import.meta.url))).toString("utf8"),
  ) as { outputs: [string, string, string][] };
  const random = randomOf(SEED);
  const at = (length: number): number => Math.floor(random() * length);
  let bytesRead = 0;
  for (let n = 0; n < COUNT; n++) {
    let text = outputs[at(outputs.length)]![2];
    for (let changes = 1 + at(3); changes > 0; changes--) {
      const place = at(text.length);
      const way = random();
      if (way < 0.3) text = text.slice(0, place);
      else if (way < 0.5) text = text.slice(place);
      else text = text.slice(0, place) + SIGNS[at(SIGNS.length)]! + text.slice(place + at(3));
    }
    const reading = readInput(text);
    if (reading.kind !== "bytes") continue;
    bytesRead += 1;
    if (reading.error) expect(reading.error.message).toMatch(/^line \d+, column \d+: /);
  }
  // Most of what is left of them still spells bytes.
  expect(bytesRead).toBeGreaterThan(COUNT / 2);
});
