import { amountOf, capital, named } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import { cached, type Ledger, type ReplicaState } from "../../../ledger/index.ts";
import type { Cause, Check, Description } from "../../check.ts";
import { NO_PICTURE } from "../../picture.ts";
import { theBrokers, toolTarget } from "./common.ts";
import { describeBlockedGroups, GROUP_SYMPTOMS, locateGroups, OFFSETS_TOPIC } from "./offsets-topic.ts";

const MAX_COMMANDS = 5;

/** A partition that lacks a leader or a replica in the latest Metadata. */
export interface TroubledPartition extends ReplicaState {
  topic: string;
  name: string;
  /** The replicas that aren't in sync, apart from observers and those that a reassignment is adding. */
  missing: number[];
  /** The brokers that Metadata names as the leader or as in sync, but doesn't list. Such a leader counts as none. */
  unlisted: number[];
}

/** The troubled partitions of the topics that the diagnosis is about, and those that store its groups. */
export const troubledIn: (ledger: Ledger) => readonly TroubledPartition[] = cached((ledger) => {
  const { cluster, probe } = ledger;
  const topics = new Set(probe.topics);
  return [...cluster.troubled].flatMap(([name, states]) => {
    const state = states.at(-1)!;
    const topic = name.slice(0, name.lastIndexOf("-"));
    if (!topics.has(topic) && !locateGroups(ledger).has(name)) return [];
    const { replicas, inSync, offline } = state;
    const adding = probe.health.adding?.get(name) ?? [];
    // A leader is always in sync. So an empty list means that the service doesn't tell.
    const hasEnough = inSync.length === 0 || inSync.length >= (probe.health.syncReplicas.get(topic) ?? replicas.length);
    const isMissing = (id: number): boolean => offline.includes(id) || (!hasEnough && !inSync.includes(id));
    const missing = replicas.filter((id) => isMissing(id) && !adding.includes(id));
    const unlisted = state.leader < 0 ? [] : offline.filter((id) => id === state.leader || inSync.includes(id));
    const leader = offline.includes(state.leader) ? -1 : state.leader;
    return leader < 0 || missing.length > 0 ? { ...state, leader, topic, name, missing, unlisted } : [];
  });
});

/** Replicas aren't in sync. */
export const underReplicated: Check<TroubledPartition> = {
  id: "isr-shrinks",
  find: troubledIn,
  keyOf: () => undefined,
  describe(partitions, ledger) {
    const { adding, minInSync } = ledger.probe.health;
    // While a reassignment adds replicas, the old ones stay in sync.
    const mayBeMoving = !adding && partitions.every(({ offline, inSync }) => offline.length === 0 && inSync.length > 1);
    return {
      ...sharedParts(partitions, ledger),
      isNote: mayBeMoving,
      summary: `${countText(partitions)} under-replicated`,
      details: [
        exampleText(partitions),
        missingText(partitions, ledger),
        mayBeMoving && "A reassignment looks the same. The cluster didn't list its reassignments to this user.",
        partitions.every(({ topic, unlisted }) => minInSync.has(topic) && unlisted.length === 0) &&
          "Writes still work, but fewer brokers have each record.",
      ],
    };
  },
};

/** Partitions have no leader. */
export const leaderless: Cause<TroubledPartition> = {
  id: "offline-partition",
  fits: ({ leader }) => leader < 0,
  keyOf: () => undefined,
  describe: (partitions, ledger) => ({
    ...describeOutage(partitions, ledger),
    summary: `${capital(
      named(
        "partition",
        partitions.map(({ name }) => name),
      ),
    )} ${partitions.length === 1 ? "has" : "have"} no leader`,
    details: [
      exampleText(partitions),
      missingText(partitions, ledger),
      "Clients can't write to or read from a partition without a leader.",
      describeBlockedGroups(listStoredGroups(partitions, ledger)),
    ],
  }),
};

/** Partitions reject writes with acks=all. */
export const belowMinimum: Cause<TroubledPartition> = {
  id: "not-enough-replicas",
  fits({ topic, inSync, replicas }, { probe: { health } }) {
    if (inSync.length === 0) return false;
    const minimum = health.minInSync.get(topic) ?? 0;
    return inSync.length < (health.capsMinInSync ? Math.min(minimum, replicas.length) : minimum);
  },
  keyOf: () => undefined,
  describe: (partitions, ledger) => ({
    ...describeOutage(partitions, ledger),
    summary: `${countText(partitions)} below min.insync.replicas`,
    details: [
      exampleText(partitions),
      `The topic has min.insync.replicas=${ledger.probe.health.minInSync.get(partitions[0].topic)}, so the partition rejects writes with acks=all.`,
      missingText(partitions, ledger),
      describeBlockedGroups(listStoredGroups(partitions, ledger)),
    ],
  }),
};

