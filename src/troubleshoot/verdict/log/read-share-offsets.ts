/// <reference lib="esnext.temporal" />
import type { BrokerClient, ClusterClient } from "../../../live/cluster/index.ts";
import { askCoordinator } from "./ask-coordinator.ts";
import { readEnds } from "./read-ends.ts";

/** What the tap has seen of a share group. */
export interface ShareQuestion {
  group: string;
  topics: readonly string[];
  /** When a member first fetched, in seconds since 1970. */
  firstFetchAt: number;
  /** The names of the partitions of which a broker has sent records, and in which it has confirmed an acknowledgement. */
  delivered: ReadonlySet<string>;
  acknowledged: ReadonlySet<string>;
}

/** How far the brokers say that a share group has got in a partition. */
export interface SharePosition {
  topic: string;
  index: number;
  end: number;
  /** Kafka won't deliver the offsets before it again. */
  start: number;
  /** How many offsets it will still deliver. Undefined if it has stored nothing: `start` is then an estimate. */
  lag: number | undefined;
}

/** What the brokers know of a share group. */
export interface ShareOffsets {
  /** By the name of the partition. */
  positions: Map<string, SharePosition>;
  /** Undefined if the tap may not read the group's settings, or if the broker has no such setting for a group. */
  deliveryLimit: number | undefined;
  /** The topic for Kafka's own dead letters. Empty without one, and undefined if the tap may not read the settings. */
  deadLetterTopic: string | undefined;
}

const GROUP_RESOURCE = 32;
const EARLIEST = -2n;
/** A rejected record is a lag until the broker has written its dead letter. */
const DEAD_LETTER_ROUNDS = 8;

/**
 * Returns a share group's offsets, or why they are unknown.
 * @source Kafka 4.4.0, `GroupCoordinatorService.describeShareGroupAllOffsets`
 */
export function readShareOffsets(question: ShareQuestion, brokers: ClusterClient): Promise<ShareOffsets | string> {
  const { group, topics, firstFetchAt, delivered, acknowledged } = question;
  return askCoordinator<ShareOffsets | string>(brokers, async (broker, round) => {
    // The ends come first, so that a lag of 0 covers all offsets before them.
    const ends = await readEnds(topics, brokers);
    const request = { groups: [{ groupId: group, topics: null }] };
    const [result] = (await broker.ask("DescribeShareGroupOffsets", request, { lowest: 1 })).groups;
    if (!result) return undefined;
    const entries = result.topics
      .filter(({ topicName }) => ends.has(topicName))
      .flatMap(({ topicName, partitions }) =>
        partitions.map((own) => [`${topicName}-${own.partitionIndex}`, own] as const),
      );
    const errorCode = result.errorCode || entries.find(([, entry]) => entry.errorCode)?.[1].errorCode;
    if (errorCode) return { errorCode, value: "the group doesn't exist" };
    const stored = new Map<string, (typeof entries)[number][1]>(entries.filter(([, { lag = -1n }]) => lag >= 0n));

    const settings = await readSettings(group, broker);
    const deadLetterTopic = settings.size > 0 ? (settings.get("errors.deadletterqueue.topic.name") ?? "") : undefined;
    if (deadLetterTopic && round < DEAD_LETTER_ROUNDS && stored.values().some(({ lag }) => lag !== 0n))
      return undefined;
    // Kafka stores where a group began with its first acknowledgement. Until then, only the settings tell.
    const reset = settings.get("share.auto.offset.reset");
    const beginnings = await readEnds(topics, brokers, timestampOf(reset ?? "earliest", firstFetchAt));
    const positions = new Map<string, SharePosition>();
    for (const [topic, partitions] of ends)
      for (const [index, end] of partitions) {
        const name = `${topic}-${index}`;
        const entry = stored.get(name);
        // While a share coordinator loads, Kafka returns no offset and no error.
        if (!Number.isFinite(end) || (acknowledged.has(name) && !entry)) return undefined;
        const start = entry ? Number(entry.startOffset) : Math.min(beginnings.get(topic)?.get(index) ?? end, end);
        if (!entry && !reset && start < end && !delivered.has(name))
          return { errorCode, value: `it has no offset in ${name}, and the tap may not read its settings` };
        const lag = entry && Number(entry.lag);
        // The stored start offset stays behind the last acknowledgements.
        positions.set(name, { topic, index, end, start: lag === 0 ? end : start, lag });
      }
    const deliveryLimit = Number(settings.get("share.delivery.count.limit")) || undefined;
    return { errorCode, value: { positions, deliveryLimit, deadLetterTopic } };
  });
}

/** Returns the timestamp with which ListOffsets finds where a `share.auto.offset.reset` has put a group. */
function timestampOf(reset: string, firstFetchAt: number): bigint {
  if (reset === "earliest") return EARLIEST;
  const age = reset === "latest" ? 0 : Temporal.Duration.from(reset.replace("by_duration:", "")).total("seconds");
  return BigInt(Math.max(Math.floor(1000 * (firstFetchAt - age)), 0));
}

async function readSettings(group: string, broker: BrokerClient): Promise<Map<string, string | null>> {
  const resources = [{ resourceType: GROUP_RESOURCE, resourceName: group, configurationKeys: null }];
  const { results } = await broker.ask("DescribeConfigs", { resources });
  return new Map(results[0]?.configs.map(({ name, value }) => [name, value]));
}
