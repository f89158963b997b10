import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { crc32, crc32c } from "../../../src/core/wire/index.ts";
import { listFilesBelow } from "../../../src/live/folders/index.ts";

/** Files that a Kafka 4.4 broker wrote, apart from the old formats, which its classes wrote. */
export const LOGS = fileURLToPath(new URL("../../cli/logdir/", import.meta.url));

/** The kinds of files, by the end of their names. */
export const ENDINGS = [
  ".log",
  ".index",
  ".timeindex",
  ".txnindex",
  ".snapshot",
  ".checkpoint",
  "leader-epoch-checkpoint",
  "replication-offset-checkpoint",
  "partition.metadata",
  "meta.properties",
  "quorum-state",
];

const NAMES = listFilesBelow(LOGS).sort();

/** Returns the paths in {@link LOGS} of the files of a kind. */
export function filesOf(ending: string): string[] {
  return NAMES.filter((name) => name.endsWith(ending));
}

/** Writes a file into a folder. A segment or an index comes with the others that have its number. */
export function writeCase(folder: string, name: string, bytes: Uint8Array = readFileSync(join(LOGS, name))): void {
  mkdirSync(join(folder, dirname(name)), { recursive: true });
  const stemOf = (path: string) => /^(.*)\.(?:log|\w*index)$/.exec(path)?.[1] ?? path;
  for (const other of NAMES.filter((own) => stemOf(own) === stemOf(name)))
    writeFileSync(join(folder, other), other === name ? bytes : readFileSync(join(LOGS, other)));
}

type Damage = (bytes: Buffer, below: (limit: number) => number, starts: number[]) => Buffer;

const noise = (length: number, below: (limit: number) => number) =>
  Buffer.from(Array.from({ length }, () => below(256)));

const flip = (bytes: Buffer, at: number, bit: number): Buffer =>
  at < bytes.length ? bytes.fill(bytes[at]! ^ (1 << bit), at, at + 1) : bytes;

/** What disks, crashes, copies and editors do to files. `starts` are those of the batches, entries or lines, and the end. */
const DAMAGES: Record<string, Damage> = {
  "a flipped bit": (bytes, below) => flip(bytes, below(bytes.length), below(8)),
  "a flipped bit at a start": (bytes, below, starts) =>
    flip(bytes, starts[below(starts.length - 1)]! + below(17), below(8)),
  noise(bytes, below) {
    noise(1 + below(16), below).copy(bytes, below(bytes.length));
    return bytes;
  },
  "a run of 00 or ff"(bytes, below) {
    const at = below(bytes.length);
    return bytes.fill(below(2) * 255, at, Math.min(at + 1 + below(64), bytes.length));
  },
  "zeros to the end": (bytes, below) => bytes.fill(0, below(bytes.length)),
  truncated: (bytes, below) => bytes.subarray(0, below(bytes.length)),
  "truncated at a start": (bytes, below, starts) => bytes.subarray(0, starts[below(starts.length - 1)]),
  "noise at the end": (bytes, below) => Buffer.concat([bytes, noise(1 + below(80), below)]),
  "zeros at the end": (bytes, below) => Buffer.concat([bytes, Buffer.alloc(1 + below(80))]),
  "lost bytes"(bytes, below) {
    const at = below(bytes.length);
    return Buffer.concat([bytes.subarray(0, at), bytes.subarray(at + 1 + below(8))]);
  },
  "a part that is lost, doubled or moved"(bytes, below, starts) {
    const parts = starts.slice(1).map((end, i) => bytes.subarray(starts[i], end));
    const [at, way] = [below(parts.length), below(3)];
    const part = way === 1 ? parts.slice(at, at + 1) : parts.splice(at, 1);
    return Buffer.concat(way === 0 ? parts : parts.toSpliced(below(parts.length + 1), 0, ...part));
  },
};

/** A fault in the memory of a client or a broker comes before the CRC is computed. */
const underCrc: Damage = (bytes, below, starts) => {
  const i = below(starts.length - 1);
  const batch = bytes.subarray(starts[i], starts[i + 1]);
  if (batch.length < 22) return bytes;
  const isNew = batch[16] === 2;
  const first = isNew ? 21 : 17;
  flip(batch, first + below(Math.min(batch.length - first, below(2) ? 60 : batch.length)), below(8));
  batch.writeUInt32BE(isNew ? crc32c(batch.subarray(21)) : crc32(batch.subarray(16)), isNew ? 17 : 12);
  return bytes;
};

const hasBatches = (name: string): boolean => /\.(?:log|checkpoint)$/.test(name);

function startsIn(name: string, bytes: Buffer): number[] {
  const size = { index: 8, timeindex: 12, txnindex: 34, snapshot: 46 }[basename(name).split(".")[1]!];
  const starts = [];
  for (let at = 0; at < bytes.length;) {
    starts.push(at);
    if (hasBatches(name)) at += at + 12 <= bytes.length ? 12 + bytes.readUInt32BE(at + 8) : 12;
    else at = size ? at + size : bytes.indexOf("\n", at) + 1 || bytes.length;
  }
  return [...starts, bytes.length];
}

/** Returns other bytes than the given ones, and what was done to them. */
export function damage(name: string, original: Buffer, random: () => number): { bytes: Buffer; way: string } {
  const below = (limit: number): number => Math.floor(random() * limit);
  const ways = Object.entries(DAMAGES);
  if (hasBatches(name)) ways.push(...Array(3).fill(["a flipped bit under the CRC", underCrc]));
  for (;;) {
    const [way, apply] = ways[below(ways.length)]!;
    const bytes = apply(Buffer.from(original), below, startsIn(name, original));
    if (!bytes.equals(original)) return { bytes, way };
  }
}
