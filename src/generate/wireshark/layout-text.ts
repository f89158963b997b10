import type { Catalog, NamedValues } from "../../core/catalog/index.ts";
import {
  type FieldLayout,
  type MessageLayout,
  type StructLayout,
  structOf,
  type TypeLayout,
} from "../../core/layout/index.ts";

/** A field in all the versions that have it in the same form. */
interface Line {
  /** The name, the type, and everything else that must be the same. */
  text: string;
  versions: number[];
  /** The structs inside, by version. */
  structs: [version: number, struct: StructLayout][];
}

/** Kinds of names that have one filter, whatever the field is called. */
const ENTITY_FILTERS: Readonly<Record<string, string>> = {
  topicName: "topic",
  groupId: "group_id",
  transactionalId: "transactional_id",
  producerId: "producer_id",
};
/** Partition numbers have several names, and no entity type. */
const PARTITION = /^(Index|Partition(Index|Id|s|Indexes)?)$/;

/**
 * Writes the layouts of a message as text, all versions in one: a line for each field, those of a struct indented.
 *
 *     Topics []
 *      Topic string 0-12 /topic
 *      TopicId uuid 13-18
 *
 * A line has the name, the type, the versions if not all have the field, the tag (`#0`), the names of values (`=Acks`) and the
 * filter, if it isn't made from the name (`/topic`).
 * @param layouts by ascending version
 */
export function layoutText(catalog: Catalog, layouts: readonly MessageLayout[]): string {
  const structs = layouts.map(({ version, struct }): [number, StructLayout] => [version, struct]);
  return structText(catalog, structs, " ");
}

function structText(catalog: Catalog, structs: readonly [number, StructLayout][], indent: string): string {
  const all = structs.map(([version]) => version);
  const texts = mergeFields(catalog, structs).map(({ text, versions, structs }) => {
    const [name, type, ...more] = text.split(" ");
    const range = versions.length === all.length ? [] : [`${versions[0]}-${versions.at(-1)}`];
    const line = [name, type, ...range, ...more].join(" ");
    return `${indent}${line}\n${structs.length > 0 ? structText(catalog, structs, `${indent} `) : ""}`;
  });
  return texts.join("");
}

/** Lists the fields of all versions, so that those of each version are in the order of its bytes. */
function mergeFields(catalog: Catalog, structs: readonly [number, StructLayout][]): Line[] {
  const lines: Line[] = [];
  let previous: number | undefined;
  for (const [version, struct] of structs) {
    let next = 0;
    for (const field of [...struct.fields, ...struct.taggedFields]) {
      const text = fieldText(catalog, field);
      const isSame = (line: Line, i: number): boolean =>
        i >= next && line.text === text && line.versions.at(-1) === previous;
      const known = lines.findIndex(isSame);
      const at = known < 0 ? next : known;
      if (known < 0) lines.splice(at, 0, { text, versions: [], structs: [] });
      const line = lines[at]!;
      line.versions.push(version);
      const inner = structOf(field.type);
      if (inner) line.structs.push([version, inner]);
      next = at + 1;
    }
    previous = version;
  }
  return lines;
}

function fieldText(catalog: Catalog, { message, name, schemaPath, type, tag, schema }: FieldLayout): string {
  const words = [name, catalog.isTime(message, schemaPath) ? "time" : typeText(type)];
  if (tag !== undefined) words.push(`#${tag}`);
  const values = catalog.namedValues(message, schemaPath);
  if (values && hasNumbers(values)) words.push(`=${values.name}`);
  const filter = filterOf(name, type, values) ?? ENTITY_FILTERS[schema.entityType ?? ""];
  if (filter !== undefined) words.push(`/${filter}`);
  return words.join(" ");
}

/** The filter of a field that isn't named after the field alone. */
function filterOf(name: string, type: TypeLayout, values: NamedValues | undefined): string | undefined {
  if (values?.name === "ErrorCode") return "error_code";
  // The header has an API key too.
  if (name === "ApiKey") return "api_keys.api_key";
  const { kind } = type.kind === "array" ? type.element : type;
  return kind === "int32" && PARTITION.test(name) ? "partition" : undefined;
}

/** Whether values are numbers with one name each, not bits or texts. */
export function hasNumbers({ isBits, values }: NamedValues): boolean {
  return !isBits && values.every(({ value }) => /^-?\d+$/.test(value));
}

function typeText(type: TypeLayout): string {
  if (type.kind === "array") return `[]${type.element.kind === "struct" ? "" : type.element.kind}`;
  if (type.kind === "struct") return type.presence ? "struct?" : "struct";
  return type.kind;
}
