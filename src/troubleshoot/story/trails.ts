import { groupsByKey, groupsOf } from "../../core/collections/index.ts";
import { joinRetries, type Partition } from "../ledger/index.ts";
import type { LogPlace, Send, Twins } from "./sightings.ts";

/** The sightings of one record. */
export interface Trail {
  partition: Partition;
  /** The tries to write it, the first one first. */
  sends: Send[];
  places: LogPlace[];
}

/**
 * Tells records with the same content apart, and gives each its tries and its fetches.
 * @param named for partitions whose topic only has an ID, the partition with the name that fits
 */
export function trailsOf({ sends, places }: Twins, named: ReadonlyMap<Partition, Partition>): Trail[] {
  const trails = joinSends(sends);
  const atOffset = groupsByKey(triesOf(trails), ({ send }) => send.offset);
  const unplaced = groupsByKey(atOffset.get(undefined) ?? [], ({ send }) => send.timestamp);
  const written = [...new Set(trails.map(({ partition }) => named.get(partition) ?? partition))];
  const rest: Trail[] = [];
  for (const place of places.values()) {
    const topic = topicOf(named.get(place.partition) ?? place.partition, written);
    const fits = ({ send: { batch } }: Try): boolean =>
      batch.partition.index === place.partition.index &&
      (named.get(batch.partition) ?? batch.partition).topic === topic &&
      batch.sentAt <= place.seenAt;
    const own =
      atOffset.get(place.offset)?.findLast(fits) ??
      take(unplaced, place.isAppendTime ? unplaced.keys().next().value : place.timestamp, fits);
    if (own) own.trail.places.push(place);
    else rest.push({ partition: place.partition, sends: [], places: [place] });
  }
  return trails.concat(rest);
}

/** A story is about one partition and one transaction. */
function joinSends(sends: readonly Send[]): Trail[] {
  const inOrder = sends.toSorted((a, b) => a.batch.sentAt - b.batch.sentAt);
  return groupsOf(inOrder, ({ batch }) => batch.partition.name)
    .flatMap((own) => groupsOf(own, ({ batch }) => batch.transaction))
    .flatMap((own) => joinRetries(own))
    .map(({ tries }) => ({ partition: tries[0].batch.partition, sends: tries, places: [] }));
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
  const likely = list.findIndex((one) => one.send.batch.fate !== "not-stored" && fits(one));
  const at = likely < 0 ? list.findIndex(fits) : likely;
  const [found] = at < 0 ? [] : list.splice(at, 1);
  if (list.length === 0) lists.delete(key!);
  return found;
}

/**
 * Returns the topic under which a fetched record was written. Producers and consumers can differ in whether they have the
 * name or the ID of a topic. If the same record went to several topics, it's unknown which one is meant.
 */
function topicOf(fetched: Partition, written: readonly Partition[]): string {
  const candidates = written.filter(({ index }) => index === fetched.index);
  if (candidates.some(({ topic }) => topic === fetched.topic)) return fetched.topic;
  const others = new Set(candidates.flatMap(({ topic, hasName }) => (hasName === fetched.hasName ? [] : topic)));
  return others.size === 1 ? [...others][0]! : fetched.topic;
}
