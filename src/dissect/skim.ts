import type { Catalog } from "../catalog/index.ts";
import { FIXED_SIZES, type FieldLayout, type StructLayout, type TypeLayout } from "../layout/index.ts";
import { ZERO_UUID } from "../wire/index.ts";
import { Cursor, MALFORMED } from "./cursor.ts";
import { bodyVersionOf, type CapturedMessage, type DissectedMessage, layoutKeyOf } from "./exchange.ts";

/** More topics than this have no names. A capture has far fewer. */
const MAX_NAMES = 1_000_000;

type Step = () => void;
/** Reads a field or value. A number is the size of bytes to pass over. */
type Part = Step | number;

/**
 * Reads topics and errors of messages, and passes over everything else. Finds the names of topic IDs in messages that have
 * both. A message of many fields takes microseconds.
 */
export class Skimmer {
  readonly #catalog: Catalog;
  readonly #cursor = new Cursor();
  readonly #parts = new Map<number, Part>();
  readonly #names = new Map<string, string>();
  #topics: Set<string> | undefined;
  #errors: Map<number, number> | undefined;
  #software = "";
  #topic = "";
  #topicId = "";

  constructor(catalog: Catalog) {
    this.#catalog = catalog;
  }

  skim(message: CapturedMessage): DissectedMessage {
    const { bytes, bodyStart, isTruncated } = message;
    const version = bodyVersionOf(message);
    const isUnknown = message.headerVersion === undefined;
    const cursor = this.#cursor;
    cursor.open(bytes, bodyStart, bytes.length);
    this.#topics = undefined;
    this.#errors = undefined;
    this.#software = "";
    const isComplete = version !== undefined && this.#read(message, version);
    return {
      topics: this.#topics ?? NO_TOPICS,
      errors: this.#errors ?? NO_ERRORS,
      software: this.#software,
      // The body of an unknown version is longer than that of the one it is read as.
      leftoverBytes: isComplete && !isUnknown ? cursor.end - cursor.at : 0,
      isComplete,
      isMalformed: version !== undefined && !isComplete && !isTruncated,
      isTruncated,
      isUnknown,
      frame: undefined,
    };
  }

  #read(message: CapturedMessage, version: number): boolean {
    try {
      run(this.#cursor, this.#parts.get(layoutKeyOf(message, version)) ?? this.#compile(message, version));
      return true;
    } catch (error) {
      if (error !== MALFORMED) throw error;
      return false;
    }
  }

  #compile(message: CapturedMessage, version: number): Part {
    const { request, direction } = message;
    const layout = this.#catalog.bodyLayout(this.#catalog.api(request.apiKey), direction, version);
    const part = this.#struct(layout.struct);
    this.#parts.set(layoutKeyOf(message, version), part);
    return part;
  }

  #struct({ fields, flexible, taggedFields }: StructLayout): Part {
    const parts = fields.map((field) => this.#value(field, field.type));
    if (flexible) parts.push(this.#tags(taggedFields));
    // A topic's name and ID stand next to each other.
    const namesId = fields.some(isTopicName) && fields.some(isTopicId);
    return sequence(this.#cursor, namesId ? [this.#forgetName, ...parts, this.#learnName] : parts);
  }

  #value(field: FieldLayout, type: TypeLayout): Part {
    const cursor = this.#cursor;
    switch (type.kind) {
      case "array": {
        const element = this.#value(field, type.element);
        const { length } = type;
        if (typeof element === "number") return () => void cursor.skip(Math.max(cursor.count(length), 0) * element);
        return () => cursor.elements(cursor.count(length), element);
      }
      case "struct": {
        const struct = this.#struct(type.struct);
        const { presence } = type;
        if (presence === undefined) return struct;
        return () => {
          if (cursor.presence(presence)) run(cursor, struct);
        };
      }
      case "string":
      case "bytes":
      case "records": {
        const { length } = type;
        const read = isTopicName(field) ? this.#onTopic : SOFTWARE.has(field.key) ? this.#onSoftware : undefined;
        if (!read) return () => void cursor.skip(Math.max(cursor.length(length), 0));
        return () => {
          const size = cursor.length(length);
          if (size > 0) read(cursor.text(size));
        };
      }
      case "uuid":
        return isTopicId(field) ? this.#onTopicId : 16;
      case "int16":
        return /ErrorCode$/i.test(field.name) ? this.#onError : 2;
      default:
        return FIXED_SIZES[type.kind]!;
    }
  }

  /** Like Kafka, it ignores the size of a field that it knows. */
  #tags(fields: readonly FieldLayout[]): Step {
    const cursor = this.#cursor;
    const parts = new Map(fields.map((field) => [field.tag, this.#value(field, field.type)]));
    return () => {
      for (let count = cursor.tagCount(); count > 0; count--) {
        const part = parts.get(cursor.uvarint());
        const size = cursor.uvarint();
        run(cursor, part ?? size);
      }
    };
  }

  readonly #onTopic = (name: string): void => {
    this.#topic = name;
    this.#addTopic(name);
  };

  #addTopic(topic: string): void {
    this.#topics ??= new Set();
    this.#topics.add(topic);
  }

  readonly #onSoftware = (name: string): void => {
    this.#software += (this.#software && " ") + name;
  };

  readonly #onTopicId: Step = () => {
    const id = this.#cursor.uuid();
    this.#topicId = id;
    if (id !== ZERO_UUID) this.#addTopic(this.#names.get(id) ?? id);
  };

  readonly #onError: Step = () => {
    const code = this.#cursor.int16();
    if (code === 0) return;
    this.#errors ??= new Map();
    this.#errors.set(code, (this.#errors.get(code) ?? 0) + 1);
  };

  readonly #forgetName: Step = () => {
    this.#topic = "";
  };

  readonly #learnName: Step = () => {
    // The name is null if a client asks by ID, or if the ID is unknown.
    if (this.#topic === "") return;
    if (this.#names.size < MAX_NAMES && this.#topicId !== ZERO_UUID) this.#names.set(this.#topicId, this.#topic);
    this.#topics?.delete(this.#topicId);
  };
}

const SOFTWARE: ReadonlySet<string> = new Set(["clientSoftwareName", "clientSoftwareVersion"]);

function isTopicName({ schema }: FieldLayout): boolean {
  return schema.entityType === "topicName";
}

function isTopicId({ key }: FieldLayout): boolean {
  return key === "topicId";
}

/** Most messages have no errors, and many no topics. */
const NO_TOPICS: ReadonlySet<string> = new Set();
const NO_ERRORS: ReadonlyMap<number, number> = new Map();

function run(cursor: Cursor, part: Part): void {
  if (typeof part === "number") cursor.skip(part);
  else part();
}

/** Joins parts, and fields of fixed size that follow each other to one. */
function sequence(cursor: Cursor, parts: readonly Part[]): Part {
  const joined: Part[] = [];
  for (const part of parts) {
    const last = joined.at(-1);
    if (typeof part === "number" && typeof last === "number") joined[joined.length - 1] = last + part;
    else joined.push(part);
  }
  if (joined.length === 0) return 0;
  if (joined.length === 1) return joined[0]!;
  const steps = joined.map((part): Step => (typeof part === "number" ? () => void cursor.skip(part) : part));
  return () => {
    for (let i = 0; i < steps.length; i++) steps[i]!();
  };
}
