import { BoundedMap, highest } from "../../../core/collections/index.ts";
import type { SeenClient } from "./clients.ts";

/** What a connection is used for. Most clients keep the traffic with their group's coordinator apart from their fetches. */
export type Work = "writes" | "reads" | "group";

/** The messages that a rule depends on. Each key that is left out means all. */
export interface GapScope {
  client?: SeenClient | undefined;
  /** An address. */
  broker?: string | undefined;
  work?: Work | undefined;
  from?: number;
  to?: number;
  /**
   * Whether to add the times in which the capture itself has stopped: it has no request, and lacks packets.
   * A connection that ends in such a time has no gap, because TCP only shows missing bytes with a later packet.
   */
  withBlackouts?: boolean;
}

/** A time in which a connection may have had messages that the capture lacks, or that can't be read. */
export interface MessageGap {
  host: string;
  /** Undefined if no request of the connection could be read. It can then be any client on the host. */
  client: SeenClient | undefined;
  broker: string;
  /** The APIs that the messages can have. If none of them shows what the connection is for, it can be any work. */
  apis: readonly (string | null)[];
  from: number;
  to: number;
}

/** Two times, in seconds since 1970. */
export type Span = [from: number, to: number];

/** A time without any request. */
interface Quiet {
  from: number;
  to: number;
  /** Whether a known client went on after it with a connection whose start is missing. */
  hidesStart: boolean;
}

const WORKS: readonly Work[] = ["writes", "reads", "group"];
const MAX_SCOPES = 20_000;
/** More spans of one scope are joined, so that they cover more time than they should. */
const MAX_SPANS = 32;
const MIN_QUIET_SECONDS = 5;
/** A client that is at work uses its connections within this time. */
const RESUME_SECONDS = 6;
/** A broker may respond this long after its time to wait is over. */
const RESPONSE_SECONDS = 1;
/** A quiet time is a blackout if gaps cover this share of it. */
const COVERED = 0.9;

/** Where and when the capture lacks messages, as far as TCP shows. A rule asks only for those that it depends on. */
export class Gaps {
  /** The time up to which messages may be missing. Undefined if there is no gap. */
  last: number | undefined;
  readonly #spans = new BoundedMap<string, Span[]>(MAX_SCOPES);
  /** The longest ones, in order. */
  readonly #quiet: Quiet[] = [];
  #lastRequest = 0;

  /** @param now the latest time so far. The broker may have handled a request without a response until then. */
  add({ host, client, broker, apis, from, to }: MessageGap, now: number): void {
    this.last = now;
    const works = new Set(apis.flatMap((api) => workOf(api) ?? []));
    for (const who of [client?.key ?? host, ""])
      for (const where of [broker, ""])
        for (const work of [...(works.size > 0 ? works : WORKS), ""])
          addSpan(
            this.#spans.at(`${where} ${work} ${who}`, () => []),
            from,
            to,
          );
  }

  /** @param lacksStart whether a known client sends it on a new connection whose start is missing */
  addRequest(time: number, lacksStart: boolean): void {
    const quiet = this.#quiet;
    if (this.#lastRequest > 0 && time - this.#lastRequest >= MIN_QUIET_SECONDS) {
      const shortest = highest(quiet, ({ from, to }) => from - to);
      if (quiet.length === MAX_SPANS) quiet.splice(quiet.indexOf(shortest!), 1);
      quiet.push({ from: this.#lastRequest, to: time, hidesStart: false });
    }
    this.#lastRequest = Math.max(this.#lastRequest, time);
    const last = lacksStart ? quiet.at(-1) : undefined;
    if (last && time >= last.to && time - last.to <= RESUME_SECONDS) last.hidesStart = true;
  }

  /** Whether a blackout can hide the response to a request, and then the end of its connection. */
  mayHideResponse(sentAt: number, allowedSeconds: number): boolean {
    return this.#findBlackouts(sentAt, sentAt + allowedSeconds + RESPONSE_SECONDS).length > 0;
  }

  /** Whether a message of the scope may be missing. */
  has(scope: GapScope = {}): boolean {
    return this.#spansIn(scope).length > 0;
  }

  /** When the last gap of the scope ends. */
  lastIn(scope: GapScope): number | undefined {
    return highest(this.#spansIn(scope), ([, to]) => to)?.[1];
  }

  /**
   * How long the gaps of the scope last. A rule that says "it never did that" takes this off the time that it has watched:
   * what a client does again and again shows in the rest.
   */
  secondsIn(scope: GapScope): number {
    let [seconds, until] = [0, Number.NEGATIVE_INFINITY];
    for (const [from, to] of this.#spansIn(scope).sort(([a], [b]) => a - b)) {
      seconds += Math.max(to - Math.max(from, until), 0);
      until = Math.max(until, to);
    }
    return seconds;
  }

  #findBlackouts(start: number, end: number): Span[] {
    return this.#quiet
      .filter(({ from, to }) => from < end && to > start)
      .filter(({ from, to, hidesStart }) => hidesStart || this.secondsIn({ from, to }) >= COVERED * (to - from))
      .map(({ from, to }) => [from, to]);
  }

  #spansIn({ client, broker = "", work, from = 0, to = Number.POSITIVE_INFINITY, withBlackouts }: GapScope): Span[] {
    const blackouts = withBlackouts ? this.#findBlackouts(from, to) : [];
    if (this.last === undefined && blackouts.length === 0) return [];
    const spans: Span[] = this.#spans.isFull
      ? [[0, this.last!]]
      : (client ? [client.key, client.host] : [""]).flatMap(
          (who) => this.#spans.get(`${broker} ${work ?? ""} ${who}`) ?? [],
        );
    return [...spans, ...blackouts]
      .filter(([start, end]) => start <= to && end >= from)
      .map(([start, end]) => [Math.max(start, from), Math.min(end, to)]);
  }
}

function workOf(api: string | null): Work | undefined {
  if (api === null) return undefined;
  if (/^(?:Produce|EndTxn|Add(?:Partitions|Offsets)ToTxn)$/.test(api)) return "writes";
  if (/^(?:Fetch|ShareFetch|ShareAcknowledge)$/.test(api)) return "reads";
  return /(?:Heartbeat|(?:Join|Sync|Leave)Group|OffsetCommit|OffsetFetch)$/.test(api) ? "group" : undefined;
}

/** Keeps the spans in order and apart. If there are too many, it joins the two closest ones. */
export function addSpan(spans: Span[], from: number, to: number): void {
  let at = spans.length;
  while (at > 0 && spans[at - 1]![0] > to) at--;
  const span: Span = [from, to];
  while (at > 0 && spans[at - 1]![1] >= from) {
    const [start, end] = spans.splice(--at, 1)[0]!;
    span[0] = Math.min(span[0], start);
    span[1] = Math.max(span[1], end);
  }
  spans.splice(at, 0, span);
  if (spans.length <= MAX_SPANS) return;
  const distanceAfter = (i: number): number => spans[i + 1]![0] - spans[i]![1];
  let closest = 0;
  for (let i = 1; i + 1 < spans.length; i++) if (distanceAfter(i) < distanceAfter(closest)) closest = i;
  spans.splice(closest, 2, [spans[closest]![0], spans[closest + 1]![1]]);
}
