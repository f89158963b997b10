import {
  PRESENCE,
  TAG,
  TAG_COUNT,
  TAG_SIZE,
  TAGGED_FIELD,
  TAGGED_FIELDS,
  UNKNOWN_TAGGED_FIELD,
} from "../../../core/codec/index.ts";
import type { FieldLayout } from "../../../core/layout/index.ts";
import {
  CONTROL_KEY_VERSION,
  CONTROL_TYPE,
  EMBEDDED_VERSION,
  FRAME,
  FRAME_SIZE,
  GSSAPI_TOKEN,
  KEY_TYPE,
  leftoverText,
  METRICS,
  PREFIX,
  PREFIX_FIELDS,
  RECORDS,
  SASL,
} from "../../../core/protocol/index.ts";
import {
  BATCH,
  COMPRESSED_RECORDS,
  INFLATED,
  MESSAGE,
  RECORD,
  TRUNCATED_MESSAGE,
} from "../../../core/records/index.ts";
import {
  type DescribedPart,
  kindOf,
  LEFTOVER,
  LENGTH,
  type Node,
  type Part,
  payloadFactsOf,
  UNDECODED,
} from "../../../core/trace/index.ts";
import { isHeaderField } from "./names.ts";
import { payloadWords } from "./payloads.ts";
import { counted } from "./values.ts";

/** Describes a node in a few words; empty if there is nothing to add. */
export function describe(node: Node, parent?: Node, isSample = false): string {
  const { of, index } = node;
  switch (of.kind) {
    case "message":
      return "";
    case "body":
      return `message body, version ${of.layout.version}`;
    case "header":
      return of.layout.name === "RequestHeader" ? "common request header" : "common response header";
    case "field":
      // Elements have their array's field, whose description is already on the line of the array.
      return index < 0 ? fieldWords(of) : "";
    default: {
      const facts = payloadFactsOf(node);
      if (facts) return payloadWords(facts);
      const words = WORDS.get(of) ?? (of as Partial<DescribedPart>).about ?? "";
      return typeof words === "string" ? words : words(node, parent, isSample);
    }
  }
}

function fieldWords(field: FieldLayout): string {
  if (!isHeaderField(field)) return field.schema.about;
  return HEADER_WORDS[`${field.message}.${field.name}`] ?? HEADER_WORDS[field.name] ?? field.schema.about;
}

/** Descriptions of the header fields, from the Vote page. */
const HEADER_WORDS: Readonly<Record<string, string>> = {
  RequestApiKey: "numeric id of the API being invoked",
  RequestApiVersion: "version of the API being invoked",
  CorrelationId: "echoed back by the broker in the response",
  "ResponseHeader.CorrelationId": "matches the correlation_id of the request",
  ClientId: "always a non-flexible int16-prefixed string",
};

type Words = string | ((node: Node, parent: Node | undefined, isSample: boolean) => string);

