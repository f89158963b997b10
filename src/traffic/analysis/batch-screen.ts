import { KwireError } from "../../core/error/index.ts";
import { type PayloadSchemas, SCHEMA_HEADER_SUFFIX } from "../../core/payload/index.ts";
import { type RecordParts, visitRecordParts } from "../../core/records/index.ts";
import { encodeUtf8 } from "../../core/wire/index.ts";
import { BRACE, findJsonVariants, keyForms, type RecordSearch, startsText } from "./record-matcher.ts";

/** Larger batches are only read in full. */
const MAX_SCREENED_BYTES = 1 << 23;
/** A batch that passes the screen is decompressed twice. So the screen is dropped if more than this share passes. */
const MAX_PASSING_SHARE = 0.1;
const FREE_PASSES = 100;

/** Returns false if a batch can be read, and none of its records can match. */
export type BatchScreen = (batch: Uint8Array) => boolean;
/** Returns false if a record can't match. It only needs the record's place in its batch. */
type RecordScreen = (batch: DataView, record: RecordParts) => boolean;

/** Returns a quick test that all matches of `recordMatcher` pass. It makes no object for a record. */
export function createBatchScreen({ key = [], contains = [] }: RecordSearch, payloads?: PayloadSchemas): BatchScreen {
  const screen = key.length > 0 ? screenKeys(key, payloads) : screenTexts(contains.filter(Boolean), payloads);
  let passesLeft = FREE_PASSES;
  return (batch) => {
    if (!screen || passesLeft <= 0) return true;
    let passes = false;
    try {
      visitRecordParts(batch, MAX_SCREENED_BYTES, (view, record) => {
        passes = screen(view, record);
        return !passes;
      });
    } catch (error) {
      if (!(error instanceof KwireError)) throw error;
      passes = true;
    }
    passesLeft += MAX_PASSING_SHARE - Number(passes);
    return passes;
  };
}

function screenKeys(texts: readonly string[], payloads?: PayloadSchemas): RecordScreen {
  const forms = texts.flatMap(keyForms);
  return (batch, { key, keySize, value, valueSize }) => {
    if (keySize < 0) return false;
    for (const form of forms) if (form.length === keySize && hasBytesAt(batch, key, form)) return true;
    if (!payloads && keySize > 0 && startsText(batch.getUint8(key))) return false;
    // A prefix or a header can name a schema, and the decoded key can match.
    return batch.getUint8(key) === 0 || batch.getUint8(value + Math.max(valueSize, 0)) !== 0;
  };
}

/** Returns undefined if any record could match without having the text's bytes. */
function screenTexts(texts: readonly string[], payloads?: PayloadSchemas): RecordScreen | undefined {
  const variants = texts.map(findJsonVariants);
  // The invalid bytes in a header's name become U+FFFD.
  const isInexact =
    variants.some(({ member }) => member) || texts.some((text) => text.toWellFormed().includes("\ufffd"));
  if (texts.length === 0 || isInexact) return undefined;
  const searches = (variants.some(({ mayBeEscaped }) => mayBeEscaped) ? [...texts, "\\"] : texts).map(compileSearch);
  const hasSchemaHeader = compileSearch(SCHEMA_HEADER_SUFFIX);
  return (batch, { key, keySize, value, valueSize, end }) => {
    for (const isIn of searches) if (isIn(batch, key, end)) return true;
    // With a schema, the decoded key or value can match.
    if (keySize > 0 && batch.getUint8(key) === 0) return true;
    if (valueSize > 0 && batch.getUint8(value) === 0) return true;
    // The same goes for a metadata record, which has no key and begins with a 1.
    if (keySize < 0 && valueSize > 0 && batch.getUint8(value) === 1) return true;
    if (payloads && valueSize >= 0 && (valueSize === 0 || batch.getUint8(value) !== BRACE)) return true;
    return hasSchemaHeader(batch, value + Math.max(valueSize, 0), end);
  };
}

/** Horspool's search: the last byte of a place says how many places to skip. */
function compileSearch(text: string): (view: DataView, start: number, end: number) => boolean {
  const bytes = encodeUtf8(text);
  const last = bytes.length - 1;
  const lastByte = bytes[last];
  const skips = new Int32Array(256).fill(bytes.length);
  for (let i = 0; i < last; i++) skips[bytes[i]!] = last - i;
  return (view, start, end) => {
    for (let at = start + last; at < end;) {
      const byte = view.getUint8(at);
      if (byte === lastByte && hasBytesAt(view, at - last, bytes)) return true;
      // For a short text, waiting for the table takes longer than the skip saves.
      at += last < 2 ? 1 : skips[byte]!;
    }
    return false;
  };
}

function hasBytesAt(view: DataView, start: number, bytes: Uint8Array): boolean {
  for (let i = bytes.length - 1; i >= 0; i--) if (view.getUint8(start + i) !== bytes[i]) return false;
  return true;
}
