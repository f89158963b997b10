/** After a difference, a step can send another request than it did to Kafka. Then Kafka's response doesn't apply. @module */

import { isDeepStrictEqual } from "node:util";
import type { CheckStep, SeriesState } from "../model/check.ts";
import type { CheckOutcome } from "../results/judge.ts";

const OTHER_MEMBERS = { memberId: "other", secondMemberId: "other", generation: -2 };
/** Made-up values for what each API gives out. If a request changes with them, it depends on that API. */
const OTHER_IDS: Readonly<Record<string, Partial<SeriesState>>> = {
  JoinGroup: OTHER_MEMBERS,
  ConsumerGroupHeartbeat: OTHER_MEMBERS,
  InitProducerId: { producerId: -2n, producerEpoch: -2 },
  Produce: { appendTime: -2 },
};
/** If one of these rows differs, the step has done its work, but later requests mean something else. */
const DECISIVE_ROWS = ["leader", "(has an append time)"];

/** Remembers the steps of a series that didn't get the IDs or the role that they get from Kafka. */
export class MissingIds {
  /** The failed check of each API. */
  readonly #failedIds = new Map<string, string>();

  /** A later step that gets its IDs makes up for an earlier one. */
  note(id: string, { api, keep }: CheckStep, { result, failure }: CheckOutcome): void {
    if (!keep || !OTHER_IDS[api]) return;
    const hasOtherMeaning = failure?.differingRows?.some((row) => DECISIVE_ROWS.includes(row));
    // A client goes on after MEMBER_ID_REQUIRED, but that response has no generation.
    const isRefusedJoin =
      api === "JoinGroup" && failure?.row === "errorCode" && failure.kafka?.rows.errorCode === "NONE (0)";
    const isMissing = failure !== undefined && (!failure.canGoOn || hasOtherMeaning || isRefusedJoin);
    if (isMissing) this.#failedIds.set(api, id);
    else if (result === "pass" || failure) this.#failedIds.delete(api);
  }

  /** Returns the failed check whose IDs a step sends. */
  findOrigin(step: CheckStep, state: SeriesState): string | undefined {
    const sendsIdsOf = (api: string): boolean =>
      !isDeepStrictEqual(step.body(state), step.body({ ...state, ...OTHER_IDS[api] }));
    return [...this.#failedIds].find(([api]) => sendsIdsOf(api))?.[1];
  }
}
