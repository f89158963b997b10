import type { ProblemList } from "./problem-list.ts";
import type { GeneratorVersion } from "./schema-words.ts";

/**
 * Strictness. `check` accepts only what Kafka's generator accepts. `load` is for files that you want to use: unknown
 * words and properties, a byte-order mark and missing flexibleVersions are only warnings. Forks of Kafka and old
 * releases have such files.
 */
export type ReadMode = "check" | "load";

/** Options and problems of the file that is being read. */
export interface ReadContext {
  problems: ProblemList;
  mode: ReadMode;
  generator: GeneratorVersion;
}
