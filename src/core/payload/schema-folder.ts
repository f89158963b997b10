import { type RegistryEntry, splitSubject, withReferences } from "./registry-entry.ts";
import { formatOfFile, savedSchemasIn } from "./saved-schemas.ts";
import type { SchemaId } from "./schema-id.ts";
import type { NamedSchema, RegistrySchema } from "./schema-source.ts";

/** A schema in a file. */
export interface FileSchema extends RegistryEntry, NamedSchema {}

const ID_FILE = /(?:^|\/)(?:(\d{1,10})|([\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}))\.\w+$/i;

/** The schema files that the user gave. It finds schemas in them as a registry would. */
export class SchemaFolder {
  readonly #files = new Map<string, { content: Uint8Array; schemas?: FileSchema[] }>();
  #index: { all: FileSchema[]; byKey: Map<SchemaId, FileSchema[]> } | undefined;

  /** Adds a file, or replaces the one with the same name. */
  add(path: string, content: Uint8Array): void {
    this.#files.set(path.replaceAll("\\", "/"), { content });
    this.#index = undefined;
  }

  /** All schemas, in the order of their files. */
  get all(): readonly FileSchema[] {
    return this.#indexed().all;
  }

  /** Returns the schema with an ID. If several have it, the subject decides, then the default context, then the last file. */
  find(id: SchemaId, subject: string | undefined): FileSchema | undefined {
    const schemas = this.#indexed().byKey.get(id) ?? [];
    return (
      schemas.findLast((schema) => splitSubject(schema.subject).name === subject) ??
      schemas.findLast((schema) => splitSubject(schema.subject).context === "") ??
      (schemas.length === 1 ? schemas[0] : undefined)
    );
  }

  /**
   * Returns a schema with the saved responses that it refers to.
   * @throws KwireError `schema`
   */
  withReferences(schema: RegistryEntry): RegistrySchema {
    const { byKey } = this.#indexed();
    const collecting = withReferences(schema);
    let step = collecting.next();
    while (!step.done) step = collecting.next(byKey.get(versionKey(step.value.subject, step.value.version))?.at(-1));
    return step.value;
  }

  /**
   * Returns the files that a schema may import, or take named types from. Those with an ID can be other versions of a type.
   * So they only count for an Avro schema that says that it has references, where two versions give an error.
   */
  othersFor({ format, wanted }: Pick<RegistryEntry, "format" | "wanted">, referenceCount: number): NamedSchema[] {
    const takesAll = format === "avro" && wanted.length > referenceCount;
    return this.all.filter((other) => other.format === format && (takesAll || (other.id ?? other.guid) === undefined));
  }

  #indexed(): { all: FileSchema[]; byKey: Map<SchemaId, FileSchema[]> } {
    if (this.#index) return this.#index;
    const all = [...this.#files].flatMap(([name, file]) => (file.schemas ??= schemasIn(name, file.content)));
    const byKey = new Map<SchemaId, FileSchema[]>();
    for (const schema of all) {
      const { id, guid, subject, version } = schema;
      for (const key of [id, guid, subject && versionKey(subject, version)])
        if (key !== undefined) byKey.get(key)?.push(schema) ?? byKey.set(key, [schema]);
    }
    this.#index = { all, byKey };
    return this.#index;
  }
}

/** An ID in a response comes before the name of its file, which may be a version. */
function schemasIn(name: string, content: Uint8Array): FileSchema[] {
  const [, number, guid] = (formatOfFile(name) && ID_FILE.exec(name)) || [];
  return savedSchemasIn({ name, content }).map((schema) => ({
    ...schema,
    name,
    id: schema.id ?? (number === undefined ? undefined : Number(number)),
    guid: schema.guid ?? guid?.toLowerCase(),
  }));
}

function versionKey(subject: string, version: number | undefined): string {
  return `${subject} ${version}`;
}
