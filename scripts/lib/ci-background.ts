// Runs a job of `scripts/ci.ts` at the lowest priority, and sends its tally to that script.
// Don't start it from a terminal: it lowers the priority of its whole session.
import { writeFileSync } from "node:fs";
import { constants, setPriority } from "node:os";
import { runJob } from "./ci-jobs.ts";

const { PRIORITY_LOW } = constants.priority;

setPriority(PRIORITY_LOW);
try {
  // Linux first shares the CPU between sessions. Each broker has its own, and so has this process.
  writeFileSync("/proc/self/autogroup", `${PRIORITY_LOW}`);
} catch {
  // Without that feature, the process's priority is enough.
}

const [job = "", ...parts] = process.argv.slice(2);
process.send?.(await runJob(job, parts));
