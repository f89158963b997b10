import type { Exchange } from "../../../traffic/dissect/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import type { OpenConnection } from "../connections/connections.ts";
import { Occurrences, timeOf } from "../measures/occurrences.ts";
import type { NextRecord } from "./fetched-records.ts";

/** An offset that consumers have gone back to, although they already had its records. */
export interface Rewind {
  offset: number;
  /** Since when they have been there. */
  since: number;
  /** The repeated fetches, without those after a rebalance that another member caused. */
  fetches: Occurrences;
  /** Those of them that came on the connection of the fetch before. */
  seeks: Occurrences;
  /** The offset after the last record that they have got since. */
  dataEnd: number;
  /** What they get from there, and the version of that Fetch. Undefined if they go on to the end without a record. */
  next: (NextRecord & { apiVersion: number }) | undefined;
}

/** Counts how often a group fetches the same records of a partition, whichever member does it. */
export class Rewinds {
  /** Undefined for a client without a known group, which counts by itself. */
  group: string | undefined;
  latest: Rewind | undefined;
  /** Who got batches last, and when. */
  client: SeenClient | undefined;
  lastTime = 0;
  #offset = -1;
  #connection = 0;
  /** When the group began to read, or last went back. */
  #readingSince = 0;
  /** The offset of the rewind, or the one after the batches without a record that were passed from there. */
  #rewoundAt = -1;

  /** Takes a fetch that returned batches. */
  add(offset: number, dataEnd: number, exchange: Exchange, client: SeenClient, connection: OpenConnection): void {
    if (offset <= this.#offset) {
      const { fetches, seeks } = this.#rewindTo(offset, exchange);
      const isRepeat = !this.#followsRebalance(client, connection);
      if (isRepeat) fetches.add(exchange);
      if (isRepeat && exchange.connection.id === this.#connection) seeks.add(exchange);
    }
    if (offset <= this.#offset || !this.client) this.#readingSince = timeOf(exchange);
    if (this.latest) this.latest.dataEnd = Math.max(this.latest.dataEnd, dataEnd);
    this.client = client;
    this.#offset = offset;
    this.#connection = exchange.connection.id;
    this.lastTime = timeOf(exchange);
  }

  /** Takes the offset of a fetch. Returns whether its response shows what comes next after the rewind. */
  follow(offset: number): boolean {
    const next = this.latest?.next;
    if (next?.kind === "none" && offset === next.end && offset > this.#rewoundAt) {
      this.#rewoundAt = offset;
      this.latest!.next = undefined;
    }
    return offset === this.#rewoundAt;
  }

  #rewindTo(offset: number, exchange: Exchange): Rewind {
    if (this.latest?.offset === offset) return this.latest;
    const since = offset === this.#offset ? this.lastTime : timeOf(exchange);
    this.latest = { offset, since, fetches: new Occurrences(), seeks: new Occurrences(), dataEnd: 0, next: undefined };
    this.#rewoundAt = offset;
    return this.latest;
  }

  /** At a rebalance that another member causes, members drop what they have fetched ahead, and fetch it again. */
  #followsRebalance(client: SeenClient, connection: OpenConnection): boolean {
    // A member can go on fetching after it was called.
    const wasCalled = Math.max(client.lastCalledToRebalance, this.client!.lastCalledToRebalance) > this.#readingSince;
    // Members can share a client ID. If one of them restarts, the others are called.
    const hasRestarted = client.lastDeparture > this.lastTime && connection.opened > this.lastTime;
    return wasCalled && !hasRestarted;
  }
}
