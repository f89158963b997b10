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

/** A fetch that returned batches. */
export interface RecordFetch {
  offset: number;
  /** The offset after its last record, or 0. */
  dataEnd: number;
  exchange: Exchange;
  connection: OpenConnection;
  client: SeenClient;
}

/** Says when a client last heard of a rebalance of a group, and when it left. */
interface Memberships {
  findMember(
    client: SeenClient,
    group: string | undefined,
  ): { lastCalled: number; departures: Occurrences } | undefined;
}

/** Counts how often one client, or all members of a group, fetch the same records of a partition. */
export class Rewinds {
  latest: Rewind | undefined;
  /** The client that got batches last. */
  client: SeenClient | undefined;
  #offset = -1;
  #connection = 0;
  #time = 0;
  /** When reading began, or last went back. */
  #readingSince = 0;
  /** The offset of the rewind, or the one after the batches without a record that were passed from there. */
  #rewoundAt = -1;

  /** @param isExcused whether the caller knows that this fetch is no repeat */
  add(fetch: RecordFetch, group: string | undefined, groups: Memberships, isExcused = false): void {
    const { offset, dataEnd, exchange, client } = fetch;
    const goesBack = this.client !== undefined && offset <= this.#offset;
    if (goesBack) {
      const { fetches, seeks } = this.#rewindTo(offset, exchange);
      const isRepeat = !isExcused && !this.#followsRebalance(fetch, group, groups);
      if (isRepeat) fetches.add(exchange);
      if (isRepeat && exchange.connection.id === this.#connection) seeks.add(exchange);
    }
    this.#time = timeOf(exchange);
    if (goesBack || !this.client) this.#readingSince = this.#time;
    if (this.latest) this.latest.dataEnd = Math.max(this.latest.dataEnd, dataEnd);
    this.client = client;
    this.#offset = offset;
    this.#connection = exchange.connection.id;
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
    const since = offset === this.#offset ? this.#time : timeOf(exchange);
    this.latest = { offset, since, fetches: new Occurrences(), seeks: new Occurrences(), dataEnd: 0, next: undefined };
    this.#rewoundAt = offset;
    return this.latest;
  }

  /** At a rebalance that another member causes, members drop what they have fetched ahead, and fetch it again. */
  #followsRebalance({ client, connection }: RecordFetch, group: string | undefined, groups: Memberships): boolean {
    const member = groups.findMember(client, group);
    const predecessor = groups.findMember(this.client!, group);
    // A member can go on fetching after it was called.
    const wasCalled = Math.max(member?.lastCalled ?? 0, predecessor?.lastCalled ?? 0) > this.#readingSince;
    // Members can share a client ID. If one of them restarts, the others are called.
    const hasRestarted = Math.min(member?.departures.last ?? 0, connection.opened) > this.#time;
    return wasCalled && !hasRestarted;
  }
}
