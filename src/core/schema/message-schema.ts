import type { FieldType } from "./field-type.ts";
import type { VersionRange } from "./version-range.ts";

/** The message types in Kafka's schemas: the property `type`. */
export type MessageType =
  "request" | "response" | "header" | "data" | "metadata" | "coordinator-key" | "coordinator-value";

/** A half-open range of UTF-16 code units in the schema's text. */
export interface TextRange {
  start: number;
  end: number;
}

/** A message schema. Its properties have the same names as in the schema file. */
export interface MessageSchema {
  name: string;
  type: MessageType;
  apiKey: number | undefined;
  validVersions: VersionRange;
  deprecatedVersions: VersionRange;
  flexibleVersions: VersionRange;
  /** The header of each version of a request or response, in ascending order. Missing if the file doesn't declare it. */
  headerVersions?: readonly { versions: VersionRange; headerVersion: number }[] | undefined;
  /**
   * Servers that support the request; empty if the file has none. Schemas that are loaded for use can have unknown
   * ones.
   */
  listeners: readonly string[];
  latestVersionUnstable: boolean;
  fields: readonly FieldSchema[];
  commonStructs: readonly StructSchema[];
  /** Our own description of the message. Kafka's schemas don't have this property. */
  about?: string | undefined;
  source: SchemaSource;
}

/** A struct of `commonStructs`. */
export interface StructSchema {
  name: string;
  versions: VersionRange;
  fields: readonly FieldSchema[];
  /** Position in the text, including the braces. */
  range: TextRange;
}

/** A field of a message or struct, as a schema file has it. */
export interface FieldSchema {
  /** Name as written in the file: `TopicName`. */
  name: string;
  type: FieldType;
  /** Versions that have the field. If the file only has `taggedVersions`, it's those. */
  versions: VersionRange;
  nullableVersions: VersionRange;
  taggedVersions: VersionRange;
  tag: number | undefined;
  /** Overrides the message's flexibleVersions. Only for string and bytes fields. */
  flexibleVersions: VersionRange | undefined;
  /** The default as text: `-1`, `true`, `null`. `""` if the file has none or a JSON null. */
  default: string;
  ignorable: boolean;
  mapKey: boolean;
  zeroCopy: boolean;
  /** `brokerId`, `topicName`, …; schemas that are loaded for use can have unknown ones. */
  entityType: string | undefined;
  about: string;
  /** Fields of an inline struct; empty for a common struct or any other type. */
  fields: readonly FieldSchema[];
  /** Position in the text, including the braces. */
  range: TextRange;
}

/** The text of a schema file. */
export interface SchemaSource {
  file: string;
  text: string;
}
