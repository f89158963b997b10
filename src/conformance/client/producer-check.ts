import type { ScriptedCluster } from "../cluster/index.ts";
import type { CaseFacts } from "./case-facts.ts";
import type { ClientCheck, ClientJudge } from "./check.ts";
import type { CheckState } from "./check-state.ts";
import { COMPRESSIONS, type Feature } from "./contract.ts";
import type { JobRecord, JobRound } from "./job-records.ts";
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

/** A story about a producer. */
export interface ProducerCase extends CaseFacts {
  rounds: readonly RoundSpec[];
  /** Adds the cluster's faults. */
  prepare?(cluster: ScriptedCluster, state: CheckState): void;
  /** Looks at more than the confirmations and the log's records, after all results are in. */
  verify?(cluster: ScriptedCluster, state: CheckState): void;
}

/** The transactional ID of every check. */
export const TRANSACTIONAL_ID = "t";

/** Makes a round with one plain record for each partition in the text: `a-0 a-1`. */
export function round(partitions: string, more: Omit<RoundSpec, "records"> = {}): RoundSpec {
  return { records: partitions.split(" ").map((to) => ({ to })), ...more };
}

/** Makes the checks of one folder of IDs. The features that a case needs are also the producer's settings. */
export function defineProducerChecks(
  folder: string,
  needs: readonly Feature[],
  cases: readonly ProducerCase[],
): ClientCheck[] {
  return cases.map((spec) => {
    const whole: ProducerCase = {
      ...spec,
      id: `producer/${folder}/${spec.id}`,
      needs: ["produce", ...needs, ...(spec.needs ?? [])],
    };
    return { ...whole, action: "produce", begin: (state) => beginProducer(whole, state) };
  });
}

function beginProducer(
  { rounds: specs, needs = [], prepare, verify, mayGiveUp }: ProducerCase,
  state: CheckState,
): ClientJudge {
  const rounds = numberRecords(specs);
  const records = rounds.flatMap((sent) => sent.records);
  const idempotent = needs.includes("idempotence");
  const isTransactional = needs.includes("transactions");
  const judge = (): void => judgeProducer(state, rounds, { idempotent, mayGiveUp: mayGiveUp === true });
  const describeMissing = (): string | false => {
    const record = records.find(({ outcome }) => !outcome);
    const open = isTransactional ? rounds.findIndex(({ committed }) => committed === undefined) : -1;
    return record ? `the result of record ${record.id}` : open >= 0 && `the end of the transaction in round ${open}`;
  };
  prepare?.(state.cluster, state);
  return {
    job: {
      idempotent,
      transactionalId: isTransactional ? TRANSACTIONAL_ID : null,
      compression: COMPRESSIONS.find((type) => needs.includes(type)) ?? "none",
      rounds: rounds.map((sent) => ({ pauseMs: sent.pauseMs, end: sent.end, records: sent.records })),
    },
    story: state.until(describeMissing).then(() => {
      judge();
      if (!state.judgement) verify?.(state.cluster, state);
    }),
    judgeUnfinished: judge,
    addEvent(event) {
      if (event.event === "transaction") {
        const ended = isTransactional ? rounds[event.round] : undefined;
        if (!ended || ended.committed !== undefined) return "expected one result for each transaction of the job";
        ended.committed = event.committed;
      } else if (event.event === "confirmed" || event.event === "failed") {
        const record = records[event.id];
        if (!record || record.outcome) return "expected one result for each record of the job";
        record.outcome = event;
      } else return "expected the result of a record, because the job's action is produce";
      return void state.markProgress();
    },
  };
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
