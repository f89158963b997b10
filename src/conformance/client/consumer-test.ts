import type { ScriptedCluster, ScriptedGroup, ScriptedLog } from "../cluster/index.ts";
import { type BatchSpec, batch, writeBatches } from "./batch-spec.ts";
import type { CheckState, MissingStep } from "./check-state.ts";
import { CommitHistory } from "./commit-history.ts";
import { DeliveredRecords } from "./deliveries.ts";

/** The group of every check. */
export const GROUP_ID = "g";
/** So many fetches at the end of a log show that a consumer is running, and has gone past its records. */
const IDLE_FETCHES = 20;

/** What the story of a consumer can do and wait for. */
export class ConsumerTest {
  readonly state: CheckState;
  readonly cluster: ScriptedCluster;
  readonly script: ScriptedCluster["script"];
  readonly group: ScriptedGroup;
  readonly deliveries: DeliveredRecords;
  readonly commits: CommitHistory;
  readonly #topics: readonly string[];
  #awaitsCommit = false;
  #readError: string | undefined;

  constructor(state: CheckState, topics: readonly string[], startsAtEnd = false) {
    this.state = state;
    this.cluster = state.cluster;
    this.script = state.cluster.script;
    this.group = state.cluster.getGroup(GROUP_ID);
    this.deliveries = new DeliveredRecords(state, this.group, startsAtEnd);
    this.commits = new CommitHistory(state, this.group, this.deliveries);
    this.#topics = topics;
    for (const log of this.cluster.logs) if (topics.includes(log.topic)) this.deliveries.expect(log);
  }

  /** Adds batches to each partition of the consumer's topics. */
  write(specs: readonly BatchSpec[] = [batch([0, 1])]): void {
    for (const topic of this.#topics)
      for (const log of this.cluster.topics.get(topic)!.partitions) writeBatches(log, specs);
  }

  /** Gives partitions a commit after this many records, where the consumer must begin. */
  commitEarlier(recordCount: number, logs: readonly ScriptedLog[] = this.deliveries.logs): void {
    for (const log of logs) {
      const committedOffset = log.startOffset + BigInt(recordCount);
      this.group.offsets.set(log, { committedOffset });
      this.deliveries.expect(log, committedOffset);
    }
  }

  /** Waits until the consumer has delivered all records. */
  delivered(): Promise<void> {
    return this.state.until(() => {
      this.#judgeReadError();
      const missing = this.deliveries.findMissing();
      return missing !== undefined && describeRecord(missing.log, missing.offset);
    });
  }

  /** Waits until a consumer with `latest` knows where each partition ends, and then gives it records. */
  async writeAfterStart(): Promise<void> {
    await this.state.until(() => {
      const log = this.deliveries.findUnstarted();
      return log !== undefined && { text: `a request for the end of partition \`${log.name}\``, partition: log.name };
    });
    this.write([batch([0])]);
  }

  /** Waits until it has also committed the end of each partition. */
  async committed(): Promise<void> {
    await this.delivered();
    this.#awaitsCommit = true;
    await this.state.until(() => {
      this.judgeExcessiveCommit();
      const open = this.deliveries.logs.find((log) => !this.#hasCommittedEnd(log));
      return open !== undefined && describeCommit(open, open.endOffset);
    });
    this.#awaitsCommit = false;
  }

  #hasCommittedEnd(log: ScriptedLog): boolean {
    const commit = this.group.offsets.get(log)?.committedOffset;
    return commit === log.endOffset || (this.state.flaws.has("commit") && commit === log.endOffset - 1n);
  }

  /** Fails a commit after the end of a log. */
  judgeExcessiveCommit(): void {
    if (!this.group.excessiveCommit) return;
    const { partition, offset } = this.group.excessiveCommit;
    const reason = `The consumer committed offset ${offset} of partition \`${partition}\`, which is after the end of the log.`;
    this.state.judge({
      result: "fail",
      reason,
      ruleId: "commit-next-offset",
      partition,
      subject: { offsets: [offset] },
    });
  }

  /** Waits for the consumer's next assignment. */
  reassigned(): Promise<void> {
    const { assignmentCount } = this.group;
    return this.state.until(() => this.group.assignmentCount === assignmentCount && "the consumer to join again");
  }

  /** Waits until each of the script's faults has happened. */
  waitForFaults(): Promise<void> {
    return this.state.until(() => {
      const subject = this.script.findPendingFault();
      return subject !== undefined && `a request (${subject})`;
    });
  }

  /** Keeps an error of a consumer on a healthy cluster, if it has got batches before, and no error that it may be reporting. */
  addReadError(message: string): void {
    const { calls } = this.state.transcript;
    if (calls.some(({ api, lines }) => api === "Fetch" && lines.some(({ errorCode }) => errorCode !== 0))) return;
    if (this.cluster.logs.some(({ lastSentOffsets }) => lastSentOffsets.size > 0)) this.#readError ??= message;
  }

  /** An error alone may be a timeout, and fetching twice is legal. Together they show a batch that it couldn't read. */
  #judgeReadError(): void {
    const log = this.cluster.logs.find(({ refetchedOffset }) => refetchedOffset !== undefined);
    if (!log || this.#readError === undefined) return;
    const place = `offset ${log.refetchedOffset} of partition \`${log.name}\``;
    const fact = `The consumer reported an error for valid batches, and fetched ${place} again.`;
    this.state.reportBreach(`${fact} The library says: ${JSON.stringify(this.#readError)}`, log.name);
  }

  judgeUnfinished(): void {
    const missing = this.deliveries.findMissing();
    if (missing && missing.log.idleFetchCount >= IDLE_FETCHES) {
      const { name, idleFetchCount } = missing.log;
      this.state.reportBreach(
        `Offset ${missing.offset} of partition \`${name}\` wasn't delivered, although the consumer fetched after it ${idleFetchCount} times.`,
        name,
        "lost",
        { offsets: [missing.offset] },
      );
    }
    if (!this.#awaitsCommit) return;
    for (const [{ name, endOffset, idleFetchCount }, { committedOffset }] of this.group.offsets)
      if (committedOffset !== endOffset && idleFetchCount >= IDLE_FETCHES) {
        const reason = `The consumer delivered partition \`${name}\` up to offset ${endOffset - 1n}, but its commit stays at ${committedOffset}.`;
        const facts = { reason, partition: name, subject: { offsets: [endOffset - 1n, committedOffset] } };
        if (committedOffset === endOffset - 1n) this.state.addFlaw("commit", facts);
        else this.state.judge({ ...facts, result: "fail", ruleId: "commit-next-offset" });
      }
  }
}

/** Names a commit that a story waits for. */
export function describeCommit({ name: partition }: ScriptedLog, offset: bigint): MissingStep {
  return { text: `a commit of offset ${offset} for partition \`${partition}\``, partition, offsets: [offset] };
}

function describeRecord({ name: partition }: ScriptedLog, offset: bigint): MissingStep {
  return { text: `offset ${offset} of partition \`${partition}\``, partition, offsets: [offset] };
}
