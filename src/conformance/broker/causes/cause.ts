import type { CompressionType } from "../../../core/compression/index.ts";
import type { CheckResult } from "../results/judge.ts";
import type { BrokerHarm } from "../results/symptom.ts";
import type { BrokenRule } from "./broken-rules.ts";
import type { CauseSplit } from "./splits.ts";

/**
 * `must-fix` means that the run has shown harm, or that a broken rule protects a program.
 * `removed-version` is a difference in versions that Kafka 4 has removed.
 */
export type CauseClass = "must-fix" | "difference" | "removed-version";

/** A cause before it is ranked. */
export type CauseFacts<Check extends CheckResult = CheckResult> = Omit<BrokerCause<Check>, "class">;

/** One fault, with the checks and uses that show it. */
export interface BrokerCause<Check extends CheckResult = CheckResult> {
  class: CauseClass;
  harm: BrokerHarm;
  /** What the broker does. */
  title: string;
  /** The title, and the check that shows it best. */
  summary: string;
  /** What that breaks. It is empty if kwire doesn't know. */
  effect: string;
  /** The real applications that need a step which it fails. */
  applications: string[];
  losesData: boolean;
  /** The rule that it breaks, if that protects a program. */
  brokenRule: BrokenRule | undefined;
  /** Whether it covers all requests of some kind. Then its example is only one of many symptoms. */
  hasTrait: boolean;
  /** The fields that are only ever wrong together with the one in the title. */
  otherFields: string[];
  versions: CauseSplit<number> | null;
  compression: CauseSplit<CompressionType> | null;
  /** What all its requests have, and no request that passed. It is a hint, and proves nothing. */
  shapes: string[];
  /** The clients of the census that send each of these shapes, and a version that failed. Without shapes, it is empty. */
  clients: string[];
  /** It has a `failure`, an `obstacle`, a `story`, `crashes` or a `failedRestart`. */
  example: Check;
  /** The failed checks, apart from the uses. One with several wrong fields can have several causes. */
  checks: Check[];
  /** The uses that it stops or makes unclear. */
  uses: Check[];
  /** The checks that were skipped because of it. */
  blocked: CheckResult[];
}
