import { hasOwnSize } from "../../core/protocol/index.ts";
import { readSchemaEnvelope } from "../../core/records/index.ts";
import { formatUuidHex } from "../../core/wire/index.ts";
import { type Answer, verdictOf } from "../explanation/index.ts";
import { counted } from "../render/index.ts";
import type { PricedBytes } from "./priced-bytes.ts";

/** The price in bits of a record's value where a message is expected. */
const RECORD_VALUE = 8;
/** Avro and Protobuf write numbers as varints, so two zeros in a row are rare in them. In Kafka's messages, they are common. */
const REPEATED_ZERO = 3;
const GUID_END = 17;

/** Start of the title of a value with Confluent's prefix. */
export const REGISTRY_VALUE = "Schema Registry value";

/** Prices bytes as a value that begins with the ID of its schema. */
export function envelopeAnswers(priced: PricedBytes, bytes: Uint8Array): Answer[] {
  const envelope = readSchemaEnvelope(bytes);
  if (!envelope) return guidAnswers(priced, bytes);
  const payload = bytes.subarray(envelope.size, priced.size);
  const zeros = payload.reduce((count, byte, i) => count + Number(byte === 0 && payload[i + 1] === 0), 0);
  const why = [
    `It is the key or value of a record. You need the schema to read the other ${counted(bytes.length - envelope.size, "byte")}.`,
  ];
  let title = `${"id" in envelope ? REGISTRY_VALUE : `${envelope.registry} value`} with schema `;
  let bits = RECORD_VALUE + priced.rawBits(envelope.size);
  if ("id" in envelope) {
    title += `ID ${envelope.id}`;
    bits += 4 + Math.log2(envelope.id) + REPEATED_ZERO * zeros;
    const indexes = messageIndexes(payload);
    if (indexes) why.push(`If they are Protobuf, the message indexes are [${indexes.join(", ")}].`);
  } else {
    title += `version ${envelope.version}`;
    bits += priced.uuidBits(2);
    if (envelope.isCompressed) why.push("They are compressed with zlib.");
  }
  const isSized = hasOwnSize(bytes);
  if (isSized)
    why.push("But the first four bytes are the exact size of the rest, so this may be a frame with a wrong body.");
  const identity = "id" in envelope ? "registry-value" : undefined;
  return [
    {
      bits,
      describe: (certainty) => ({ ...verdictOf("foreign", isSized ? "possible" : certainty, title, why), identity }),
    },
  ];
}

/** Prices bytes as the value of a header that names a schema: 01, a GUID, and for Protobuf its message indexes. */
function guidAnswers(priced: PricedBytes, bytes: Uint8Array): Answer[] {
  const rest = bytes.subarray(GUID_END);
  const hasIndexes = rest.length === 1 + rest[0]! / 2 && rest.length <= 4;
  if (bytes[0] !== 1 || (bytes.length !== GUID_END && !hasIndexes)) return [];
  const title = `Schema GUID ${formatUuidHex(bytes.subarray(1, GUID_END))}`;
  const why = [
    "It is the value of the record header __value_schema_id or __key_schema_id, and names a schema in a Schema Registry.",
  ];
  const bits = RECORD_VALUE + priced.uuidBits(1) + 4 * rest.length;
  // A GUID can be any 16 bytes.
  return [
    { bits, describe: (certainty) => verdictOf("foreign", certainty === "certain" ? "likely" : certainty, title, why) },
  ];
}

/** Protobuf values say which message of the schema they are: a count and indexes, as zigzag varints. A count of 0 means [0]. */
function messageIndexes(payload: Uint8Array): number[] | undefined {
  const numbers = Array.from(payload.subarray(0, 1 + payload[0]! / 2), (byte) => byte / 2);
  if (numbers.length > 4 || numbers.length >= payload.length || !numbers.every((n) => Number.isInteger(n) && n < 32))
    return undefined;
  return numbers.length === 1 ? [0] : numbers.slice(1);
}
