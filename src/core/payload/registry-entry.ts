import { KwireError } from "../error/index.ts";
import { isObject } from "./parse-json.ts";
import type { NamedSchema, RegistrySchema } from "./schema-source.ts";

/** A version of a subject that a schema uses under a name. */
export interface EntryReference {
  name: string;
  subject: string;
  version: number;
}

/** A schema in a registry's response. Each route tells different things about it. */
export interface RegistryEntry extends Pick<RegistrySchema, "format" | "content"> {
  wanted: readonly EntryReference[];
  id?: number | undefined;
  guid?: string | undefined;
  subject?: string | undefined;
  version?: number | undefined;
}

const MAX_REFERENCES = 200;
const MAX_CHARACTERS = 4 << 20;
const FORMATS = new Map<unknown, RegistrySchema["format"]>([
  ["AVRO", "avro"],
  ["PROTOBUF", "protobuf"],
  ["JSON", "json"],
]);

/**
 * Reads the JSON of a registry's response.
 * @throws KwireError `schema`
 * @source Confluent's `SchemaString` and `Schema`
 */
export function registryEntryOf(body: unknown): RegistryEntry {
  const { schema, schemaType, references, id, guid, subject, version } = isObject(body) ? body : {};
  const format = FORMATS.get(schemaType ?? "AVRO");
  const wanted = references ?? [];
  if (typeof schema !== "string" || !Array.isArray(wanted) || !wanted.every(isReference))
    throw broken("expected a schema in the registry's response, got other JSON");
  if (!format) throw broken("expected the type AVRO, PROTOBUF or JSON in the registry's response");
  return {
    format,
    content: schema,
    wanted,
    id: typeof id === "number" ? id : undefined,
    guid: typeof guid === "string" ? guid.toLowerCase() : undefined,
    subject: typeof subject === "string" ? subject : undefined,
    version: typeof version === "number" ? version : undefined,
  };
}

/** Splits `:.prod:orders-value` into `:.prod:` and `orders-value`. The default context is empty. */
export function splitSubject(subject = ""): { context: string; name: string } {
  const prefix = /^:\.[^:]*:/.exec(subject)?.[0] ?? "";
  return { context: prefix === ":.:" ? "" : prefix, name: subject.slice(prefix.length) };
}

/**
 * Collects all that a schema refers to. It yields each reference with its context, and takes the entry for it.
 * @throws KwireError `schema`
 * @source Confluent's `AbstractSchemaProvider.resolveReferences`
 */
export function* withReferences(
  main: RegistryEntry,
): Generator<EntryReference, RegistrySchema, RegistryEntry | undefined> {
  const { format, content } = main;
  const references: NamedSchema[] = [];
  const names = new Set<string>();
  let size = content.length;
  // JSON is read without its schema.
  const parents = format === "json" ? [] : [main];
  for (const parent of parents)
    for (const { name, subject, version } of parent.wanted) {
      if (names.has(name)) continue;
      if (names.add(name).size > MAX_REFERENCES || size > MAX_CHARACTERS)
        throw broken(`expected at most ${MAX_REFERENCES} references and 4 MiB, got more`);
      const own = splitSubject(subject);
      const qualified = (own.context || splitSubject(parent.subject).context) + own.name;
      const entry = yield { name, subject: qualified, version };
      if (!entry) continue;
      references.push({ name, content: entry.content });
      size += entry.content.length;
      parents.push({ ...entry, subject: qualified });
    }
  return { format, content, references: references.reverse() };
}

function isReference(value: Partial<EntryReference> | null): value is EntryReference {
  return typeof value?.name === "string" && typeof value.subject === "string" && Number.isInteger(value.version);
}

function broken(reason: string): KwireError {
  return new KwireError(reason, { code: "schema" });
}
