// `npm run script -- record/durations`: copies the times of the last `npm test` and `.ci/run slow` into
// test/durations.json, which decides what `npm test` runs. Run those two first, on a quiet machine.
import { writeFileSync } from "node:fs";
import { DURATIONS, listTestFiles } from "../../test/tiers.ts";
import { readLatestDurations } from "../lib/duration-reporter.ts";
import { ROOT } from "../lib/repository.mjs";

const latest = readLatestDurations();
const files = listTestFiles("all");
const durations = Object.fromEntries(files.map((file) => [file, latest[file] ?? DURATIONS[file]]));
writeFileSync(`${ROOT}test/durations.json`, `${JSON.stringify(durations, null, 2)}\n`);
console.log(`Recorded the times of ${files.filter((file) => file in latest).length} of ${files.length} test files.`);
