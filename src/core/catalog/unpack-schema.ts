import {
  type FieldSchema,
  type FieldType,
  type MessageSchema,
  parseFieldType,
  type TextRange,
  VersionRange,
} from "../schema/index.ts";
import type { PackedField, PackedFields, PackedHead, PackedStruct } from "./packed-catalog.ts";

/** Descriptions by dotted path. The path of the message is `""`. */
export type Words = ReadonlyMap<string, string>;

const NOWHERE: TextRange = { start: 0, end: 0 };

// The same few hundred texts occur thousands of times, and a page can't open until all are parsed.
const ranges = new Map<string, VersionRange>();
const types = new Map<string, FieldType>();

/**
 * Turns a packed schema into a MessageSchema.
 * @param wordsOf called every time, because a page loads the texts later
 * @param fieldsOf called once, when the fields are first needed
 */
export function unpackSchema(
  packed: PackedHead,
  wordsOf: () => Words,
  fieldsOf: () => PackedFields,
  readText: () => string | undefined = () => packed.text,
): MessageSchema {
  const unpackFields = (fields: readonly PackedField[], parent: string): FieldSchema[] =>
    fields.map((field) => unpackField(field, parent));
  const unpackField = (field: PackedField, parent: string): FieldSchema => {
    const path = parent === "" ? field.name : `${parent}.${field.name}`;
    const type = once(types, field.type, () => parseFieldType(field.type)!);
    return {
      name: field.name,
      type,
      versions: range(field.versions ?? field.taggedVersions),
      nullableVersions: range(field.nullableVersions),
      taggedVersions: range(field.taggedVersions),
      tag: field.tag,
      flexibleVersions: field.flexibleVersions === undefined ? undefined : range(field.flexibleVersions),
      default: field.default ?? "",
      ignorable: field.ignorable ?? false,
      mapKey: field.mapKey ?? false,
      zeroCopy: field.zeroCopy ?? false,
      entityType: field.entityType,
      get about() {
        return wordsOf().get(path) ?? "";
      },
      fields: unpackFields(field.fields ?? [], path),
      range: place(field.range),
    };
  };
  // Most schemas are only needed for their name, key and versions.
  let unpacked: Pick<MessageSchema, "fields" | "commonStructs"> | undefined;
  const unpack = (): NonNullable<typeof unpacked> => {
    const { fields, commonStructs = [] } = fieldsOf();
    const unpackStruct = (struct: PackedStruct): MessageSchema["commonStructs"][number] => ({
      name: struct.name,
      versions: range(struct.versions),
      fields: unpackFields(struct.fields, struct.name),
      range: place(struct.range),
    });
    unpacked = { fields: unpackFields(fields, ""), commonStructs: commonStructs.map(unpackStruct) };
    return unpacked;
  };
  return {
    name: packed.name,
    type: packed.type,
    apiKey: packed.apiKey,
    validVersions: range(packed.validVersions),
    deprecatedVersions: range(packed.deprecatedVersions),
    flexibleVersions: range(packed.flexibleVersions),
    ...(packed.headerVersions && { headerVersions: unpackHeaderVersions(packed.headerVersions) }),
    listeners: packed.listeners ?? [],
    latestVersionUnstable: packed.latestVersionUnstable ?? false,
    get fields() {
      return (unpacked ?? unpack()).fields;
    },
    get commonStructs() {
      return (unpacked ?? unpack()).commonStructs;
    },
    get about() {
      return wordsOf().get("") ?? "";
    },
    source: {
      file: `${packed.name}.json`,
      get text() {
        return readText() ?? "";
      },
    },
  };
}

function unpackHeaderVersions(packed: Record<string, string>): MessageSchema["headerVersions"] {
  const headers = Object.entries(packed).map(([versions, header]) => ({
    versions: range(versions),
    headerVersion: Number(header),
  }));
  // An object lists keys such as "2" before all others.
  return headers.sort((a, b) => a.versions.lowest - b.versions.lowest);
}

function place(range: PackedField["range"]): TextRange {
  return range === undefined ? NOWHERE : { start: range[0], end: range[1] };
}

function range(text: string | undefined): VersionRange {
  return text === undefined ? VersionRange.none : once(ranges, text, () => VersionRange.parse(text)!);
}

function once<T>(known: Map<string, T>, key: string, make: () => T): T {
  const value = known.get(key) ?? make();
  known.set(key, value);
  return value;
}
