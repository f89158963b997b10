import { readEntries } from "./log-entries.ts";
import { type LogEvent, shortfallText } from "./log-event.ts";
import {
  asDamage,
  damageAt,
  isPartitionName,
  type LogFile,
  type LogFolder,
  RECOVERY_POINTS,
  readWhole,
} from "./log-file.ts";
import { PartitionEnd } from "./partition-end.ts";

/** The checkpoint also lists a replica that is moving to its directory, but none in a `-delete` or `-stray` folder. */
const FUTURE = /\.[^.\s]+-future$/;

const RESTORE =
  "records are missing that the broker had flushed before it stopped. Restore them from another replica or a backup before you start it";

/**
 * Compares folders with the offsets up to which their broker had flushed them. Use one object for all folders, so that
 * it reads a checkpoint only once.
 * @source Kafka 4.4.0, `LogManager.shutdown`, `LogLoader.recoverLog`
 */
export class RecoveryPoints {
  /** The name and stamp of the checkpoint that `#offsets` is from. */
  #loaded: string | undefined;
  #offsets = new Map<string, bigint>();

  /** Notes the partitions that a log directory's checkpoint lists, but that have no folder there. */
  async *findMissingFolders({ files, names }: LogFolder): AsyncGenerator<LogEvent[]> {
    const file = files.find(({ base }) => base === RECOVERY_POINTS);
    if (!file) return;
    yield await this.#load(file);
    const present = new Set(names.map((name) => name.replace(FUTURE, "")));
    const partitions = [...this.#offsets.keys()].filter((name) => !present.has(name)).sort();
    if (partitions.length > 0) yield [{ kind: "note", file, note: { kind: "missing-folders", partitions } }];
  }

  /** Passes on the events of a folder. If it's a partition, then reports the records that are missing at its end. */
  async *checkEnd(folder: LogFolder, source: AsyncIterable<LogEvent[]>): AsyncGenerator<LogEvent[]> {
    const { self: file } = folder;
    if (!isPartitionName(file.base)) return yield* source;
    // Look at the broker's own files first, so that it can't flush records after we have read the segments.
    const mark = folder.sibling(".kafka_cleanshutdown");
    const stamp = mark.stamp();
    yield await this.#load(folder.sibling(RECOVERY_POINTS));
    const recoveryPoint = this.#offsets.get(file.base.replace(FUTURE, "")) ?? 0n;
    const end = new PartitionEnd(folder.files);
    for await (const events of source) {
      for (const event of events) end.add(event);
      yield events;
    }
    if (end.offset === "unknown") return;
    const endOffset = end.offset === "no-segments" ? undefined : end.offset;
    if ((endOffset ?? 0n) >= recoveryPoint) return;
    const note = { kind: "short-partition", endOffset, recoveryPoint } as const;
    // A broker deletes the mark when it starts.
    if (stamp === undefined || mark.stamp() !== stamp) yield [{ kind: "note", file, note }];
    else yield [{ kind: "damage", file, error: damageAt(undefined, shortfallText(note), RESTORE) }];
  }

  /** Like a broker, it uses no entry of a damaged checkpoint. */
  async #load(file: LogFile): Promise<LogEvent[]> {
    const stamp = file.stamp();
    const key = `${file.name} ${stamp}`;
    if (key === this.#loaded) return [];
    this.#loaded = key;
    this.#offsets = new Map();
    if (stamp === undefined) return [];
    try {
      const entries = [...readEntries(file, await readWhole(file))] as {
        topic: string;
        partition: bigint;
        offset: bigint;
      }[];
      this.#offsets = new Map(entries.map(({ topic, partition, offset }) => [`${topic}-${partition}`, offset]));
      return [];
    } catch (error) {
      asDamage(error);
      return [{ kind: "note", file, note: { kind: "unread-checkpoint" } }];
    }
  }
}
