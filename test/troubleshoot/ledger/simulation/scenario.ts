import { range } from "../batches.ts";
import { Cluster } from "./cluster.ts";
import { Consumer } from "./consumer.ts";
import type { Dice } from "./dice.ts";
import { Group } from "./group.ts";
import { Producer, type ProducerOptions } from "./producer.ts";
import { ShareGroup } from "./share-group.ts";

/** What happens to the cluster, once or twice, while its clients work. */
export const INCIDENTS = ["nothing", "failover", "crash", "unclean", "zombie", "recreation", "compaction"] as const;

/** A simulation that has run. */
export interface Scenario {
  cluster: Cluster;
  incident: (typeof INCIDENTS)[number];
}

interface Actor {
  busyUntil: number;
  act(): void;
}

const KINDS: ProducerOptions["kind"][] = ["acks=0", "acks=1", "acks=1", "acks=all", "idempotent", "transactional"];

/** Makes up a cluster and its clients, and lets them work. */
export function runScenario(dice: Dice, fillsLedger: boolean): Scenario {
  const incident = dice.pick(INCIDENTS);
  // A long run has one partition, so that it has more batches than the ledger keeps apart.
  const isLong = dice.chance(0.06);
  const cluster = new Cluster(dice, dice.between(incident === "zombie" ? 2 : 1, 3), dice.chance(0.5));
  for (const name of ["orders", "clicks"].slice(0, isLong ? 1 : dice.between(1, 2)))
    cluster.create(name, isLong ? 1 : dice.between(1, 3));
  const timeouts = dice.pick([0, 0, isLong ? 0.005 : 0.03]);
  const { readers, groups } = readersOf(cluster, timeouts);
  const producers = producersOf(cluster, timeouts, groups, incident === "crash" || incident === "zombie");
  const turns = isLong ? 2000 : 250;
  const incidents = range(dice.between(1, 2)).map(() => dice.between(0.2 * turns, 0.8 * turns));
  const floodAt = fillsLedger ? dice.between(0, 40) : -1;
  const { network } = cluster;
  for (let turn = 0; turn < turns; turn++) {
    network.now += dice.between(1, 40);
    if (turn === floodAt) cluster.flood();
    if (incidents.includes(turn)) cause(incident, cluster);
    if (dice.chance(0.1)) cluster.replicate(dice.pick(cluster.logs));
    const actor = dice.pick<Actor>(dice.chance(isLong ? 0.8 : 0.45) ? producers : readers);
    if (actor.busyUntil <= network.now) actor.act();
  }
  for (const broker of cluster.brokers) network.stop(broker);
  return { cluster, incident };
}

function cause(incident: Scenario["incident"], cluster: Cluster): void {
  const { dice } = cluster;
  const log = dice.pick(cluster.logs);
  if (incident === "failover") cluster.moveLeader(log);
  if (incident === "crash" || incident === "unclean") cluster.crash(log, incident === "unclean");
  if (incident === "zombie" && log.cuts.length === 0) cluster.isolate(log);
  if (incident === "recreation") cluster.recreate(log.topic, dice.chance(0.5));
  if (incident === "compaction") log.compact(() => dice.chance(0.5));
}

function producersOf(cluster: Cluster, timeouts: number, groups: readonly Group[], hasAcks1: boolean): Producer[] {
  const { dice } = cluster;
  const sharesId = dice.chance(0.2);
  return range(dice.between(1, 3)).map((i) => {
    return new Producer(cluster, {
      clientId: sharesId ? "writer" : `writer-${i}`,
      host: 20,
      kind: hasAcks1 && i === 0 ? "acks=1" : dice.pick(KINDS),
      id: i + 1,
      usesIds: cluster.hasIds && dice.chance(0.5),
      restamps: dice.chance(0.3),
      isRepetitive: dice.chance(0.15),
      timeouts,
      group: groups[i],
    });
  });
}

/** @returns in `groups` those that leave their commits to a producer */
function readersOf(cluster: Cluster, timeouts: number): { readers: Actor[]; groups: Group[] } {
  const { dice } = cluster;
  const consumerOf = (clientId: string, group: string | undefined, usesIds: boolean): Consumer =>
    new Consumer(cluster, {
      clientId,
      host: 40,
      group,
      usesIds,
      hasSessions: dice.chance(0.6),
      isReadCommitted: dice.chance(0.5),
      seeks: dice.pick([0, 0.1]),
      timeouts,
    });
  const [readers, groups]: [Actor[], Group[]] = [[], []];
  const sharing = dice.pick(["none", "none", "none", "none", "in-group", "all"]);
  for (const id of ["billing", "search"].slice(0, dice.between(1, 2))) {
    const usesIds = cluster.hasIds && dice.chance(0.7);
    const members = range(dice.between(1, 2)).map((i) =>
      consumerOf(sharing === "all" ? "rdkafka" : sharing === "in-group" ? id : `${id}-${i}`, id, usesIds),
    );
    const topic = dice.pick([...cluster.topics.keys()]);
    const protocol = cluster.hasIds && dice.chance(0.5) ? "consumer" : "classic";
    const commits = dice.chance(0.75);
    const group = new Group(cluster, { id, topic, protocol, members, commits, timeouts });
    if (!commits) groups.push(group);
    for (const actor of [group, ...members]) readers.push(actor);
  }
  if (dice.chance(0.4)) {
    const loner = consumerOf("loner", undefined, cluster.hasIds);
    loner.positions = new Map(cluster.logs.map(({ name }) => [name, 0]));
    readers.push(loner);
  }
  if (cluster.hasIds && dice.chance(0.3)) readers.push(new ShareGroup(cluster));
  return { readers, groups };
}
