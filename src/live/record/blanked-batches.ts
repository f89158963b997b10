import { COMPRESSION_TYPES, codecOf } from "../../core/compression/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { BATCH, BATCH_HEADER_SIZE, LOG_OVERHEAD, MESSAGE, SMALLEST_MESSAGE } from "../../core/records/index.ts";
import { crc32, crc32c, joinBytes, Reader } from "../../core/wire/index.ts";
import { blankedFrom, X } from "./blanked-frame.ts";
import { recompressed } from "./recompressed.ts";
import { StandIns } from "./stand-ins.ts";

/** A batch that inflates to more is overwritten without being opened. */
const MAX_INFLATED_BYTES = 1 << 25;
/** All batches together may inflate to that many bytes, plus this many for each of their own. */
const MAX_RATIO = 200;
const CONTROL = 32;
/** The sizes of the key and the value of a transaction's marker. */
const MARKER = { key: 4, value: 6 };

/**
 * Overwrites the keys, values and header values in batches of every magic. Keys get stand-ins. Without a producer ID,
 * values get them too, because only they show whether a batch was sent twice. Call `loadCodecs` first.
 */
export class BatchBlanker {
  /** Batches whose records couldn't be read, so they were overwritten with x. */
  unreadCount = 0;
  readonly #standIns = new StandIns();
  #inflatedBudget = MAX_INFLATED_BYTES;

  /** Returns a copy of a records field. Its size only differs if a batch can't be compressed to its old size. */
  blanked(records: Uint8Array, isInner = false): Uint8Array {
    const bytes = Buffer.from(records);
    const parts: Uint8Array[] = [];
    if (!isInner) this.#inflatedBudget += MAX_RATIO * bytes.length;
    for (let at = 0; at < bytes.length;) {
      const rest = bytes.subarray(at);
      const size = sizeAt(rest);
      if (size === undefined || size > rest.length) {
        // The CRC of a truncated batch would tell something about its records.
        parts.push(blankedFrom(rest, size === undefined ? 0 : LOG_OVERHEAD));
        if (size !== undefined) parts.at(-1)![BATCH.magic.at] = rest[BATCH.magic.at]!;
        break;
      }
      const batch = rest.subarray(0, size);
      parts.push(rest[BATCH.magic.at] === 2 ? this.#batch(batch) : this.#message(batch, isInner));
      at += size;
    }
    return joinBytes(parts);
  }

  #batch(batch: Buffer): Uint8Array {
    const isIntact = hasRightCrc(batch);
    const attributes = batch.readUInt16BE(BATCH.attributes.at);
    const kind = {
      isIntact,
      isControl: isIntact && (attributes & CONTROL) !== 0,
      hasProducerId: batch.readInt8(BATCH.producerId.at) >= 0,
    };
    const content = this.#content(batch.subarray(BATCH_HEADER_SIZE), attributes, 2, (records) => {
      const reader = new Reader(records);
      while (reader.position < records.length) this.#blankRecord(reader.raw(reader.varint()), kind);
      return records;
    });
    const result = Buffer.concat([batch.subarray(0, BATCH_HEADER_SIZE), content]);
    // Nothing shows that these bytes are a header.
    if (!isIntact && attributes > 0x7f) result.fill(X, BATCH.attributes.at);
    return sealed(result, isIntact);
  }

  #blankRecord(record: Uint8Array, kind: Record<"isIntact" | "isControl" | "hasProducerId", boolean>): void {
    const reader = new Reader(record);
    const next = (): Uint8Array => reader.raw(Math.max(reader.varint(), 0));
    const blankValue = (value: Uint8Array): void =>
      kind.hasProducerId ? void value.fill(X) : this.#standIns.overwrite(value);
    // The attributes, the timestamp and the offset.
    reader.int8();
    reader.varlong();
    reader.varint();
    const key = next();
    const value = next();
    if (!kind.isControl || key.length !== MARKER.key || value.length !== MARKER.value) {
      this.#standIns.overwrite(key);
      blankValue(value);
    }
    for (let count = reader.varint(); count > 0; count--) {
      const name = next();
      // With a wrong length, a name can have the bytes of a value.
      if (!kind.isIntact) name.fill(X);
      blankValue(next());
    }
    record.fill(X, reader.position);
  }

  #message(message: Buffer, isInner: boolean): Uint8Array {
    const isIntact = hasRightCrc(message);
    const magic = message[MESSAGE.magic.at]!;
    const attributes = message[MESSAGE.attributes.at]!;
    const keyAt = MESSAGE.timestamp.at + (magic === 0 ? 0 : MESSAGE.timestamp.size);
    const rest = this.#content(message.subarray(keyAt), 0, magic, (fields) => {
      const reader = new Reader(fields);
      const next = (): Uint8Array => reader.raw(Math.max(reader.int32(), 0));
      this.#standIns.overwrite(next());
      const head = Buffer.from(fields.subarray(0, reader.position + 4));
      const value = next();
      fields.fill(X, reader.position);
      // Kafka doesn't allow compression inside compression.
      if ((attributes & 7) === 0 || isInner || value.length === 0) {
        value.fill(X);
        return fields;
      }
      const inner = this.#content(value, attributes, magic, (messages) => this.blanked(messages, true));
      head.writeInt32BE(inner.length, head.length - 4);
      return joinBytes([head, inner, fields.subarray(reader.position)]);
    });
    const result = Buffer.concat([message.subarray(0, keyAt), rest]);
    if (!isIntact) result.fill(X, MESSAGE.timestamp.at, Math.min(keyAt, result.length));
    return sealed(result, isIntact);
  }

  /** Passes bytes through a function that blanks them, without their compression. If that fails, all become x. */
  #content(bytes: Uint8Array, attributes: number, magic: number, blank: (plain: Uint8Array) => Uint8Array): Uint8Array {
    const compression = COMPRESSION_TYPES[attributes & 7];
    try {
      if (compression === "none") return blank(bytes);
      if (compression) {
        const maxBytes = Math.min(this.#inflatedBudget, MAX_INFLATED_BYTES);
        const { bytes: plain, error } = codecOf(compression)!.inflate(bytes, { maxBytes, magic });
        this.#inflatedBudget -= plain.length;
        if (!error) return recompressed(compression, blank(plain), bytes.length);
      }
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
    }
    this.unreadCount++;
    return blankedFrom(bytes, 0);
  }
}

