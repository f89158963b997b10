import { KwireError } from "../../core/error/index.ts";
import { METADATA_TOPIC } from "../../core/protocol/index.ts";
import { joinBytes } from "../../core/wire/index.ts";
import type { CaptureFile } from "../dissect/index.ts";

/** The files of a broker. {@link KINDS} has their names. */
export type LogKind =
  | "segment"
  | "snapshot"
  | "index"
  | "timeindex"
  | "txnindex"
  | "producers"
  | "epochs"
  | "offsets"
  | "node"
  | "topic"
  | "quorum"
  | "shutdown";

/** What the name of a file in a broker's log folder says about it. */
export interface LogName {
  /** Undefined if no broker writes a file with this name. A `snapshot` is KRaft's. */
  kind: LogKind | undefined;
  /** The name without its folder, and without an ending such as `.deleted`. */
  base: string;
  /** The lowest offset that a segment and its indexes may have. */
  baseOffset: bigint | undefined;
  /** The name of its folder: `orders-0`. */
  partition: string;
  /** Undefined if the file isn't in the folder of a partition. */
  topic: string | undefined;
}

/** A file of a broker. */
export interface LogFile extends LogName, CaptureFile {
  /** Returns a text that changes when the file does; undefined if it doesn't exist. */
  stamp(): string | undefined;
  /** Returns the file with the same number and another ending, whether it exists or not. */
  sibling?(ending: string): LogFile;
}

/** A folder, such as a log directory or a partition in it. */
export interface LogFolder {
  /** The folder itself, for the events that concern it as a whole. */
  self: LogFile;
  /** Sorted by name. */
  files: readonly LogFile[];
  /** The names of all that is in it, including folders. */
  names: readonly string[];
  /** Returns a file next to the folder, whether it exists or not. */
  sibling(name: string): LogFile;
}

const KINDS: readonly [name: RegExp, kind: LogKind][] = [
  [/^\d+\.log$/, "segment"],
  [/^(?:\d{20}-\d{10}|bootstrap)\.checkpoint$/, "snapshot"],
  [/\.index$/, "index"],
  [/\.timeindex$/, "timeindex"],
  [/\.txnindex$/, "txnindex"],
  [/\.snapshot$/, "producers"],
  [/^leader-epoch-checkpoint$/, "epochs"],
  [/-checkpoint$/, "offsets"],
  [/^meta\.properties$/, "node"],
  [/^partition\.metadata$/, "topic"],
  [/^quorum-state$/, "quorum"],
  [/^\.kafka_cleanshutdown$/, "shutdown"],
];

/** A broker adds these endings to files that aren't part of the log any longer, or not yet. */
export const TRANSIENT: RegExp = /\.(?:deleted|cleaned|swap|part|tmp)$/;

const COMPRESSED_BATCHES =
  /^(\d{20}(?:\.log|-\d{10}\.checkpoint))(?:\.tar)?\.(?:t?gz|gzip|zstd?|bz2|xz|lz[4o]?|lzma|sz|snappy|br|zip|7z|z)$/i;

/** Tiered storage keeps indexes here, without their segments. */
export const REMOTE_CACHE = "remote-log-index-cache";

/** This file of a log directory says how far each partition was flushed. */
export const RECOVERY_POINTS = "recovery-point-offset-checkpoint";

/** An index of a full segment has 10 MB by default. */
const MAX_WHOLE_BYTES = 1 << 26;

/**
 * Reads the last two parts of a path.
 * @throws KwireError `file` for a segment of Redpanda, which is named OFFSET-TERM-v1.log
 */
export function parseLogName(path: string): LogName {
  const [name = "", partition = ""] = path.split(/[/\\]/).reverse();
  if (/^\d+-\d+-v\d\.log$/.test(name))
    throw new KwireError(`${name} is a segment of Redpanda, whose files have another format than Kafka's`, {
      code: "file",
      hint: "kwire can't read them, and stops here. Read the records with a consumer, or use Redpanda's own tools",
    });
  const base = name.replace(TRANSIENT, "");
  const kind = KINDS.find(([pattern]) => pattern.test(base))?.[1];
  const number = /^(\d{20}|\d+(?=_))(?:_[\w-]{22})?\.\w+$/.exec(base)?.[1];
  const topic = base.endsWith(".checkpoint") ? METADATA_TOPIC : topicOf(partition);
  return { kind, base, baseOffset: number === undefined ? undefined : BigInt(number), partition, topic };
}

/** @source Kafka 4.4.0, `LocalLog.parseTopicPartitionName` */
function topicOf(folder: string): string | undefined {
  const [, topic, number] = /^(.+)-(\d{1,10})(?:\.[^.\s]+-(?:delete|future|stray))?$/.exec(folder) ?? [];
  return Number(number) < 2 ** 31 ? topic : undefined;
}

/** Whether a file is left out when its folder is read, because a broker only has it for a while. */
export function isTemporary(name: string): boolean {
  return name === ".lock" || TRANSIENT.test(name);
}

/** Whether a file is read as batches. One with an unknown name counts as a segment. */
export function mayHaveBatches(kind: LogKind | undefined): kind is "segment" | "snapshot" | undefined {
  return kind === undefined || kind === "segment" || kind === "snapshot";
}

/** Whether a folder with this name holds a partition. */
export function isPartitionName(folder: string): boolean {
  return topicOf(folder) !== undefined;
}

/** Returns the name that a compressed segment or KRaft snapshot had before; undefined for any other file. */
export function findUncompressedName({ base }: LogName): string | undefined {
  return COMPRESSED_BATCHES.exec(base)?.[1];
}

/** Returns the error for a folder next to `meta.properties` that stops a broker. */
export function checkFolderName(folder: string): KwireError | undefined {
  if (folder === REMOTE_CACHE || isPartitionName(folder)) return undefined;
  return new KwireError("expected only folders named TOPIC-PARTITION next to meta.properties", {
    code: "malformed",
    hint: "a broker doesn't start with this folder. Move it, or point log.dirs to a folder below this one",
  });
}

/** Reads a file that isn't a segment. @throws KwireError `file` or `limit` */
export async function readWhole(file: LogFile): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of file.chunks(0)) {
    size += chunk.length;
    if (size > MAX_WHOLE_BYTES)
      throw new KwireError(`expected at most ${MAX_WHOLE_BYTES} bytes, so it wasn't checked`, { code: "limit" });
    chunks.push(chunk.slice());
  }
  return joinBytes(chunks);
}

/** Returns the error for damage at a place in a file. */
export function damageAt(location: string | undefined, reason: string, hint?: string): KwireError {
  return new KwireError(reason, { code: "malformed", location, hint });
}

/** Returns an error about the input, and throws any other. */
export function asDamage(error: unknown): KwireError {
  if (error instanceof KwireError) return error;
  throw error;
}
