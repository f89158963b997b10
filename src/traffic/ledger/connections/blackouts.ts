import { highest } from "../../../core/collections/index.ts";
import type { Gaps } from "./gaps.ts";

interface Quiet {
  from: number;
  to: number;
  /** Whether a known client went on after it with a connection whose start is missing. */
  hidesStart: boolean;
}

const MIN_SECONDS = 5;
/** A client that is at work uses its connections within this time. */
const RESUME_SECONDS = 6;
/** A broker may respond this long after its time to wait is over. */
const RESPONSE_SECONDS = 1;
/** A gap must cover this share of a quiet time. */
const COVERED = 0.9;
const MAX_QUIET = 32;

/**
 * The times in which the capture itself has stopped: it has no request of any client, and lacks packets. A connection that
 * ends in such a time has no gap, because TCP only shows missing bytes with a later packet.
 */
export class Blackouts {
  readonly #gaps: Gaps;
  /** The longest ones, in order. */
  readonly #quiet: Quiet[] = [];
  #lastRequest = 0;

  constructor(gaps: Gaps) {
    this.#gaps = gaps;
  }

  /** @param lacksStart whether a known client sends it on a new connection whose start is missing */
  addRequest(time: number, lacksStart: boolean): void {
    const from = this.#lastRequest;
    this.#lastRequest = Math.max(from, time);
    if (from > 0 && time - from >= MIN_SECONDS) this.#addQuiet(from, time);
    const last = lacksStart ? this.#quiet.at(-1) : undefined;
    if (last && time >= last.to && time - last.to <= RESUME_SECONDS) last.hidesStart = true;
  }

  /** Returns the parts of the blackouts that are between two times. */
  between(from: number, to: number): { from: number; to: number }[] {
    return this.#quiet
      .filter((quiet) => quiet.from < to && quiet.to > from && this.#lacksPackets(quiet))
      .map((quiet) => ({ from: Math.max(quiet.from, from), to: Math.min(quiet.to, to) }));
  }

  /** Whether a blackout can hide the response to a request, and then the end of its connection. */
  mayHideResponse(sentAt: number, allowedSeconds: number): boolean {
    return this.between(sentAt, sentAt + allowedSeconds + RESPONSE_SECONDS).length > 0;
  }

  #lacksPackets({ from, to, hidesStart }: Quiet): boolean {
    return hidesStart || this.#gaps.secondsIn({ from, to }) >= COVERED * (to - from);
  }

  #addQuiet(from: number, to: number): void {
    if (this.#quiet.length === MAX_QUIET) {
      const shortest = highest(this.#quiet, (quiet) => quiet.from - quiet.to)!;
      this.#quiet.splice(this.#quiet.indexOf(shortest), 1);
    }
    this.#quiet.push({ from, to, hidesStart: false });
  }
}
