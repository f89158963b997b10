// On Linux, a child's `maxRSS` starts at the size of its parent. VmHWM only counts the child's own memory.
const PROGRAM = String.raw`import { readFileSync } from "node:fs";
process.on("exit", () => {
  const status = process.platform === "linux" ? readFileSync("/proc/self/status", "utf8") : "";
  console.error("peak", 1024 * (/VmHWM:\s*(\d+)/.exec(status)?.[1] ?? process.resourceUsage().maxRSS));
});`;

/** With these arguments, Node prints its peak memory to stderr when it exits. */
export const PRINT_PEAK: readonly string[] = ["--import", `data:text/javascript,${encodeURIComponent(PROGRAM)}`];

/** Finds that number in a process's output. */
export function readPeakBytes(output: string): number {
  return Number(/^peak (\d+)$/m.exec(output)?.[1]);
}
