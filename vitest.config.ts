import { defineConfig } from "vitest/config";
import { INTERNAL_ALIASES } from "./scripts/lib/entry-points.ts";

/** The site imports the built package. Tests read its source. */
export const SOURCE_ALIASES = INTERNAL_ALIASES;

// `npm test`: needs nothing but what is installed. The rest is in vitest.ci.config.ts.
export default defineConfig({
  test: {
    // By default, one core would stay idle: on CI, that is half of them.
    maxWorkers: "100%",
    projects: [
      {
        resolve: { alias: SOURCE_ALIASES },
        test: {
          name: "unit",
          // A busy machine takes its time.
          testTimeout: 60_000,
          hookTimeout: 60_000,
          include: ["test/**/*.test.ts"],
          exclude: [
            "test/{browser,live-advice,live-analytics,live-broker,live-cluster,live-oracle,live-tap,million,outside,package,python,wine,wireshark}/**",
          ],
        },
      },
    ],
  },
});
