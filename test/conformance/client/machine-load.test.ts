import { afterEach, expect, test, vi } from "vitest";
import { hasSpareCapacity, watchLoad } from "../../../src/conformance/client/machine-load.ts";

afterEach(() => void vi.restoreAllMocks());

test.each([
  [{}, true],
  [{ idleShare: 0.05 }, false],
  [{ idleShare: Number.NaN }, false],
  [{ loopShare: 0.95 }, false],
  [{ freeBytes: 500e6 }, false],
])("an idle machine with %o has spare capacity: %s", (load, expected) => {
  expect(hasSpareCapacity({ idleShare: 0.9, loopShare: 0.1, freeBytes: 8e9, ...load })).toBe(expected);
});

/** Measures the second of two seconds on a host with 12 cores, of which the last one works for a quarter of the time. */
function measureIdleShare(cgroupFiles: Record<string, string>): number {
  let seconds = 7;
  vi.spyOn(performance, "now").mockImplementation(() => seconds * 1000);
  const formatCore = (core: number) => `cpu${core} 10 20 30 ${seconds * (core === 11 ? 75 : 100)} 50 0 0 0\n`;
  const formatStat = () =>
    `cpu  120 240 360 ${seconds * 1175} 600 0 0 0\n${[...Array(12).keys()].map(formatCore).join("")}`;
  const measure = watchLoad(2, (path) =>
    path === "/proc/stat" ? formatStat() : (cgroupFiles[path.replace("/sys/fs/cgroup/", "")] ?? ""),
  );
  seconds++;
  measure();
  seconds++;
  return measure().idleShare;
}

test.each([
  [{}, 0.875],
  [{ "cpu.max": "max 100000\n" }, 0.875],
  [{ "cpu.max": "800000 100000\n" }, 0.875],
  [{ "cpu.max": "25000 100000\n" }, 0],
  [{ "cpu/cpu.cfs_quota_us": "-1\n", "cpu/cpu.cfs_period_us": "100000\n" }, 0.875],
  [{ "cpu/cpu.cfs_quota_us": "50000\n", "cpu/cpu.cfs_period_us": "100000\n" }, 0.5],
])("the host's work counts against kwire's two cores, or the quota in %j", (files, expected) => {
  expect(measureIdleShare(files)).toBe(expected);
});

test.each(["cpu0 0 0 0 0\n", "intr 0\n"])("a sandbox that always reports %j counts as busy", (stat) => {
  expect(watchLoad(2, (path) => (path === "/proc/stat" ? stat : ""))().idleShare).toBe(0);
});
