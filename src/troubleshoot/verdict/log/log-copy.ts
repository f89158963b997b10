import { type LogRange, PartitionLog } from "./partition-log.ts";
import type { TopicEnds } from "./read-ends.ts";
import type { ShareOffsets } from "./read-share-offsets.ts";

/** A topic that the verdict reads. */
export interface TopicLog {
  name: string;
  /** The ID that clients saw. Empty if they saw none. */
  topicId: string;
  /** Whether the cluster has confirmed that ID. Otherwise the topic may have been created again. */
  hasSameId: boolean;
  /** Undefined until Metadata has listed the topic. */
  partitionCount: number | undefined;
  /** Whether the cluster says that it doesn't exist. */
  isMissing?: boolean;
  problem: string | undefined;
  partitions: Map<number, PartitionLog>;
}

/** The parts of the log that a verdict needs. First name the ranges, and then read them. */
export class LogCopy {
  readonly topics: Map<string, TopicLog> = new Map();
  /** The committed offsets by group and by the name of a partition, or why they are unknown. */
  readonly commits: Map<string, Map<string, number> | string> = new Map();
  /** Where the topics of those groups end. */
  ends: TopicEnds = new Map();
  /** The offsets of each share group, or why they are unknown. */
  readonly shares: Map<string, ShareOffsets | string> = new Map();
  /** Why nothing could be read. */
  problem: string | undefined;
  /** Whether a broker couldn't be reached, or a partition had no leader. */
  hasOutage = false;

  get partitions(): PartitionLog[] {
    return [...this.topics.values()].flatMap(({ partitions }) => [...partitions.values()]);
  }

  /** Returns a topic, and adds it if it is new. */
  topicOf(name: string): TopicLog {
    return this.topics.getOrInsertComputed(name, () => {
      const unknown = { topicId: "", hasSameId: false, partitionCount: undefined, problem: undefined };
      return { name, ...unknown, partitions: new Map() };
    });
  }

  /** Returns the range of a partition, widened to an offset. */
  want(topic: string, index: number, offset: number = Number.POSITIVE_INFINITY): LogRange {
    const { partitions } = this.topicOf(topic);
    const { range } = partitions.getOrInsertComputed(index, () => {
      const empty = { start: offset, confirmedEnd: 0, unplaced: undefined, endedAt: new Map(), needsKeys: false };
      return new PartitionLog(topic, index, empty);
    });
    range.start = Math.min(range.start, offset);
    return range;
  }

  /** Returns a partition if it was read. */
  find(topic: string, index: number): PartitionLog | undefined {
    const log = this.topics.get(topic)?.partitions.get(index);
    return log?.position === undefined || log.problem ? undefined : log;
  }

  /** Says why a topic wasn't read completely. */
  problemOf(name: string): string | undefined {
    const topic = this.topics.get(name);
    return (
      this.problem ?? topic?.problem ?? [...(topic?.partitions.values() ?? [])].find((log) => log.problem)?.problem
    );
  }
}