/** Returns the size of the batch or message that bytes begin with. Returns undefined if they could be anything else. */
function sizeAt(bytes: Buffer): number | undefined {
  const magic = bytes[BATCH.magic.at];
  if (magic === undefined || magic > 2) return undefined;
  const size = LOG_OVERHEAD + bytes.readInt32BE(BATCH.batchLength.at);
  if (size < (magic === 2 ? BATCH_HEADER_SIZE : LOG_OVERHEAD + SMALLEST_MESSAGE)) return undefined;
  // No real log reaches an offset with another first byte.
  return bytes[0] === 0 || (size <= bytes.length && hasRightCrc(bytes.subarray(0, size))) ? size : undefined;
}

/** Returns the place of the CRC in a batch or a message, and its right value. */
function crcOf(batch: Buffer): { at: number; crc: number } {
  return batch[BATCH.magic.at] === 2
    ? { at: BATCH.crc.at, crc: crc32c(batch.subarray(BATCH.attributes.at)) }
    : { at: MESSAGE.crc.at, crc: crc32(batch.subarray(MESSAGE.magic.at)) };
}

function hasRightCrc(batch: Buffer): boolean {
  const { at, crc } = crcOf(batch);
  return batch.readUInt32BE(at) === crc;
}

/** Sets the size and the CRC of a batch or a message. A CRC that was wrong stays wrong. */
function sealed(batch: Buffer, isIntact: boolean): Uint8Array {
  const { at, crc } = crcOf(batch);
  batch.writeInt32BE(batch.length - LOG_OVERHEAD, BATCH.batchLength.at);
  batch.writeUInt32BE((isIntact ? crc : ~crc) >>> 0, at);
  return batch;
}
