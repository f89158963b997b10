import { getRule } from "../../core/rules/index.ts";
import type { MalformedBytes } from "../../inspect/malformed/index.ts";
import { FaultSchedule, parseFault, ScriptedCluster } from "../cluster/index.ts";
import type { CaseFacts } from "./case-facts.ts";
import { Transcript } from "./transcript.ts";

/** What a failure does to an application, the worst first. */
export const CLIENT_HARMS = ["lost", "duplicated", "reordered", "stalled", "stopped", "other"] as const;

/** One of the {@link CLIENT_HARMS}. */
export type ClientHarm = (typeof CLIENT_HARMS)[number];

/** Something that decides a check. */
export interface CheckJudgement {
  result: "fail" | "note" | "timeout" | "absent" | "skipped";
  reason: string;
  /** `other` by default. */
  harm?: ClientHarm | undefined;
  /** The check's own rule by default. */
  ruleId?: string | undefined;
  /** The partition whose exchanges show it. */
  partition?: string | undefined;
  /** The bytes that don't decode. */
  malformed?: MalformedBytes | undefined;
  /** The client only stopped or reported an error. It gave no wrong result. */
  isStop?: true;
  /** The library has stopped legally, so its adapter may exit before it has all results. */
  allowsExit?: true;
}

/** The cluster of one check, the point that its story has reached, and what has been found. */
export class CheckState {
  readonly cluster: ScriptedCluster;
  readonly schedule: FaultSchedule;
  readonly transcript: Transcript = new Transcript();
  /** Whether the check's rule only says “should”. */
  readonly isOptional: boolean;
  /** The features of which the adapter has printed `lacks` or `absent`. */
  readonly lacks: Set<string> = new Set();
  /** The first failure, or else the first other judgement. It ends the check. */
  judgement: CheckJudgement | undefined;
  /** When the client last came closer to the end, in ms since 1970. */
  progressAt: number = Date.now();
  /** Whether the application has shut its consumer down, so that the adapter may exit. */
  isClosed = false;
  /** The rule for wrong data, if the check's own is only about progress. */
  readonly dataRule: string | undefined;
  #awaited: { describeMissing: () => string | false; resolve: () => void } | undefined;

  constructor({ cluster = {}, partitionCount = 3, startOffset = 0n, rule, dataRule, faults }: CaseFacts) {
    this.isOptional = !/\bmust\b/.test(getRule(rule).text);
    this.cluster = new ScriptedCluster({ ...cluster, hasRaisedLimits: true });
    this.dataRule = dataRule;
    this.schedule = new FaultSchedule(this.cluster, faults?.map((line) => parseFault(line)) ?? []);
    if (faults) this.cluster.script.schedule = this.schedule;
    // With different offsets, a result that is taken for another partition's shows.
    for (const [topic, base] of Object.entries({ a: 0, b: 1000 }))
      this.cluster.createTopic(
        topic,
        Array.from({ length: partitionCount }, (_, i) => startOffset + BigInt(base + 100 * i)),
      );
  }

  /** What the story waits for: `offset 3 of partition a-0`. */
  get awaited(): string {
    return this.#awaited?.describeMissing() || "the client";
  }

  /** Waits until nothing is missing. If the check ends before that, the story never goes on. */
  until(describeMissing: () => string | false): Promise<void> {
    return new Promise((resolve) => {
      this.#awaited = { describeMissing, resolve };
    });
  }

  /** Lets the story go on if it can, and returns whether it did. */
  advance(): boolean {
    if (!this.#awaited || this.#awaited.describeMissing()) return false;
    this.#awaited.resolve();
    this.#awaited = undefined;
    this.markProgress();
    return true;
  }

  /** @param pauseMs how long the client has nothing to do from now on */
  markProgress(pauseMs = 0): void {
    this.progressAt = Math.max(this.progressAt, Date.now() + pauseMs);
  }

  judge(judgement: CheckJudgement): void {
    if (!judgement.isStop && judgement.result === "fail") judgement.ruleId ??= this.dataRule;
    const isWorse = judgement.result === "fail" || (judgement.result === "timeout" && this.judgement?.allowsExit);
    if (!this.judgement || (isWorse && this.judgement.result !== "fail")) this.judgement = judgement;
  }

  /** Reports that the client doesn't follow the check's rule. */
  reportBreach(reason: string, partition?: string, harm?: ClientHarm): void {
    this.judge({ result: this.isOptional && !(harm && this.dataRule) ? "note" : "fail", reason, partition, harm });
  }

  /** Reports that the client doesn't use what the check is about. */
  reportAbsence(reason: string): void {
    this.judge({ result: "absent", reason });
  }
}
