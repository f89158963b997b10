// `node bench/explain-length.ts`: the lines of explain's answers to the tests' printed errors, as in a pipe.
import { readFileSync } from "node:fs";
import { kwire } from "../test/cli/run.ts";

const cases = readFileSync(new URL("../test/troubleshoot/error-texts/printed-errors.jsonl", import.meta.url), "utf8");
const lengths: number[] = [];
for (const line of cases.trim().split("\n")) {
  const { stdout } = await kwire(["explain"], JSON.parse(line).text);
  lengths.push(stdout.trimEnd().split("\n").length);
}
lengths.sort((a, b) => a - b);
console.log(`${lengths.length} answers. Lines: median ${lengths[lengths.length >> 1]}, most ${lengths.at(-1)}.`);
