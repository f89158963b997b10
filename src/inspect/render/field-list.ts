import { type Catalog, formatVersions, headerVersionOf, prefixOfMessage } from "../../core/catalog/index.ts";
import {
  type FieldLayout,
  type MessageLayout,
  type StructLayout,
  structOf,
  type TypeLayout,
} from "../../core/layout/index.ts";
import { listed } from "../../core/text/index.ts";
import { fieldFacts, isNullable } from "./field-facts.ts";
import { type FieldHistory, groupVersions, listFieldHistories } from "./field-history.ts";
import { pairFields } from "./pair-fields.ts";

/** A field in one version of its message. */
export interface VersionField {
  field: FieldLayout;
  /** `nullable compact array of int32`. */
  wireType: string;
  /** What is unusual about its length or its default: `default -1`. */
  notes: string[];
  /** Whether the previous version lacks it. A renamed field isn't new, and neither is a field of the first version. */
  isNew: boolean;
  /** The fields of its struct. */
  fields: VersionField[];
  /** Its value in a sample; see {@link listFieldValues}. */
  value?: FieldValue;
}

/** What a message has in one of its fields. */
export interface FieldValue {
  /** `500`, `3 elements, showing [2]` or `not sent`. Empty for a struct, because its fields say it all. */
  text: string;
  /** What the value means: `OFFSET_OUT_OF_RANGE`. */
  label?: string | undefined;
  /** The path of its bytes: `Topics[2].Name`. Undefined if the field wasn't sent. */
  path?: string | undefined;
  isError?: boolean;
}

/** Says what a list of fields leaves out. */
export const FIELD_LIST_NOTE = "A default that isn't listed is 0, false or empty, or null for records.";
/** Says how to read a list of several versions. */
export const FLEXIBLE_NOTE =
  "In a flexible version, strings, bytes, records and arrays are compact, and each struct ends with its tagged fields.";

/** Writes the fields of messages in the order of their bytes. Without a version, each list covers all versions. */
export function renderFieldLists(catalog: Catalog, messages: readonly string[], version?: number): string {
  const lists = messages.map((message) => {
    const versions = version === undefined ? catalog.versions(message) : [version];
    const lines =
      version === undefined
        ? listAllVersions(listFieldHistories(catalog, message, versions), versions)
        : listOneVersion(listVersionFields(catalog, message, version), catalog.layout(message, version).flexible);
    return [describeMessage(catalog, message, versions), ...lines.map(indent)].join("\n");
  });
  return `${[...lists, version === undefined ? `${FLEXIBLE_NOTE}\n${FIELD_LIST_NOTE}` : FIELD_LIST_NOTE].join("\n\n")}\n`;
}

/** Writes some fields of one version, below a line about their message. */
export function renderFieldList(catalog: Catalog, layout: MessageLayout, fields: readonly VersionField[]): string {
  const lines = listOneVersion(fields, layout.flexible);
  return [describeMessage(catalog, layout.name, [layout.version]), ...lines.map(indent)].join("\n");
}

/** `FetchRequest v0-18: API key 1, flexible in v12-18, header v1 in v0-11, header v2 in v12-18`. */
export function describeMessage(catalog: Catalog, message: string, versions: readonly number[]): string {
  const schema = catalog.message(message);
  const api = catalog.apiOf(schema);
  const direction = schema.type === "request" ? "request" : "response";
  const describeEach = (describe: (version: number) => string | false): string[] =>
    listVariants(groupVersions(new Map(versions.map((version) => [version, version])), describe), versions.length);
  const flexible = describeEach((version) => catalog.layout(message, version).flexible && "flexible");
  const prefix = prefixOfMessage(schema, versions[0] ?? 0).map(([name, type]) => `${name} (${type})`);
  const facts = [
    ...(prefix.length > 0 ? [`comes after its ${listed(prefix)}`] : []),
    ...(api ? [`API key ${api.apiKey}`] : []),
    ...(flexible.length > 0 ? flexible : ["not flexible"]),
    ...describeEach((version) => api !== undefined && `header v${headerVersionOf(catalog, api, direction, version)}`),
  ];
  return `${message} v${formatVersions(versions)}: ${facts.join(", ")}`;
}

/**
 * `string, v7-18, nullable in v12-18, default null`.
 * @param versionCount the number of its parent's versions. A field that has them all doesn't name them
 */
