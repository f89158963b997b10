import { groupsOf } from "../../core/collections/index.ts";
import { errorCodes } from "../../core/messages/index.ts";
import { writeFrameCapture } from "../../live/record/index.ts";
import type { CallLine, NodeCall } from "../cluster/index.ts";

const MAX_CALLS = 3000;
const MAX_BYTES = 4 << 20;
const SHOWN_EXCHANGES = 8;
/** Before those, so many lines show the first faults. */
const SHOWN_FAULT_LINES = 8;
/** A diagram also shows so many pinned lines from the start, and as many from the end. */
const SHOWN_PINNED_LINES = 12;
/** A client repeats these on a timer, whether or not it is stuck. */
const PERIODIC_APIS = ["Metadata", "ApiVersions", "SaslAuthenticate"];
/** The APIs that write or read a partition's log. */
const LOG_APIS = ["Produce", "EndTxn", "Fetch"];

/** The same request with the same result, several times. */
export interface Repetition {
  api: string;
  partition: string | undefined;
  /** The name of the error, if the result is one. */
  error: string | undefined;
  count: number;
  /** From the first time to the last. */
  durationMs: number;
  /** Whether the results had records. No client has a reason to ask for those again. */
  hasRecords: boolean;
  /** Whether it fetches from the middle of a batch. */
  isInsideBatch: boolean;
}

/** An exchange about one partition, or a fault. */
export interface TranscriptLine extends TranscriptStep {
  api: string;
  partition: string | undefined;
  time: number;
  hasFault: boolean;
  /** Undefined for a fault. */
  source?: CallLine;
  /** Whether it is about something that the failure's reason names. */
  isPinned?: boolean;
}

/** A line that is shown. `…` stands for those that aren't. */
export interface TranscriptStep {
  text: string;
  /** What goes wrong in it. */
  mark?: string | undefined;
  /** The parts of the text, if it is about a request. */
  exchange?: ShownExchange | undefined;
  /** How often it happened in a row. */
  count?: number;
}

/** A request with either a fault or a result, or with neither if it is refused. */
export interface ShownExchange {
  /** `Fetch v12`. */
  message: string;
  nodeId: number;
  fault?: string;
  request?: string;
  response?: string;
  closesConnection?: boolean;
}

/** The exchanges of one check. */
export class Transcript {
  readonly calls: NodeCall[] = [];
  #size = 0;
  #hasFaults = false;

  /** Whether the client has sent far more than any check needs. */
  get isFull(): boolean {
    return this.calls.length >= MAX_CALLS || this.#size >= MAX_BYTES;
  }

  add(call: NodeCall): void {
    if (this.isFull) return;
    // The tree is much larger than the bytes.
    call.decoded = undefined;
    this.calls.push(call);
    this.#hasFaults ||= call.faults.length > 0;
    this.#size += call.requestBytes.length + call.inflatedBytes + (call.responseBytes?.length ?? 0);
  }

  /** Counts the connections on which a node has got requests since a time. */
  countConnections(nodeId: number, since: number): number {
    const calls = this.calls.filter((call) => call.nodeId === nodeId && call.requestedAt > since);
    return new Set(calls.map(({ connection }) => connection)).size;
  }

  /** Returns the exchanges since a time, without those that a client repeats on a timer. */
  listAttempts(since: number): TranscriptLine[] {
    return listLines(this.calls.filter(({ requestedAt }) => requestedAt > since)).filter((line) => !isPeriodic(line));
  }

  /** Returns the exchanges since a time, the most repeated first. */
  listRepetitions(since: number): Repetition[] {
    return groupsOf(this.listAttempts(since), ({ text }) => text)
      .map((same) => ({
        api: same[0].api,
        partition: same[0].partition,
        error: same[0].source?.errorCode ? same[0].source.result : undefined,
        count: same.length,
        durationMs: same.at(-1)!.time - same[0].time,
        hasRecords: same[0].source?.batches !== undefined,
        isInsideBatch: isInsideBatch(same[0]),
      }))
      .sort((a, b) => b.count - a.count);
  }

  /** Whether a call only distracts from the faults. With an older release, each connection begins with such an error. */
  isRoutine({ api, offeredVersions }: NodeCall): boolean {
    return this.#hasFaults && api === "ApiVersions" && offeredVersions !== undefined;
  }

  /** Returns the last exchanges that show a fault: the errors, and those of its rule's APIs and its partition. */
  showExchanges(ruleApis: readonly string[], partition: string | undefined): string[] {
    const all = listLines(this.calls.filter((call) => !this.isRoutine(call)));
    if (all.length === 0)
      return this.calls
        .slice(-SHOWN_EXCHANGES)
        .map(({ api, version, nodeId }) => `${api} v${version} to node ${nodeId}`);
    return shortenLines(all, ruleApis, partition).map(({ text, count }) => text + describeCount(count));
  }

