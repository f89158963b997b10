import { COMPRESSION_TYPES } from "../compression/index.ts";
import type { TimestampType } from "./batch.ts";

/** @source Kafka 4.4.0, the masks of `DefaultRecordBatch` */
const COMPRESSION_MASK = 0x07;
const TIMESTAMP_TYPE_MASK = 0x08;
const TRANSACTIONAL_MASK = 0x10;
const CONTROL_MASK = 0x20;
const DELETE_HORIZON_MASK = 0x40;
const FLAGS: readonly (readonly [mask: number, set: string, unset?: string])[] = [
  [TIMESTAMP_TYPE_MASK, "LogAppendTime", "CreateTime"],
  [TRANSACTIONAL_MASK, "transactional"],
  [CONTROL_MASK, "control"],
  [DELETE_HORIZON_MASK, "delete horizon"],
];

/** The attributes of a batch or message. The flags after the timestamp type exist in magic 2 only. */
export interface BatchAttributes {
  compressionId: number;
  timestampType: TimestampType;
  transactional: boolean;
  control: boolean;
  deleteHorizon: boolean;
}

/** Decodes a batch's attributes. */
export function readAttributes(attributes: number, magic: number): BatchAttributes {
  const has = (mask: number): boolean => (attributes & mask) !== 0;
  const isNew = magic >= 2;
  return {
    compressionId: attributes & COMPRESSION_MASK,
    timestampType: magic === 0 ? "NoTimestampType" : has(TIMESTAMP_TYPE_MASK) ? "LogAppendTime" : "CreateTime",
    transactional: isNew && has(TRANSACTIONAL_MASK),
    control: isNew && has(CONTROL_MASK),
    deleteHorizon: isNew && has(DELETE_HORIZON_MASK),
  };
}

/** Encodes a batch's attributes. */
export function writeAttributes(attributes: BatchAttributes): number {
  const { compressionId, timestampType, transactional, control, deleteHorizon } = attributes;
  return (
    compressionId |
    (timestampType === "LogAppendTime" ? TIMESTAMP_TYPE_MASK : 0) |
    (transactional ? TRANSACTIONAL_MASK : 0) |
    (control ? CONTROL_MASK : 0) |
    (deleteHorizon ? DELETE_HORIZON_MASK : 0)
  );
}

/** Describes attributes: `gzip, CreateTime, transactional`. Unknown bits are listed by number. */
export function attributeNames(attributes: number, magic = 2): string {
  const id = attributes & COMPRESSION_MASK;
  const compression = COMPRESSION_TYPES[id] ?? `compression ${id}`;
  const known = magic === 0 ? [] : magic === 1 ? FLAGS.slice(0, 1) : FLAGS;
  const flags = known.map(([mask, set, unset]) => (attributes & mask ? set : unset));
  const first = 3 + known.length;
  const unused = Array.from({ length: (magic >= 2 ? 16 : 8) - first }, (_, i) => i + first);
  const bits = unused.filter((bit) => (attributes >> bit) & 1).map((bit) => `bit ${bit}`);
  return [compression, ...flags, ...bits].filter((name) => name !== undefined).join(", ");
}

const FLAG_MEANINGS: Readonly<Record<string, string>> = {
  LogAppendTime: "The broker set the timestamp. Without this bit, it is the producer's CreateTime.",
  transactional: "The batch is part of a transaction.",
  control: "The batch has control records, such as a transaction's marker.",
  "delete horizon": "The base timestamp says when compaction may remove the batch's tombstones and markers.",
};

/** A bit of a batch's attributes. */
export interface AttributeBit {
  /** Its number, 0 the lowest. */
  value: string;
  name: string;
  about: string;
}

/** Returns the bits that mean something in the attributes of a batch or message; the lowest three are one number together. */
export function attributeBits(magic: number): AttributeBit[] {
  const types = COMPRESSION_TYPES.filter((name) => magic >= 2 || name !== "zstd");
  const compression = [1, 2, 4].map((id, bit) => ({
    value: String(bit),
    name: `compression ${id}`,
    about: `Part of the compression type: ${types.map((name, id) => `${id} ${name}`).join(", ")}.`,
  }));
  const flags = magic === 0 ? [] : magic === 1 ? FLAGS.slice(0, 1) : FLAGS;
  return [
    ...compression,
    ...flags.map(([mask, name]) => ({ value: String(Math.log2(mask)), name, about: FLAG_MEANINGS[name]! })),
  ];
}
