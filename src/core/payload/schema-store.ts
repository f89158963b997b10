import { KwireError } from "../error/index.ts";
import { grouped } from "../text/index.ts";
import { fingerprintOf } from "./avro/fingerprint.ts";
import { MAX_PARSED_SIZE, MAX_PROBLEMS, MAX_SCHEMA_IDS } from "./limits.ts";
import { type PayloadSchema, parsePayloadSchema } from "./parse-schema.ts";
import { type FileSchema, SchemaFolder } from "./schema-folder.ts";
import { keyText, type SchemaKey } from "./schema-id.ts";
import {
  brokenSchema,
  checkSchemaSize,
  type NamedSchema,
  type RegistrySchema,
  type SchemaFiles,
} from "./schema-source.ts";

/** Where schemas come from, and who hears about the missing ones. */
export interface PayloadSchemasOptions {
  /**
   * Returns a schema that no file has. It's called once for each ID and subject, and may throw a KwireError.
   * If it returns the same object again, that isn't parsed again.
   */
  find?: ((key: SchemaKey) => RegistrySchema | undefined) | undefined;
  /** Gets one line for each missing or broken schema, up to a limit. `isMissing` is set if `find` gave nothing. */
  onProblem?: ((line: string, isMissing: boolean) => void) | undefined;
  /** Returns the name of a topic ID, for messages that only have that. */
  topicNameOf?: ((topicId: string) => string | undefined) | undefined;
}

/** A schema, or why an ID has none. A schema with unknown types has a problem too. */
interface Lookup {
  schema: PayloadSchema | undefined;
  problem: string | undefined;
  isMissing?: boolean;
}

const TOO_MANY: Lookup = {
  schema: undefined,
  problem: `found more than ${grouped(MAX_SCHEMA_IDS)} schema IDs. The others aren't looked up`,
};

/** Finds, parses and keeps schemas. */
export class SchemaStore {
  /** The schema of values without an ID. */
  valueSchema: PayloadSchema | undefined;
  /** Whether a value couldn't be read because `loadCodecs` wasn't called. */
  needsCodecs = false;
  readonly topicNameOf: PayloadSchemasOptions["topicNameOf"];
  readonly #options: PayloadSchemasOptions;
  readonly #folder = new SchemaFolder();
  readonly #byKey = new Map<string, Lookup>();
  /** Many subjects can have the same schema. */
  readonly #bySource = new Map<FileSchema | RegistrySchema, Lookup>();
  #byFingerprint: Map<string, PayloadSchema> | undefined;
  #parsedSize = 0;
  readonly #reported = new Set<string>();
  #hasReportedDoubt = false;

  constructor(options: PayloadSchemasOptions) {
    this.#options = options;
    this.topicNameOf = options.topicNameOf;
  }

  /** Adds a file, or replaces the one with the same name. */
  addFile(path: string, content: Uint8Array): void {
    this.#folder.add(path, content);
    // The other files may import the new one.
    this.#byKey.clear();
    this.#bySource.clear();
    this.#byFingerprint = undefined;
    this.#parsedSize = 0;
  }

