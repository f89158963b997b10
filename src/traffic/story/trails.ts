import { groupsByKey } from "../../core/collections/index.ts";
import type { Delivery, Ledger, Partition } from "../ledger/index.ts";
import type { LogPlace, Send, SentBatch, Twins } from "./sightings.ts";

/** The sightings of one record. */
export interface Trail {
  partition: Partition;
  /** The tries to write it, the first one first. */
  sends: Send[];
  places: LogPlace[];
}

/** A try is compared with this many earlier ones at most. */
const MAX_OPEN = 2000;

/** Tells records with the same content apart, and joins the tries and the fetches of each. */
export class TrailJoiner {
  /** The batches that weren't simply stored, by their client and partition. */
  readonly #troubled: Map<string, Delivery[]>;

  constructor(ledger: Ledger) {
    this.#troubled = groupsByKey(ledger.producers.deliveries.troubled, ({ attempts }) => laneOf(attempts[0]));
  }

  trailsOf({ sends, places }: Twins): Trail[] {
    const trails = this.#joinTries(sends.toSorted((a, b) => a.batch.sentAt - b.batch.sentAt));
    const atOffset = groupsByKey(triesOf(trails), ({ send }) => send.offset);
    const unplaced = groupsByKey(atOffset.get(undefined) ?? [], ({ send }) => send.timestamp);
    const rest: Trail[] = [];
    for (const place of places.values()) {
      const fits = ({ send: { batch } }: Try): boolean =>
        mayBeSame(batch.partition, place.partition) && batch.sentAt <= place.seenAt;
      const own =
        atOffset.get(place.offset)?.findLast(fits) ??
        take(unplaced, place.isAppendTime ? unplaced.keys().next().value : place.timestamp, fits);
      if (own) own.trail.places.push(place);
      else rest.push({ partition: place.partition, sends: [], places: [place] });
    }
    return trails.concat(rest);
  }

  #joinTries(sends: readonly Send[]): Trail[] {
    const trails: Trail[] = [];
    /** The broker knows a record by its sequence number. A capture of both sides of a proxy has it twice at one offset. */
    const byIdentity = new Map<string, Trail>();
    /** Those whose last try may be repeated. */
    const open: Trail[] = [];
    for (const send of sends) {
      const identities = identitiesOf(send);
      const known =
        identities.map((identity) => byIdentity.get(identity)).find(Boolean) ??
        open.find((trail) => this.#isRetry(trail.sends.at(-1)!, send));
      const trail = known ?? { partition: send.batch.partition, sends: [], places: [] };
      if (!known) trails.push(trail);
      else if (open.includes(known)) open.splice(open.indexOf(known), 1);
      trail.sends.push(send);
      for (const identity of identities) byIdentity.set(identity, trail);
      if ((isInDoubt(send.batch) || this.#deliveryOf(send.batch)) && open.push(trail) > MAX_OPEN) open.shift();
    }
    return trails;
  }

  #isRetry(earlier: Send, later: Send): boolean {
    const [one, other] = [earlier.batch, later.batch];
    if (one === other || one.client !== other.client || one.partition.name !== other.partition.name) return false;
    const isAfterFailure = isInDoubt(one) && (other.sentAt >= one.endedAt || other.connection !== one.connection);
    if (isAfterFailure && earlier.timestamp === later.timestamp) return true;
    // Some clients give a retry new timestamps. The ledger knows those retries, but only keeps the first ones and the last.
    const { attempts } = this.#deliveryOf(other) ?? {};
    if (attempts?.some(({ exchange }) => exchange === one.exchange)) return true;
    const isInside = ({ attempts }: Delivery): boolean =>
      attempts[0].time <= one.sentAt &&
      other.sentAt <= attempts.at(-1)!.time &&
      attempts[0].batch.count === one.head?.count;
    return (
      isAfterFailure && earlier.index === later.index && (this.#troubled.get(laneOf(one))?.some(isInside) ?? false)
    );
  }

  #deliveryOf(batch: SentBatch): Delivery | undefined {
    if (this.#troubled.size === 0) return undefined;
    const isOwn = ({ attempts }: Delivery): boolean => attempts.some(({ exchange }) => exchange === batch.exchange);
    return this.#troubled.get(laneOf(batch))?.find(isOwn);
  }
}

interface Try {
  trail: Trail;
  send: Send;
}

function triesOf(trails: readonly Trail[]): Try[] {
  return trails.flatMap((trail) => trail.sends.map((send) => ({ trail, send })));
}

/** Removes the first try of a list that fits, and returns it. One that wasn't rejected is more likely. */
function take(lists: Map<number, Try[]>, key: number | undefined, fits: (one: Try) => boolean): Try | undefined {
  const list = lists.get(key!) ?? [];
  const likely = list.findIndex((one) => one.send.batch.result !== "rejected" && fits(one));
  const at = likely < 0 ? list.findIndex(fits) : likely;
  const [found] = at < 0 ? [] : list.splice(at, 1);
  if (list.length === 0) lists.delete(key!);
  return found;
}

function identitiesOf({ batch: { head, partition }, index, offset, timestamp }: Send): string[] {
  const identities = offset === undefined ? [] : [`${partition.name} at ${offset} ${timestamp}`];
  if (head && head.producerId >= 0)
    identities.push(`${partition.name} from ${head.producerId} ${head.producerEpoch} ${head.baseSequence + index}`);
  return identities;
}

function isInDoubt({ result, isUnheard, acks }: SentBatch): boolean {
  return acks !== 0 && (result !== "stored" || isUnheard);
}

function laneOf({ client, partition }: Pick<SentBatch, "client" | "partition">): string {
  return `${partition.name} ${client.key}`;
}

/** Producers and consumers can differ in whether they have the name or the ID of a topic. */
function mayBeSame(one: Partition, other: Partition): boolean {
  return one.index === other.index && (one.topic === other.topic || one.hasName !== other.hasName);
}
