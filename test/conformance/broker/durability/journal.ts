import { appendFileSync, mkdirSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { deserialize, serialize } from "node:v8";
import type { ProducerState } from "../../../../src/conformance/cluster/cluster.ts";

/** A group's position in a partition. */
export type Commit = { committedOffset: bigint; committedLeaderEpoch?: number; metadata?: string };

/** A transactional producer. Its open transaction is aborted at `expiresAt`. */
export type TimedProducer = ProducerState & { timeoutMs?: number; expiresAt?: number | undefined };

/** One change of a broker's data. A `partition` is a name such as `a-0`. */
export type Change =
  | { kind: "start"; wasKilled: boolean }
  | { kind: "stopping" | "stopped" }
  | { kind: "topic"; name: string; topicId: string; partitionCount: number }
  | { kind: "topic-growth"; name: string; partitionCount: number }
  | { kind: "topic-deletion"; name: string }
  | { kind: "batch"; partition: string; bytes: Uint8Array }
  | { kind: "log-start"; partition: string; startOffset: bigint }
  | { kind: "commit"; partition: string; groupId: string; commit: Commit; producerId?: bigint }
  | { kind: "commits-end"; producerId: bigint; isCommit: boolean }
  | { kind: "next-producer-id"; producerId: bigint }
  | { kind: "producer"; transactionalId: string; state: Omit<TimedProducer, "partitions">; partitions: string[] };

/** A change with its time, in ms since 1970. */
export type Entry = Change & { time: number };

/** All that survives a restart. Each write takes effect as a whole, or not at all. */
export interface Journal {
  read(): Entry[];
  append(entries: Entry[]): void;
  replace(entries: Entry[]): void;
}

/** Makes a journal that lasts as long as the process. */
export function makeMemoryJournal(): Journal {
  let saved: Entry[] = [];
  return {
    read: () => [...saved],
    append: (entries) => void saved.push(...entries),
    replace(entries) {
      saved = [...entries];
    },
  };
}

/** Opens the journal in a folder. Each write is a line, and a truncated last line is ignored. */
export function openFileJournal(folder: string): Journal {
  mkdirSync(folder, { recursive: true });
  const path = join(folder, "journal");
  const encodeLine = (entries: Entry[]) => `${serialize(entries).toString("base64")}\n`;
  return {
    read: () =>
      readFileSync(path, { encoding: "ascii", flag: "a+" })
        .split("\n")
        .slice(0, -1)
        .flatMap((line) => deserialize(Buffer.from(line, "base64"))),
    append: (entries) => appendFileSync(path, encodeLine(entries)),
    replace(entries) {
      writeFileSync(`${path}.new`, encodeLine(entries));
      renameSync(`${path}.new`, path);
    },
  };
}
