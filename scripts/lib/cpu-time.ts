import { type CpuInfo, cpus } from "node:os";

/** What all cores did in some time, in seconds. */
export interface CpuSeconds {
  foreground: number;
  /** Processes of low priority. */
  background: number;
  idle: number;
}

/**
 * Measures the whole machine, because brokers and browsers aren't the children of their tests. The kernel's time has no
 * priority, so it is split between the foreground and the background like the programs' time.
 */
export function measureCpuSince(before: readonly CpuInfo[], now: readonly CpuInfo[] = cpus()): CpuSeconds {
  const sumSeconds = (kind: keyof CpuInfo["times"]): number =>
    now.reduce((sum, { times }, core) => sum + times[kind] - before[core]!.times[kind], 0) / 1000;
  const user = sumSeconds("user");
  const nice = sumSeconds("nice");
  const factor = 1 + sumSeconds("sys") / (user + nice || 1);
  return {
    foreground: Math.round(user * factor),
    background: Math.round(nice * factor),
    idle: Math.round(sumSeconds("idle")),
  };
}
