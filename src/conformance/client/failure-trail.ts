import { groupsByKey } from "../../core/collections/index.ts";
import type { CallLine, NodeCall, ScriptedCluster } from "../cluster/index.ts";
import type { CheckJudgement, CheckState } from "./check-state.ts";
import { type AdapterEvent, type ConsumerCall, namePartition } from "./contract.ts";
import { type JobRecord, type JobRound, listWrites } from "./job-records.ts";
import { listStored } from "./stored-copies.ts";
import {
  describeLine,
  listFaultLines,
  makeLine,
  shortenLines,
  type TranscriptLine,
  type TranscriptStep,
} from "./transcript.ts";

type Write = ScriptedCluster["writes"][number];

/** The keys of a job that say what its events are about. */
interface Job {
  rounds?: JobRound[];
  calls?: ConsumerCall[];
}

/** Something that the application saw. It follows the exchange that had ended last. */
interface ApplicationStep {
  after: NodeCall | undefined;
  text: string;
  /** Whether it is only of interest for a failure about its record or its offset. */
  isRoutine?: boolean;
  recordId?: number;
  offset?: bigint;
  partition?: string;
}

/** A failure, with what its reason names. */
interface Focus {
  judgement: CheckJudgement;
  partition: string | undefined;
  offsets: readonly bigint[];
  records: { record: JobRecord; writes: Write[] }[];
}

/** A write, and what goes wrong in it. */
interface WrongWrite {
  write: Write;
  mark: string;
}

const FAILURE_MARK = "The failure shows here";

/** Joins the exchanges of a check with what the application saw, for the diagram of a bug report. */
export class FailureTrail {
  job: Job = {};
  readonly #state: CheckState;
  readonly #steps: ApplicationStep[] = [];
  #returnedCount = 0;
  readonly #failedAt = new Map<CheckJudgement, ApplicationStep | NodeCall>();

  constructor(state: CheckState) {
    this.#state = state;
  }

  /** Notes an event that the judges have seen, and the failures that it has caused. */
  addEvent(event: AdapterEvent, failures: readonly CheckJudgement[]): void {
    const facts = this.#describe(event);
    if (!facts) return;
    this.#steps.push({ after: this.#state.transcript.calls.at(-1), ...facts });
    for (const failure of failures) this.#failedAt.set(failure, this.#steps.at(-1)!);
  }

  /** Notes the failures that a request has caused. */
  blame(call: NodeCall, failures: readonly CheckJudgement[]): void {
    for (const failure of failures) this.#failedAt.set(failure, call);
  }

