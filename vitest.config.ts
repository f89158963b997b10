import { defineConfig } from "vitest/config";
import manifest from "./package.json" with { type: "json" };

/** The site imports the built package. Tests read its source. */
export const SOURCE_ALIASES = Object.entries(manifest.exports)
  .filter(([name]) => name.startsWith("./internal/"))
  .map(([name, file]) => ({
    find: name.replace(".", "kafka-wire"),
    replacement: import.meta.dirname + file.replace("./dist", "/src").replace(/js$/, "ts"),
  }));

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
