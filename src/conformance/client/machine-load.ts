import { readFileSync } from "node:fs";
import { cpus } from "node:os";
import { performance } from "node:perf_hooks";

/** What the machine has to spare. */
export interface MachineLoad {
  /** The part of kwire's cores that nothing has used, up to 1. */
  idleShare: number;
  /** The part of the time in which kwire's event loop has worked, from 0 to 1. */
  loopShare: number;
  /** In a container, its limit counts. */
  freeBytes: number;
}

/** Returns the text of a system file, or "" if the system doesn't have it. */
type SystemFileReader = (path: string) => string;

const MIN_IDLE_SHARE = 0.25;
/** One event loop serves all clusters, so its delays look like slow brokers. */
const MAX_LOOP_SHARE = 0.7;
/** Adapters that have just started still grow, above all in Java. */
const MIN_FREE_BYTES = 2 ** 30;
/** The unit of `/proc/stat`. */
const TICK_MS = 10;

/** Whether one more adapter can start without slowing the others. */
export function hasSpareCapacity({ idleShare, loopShare, freeBytes }: MachineLoad): boolean {
  return idleShare >= MIN_IDLE_SHARE && loopShare <= MAX_LOOP_SHARE && freeBytes >= MIN_FREE_BYTES;
}

/**
 * Returns a function that measures the load since its last call.
 * All work on the machine counts against the cores that kwire may use, so a container never takes its host's idle cores for its own.
 */
export function watchLoad(cores: number, readFile: SystemFileReader = readSystemFile): () => MachineLoad {
  const allowedCores = Math.min(cores, readCpuQuota(readFile));
  const readCounters = () => ({
    time: performance.now(),
    idleTimes: readIdleTimes(readFile),
    loop: performance.eventLoopUtilization(),
  });
  let latest = readCounters();
  return () => {
    const previous = latest;
    latest = readCounters();
    const idleMs = latest.idleTimes.reduce((sum, ms, core) => sum + ms - (previous.idleTimes[core] ?? ms), 0);
    const busyCores = Math.max(latest.idleTimes.length, allowedCores) - idleMs / (latest.time - previous.time);
    return {
      idleShare: 1 - busyCores / allowedCores,
      loopShare: performance.eventLoopUtilization(latest.loop, previous.loop).utilization,
      freeBytes: process.availableMemory(),
    };
  };
}

/** Returns each core's idle time in ms. On Linux, `cpus()` would also read a file for each core. */
function readIdleTimes(readFile: SystemFileReader): number[] {
  const stat = readFile("/proc/stat");
  if (!stat) return cpus().map(({ times }) => times.idle);
  return [...stat.matchAll(/^cpu\d+ \d+ \d+ \d+ (\d+)/gm)].map(([, ticks]) => Number(ticks) * TICK_MS);
}

/** Returns a container's quota in cores, which can be a fraction, unlike `availableParallelism`. */
function readCpuQuota(readFile: SystemFileReader): number {
  const [quota, period] = ["cpu.max", "cpu/cpu.cfs_quota_us", "cpu/cpu.cfs_period_us"].flatMap(
    (name) => readFile(`/sys/fs/cgroup/${name}`).match(/\S+/g) ?? [],
  );
  const cores = Number(quota) / Number(period);
  return cores > 0 ? cores : Infinity;
}

function readSystemFile(path: string): string {
  try {
    return readFileSync(path, "utf8");
  } catch {
    return "";
  }
}