  /** Writes all exchanges as pcapng. */
  writeCapture(): Uint8Array {
    return writeFrameCapture(
      this.calls.flatMap(({ connection, requestBytes, requestedAt, responseBytes, respondedAt, delivery }) => {
        const fromBroker = { ...connection, from: "broker", time: respondedAt } as const;
        return [
          { ...connection, from: "client", time: requestedAt, bytes: requestBytes } as const,
          ...(responseBytes ? [{ ...fromBroker, bytes: responseBytes }] : []),
          ...(delivery === "close" || delivery === "half" ? [{ ...fromBroker, bytes: undefined }] : []),
        ];
      }),
    );
  }
}

/** Keeps the first faults, the last lines that concern a rule and a partition, and those that are pinned or marked. */
export function shortenLines(
  all: readonly TranscriptLine[],
  ruleApis: readonly string[],
  partition: string | undefined,
): TranscriptStep[] {
  const apis = partition ? [...ruleApis, ...LOG_APIS] : ruleApis;
  const relevant = all.filter(
    (line) =>
      line.hasFault ||
      line.isPinned ||
      line.mark ||
      isError(line) ||
      (apis.includes(line.api) && (!partition || (line.partition ?? partition) === partition)),
  );
  const runs: (TranscriptLine & { count: number })[] = [];
  for (const line of apis.length > 0 && relevant.length > 0 ? relevant : all) {
    const last = runs.at(-1);
    if (last?.text === line.text && last.mark === line.mark) last.count++;
    else runs.push({ ...line, count: 1 });
  }
  const faults = runs.filter(({ hasFault }) => hasFault).slice(0, SHOWN_FAULT_LINES);
  const pinned = runs.filter(({ isPinned }) => isPinned);
  const shown = new Set([
    ...faults,
    ...pinned.slice(0, SHOWN_PINNED_LINES),
    ...pinned.slice(-SHOWN_PINNED_LINES),
    ...runs.filter(({ mark }) => mark),
    ...runs.slice(-SHOWN_EXCHANGES),
  ]);
  return runs.flatMap((run, i): TranscriptStep | [] => {
    if (shown.has(run)) return run;
    return shown.has(runs[i - 1]!) ? { text: "…" } : [];
  });
}

/** Returns the exchanges of some calls, one for each partition. */
export function listLines(calls: readonly NodeCall[]): TranscriptLine[] {
  return calls.flatMap((call) => [...listFaultLines(call), ...call.lines.map((line) => describeLine(call, line))]);
}

/** Returns a line for each fault that has hit a call. */
export function listFaultLines(call: NodeCall): TranscriptLine[] {
  return call.faults.map((fault) => makeLine(call, `: [${fault}]`, { fault }));
}

/** Puts one result of a call into words. */
export function describeLine(call: NodeCall, source: CallLine): TranscriptLine {
  const { partition, result, isLost, ending } = source;
  const request = [partition, source.request].filter(Boolean).join(" ");
  const response = isLost ? `${result} (never arrives)` : result;
  const parts = { request, response, closesConnection: ending === "close" };
  return { ...makeLine(call, `${request && `: ${request}`} → ${response}`, parts), partition, source };
}

/** Makes a line that names a call's message and node, followed by the details. */
export function makeLine(call: NodeCall, details = "", parts: Partial<ShownExchange> = {}): TranscriptLine {
  const { api, version, nodeId, faults, requestedAt } = call;
  const message = `${api} v${version}`;
  return {
    api,
    text: `${message} to node ${nodeId}${details}`,
    exchange: { message, nodeId, ...parts },
    partition: undefined,
    time: requestedAt,
    hasFault: faults.length > 0,
  };
}

/** Returns the words after a step that has happened several times. */
export function describeCount(count = 1): string {
  return count > 1 ? ` (${count} times)` : "";
}

function isInsideBatch({ source }: TranscriptLine): boolean {
  return source?.batches?.some(({ baseOffset }) => baseOffset < source.offsets![0]!) ?? false;
}

function isPeriodic({ api, source }: TranscriptLine): boolean {
  const hasSucceeded = source?.errorCode === 0 && !source.ending && !source.isLost;
  return PERIODIC_APIS.includes(api) || (api === "OffsetCommit" && hasSucceeded);
}

/** Whether a request has failed. MEMBER_ID_REQUIRED doesn't count, because every join begins with it. */
export function isError({ source }: TranscriptLine): boolean {
  if (!source || source.isLost) return false;
  return source.ending !== undefined || (source.errorCode !== 0 && source.errorCode !== errorCodes.MEMBER_ID_REQUIRED);
}
