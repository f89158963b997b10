import { defineConfig } from "vitest/config";
import { SOURCE_ALIASES } from "./vitest.config.ts";

// `.ci/run`: needs a built package and site, and Java, Python, Chromium, tshark, Wine and the network.
const MINUTE_MS = 60_000;

function project(name: string, options: object = {}) {
  return {
    resolve: { alias: name === "live-advice" ? SOURCE_ALIASES : [] },
    test: {
      name,
      include: [`test/${name}/**/*.test.ts`],
      testTimeout: 2 * MINUTE_MS,
      hookTimeout: 10 * MINUTE_MS,
      // The default of one second would test how busy the machine is.
      expect: { poll: { timeout: MINUTE_MS / 2 } },
      ...options,
    },
  };
}

export default defineConfig({
  test: {
    // By default, one core would stay idle: on CI, that is half of them.
    maxWorkers: "100%",
    projects: [
      project("package"),
      project("live-oracle"),
      project("live-broker"),
      // Its clients mostly wait: for a retry, a rebalance or their next record.
      project("live-tap", { maxConcurrency: 8 }),
      project("live-advice"),
      project("live-analytics"),
      project("browser"),
      project("million"),
      project("outside"),
      project("python"),
      project("wine"),
      project("wireshark"),
      // Its clients must keep their rates, so it runs last and alone.
      project("live-cluster", { maxWorkers: 1, sequence: { groupOrder: 1 } }),
    ],
  },
});