export function describeField({ byVersion }: FieldHistory, versionCount?: number): string {
  const describeEach = (describe: (field: FieldLayout) => string | false): string[] =>
    listVariants(groupVersions(byVersion, describe), byVersion.size);
  return [
    ...describeEach(({ type }) => nameType(type, false)),
    ...(byVersion.size === versionCount ? [] : [`v${formatVersions([...byVersion.keys()])}`]),
    ...describeEach(({ type }) => isNullable(type) && "nullable"),
    ...describeEach(({ tag }) => tag !== undefined && `tag ${tag}`),
    ...describeEach(describeUnusualLength),
    ...describeEach(describeUnusualDefault),
  ].join(", ");
}

function listAllVersions(histories: readonly FieldHistory[], parentVersions: readonly number[]): string[] {
  return histories.flatMap((history) => [
    `${history.name}: ${describeField(history, parentVersions.length)}`,
    ...listAllVersions(history.fields, [...history.byVersion.keys()]).map(indent),
  ]);
}

/** Lists the fields of one version in the order of their bytes. */
export function listVersionFields(catalog: Catalog, message: string, version: number): VersionField[] {
  const newer = catalog.layout(message, version);
  const older = catalog.layout(message, catalog.versions(message).findLast((other) => other < version) ?? version);
  const listInside = (struct: StructLayout | undefined, formerStruct: StructLayout | undefined): VersionField[] => {
    if (!struct) return [];
    const pairs = formerStruct ? pairFields({ older: formerStruct, newer: struct, messages: { older, newer } }) : [];
    return [...struct.fields, ...struct.taggedFields].map((field) => {
      const former = pairs.find((pair) => pair.newer === field)?.older;
      return {
        field,
        wireType: `${isNullable(field.type) ? "nullable " : ""}${nameType(field.type, true)}`,
        notes: [newer.flexible && describeUnusualLength(field), describeUnusualDefault(field)].filter(
          (note) => note !== false,
        ),
        isNew: !former,
        fields: listInside(structOf(field.type), former && structOf(former.type)),
      };
    });
  };
  return listInside(newer.struct, older.struct);
}

function listOneVersion(entries: readonly VersionField[], isFlexible: boolean): string[] {
  const listLines = ({ field: { name, type, tag }, wireType, notes, fields, value }: VersionField): string[] => {
    const hasStruct = value ? fields.length > 0 : structOf(type) !== undefined;
    const inner = hasStruct ? listOneVersion(fields, isFlexible) : [];
    const label = tag === undefined ? name : `tag ${tag}, ${name}`;
    const facts = value ? wireType.replace(" of struct", "") + formatValue(value) : [wireType, ...notes].join(", ");
    return [`${label}: ${facts}`, ...inner.map(indent)];
  };
  const tagged = entries.filter(({ field }) => field.tag !== undefined);
  return [
    ...entries.filter((entry) => !tagged.includes(entry)).flatMap(listLines),
    ...(isFlexible ? ["tagged fields", ...tagged.flatMap(listLines).map(indent)] : []),
  ];
}

function formatValue({ text, label, path }: FieldValue): string {
  if (path === undefined) return `, ${text}`;
  if (label !== undefined) return ` = ${text} (${label})`;
  return text && ` = ${text}`;
}

function nameType(type: TypeLayout, namesCompact: boolean): string {
  const compact = namesCompact && "length" in type && type.length === "uvarint" ? "compact " : "";
  return compact + (type.kind === "array" ? `array of ${nameType(type.element, namesCompact)}` : type.kind);
}

function describeUnusualLength({ schema }: FieldLayout): string | false {
  return schema.flexibleVersions?.isEmpty === true && "never compact";
}

function describeUnusualDefault(field: FieldLayout): string | false {
  const value = fieldFacts(field, field.name, false).default;
  return value !== undefined && `default ${value}`;
}

/** Names the versions of each text, unless all versions have it. */
function listVariants(groups: { value: string | false; versions: number[] }[], versionCount: number): string[] {
  return groups.flatMap(({ value, versions }) => {
    if (value === false) return [];
    return versions.length === versionCount ? value : `${value} in v${formatVersions(versions)}`;
  });
}

function indent(line: string): string {
  return `  ${line}`;
}
