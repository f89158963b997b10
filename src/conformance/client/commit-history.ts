import type { NodeCall, ScriptedGroup } from "../cluster/index.ts";
import type { CheckState } from "./check-state.ts";
import { type AdapterEvent, namePartition } from "./contract.ts";
import type { DeliveredRecords } from "./deliveries.ts";

/** Follows the commits that the coordinator has stored. */
export class CommitHistory {
  readonly #state: CheckState;
  readonly #group: ScriptedGroup;
  readonly #deliveries: DeliveredRecords;
  /** A partition and an offset: `a-0 5`. */
  readonly #stored = new Set<string>();
  readonly #latest = new Map<string, { offset: bigint; connection: object }>();

  constructor(state: CheckState, group: ScriptedGroup, deliveries: DeliveredRecords) {
    this.#state = state;
    this.#group = group;
    this.#deliveries = deliveries;
  }

  /** Notes a request's commits. Only one connection shows the order in which the client has sent them. */
  add({ connection, commits }: NodeCall): void {
    const { assignmentCount } = this.#group;
    for (const { partition, offset } of commits) {
      const former = this.#latest.get(partition);
      this.#stored.add(`${partition} ${offset}`);
      this.#latest.set(partition, { offset, connection });
      const position = this.#deliveries.getPosition(this.#state.cluster.getPartition(partition));
      const mayHaveGoneBack = assignmentCount > 1 || position?.hasSought || position?.isTruncated;
      if (mayHaveGoneBack || former?.connection !== connection) continue;
      if (offset >= former.offset) continue;
      const reason = `The commit of partition \`${partition}\` went back from offset ${former.offset} to ${offset}, without a seek or a rebalance.`;
      const subject = { offsets: [former.offset, offset] };
      this.#state.judge({ result: "fail", reason, ruleId: "commit-in-order", partition, subject });
    }
  }

  /** Judges a commit that the library reports as successful. */
  judgeReport({ offset, ...place }: Extract<AdapterEvent, { event: "committed" }>): void {
    const partition = namePartition(place);
    const stored = this.#group.offsets.get(this.#state.cluster.getPartition(partition))?.committedOffset ?? -1n;
    if (this.#stored.has(`${partition} ${BigInt(offset)}`) || stored >= BigInt(offset)) return;
    const reason = `The library reported a commit of offset ${offset} for partition \`${partition}\`, but the coordinator hasn't stored it.`;
    const subject = { offsets: [BigInt(offset)] };
    this.#state.judge({ result: "fail", reason, ruleId: "confirm-only-committed", partition, subject });
  }
}
