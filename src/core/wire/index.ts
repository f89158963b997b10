/**
 * Encodes and decodes primitive types, hex, base64, UUIDs, UTF-8 (like Java) and CRCs. Generated code imports nothing
 * else.
 * @module
 */

export { absentFieldError } from "./absent-field.ts";
export { fromBase64, fromBase64Url, toBase64, toBase64Url } from "./base64.ts";
export { includesBytes, indexOfBytes, isSameBytes } from "./byte-search.ts";
export { checkAttached, checkBytes, checkRange, isUint8Array } from "./check-range.ts";
export { crc32 } from "./crc32.ts";
export { crc32c, crc32cFrom, getCrcMemory, slicedCrc32c } from "./crc32c.ts";
export { CRC_CHUNK } from "./crc32c-fold.ts";
export { type ByteEdit, editedBytes } from "./edited-bytes.ts";
export { type ElementLimit, elementLimitError, NO_ELEMENT_LIMIT, TAG_WEIGHT } from "./element-limit.ts";
export type { EncodedBytes } from "./encoded-bytes.ts";
export { FastReader } from "./fast-reader.ts";
export { readNewText, readText } from "./fast-text.ts";
export { readUuid } from "./fast-uuid.ts";
export { FastWriter } from "./fast-writer.ts";
export { type ApiFacts, type FrameCodec, type FrameHeader, makeFrameCodec } from "./frame-codec.ts";
export { canFree, freeMemory } from "./free-memory.ts";
export { fromHex, hex32, spacedHex, toHex } from "./hex.ts";
export { int32At } from "./int32-at.ts";
export { INTEGER_RANGES, type IntegerType } from "./integer-ranges.ts";
export { joinBytes } from "./join-bytes.ts";
export { allocate, allocateText, roundUpToPowerOf2, wholeView } from "./memory.ts";
export { type CodecParts, type Input, type MessageCodec, makeCodec } from "./message-codec.ts";
export { plainBytes } from "./plain-bytes.ts";
export { plainJson } from "./plain-json.ts";
export { type MessagePrefix, makePrefixedCodec, type PrefixField } from "./prefixed-codec.ts";
export { type QuoteEscaper, quoteEscaper } from "./quote-escaper.ts";
export { Reader } from "./reader.ts";
export { cachedTexts, claimSlot, isCacheable } from "./text-cache.ts";
export type { UnknownTag } from "./unknown-tag.ts";
export { formatUtcTime } from "./utc-time.ts";
export { decodeUtf8, encodeUtf8 } from "./utf8.ts";
export { formatUuid, formatUuidHex, parseUuid, ZERO_UUID } from "./uuid.ts";
export { uvarintSize } from "./uvarint-size.ts";
export { instantiate, OPCODES, type WasmFunction, wasm } from "./wasm-code.ts";
export { writeText } from "./write-text.ts";
export { Writer } from "./writer.ts";