/** Before Kafka 3.7, a topic with fewer replicas than `min.insync.replicas` never takes a write with acks=all. */
export const tooFewReplicas: Check<string> = {
  id: "not-enough-replicas",
  find(ledger) {
    const { topics, health, replicaCounts } = ledger.probe;
    if (health.capsMinInSync) return [];
    const hasOffsetsTopic = locateGroups(ledger).size > 0 || topics.includes(OFFSETS_TOPIC);
    return [...new Set(hasOffsetsTopic ? [OFFSETS_TOPIC, ...topics] : topics)].filter((topic) => {
      // Event Hubs lists no replicas.
      const count = replicaCounts.get(topic) ?? 0;
      return count > 0 && count < (health.minInSync.get(topic) ?? 0);
    });
  },
  keyOf: () => undefined,
  describe(topics, ledger) {
    const [topic] = topics;
    const { health, replicaCounts } = ledger.probe;
    const count = replicaCounts.get(topic)!;
    const groupIds = topic === OFFSETS_TOPIC ? ledger.probe.chosenGroups.map(({ id }) => id) : [];
    return {
      subjects: topics,
      affects: groupIds,
      leadsTo: GROUP_SYMPTOMS,
      summary: `${capital(named("topic", topics))} can't take writes with acks=all`,
      details: [
        `${capital(named("topic", topic))} has ${amountOf(count, "replica")}, and min.insync.replicas=${health.minInSync.get(topic)}.`,
        describeBlockedGroups(groupIds),
      ],
      fix: "Add replicas, or lower min.insync.replicas of each topic. With a lower value, fewer brokers must fail to lose an acknowledged record.",
      commands: topics.slice(0, MAX_COMMANDS).map((name) =>
        command("setTopicSetting", {
          ...toolTarget(ledger),
          topic: name,
          setting: "min.insync.replicas",
          value: String(replicaCounts.get(name)),
        }),
      ),
      evidence: [],
      picture: NO_PICTURE,
    };
  },
};

/** Partitions that take no writes also stop the groups that they store. */
function describeOutage(
  partitions: readonly TroubledPartition[],
  ledger: Ledger,
): Omit<Description, "summary" | "details"> {
  const parts = sharedParts(partitions, ledger);
  const unreplicated = partitions.flatMap(({ topic, replicas }) => (replicas.length === 1 ? topic : []));
  const prevention =
    unreplicated.length > 0 ? ` To prevent this, give ${named("topic", unreplicated)} more replicas.` : "";
  return {
    ...parts,
    affects: [...parts.affects!, ...listStoredGroups(partitions, ledger)],
    leadsTo: GROUP_SYMPTOMS,
    fix: parts.fix + prevention,
  };
}

function listStoredGroups(partitions: readonly TroubledPartition[], ledger: Ledger): string[] {
  return partitions.flatMap(({ name }) => locateGroups(ledger).get(name) ?? []).map(({ id }) => id);
}

function sharedParts(
  partitions: readonly TroubledPartition[],
  ledger: Ledger,
): Omit<Description, "summary" | "details"> {
  const { down, running } = missingBrokersOf(partitions);
  const start = ledger.probe.lacksListener ? "Give the same listeners to" : "Start";
  const steps = [
    down.length > 0 && `${start} ${theBrokers(down)}.`,
    running.length > 0 && `Check the log, the disks and the network of ${theBrokers(running)}.`,
  ];
  return {
    subjects: partitions.map(({ topic }) => topic),
    affects: running.map((id) => `broker ${id}`),
    fix: steps.filter(Boolean).join(" "),
    commands: [command("describeTopic", { ...toolTarget(ledger), topic: partitions[0]!.topic })],
    evidence: [partitions[0]!.exchange],
    fields: ["isrNodes", "leaderId"],
    picture: NO_PICTURE,
  };
}

/** Without a leader, the list of in-sync replicas only says who had all records last. */
function missingBrokersOf(partitions: readonly TroubledPartition[]): Record<"down" | "running", number[]> {
  const down = new Set(partitions.flatMap(({ offline }) => offline));
  const missing = partitions.flatMap((one) => (one.leader < 0 ? one.replicas : one.missing));
  return { down: [...down], running: [...new Set(missing)].filter((id) => !down.has(id)) };
}

function countText({ length }: readonly TroubledPartition[]): string {
  return `${amountOf(length, "partition")} ${length === 1 ? "is" : "are"}`;
}

function exampleText(partitions: readonly TroubledPartition[]): string {
  const { name, replicas, inSync, leader, unlisted } = partitions[0]!;
  const state = leader < 0 || unlisted.length > 0 ? "" : `, and only [${inSync.join(", ")}] in sync`;
  return `${capital(named("partition", name))} has the replicas [${replicas.join(", ")}]${state}.`;
}

function missingText(partitions: readonly TroubledPartition[], { probe }: Ledger): string {
  const { down, running } = missingBrokersOf(partitions);
  const absence =
    probe.lacksListener || partitions.some(({ unlisted }) => unlisted.length > 0)
      ? "A missing broker is down, or runs without the listener that you connect to."
      : "";
  const sentences = [
    down.length > 0 &&
      `${capital(theBrokers(down))} ${down.length === 1 ? "is" : "are"} ${absence ? `missing in Metadata's list of brokers. ${absence}` : "down, or cut off from the controller."}`,
    running.length > 0 &&
      `${capital(theBrokers(running))} ${running.length === 1 ? "is running, but isn't" : "are running, but aren't"} in sync.`,
  ];
  return sentences.filter(Boolean).join(" ");
}
