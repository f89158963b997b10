import type { SeenClient } from "../connections/clients.ts";
import type { Gaps } from "../connections/gaps.ts";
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
  /** When it last got an assignment. */
  assignedAt = 0;
  /** How long its silences since its last fetch were. */
  silentSeconds = 0;
  /** A pause that has ended with a request. It waits for that exchange, which shows whether bytes were missing. */
  pause: { kind: "silent" | "not-fetching"; start: number; end: number } | undefined;
  readonly #gaps: Gaps;

  constructor(client: SeenClient, room: Room, gaps: Gaps) {
    this.#gaps = gaps;
    this.client = client;
    this.timeline = new Timeline(room);
  }

  /** Whether the capture has all that it sent and got between two times. */
  hasAll(from: number, to: number): boolean {
    return !this.isFiltered && !this.#gaps.has({ client: this.client, from, to });
  }
}