const WORDS: ReadonlyMap<Part, Words> = new Map<Part, Words>([
  [PRESENCE.int8, presenceWords],
  [PRESENCE.uvarint, presenceWords],
  [LENGTH.int16, lengthWords],
  [LENGTH.int32, lengthWords],
  [LENGTH.uvarint, lengthWords],
  [LENGTH.varint, headersWords],
  [
    TAGGED_FIELDS,
    (_, parent) => `number of tagged fields in ${parent?.of.kind === "header" ? "the header" : "this struct"}`,
  ],
  [TAG_COUNT, ({ value }) => `${counted(Number(value), "tagged field")} ${value === 1 ? "follows" : "follow"}`],
  [TAGGED_FIELD, taggedFieldWords],
  [UNKNOWN_TAGGED_FIELD, "a tag that this version does not define; kept as it is"],
  [TAG, ({ value }) => (value === undefined ? "" : "tells you which field this is")],
  [TAG_SIZE, ({ value }) => (value === undefined ? "" : "bytes of the value")],
  [UNDECODED, "could not be read from here on"],
  [LEFTOVER, leftoverWords],

  [FRAME, "length-delimited framing"],
  [FRAME_SIZE, "number of bytes that follow, patched after encoding"],
  [PREFIX, "identifies the message that follows"],
  [PREFIX_FIELDS.frameVersion, "version of this framing"],
  [PREFIX_FIELDS.apiKey, "which metadata record follows"],
  [PREFIX_FIELDS.recordVersion, "version of the record"],
  [PREFIX_FIELDS.keyType, "type of the coordinator record"],
  [PREFIX_FIELDS.version, "version of the message"],
  [CONTROL_KEY_VERSION, "version of this key"],
  [EMBEDDED_VERSION, "version of the message that follows"],
  [KEY_TYPE, "type of the coordinator record"],
  [CONTROL_TYPE, "type of the control record"],
  [RECORDS, ({ value }) => (value === 1 ? "1 batch" : `${value} batches`)],
  [METRICS, "OpenTelemetry MetricsData in protobuf"],
  [GSSAPI_TOKEN, "a GSSAPI token in ASN.1"],
  [SASL.authzid, "user to act as; empty means the user who logs in"],
  [SASL.authcid, "user who logs in"],
  [SASL.password, "in plain text"],
  [SASL.gs2Header, "user to act as"],
  [SASL.gs2Flag, "whether the client binds to the channel"],
  [SASL.username, "user who logs in"],
  [SASL.nonce, "the client's nonce, then the server's"],
  [SASL.channelBinding, "base64 of the header of the first message"],
  [SASL.salt, "base64"],
  [SASL.iterations, "number of times the password is hashed"],
  [SASL.proof, "base64: proves that the client knows the password"],
  [SASL.verifier, "base64: proves that the server knows it too"],
  [SASL.error, "why the server rejects the login"],

  [BATCH.baseOffset, "log offset of the first record; the broker sets it"],
  [BATCH.batchLength, "bytes that follow in this batch"],
  [BATCH.partitionLeaderEpoch, "epoch of the leader that appended it; not covered by the CRC"],
  [BATCH.magic, "format of the batch, 2 since Kafka 0.11"],
  [BATCH.crc, "CRC-32C from attributes to the end of the batch"],
  [BATCH.attributes, "compression, timestamp type, transactional, control, delete horizon"],
  [BATCH.lastOffsetDelta, "offset of the last record, from base_offset"],
  [BATCH.baseTimestamp, "base timestamp of the records, in ms"],
  [BATCH.maxTimestamp, "highest timestamp of the records, in ms"],
  [BATCH.producerId, "-1 without an idempotent producer"],
  [BATCH.producerEpoch, "-1 without an idempotent producer"],
  [BATCH.baseSequence, "sequence of the first record, -1 without an idempotent producer"],
  [BATCH.recordsCount, "number of records that follow"],
  [MESSAGE.offset, "log offset; relative inside a compressed message of magic 1"],
  [MESSAGE.messageSize, "bytes that follow in this message"],
  [MESSAGE.crc, "CRC-32 from magic to the end of the message"],
  [MESSAGE.magic, "format of the message"],
  [MESSAGE.attributes, "compression, and from magic 1 the timestamp type"],
  [MESSAGE.timestamp, "in ms"],
  [RECORD.length, "bytes of the record after this"],
  [RECORD.attributes, "unused"],
  [RECORD.timestampDelta, "ms from the batch's base_timestamp"],
  [RECORD.offsetDelta, "from the batch's base_offset"],
  [MESSAGE.value, compressedWords],
  [COMPRESSED_RECORDS, compressedWords],
  ...Object.values(INFLATED).map((part): [Part, Words] => [part, inflatedWords]),
  [TRUNCATED_MESSAGE, ({ start, end }) => `truncated: ${end - start} bytes of the last message`],
]);

function presenceWords({ of, value }: Node): string {
  if (value === undefined) return "";
  const isNull = of === PRESENCE.int8 ? Number(value) < 0 : Number(value) <= 0;
  return isNull ? "the struct is null" : "the struct is present";
}

function lengthWords({ of, value, end }: Node, parent: Node | undefined, isSample: boolean): string {
  if (value === undefined || !parent) return "";
  const kind = kindOf(parent);
  if (kind === "value") return `${parent.end - end} bytes follow`;
  const raw = Number(value);
  const length = of === LENGTH.uvarint ? (raw - 1) | 0 : raw;
  if (length < 0) return "null";
  if (kind === "records")
    return length === 0 ? "no bytes follow" : `${counted(length, "byte")} of record batches follow`;
  if (length === 0) return "no elements";
  if (length === 1) return isSample ? "one sample element follows" : "one element follows";
  return `${length} elements follow`;
}

function headersWords(node: Node, parent: Node | undefined): string {
  if (parent?.of !== RECORD.headers) return lengthWords(node, parent, false);
  if (node.value === 0) return "no headers";
  return node.value === 1 ? "one header follows" : `${node.value} headers follow`;
}

function taggedFieldWords({ children }: Node): string {
  const field = children[2]?.of;
  return field?.kind === "field" ? `the field ${field.name}` : "";
}

function leftoverWords({ start, end, value }: Node): string {
  // The node's value is the number of these bytes that are in the frame.
  const inFrame = Number(value);
  return `bytes left: ${leftoverText(inFrame, end - start - inFrame)}`;
}

function compressedWords({ notes }: Node): string {
  const inner = notes?.inner;
  if (!inner || !("typeName" in inner.root.of)) return "";
  return `${inner.root.of.typeName}, ${inner.bytes.length} bytes decompressed`;
}

function inflatedWords({ end }: Node): string {
  return `${end} decompressed bytes; offsets start at 0 again`;
}
