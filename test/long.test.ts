import { expect, onTestFinished, test, vi } from "vitest";

test.each([
  ["slow", [1, 4, 7], 10, false],
  ["long", [1, 2, 3, 4, 5, 6, 7], 100, true],
  [undefined, [1, 2, 3, 4, 5, 6, 7], 100, true],
])("KWIRE_TIER=%s takes the cases %j, and generates %i", async (tier, cases, size, runsLong) => {
  const runIf = vi.spyOn(test, "runIf");
  vi.stubEnv("KWIRE_TIER", tier);
  vi.resetModules();
  onTestFinished(() => void vi.unstubAllEnvs().restoreAllMocks());
  const { sample, sampleSize } = await import("./long.ts");
  expect([sample([1, 2, 3, 4, 5, 6, 7], 3), sampleSize({ slow: 10, long: 100 })]).toEqual([cases, size]);
  expect(runIf).toHaveBeenLastCalledWith(runsLong);
});
