import { groupsByKey } from "../../core/collections/index.ts";
import {
  type Assignment,
  type Call,
  type ClientFailure,
  cached,
  flowsOf,
  type Ledger,
  type Partition,
  type PartitionFlow,
  type PartitionReading,
  type SeenClient,
} from "../ledger/index.ts";
import type { RecordPlace } from "./finding.ts";

/** Points to a record, so that a finding leads there in one step. */
export function recordAt({ topic, index }: Pick<Partition, "topic" | "index">, offset: number): RecordPlace {
  return { topic, partition: index, offset };
}

/** Returns a function that finds the items of a ledger that have a key. */
export function lookup<Item, Key>(
  itemsOf: (ledger: Ledger) => Iterable<Item>,
  keyOf: (item: Item) => Key,
): (key: Key, ledger: Ledger) => readonly Item[] {
  const indexOf = cached((ledger) => groupsByKey(itemsOf(ledger), keyOf));
  return (key, ledger) => indexOf(ledger).get(key) ?? [];
}

/** The flows, if all of the capture was read. */
export const wholeFlows: (ledger: Ledger) => PartitionFlow[] = cached(flowsOf);

/** The partitions of a topic. */
export const partitionsOfTopic: (topic: string, ledger: Ledger) => readonly Partition[] = lookup(
  ({ partitions }) => partitions.all,
  ({ topic }) => topic,
);

/** The readings of a topic, by all groups and clients. */
export const readingsOfTopic: (topic: string, ledger: Ledger) => readonly PartitionReading[] = lookup(
  ({ readings }) => readings,
  ({ named }) => named.topic,
);

/** The readings of a group. */
export const readingsOfGroup: (group: string | undefined, ledger: Ledger) => readonly PartitionReading[] = lookup(
  ({ readings }) => readings,
  ({ group }) => group,
);

/** The calls of a client, to all brokers. */
export const callsOfClient: (client: SeenClient, ledger: Ledger) => readonly Call[] = lookup(
  ({ calls }) => calls.all.values(),
  ({ client }) => client,
);

/** The errors that a client got. */
export const failuresOfClient: (client: SeenClient, ledger: Ledger) => readonly ClientFailure[] = lookup(
  ({ failures }) => failures.all.values(),
  ({ client }) => client,
);

const assignmentsByMember = lookup(
  ({ assignments }) => assignments.all,
  ({ client, group }) => `${client.key} ${group}`,
);

/** The assignments of a client in a group. */
export function assignmentsOfMember(client: SeenClient, group: string, ledger: Ledger): readonly Assignment[] {
  return assignmentsByMember(`${client.key} ${group}`, ledger);
}

/** Whether the broker may have stored a batch that got this error. */
export function mayBeStored({ code, client }: ClientFailure, { producers }: Ledger): boolean {
  return producers.all.get(client.key)?.unsureErrors.has(code) ?? false;
}
