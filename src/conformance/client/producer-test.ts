import type { NodeCall } from "../cluster/index.ts";
import type { CaseFacts } from "./case-facts.ts";
import type { CheckState, MissingStep } from "./check-state.ts";
import { type AdapterEvent, COMPRESSIONS } from "./contract.ts";
import type { JobRecord, JobRound, ProducerTraits } from "./job-records.ts";
import { judgeProducer } from "./judge-producer.ts";
import { fillRecord, type RecordSpec, toContent } from "./record-content.ts";

/** Records that a producer gets together. */
export interface RoundSpec {
  /** `to` is a partition (`a-0`), or only a topic. */
  records: readonly (RecordSpec & { to: string })[];
  pauseMs?: number;
  end?: JobRound["end"];
  /** The cluster rejects something in this round for good, so errors are right. */
  mayFail?: true;
}

/** The transactional ID of every check. */
export const TRANSACTIONAL_ID = "t";

/** A producer's job, and the results that its adapter has printed. */
export class ProducerTest {
  readonly job: object;
  readonly rounds: readonly JobRound[];
  readonly records: readonly JobRecord[];
  readonly #state: CheckState;
  readonly #traits: ProducerTraits;
  readonly #isTransactional: boolean;
  #awaitsClose: boolean;

  constructor(
    state: CheckState,
    { rounds, needs = [], mayGiveUp, dataRule }: CaseFacts & { rounds: readonly RoundSpec[] },
  ) {
    this.rounds = numberRecords(rounds);
    this.records = this.rounds.flatMap(({ records }) => records);
    this.#state = state;
    this.#traits = {
      idempotent: needs.includes("idempotence"),
      mayGiveUp: mayGiveUp === true,
      hasFaults: dataRule !== undefined,
    };
    this.#isTransactional = needs.includes("transactions");
    this.#awaitsClose = needs.includes("close");
    this.job = {
      idempotent: this.#traits.idempotent,
      transactionalId: this.#isTransactional ? TRANSACTIONAL_ID : null,
      compression: COMPRESSIONS.find((type) => needs.includes(type)) ?? "none",
      rounds: this.rounds.map(({ pauseMs, end, records }) => ({ pauseMs, end, records })),
    };
  }

  /** Names the first result that the first rounds still lack. */
  describeMissing(roundCount: number = this.rounds.length): MissingStep {
    for (const [index, { records, committed }] of this.rounds.slice(0, roundCount).entries()) {
      const record = records.find(({ outcome }) => !outcome);
      if (record) return { text: `the result of record ${record.id}`, records: [record.id] };
      if (this.#isTransactional && committed === undefined) return `the end of the transaction in round ${index}`;
    }
    return this.#awaitsClose && "the producer to close";
  }

  /** Compares the results so far with the cluster's logs. */
  judge(): void {
    judgeProducer(this.#state, this.rounds, this.#traits);
  }

  /** Judges a write that follows the job's last result. */
  addCall({ api }: NodeCall): void {
    if (api === "Produce" && !this.describeMissing()) this.judge();
  }

  /** Returns a reason if the event doesn't fit the job. */
  addEvent(event: AdapterEvent): string | undefined {
    if (event.event === "transaction") {
      const ended = this.#isTransactional ? this.rounds[event.round] : undefined;
      if (!ended || ended.committed !== undefined) return "expected one result for each transaction of the job";
      ended.committed = event.committed;
    } else if (event.event === "confirmed" || event.event === "failed") {
      const record = this.records[event.id];
      if (!record || record.outcome) return "expected one result for each record of the job";
      record.outcome = event;
    } else if (event.event === "closed" && this.#awaitsClose) this.#awaitsClose = false;
    else return "expected the result of a record, because the job's action is produce";
    return void this.#state.markProgress();
  }
}

function numberRecords(specs: readonly RoundSpec[]): JobRound[] {
  let nextId = 0;
  return specs.map(({ records, pauseMs = 0, end = "wait", mayFail = false }) => ({
    pauseMs,
    end,
    mayFail,
    records: records.map((spec): JobRecord => {
      const [topic, partition] = spec.to.split("-");
      const id = nextId++;
      return {
        id,
        topic: topic!,
        partition: partition ? Number(partition) : null,
        ...toContent(fillRecord(spec, id, spec.to)),
      };
    }),
  }));
}
