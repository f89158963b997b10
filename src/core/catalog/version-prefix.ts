import { type FieldSchema, formatFieldType, type MessageSchema } from "../schema/index.ts";
import type { MessagePrefix, PrefixField } from "../wire/index.ts";

/**
 * Returns the numbers before a message that isn't in a frame: in a log, in a bytes field or in a file. Every message that isn't a
 * request or response has its version either here or in its own first field.
 * @source Kafka 4.4.0, `AbstractApiMessageSerde`, `CoordinatorRecordSerde`, the callers of
 * `MessageUtil.toVersionPrefixedByteBuffer`
 */
export function prefixOfMessage(schema: MessageSchema, version: number): readonly PrefixField[] {
  switch (schema.type) {
    case "metadata":
      return [
        ["frame_version", "uvarint", 1],
        ["api_key", "uvarint", schema.apiKey ?? 0],
        ["version", "uvarint", version],
      ];
    case "coordinator-key":
      return [["type", "int16", schema.apiKey ?? 0]];
    case "data":
    case "coordinator-value":
      return versionField(schema) ? [] : [["version", "int16", version]];
    default:
      return [];
  }
}

function versionField({ type, fields: [first] }: MessageSchema): FieldSchema | undefined {
  return type === "data" && first?.name.toLowerCase() === "version" ? first : undefined;
}

/**
 * Messages that Kafka reads as the newest known version if their own version is newer.
 * @source Kafka 4.4.0, `ConsumerProtocol`, `ControlRecordType`, `EndTransactionMarker`
 */
const READ_IF_NEWER = [
  "ConsumerProtocolSubscription",
  "ConsumerProtocolAssignment",
  "ControlRecordTypeSchema",
  "EndTxnMarker",
];

/**
 * Returns the version prefix of a message, for codecs that read and write it too.
 * @param versions versions that can be read, ascending
 */
export function versionPrefix(schema: MessageSchema, version: number, versions: readonly number[]): MessagePrefix {
  const newest = READ_IF_NEWER.includes(schema.name) ? { newest: versions.at(-1)! } : {};
  const own = versionField(schema);
  if (!own) return { fields: prefixOfMessage(schema, version), ...newest };
  const type = formatFieldType(own.type) === "int32" ? "int32" : "int16";
  return { fields: [["version", type, version]], isInside: true, ...newest };
}
