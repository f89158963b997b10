import {
  decodePayload,
  inTopic,
  type PayloadSchemas,
  quote,
  type RecordContent,
  type Side,
  schemaIdOf,
} from "../../core/payload/index.ts";
import { decodeUtf8, encodeUtf8, fromHex, includesBytes, isSameBytes, toHex } from "../../core/wire/index.ts";

/** What a record must have. Both must match. A list matches if one of its values does. */
export interface RecordSearch {
  /** The whole key: its text, its decoded value, a number that is written as int32 or int64, or `0x` and hex digits. */
  key?: readonly string[] | undefined;
  /** Text in the key, the value or a header, as it is or decoded. */
  contains?: readonly string[] | undefined;
}

/** A value that starts with this byte is JSON, whatever schema its topic has. */
export const BRACE = 0x7b;
const BACKSLASH = 0x5c;

/** @param topic for a record without its own */
type Matcher = (record: RecordContent, topic?: string) => boolean;
/** Returns the JSON of a key or value. */
type Decoder = (record: RecordContent, side: Side) => string | undefined;

/**
 * Returns the function that applies a search. Undefined if it lets all records through.
 * @param payloads leave it out if there are no schemas, which is faster
 * @param onUndecoded is called if only the bytes of a key or value could be searched, although it names a schema
 */
export function recordMatcher(
  { key, contains }: RecordSearch,
  payloads?: PayloadSchemas,
  onUndecoded?: (record: RecordContent) => void,
): Matcher | undefined {
  const decode: Decoder = (record, side) => {
    const { json, schemaId, isGuess } = decodePayload(record, side, payloads) ?? {};
    if (schemaId !== undefined && (json === undefined || isGuess)) onUndecoded?.(record);
    return json;
  };
  const hasKey = anyOf(key?.map((text) => keyMatcher(text, decode, payloads !== undefined)));
  const hasText = anyOf(contains?.filter(Boolean).map((text) => textMatcher(text, decode, payloads !== undefined)));
  return hasKey && hasText ? (record, topic) => hasKey(record, topic) && hasText(record, topic) : (hasKey ?? hasText);
}

function anyOf(matchers: readonly Matcher[] = []): Matcher | undefined {
  return matchers.length <= 1 ? matchers[0] : (record, topic) => matchers.some((matches) => matches(record, topic));
}

function keyMatcher(text: string, decode: Decoder, hasSchemas: boolean): Matcher {
  const forms = keyForms(text);
  const asJson = JSON.stringify(text);
  return (record, topic = record.topic) => {
    const { key } = record;
    if (key === null) return false;
    for (const form of forms) if (isSameBytes(key, form)) return true;
    if ((!hasSchemas && startsText(key[0]!)) || schemaIdOf(record, "key") === undefined) return false;
    const json = decode(inTopic(record, topic), "key");
    return json === text || json === asJson;
  };
}

/**
 * Writes a key on one line, in a form that a search finds: decoded with its schema, as its text, or as hex. Text is a JSON
 * string if a part of it would be invisible. Returns undefined for null.
 */
export function shownKey(record: RecordContent, payloads?: PayloadSchemas): string | undefined {
  const { key } = record;
  if (key === null) return undefined;
  const { json, format } = (schemaIdOf(record, "key") !== undefined && decodePayload(record, "key", payloads)) || {};
  if (json !== undefined && !(format === "json" && startsText(key[0]!))) return json;
  const { text, broken } = decodeUtf8(key);
  if (broken || /[^\P{Cc}\t\n\r]/u.test(text)) return `0x${toHex(key)}`;
  return /^$|^\s|\s$|[\p{Cc}\p{Bidi_Control}\u2028\u2029\ufeff]/u.test(text) ? quote(text) : text;
}

/** Whether a key with this first byte looks like text. Most in Avro or Protobuf begin with a control character. */
export function startsText(byte: number): boolean {
  return byte >= 0x20 && byte < 0x80;
}

/** The bytes that common serializers make of a key. */
export function keyForms(text: string): Uint8Array[] {
  const forms = [encodeUtf8(text), encodeUtf8(JSON.stringify(text))];
  const hex = /^0x([\da-f]+)$/i.exec(text)?.[1];
  const bytes = hex === undefined ? undefined : fromHex(hex);
  if (bytes) forms.push(bytes);
  if (!/^(?:0|-?[1-9]\d{0,18})$/.test(text)) return forms;
  const number = BigInt(text);
  const int64 = new Uint8Array(8);
  new DataView(int64.buffer).setBigInt64(0, number);
  if (BigInt.asIntN(64, number) === number) forms.push(int64);
  if (BigInt.asIntN(32, number) === number) forms.push(int64.subarray(4));
  return forms;
}

/** Returns the ways in which a text can look different in JSON. */
export function findJsonVariants(text: string): { member: string | undefined; mayBeEscaped: boolean } {
  // People copy `"n": 60` from indented JSON.
  const member = text.includes('":') ? text.replaceAll('": ', '":').replaceAll(', "', ',"') : undefined;
  // Libraries for JSON differ in what they escape, but all leave letters and digits of ASCII alone.
  const mayBeEscaped = /[^\w .,:-]/.test(text);
  return { member, mayBeEscaped };
}

/** The screen in `batch-screen.ts` must pass each record that this matches or decodes. */
function textMatcher(text: string, decode: Decoder, hasSchemas: boolean): Matcher {
  const inJson = JSON.stringify(text).slice(1, -1);
  const form = encodeUtf8(text);
  const { member, mayBeEscaped } = findJsonVariants(text);
  const decodedForms = [text, inJson, member ?? text];
  const isIn = (bytes: Uint8Array | null): boolean => bytes !== null && includesBytes(bytes, form);
  const isInDecoded = (record: RecordContent, side: Side): boolean => {
    const bytes = record[side];
    if (bytes === null) return false;
    const mayHaveSchema = hasSchemas && side === "value" && bytes[0] !== BRACE;
    const mayBeOtherJson = member !== undefined || (mayBeEscaped && bytes.includes(BACKSLASH));
    if (!mayHaveSchema && !mayBeOtherJson && schemaIdOf(record, side) === undefined) return false;
    const json = decode(record, side);
    return json !== undefined && decodedForms.some((own) => json.includes(own));
  };
  return ({ key, value, headers, topic: own }, topic = own) =>
    isIn(value) ||
    isIn(key) ||
    headers.some((header) => header.key.includes(text) || isIn(header.value)) ||
    isInDecoded({ key, value, headers, topic }, "value") ||
    isInDecoded({ key, value, headers, topic }, "key");
}
