import type { SeenClient } from "../connections/clients.ts";
import { addSpan, type Gaps, type Span, type Work } from "../connections/gaps.ts";
import type { Sample } from "../measures/sample.ts";
import { Lane, type Lanes } from "./lane.ts";
import { type Room, Timeline } from "./timeline.ts";
import type { WireSettings } from "./wire-settings.ts";

/** What one client did with its time. */
export class Activity {
  readonly client: SeenClient;
  /** The name and version of its library, in its own words. */
  software: string | undefined;
  readonly settings: WireSettings = {};
  readonly timeline: Timeline;
  readonly all: Lane = new Lane();
  writes: Lanes | undefined;
  reads: Lanes | undefined;
  /** JoinGroup and SyncGroup. */
  joins: Lanes | undefined;
  /** The rest, apart from those that run in the background, such as heartbeats. */
  others: Lanes | undefined;
  /** How old the first record of a response was, in ms. */
  ages: Sample | undefined;
  /** Whether it is a broker that copies partitions. */
  isFollower = false;
  /** Whether the capture is a copy that has only some of its exchanges. */
  isFiltered = false;
  /** The number of its last exchange, and of its last fetch. */
  lastExchange = 0;
  lastFetch = 0;
  /** When it sent its last fetch. */
  fetchedAt = 0;
  /** How long it has waited for its group without fetching, and the end of the last such wait. */
  rebalanceSeconds = 0;
  rebalancedUntil = 0;
  /** When it last got an assignment. */
  assignedAt = 0;
  /** How long its silences since its last fetch were. */
  silentSeconds = 0;
  /** A pause that has ended with a request. It waits for that exchange, which shows whether bytes were missing. */
  pause: { kind: "silent" | "not-fetching"; start: number; end: number } | undefined;
  readonly #gaps: Gaps;
  /** The times in which the ledger didn't have some of its exchanges yet, because they waited for a lost packet. */
  #delays: Span[] | undefined;

  constructor(client: SeenClient, room: Room, gaps: Gaps) {
    this.#gaps = gaps;
    this.client = client;
    this.timeline = new Timeline(room);
  }

  /** Whether the capture has all that it sent and got between two times. */
  hasAll(from: number, to: number): boolean {
    return !this.isFiltered && !this.#gaps.has({ client: this.client, from, to, withBlackouts: true });
  }

  /** For how long the capture may lack messages of some work between two times. */
  missingSeconds(from: number, to: number, work?: Work): number {
    return this.#gaps.secondsIn({ client: this.client, work, from, to, withBlackouts: true });
  }

  /** Takes an exchange that has ended at `from`, but was only read at `to`. */
  addDelay(from: number, to: number): void {
    this.#delays ??= [];
    addSpan(this.#delays, from, to);
  }

  /** Whether the ledger got all its exchanges between two times, and got them in order. That can turn out wrong later. */
  isFollowed(from: number, to: number): boolean {
    return this.hasAll(from, to) && !this.#delays?.some(([start, end]) => start <= to && end >= from);
  }
}