  /**
   * Parses the schema in a file. It may use the added files.
   * @throws KwireError `schema`
   */
  parseFile(file: FileSchema, message?: string, readImport?: SchemaFiles["readImport"]): PayloadSchema {
    const source = this.#folder.withReferences(file);
    const others = this.#folder.othersFor(file, source.references!.length);
    return parsePayloadSchema(file.format, { ...this.#filesOf(file.name, source, others), readImport }, message);
  }

  /** Returns the schema with an ID; undefined if it's missing or broken. */
  schemaOf(key: SchemaKey): PayloadSchema | undefined {
    return this.#lookUp(key).schema;
  }

  /** Returns the Avro schema with a fingerprint, of those in files. The first call parses all of them. */
  schemaWith(fingerprint: string): PayloadSchema | undefined {
    if (!this.#byFingerprint) {
      this.#byFingerprint = new Map();
      const files = this.#folder.all.filter(({ format }) => format === "avro");
      for (const schema of [...files.map((file) => this.#loadFile(file.name, file).schema), this.valueSchema])
        if (schema?.format === "avro") this.#byFingerprint.set(fingerprintOf(schema.type), schema);
    }
    return this.#byFingerprint.get(fingerprint);
  }

  /** Reports what is wrong with the schema of an ID, if anything. */
  report(key: SchemaKey): void {
    const { problem, isMissing } = this.#lookUp(key);
    this.reportLine(problem, isMissing);
  }

  /** Like `report`, for bytes that may be a number instead. A topic of numbers has many IDs, so only the first gets a line. */
  reportDoubt(key: SchemaKey): void {
    if (this.#hasReportedDoubt || !this.#options.find) return;
    this.#hasReportedDoubt = true;
    const { problem, isMissing } = this.#lookUp(key);
    this.reportLine(`${problem}. The value has 8 bytes, so it may be an int64 instead`, isMissing);
  }

  /** Reports a single object whose schema no file has. Without any Avro file, it may be other bytes. */
  reportFingerprint(fingerprint: string): void {
    if (this.#byFingerprint?.size)
      this.reportLine(`no Avro schema has the fingerprint ${fingerprint}, so its records are shown without it`);
  }

  /** Reports a problem, the first time only. */
  reportLine(line: string | undefined, isMissing = false): void {
    if (line === undefined || this.#reported.size > MAX_PROBLEMS || this.#reported.has(line)) return;
    const isListed = this.#reported.add(line).size <= MAX_PROBLEMS;
    this.#options.onProblem?.(isListed ? line : "more schemas are missing or broken, and aren't listed", isMissing);
  }

  #lookUp(key: SchemaKey): Lookup {
    const text = keyText(key);
    const known = this.#byKey.get(text);
    if (known) return known;
    const name = `schema ${key.id}`;
    const file = this.#folder.find(key.id, key.subject);
    if (file) return this.#loadFile(name, file);
    if (this.#byKey.size >= MAX_SCHEMA_IDS) return TOO_MANY;
    const lookup = attempt(name, () => this.#ask(name, key));
    this.#byKey.set(text, lookup);
    return lookup;
  }

  #ask(name: string, key: SchemaKey): Lookup {
    const source = this.#options.find?.(key);
    if (!source)
      return {
        schema: undefined,
        problem: `${name} wasn't found, so its records are shown without it`,
        isMissing: true,
      };
    const { format } = source;
    return this.#once(name, source, () =>
      parsePayloadSchema(format, this.#filesOf(name, source, this.#folder.othersFor({ format, wanted: [] }, 0))),
    );
  }

  #loadFile(name: string, file: FileSchema): Lookup {
    return this.#bySource.get(file) ?? this.#once(name, file, () => this.parseFile(file));
  }

  #once(name: string, source: FileSchema | RegistrySchema, parse: () => PayloadSchema): Lookup {
    const lookup =
      this.#bySource.get(source) ??
      attempt(name, () => {
        const schema = parse();
        return { schema, problem: schema.gap && problemOf(name, schema.gap) };
      });
    this.#bySource.set(source, lookup);
    return lookup;
  }

  #filesOf(name: string, { content, references = [] }: RegistrySchema, others: readonly NamedSchema[]): SchemaFiles {
    const admitted = new Set<NamedSchema>();
    let size = 0;
    const admit = (file: NamedSchema): void => {
      if (admitted.has(file)) return;
      checkSchemaSize(file.name, size + file.content.length);
      if (this.#parsedSize + file.content.length > MAX_PARSED_SIZE)
        throw brokenSchema(name, "", `expected at most ${grouped(MAX_PARSED_SIZE)} bytes of schemas in all, got more`);
      admitted.add(file);
      size += file.content.length;
      this.#parsedSize += file.content.length;
    };
    return { main: { name, content }, references, others, admit };
  }
}

function attempt(name: string, load: () => Lookup): Lookup {
  try {
    return load();
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    const problem = problemOf(name, error.message);
    return { schema: undefined, problem: error.hint === undefined ? problem : `${problem}. ${error.hint}` };
  }
}

function problemOf(name: string, text: string): string {
  return text.startsWith(name) ? text : `${name}: ${text}`;
}
