import { defaultCatalog } from "../../core/catalog/index.ts";
import { decode } from "../../core/codec/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { type StructLayout, type StructValue, structOf } from "../../core/layout/index.ts";
import { canHaveSecret, HIDDEN, secretsIn } from "../../core/protocol/index.ts";
import { joinBytes } from "../../core/wire/index.ts";
import {
  carriesMetadata,
  type DissectedMessage,
  type Exchange,
  frameCodecOf,
  isWhole,
} from "../../traffic/dissect/index.ts";
import { BatchBlanker } from "./blanked-batches.ts";
import {
  BEFORE_CLIENT_ID,
  blankedFrame,
  blankedFrom,
  MAX_TREE_BYTES,
  unknownTagsIn,
  withBlankHeader,
  X,
} from "./blanked-frame.ts";

const SIZE_BYTES = 4;

/**
 * Returns the frame of a message for a copy of a capture: without secrets, and with a blanker also without the content
 * of records. A truncated frame can get shorter.
 */
export function copiedFrame(exchange: Exchange, message: DissectedMessage, blanker?: BatchBlanker): Uint8Array {
  const { bytes, bodyStart } = message.frame!;
  // After a wrong size, the bytes of a record can look like the start of a request.
  if (message.isTruncated && message === exchange.sent && (message.isUnknown || bodyStart >= bytes.length))
    return blankedFrom(bytes, message.isUnknown ? SIZE_BYTES : BEFORE_CLIENT_ID);
  if (isHarmlessStart(exchange, message)) return wholeFieldsOf(message, blanker);
  // In a damaged message, this also overwrites the records.
  const frame = new Uint8Array(blanker ? blankedFrame(exchange, message, false) : blankedFrame(exchange, message));
  const hasRecords = isWhole(message) && !recordsIn(message.layout!.struct, message.value).next().done;
  return blanker && hasRecords ? withoutRecords(frame, message, blanker) : frame;
}

/**
 * Returns the frame of a message for the tap's recording. A large part of the metadata log loses all its values, because
 * finding its secrets would hold up the traffic.
 */
export function recordedFrame(exchange: Exchange, message: DissectedMessage): Uint8Array {
  const isLarge = carriesMetadata(exchange) && message.frame!.bytes.length > MAX_TREE_BYTES;
  return isLarge ? copiedFrame(exchange, message, new BatchBlanker()) : blankedFrame(exchange, message);
}

/** Whether a message is only truncated, and is of a kind that has no secrets. */
function isHarmlessStart({ clientId }: Exchange, message: DissectedMessage): boolean {
  const { isValidStart, isTooLarge, layout, value } = message;
  if (!isValidStart || isTooLarge || !layout || clientId === HIDDEN) return false;
  if (canHaveSecret(defaultCatalog(), layout.struct)) return false;
  return !!secretsIn(defaultCatalog(), layout.struct, value).next().done && !!unknownTagsIn(value).next().done;
}

/** Drops the last, incomplete field of a truncated message. Overwriting its numbers would make up errors and topics. */
function wholeFieldsOf({ frame, layout }: DissectedMessage, blanker: BatchBlanker | undefined): Uint8Array {
  const bytes = new Uint8Array(withBlankHeader(frame!, frame!.bytes));
  const { value, end } = decode(layout!, bytes, { start: frame!.bodyStart, trace: false });
  for (const { records } of blanker ? recordsIn(layout!.struct, value) : []) {
    const blanked = blanker!.blanked(records);
    if (blanked.length === records.length) records.set(blanked);
    else records.fill(X);
  }
  return bytes.subarray(0, end);
}

/** Overwrites the records in a frame. If their size changes, it returns a new frame. */
function withoutRecords(frame: Uint8Array, message: DissectedMessage, blanker: BatchBlanker): Uint8Array {
  const { request, direction, bodyStart } = message.frame!;
  const { struct, version } = message.layout!;
  const codec = frameCodecOf(request.apiKey, direction, version);
  try {
    const value = codec.decode(frame.subarray(bodyStart)) as StructValue;
    let isInPlace = true;
    for (const { holder, key, records } of recordsIn(struct, value)) {
      const blanked = blanker.blanked(records);
      // Decoded bytes are views, so this changes the frame.
      if (blanked.length === records.length) records.set(blanked);
      else isInPlace = false;
      holder[key] = blanked;
    }
    if (isInPlace) return frame;
    const resized = joinBytes([frame.subarray(0, bodyStart), codec.encode(value as never)]);
    new DataView(resized.buffer, resized.byteOffset).setInt32(0, resized.length - 4);
    return resized;
  } catch (error) {
    // The encoder is stricter than the decoder.
    if (error instanceof KwireError) return blankedFrom(frame, bodyStart);
    throw error;
  }
}

function* recordsIn(
  { allFields }: StructLayout,
  holder: StructValue,
): Generator<{ holder: StructValue; key: string; records: Uint8Array }> {
  for (const { key, type } of allFields) {
    const value = holder[key];
    const struct = structOf(type);
    if (struct) for (const inner of [value ?? []].flat()) yield* recordsIn(struct, inner as StructValue);
    else if (type.kind === "records" && value instanceof Uint8Array && value.length > 0)
      yield { holder, key, records: value };
  }
}