  /** Returns the steps that show a failure. They include those with a record or an offset of its subject. */
  listSteps(ruleApis: readonly string[], judgement: CheckJudgement = { result: "fail", reason: "" }): TranscriptStep[] {
    const { transcript } = this.#state;
    const focus = this.#findFocus(judgement);
    const wrongWrite = this.#findWrongWrite(focus);
    const stepsByCall = groupsByKey(this.#steps, ({ after }) => after);
    const listEvents = (call: NodeCall | undefined): TranscriptLine[] =>
      (stepsByCall.get(call) ?? []).flatMap((step) => this.#showStep(step, focus) ?? []);
    const lines = transcript.calls.flatMap((call) => [
      ...(transcript.isRoutine(call) ? [] : this.#listExchanges(call, focus, wrongWrite)),
      ...listEvents(call),
    ]);
    const hungCall = judgement.subject?.isCall && this.job.calls?.[this.#returnedCount];
    if (hungCall) lines.push(pin(`${describeCall(hungCall)} doesn't return`, FAILURE_MARK));
    return shortenLines([...listEvents(undefined), ...lines], ruleApis, focus.partition);
  }

  get #jobRecords(): JobRecord[] {
    return (this.job.rounds ?? []).flatMap(({ records }) => records);
  }

  #findFocus(judgement: CheckJudgement): Focus {
    const { records: ids = [], offsets = [], partition } = judgement.subject ?? {};
    const records = ids
      .map((id) => this.#jobRecords[id]!)
      .map((record) => ({ record, writes: listWrites(this.#state.cluster, this.job.rounds!, record) }));
    return { judgement, partition: judgement.partition ?? partition, offsets, records };
  }

  #listExchanges(call: NodeCall, focus: Focus, wrongWrite: WrongWrite | undefined): TranscriptLine[] {
    const lines = [...listFaultLines(call), ...call.lines.map((line) => explainLine(call, line, focus, wrongWrite))];
    if (call !== this.#failedAt.get(focus.judgement)) return lines;
    // A request that is refused, or has no partition and no error, has no line of its own.
    if (call.refusal || lines.length === 0) return [{ ...makeLine(call), mark: FAILURE_MARK }, ...lines];
    const decisive = lines.findLast(({ partition }) => partition === focus.partition) ?? lines.at(-1)!;
    decisive.mark = FAILURE_MARK;
    return lines;
  }

  #showStep(step: ApplicationStep, { judgement, records, offsets, partition }: Focus): TranscriptLine | undefined {
    const hasRecord = records.some(({ record }) => record.id === step.recordId);
    const hasOffset = step.partition === partition && offsets.some((offset) => offset === step.offset);
    // A producer is judged at its end, so only the subject says which of its events was wrong.
    const isWrong = step === this.#failedAt.get(judgement) || (hasRecord && judgement.subject?.isConfirmation);
    if (isWrong) return pin(step.text, FAILURE_MARK);
    return !step.isRoutine || hasRecord || hasOffset ? pin(step.text) : undefined;
  }

  /** Finds the write that has stored a duplicate, or a record that has overtaken another. */
  #findWrongWrite({ records: [named, overtaken], judgement: { harm } }: Focus): WrongWrite | undefined {
    if (!named) return undefined;
    const { record, writes } = named;
    const [first, second, ...more] = writes.filter(({ isAppended }) => isAppended);
    if (harm === "reordered" && overtaken && first && !second)
      return { write: first, mark: `Record ${record.id} is stored before record ${overtaken.record.id}` };
    if (harm !== "duplicated" || !first || !second) return undefined;
    // If a new leader has dropped a copy, the second write may have been right.
    const copies = listStored(this.#state.cluster, this.#jobRecords).filter(({ sent }) => sent === record);
    if (copies.length !== 2 + more.length) return undefined;
    const { producerId, producerEpoch } = second.batch;
    const change =
      producerId !== first.batch.producerId ? "producer ID" : producerEpoch !== first.batch.producerEpoch && "epoch";
    return { write: second, mark: `Record ${record.id} is stored again${change ? `, with a new ${change}` : ""}` };
  }

  #describe(event: AdapterEvent): Omit<ApplicationStep, "after"> | undefined {
    switch (event.event) {
      case "confirmed":
      case "failed": {
        const outcome = event.event === "failed" ? "got an error" : "was confirmed";
        return { text: `Record ${event.id} ${outcome}`, isRoutine: true, recordId: event.id };
      }
      case "record":
      case "committed": {
        const partition = namePartition(event);
        const verb = event.event === "record" ? "gets" : "has committed";
        const offset = BigInt(event.offset);
        return { text: `The application ${verb} offset ${offset} of ${partition}`, isRoutine: true, offset, partition };
      }
      case "transaction":
        return { text: `Round ${event.round} ends ${event.committed ? "with" : "without"} a commit` };
      case "seeked":
        return { text: "The seek returns" };
      case "closed":
        return { text: "The application has closed the client" };
      case "returned": {
        const { calls = [] } = this.job;
        const call = calls[this.#returnedCount++] ?? calls.at(-1)!;
        const result = event.error === undefined ? `returns ${event.offset ?? ""}`.trim() : "fails";
        const text = `${describeCall(call)} ${result}`;
        // The job's last poll repeats until the check ends.
        return { text, isRoutine: call.call === "poll" && this.#returnedCount >= calls.length };
      }
      default:
        return undefined;
    }
  }
}

function describeCall(call: ConsumerCall): string {
  const place = "topic" in call ? ` ${namePartition(call)}` : "";
  return `The call ${call.call}${place}${call.call === "seek" ? ` to ${call.offset}` : ""}`;
}

function pin(text: string, mark?: string): TranscriptLine {
  return { api: "", text, mark, partition: undefined, time: 0, hasFault: false, isPinned: true };
}

/** Names the failure's records in a line, and pins the line if it concerns the failure. */
function explainLine(call: NodeCall, line: CallLine, focus: Focus, wrongWrite: WrongWrite | undefined): TranscriptLine {
  const isHere = (write: Write): boolean => write.call === call && write.partition.name === line.partition;
  const names = focus.records.filter(({ writes }) => writes.some(isHere)).map(({ record }) => `record ${record.id}`);
  const request = names.length > 0 ? `${line.request} (with ${names.join(" and ")})` : line.request;
  const hasOffset = line.partition === focus.partition && focus.offsets.some((offset) => coversOffset(line, offset));
  return {
    ...describeLine(call, { ...line, request }),
    isPinned: names.length > 0 || hasOffset || (focus.records.length > 0 && call.api === "InitProducerId"),
    mark: wrongWrite && isHere(wrongWrite.write) ? wrongWrite.mark : undefined,
  };
}

function coversOffset({ offsets = [], batches = [] }: CallLine, offset: bigint): boolean {
  return offsets.includes(offset) || batches.some((batch) => batch.baseOffset <= offset && offset <= batch.lastOffset);
}
