import type { Catalog } from "../../core/catalog/index.ts";
import { encodeValue } from "../../core/codec/index.ts";
import {
  type ArrayLayout,
  FIXED_SIZES,
  type FieldLayout,
  type FixedType,
  type SizedTypeLayout,
  type StructLayout,
  type TypeLayout,
} from "../../core/layout/index.ts";
import {
  HIDDEN,
  LONGEST_NUMBER,
  mayBeText,
  mayShow,
  readConsumerMember,
  roleOf,
  type Surroundings,
  secretsIn,
} from "../../core/protocol/index.ts";
import { toBase64 } from "../../core/wire/index.ts";
import { Cursor } from "./cursor.ts";
import { type Literal, toLiteral } from "./literal.ts";
import { type DissectedMessage, hasSecret, isDamaged } from "./message.ts";

/** Takes the parts of a JSON text. */
export interface JsonSink {
  /** Adds a few characters as they are. */
  ascii(text: string): void;
  literal(text: Literal): void;
  integer(value: bigint | number): void;
  /** Adds text in quotes. */
  string(text: string): void;
}

/** The topic of a records field: its name, or in newer versions its ID. */
export interface WrittenTopic {
  name?: string;
  topicId?: string;
}

/** Options for writing messages as JSON. */
export interface JsonOptions {
  /** Whether to write values that may be secrets: passwords, tokens, configurations, bytes. */
  showSecrets?: boolean | undefined;
  /** Whether to hide subscriptions, assignments, reasons, and the error messages of each API that can have a secret. */
  hideDetails?: boolean | undefined;
  /** Writes the content of a records field. Without this, only its size is written. */
  records?: ((bytes: Uint8Array, topic: WrittenTopic) => void) | undefined;
}

/** Reads a value and writes it. */
type Write = () => void;

/**
 * Writes bodies as the JSON of a broker's request log, without making objects of them. Tagged fields that aren't there are
 * left out.
 * @source Kafka 4.4.0, `RequestConvertToJson`
 */
export class JsonWriter {
  readonly #catalog: Catalog;
  readonly #out: JsonSink;
  readonly #options: JsonOptions;
  readonly #cursor = new Cursor();
  readonly #writers = new Map<StructLayout, Write>();
  readonly #around: Surroundings = { isDamaged: false, name: "", requestHasSecret: undefined };
  #request: DissectedMessage | undefined;
  /** The last one that was written. */
  #topic: WrittenTopic = {};

  constructor(catalog: Catalog, out: JsonSink, options: JsonOptions) {
    this.#catalog = catalog;
    this.#out = out;
    this.#options = options;
  }

  /**
   * Writes a message that has its frame, or null if it isn't complete. Bytes after it are ignored.
   * @param request of a response
   */
  write(message: DissectedMessage | undefined, request?: DissectedMessage): void {
    if (!message?.isComplete) return this.#out.ascii("null");
    const { bytes, bodyStart } = message.frame!;
    this.#request = request;
    this.#topic = {};
    this.#around.isDamaged = !this.#options.showSecrets && isDamaged(message);
    this.#around.name = "";
    this.#around.requestHasSecret = undefined;
    this.#cursor.open(bytes, bodyStart, bytes.length);
    this.#writerOf(message.layout!.struct)();
  }

  #writerOf(struct: StructLayout): Write {
    const write = this.#writers.get(struct) ?? this.#struct(struct);
    this.#writers.set(struct, write);
    return write;
  }

  #struct(struct: StructLayout): Write {
    const { fields, flexible } = struct;
    const cursor = this.#cursor;
    const out = this.#out;
    const keys = fields.map((field, i) => keyOf(field, i === 0 ? "{" : ","));
    const values = fields.map((field) => this.#value(field, field.type));
    const writeTags = this.#tags(struct);
    return () => {
      if (keys.length === 0) out.ascii("{");
      for (let i = 0; i < keys.length; i++) {
        out.literal(keys[i]!);
        values[i]!();
      }
      const tags = flexible ? cursor.tagCount() : 0;
      if (tags > 0) writeTags(tags);
      out.ascii("}");
    };
  }

  /** Kafka leaves out a tagged field with its default value, also if it is on the wire. */
  #tags({ fields, taggedFields }: StructLayout): (count: number) => void {
    const cursor = this.#cursor;
    const out = this.#out;
    const known = taggedFields.map((field) => ({
      tag: field.tag,
      key: keyOf(field, ""),
      write: this.#value(field, field.type),
      atDefault: encodeValue(field.type, field.makeDefault()),
    }));
    return (count) => {
      let comma = fields.length > 0 ? "," : "";
      const written = new Set<number>();
      for (let i = 0; i < count; i++) {
        const tag = cursor.uvarint();
        const size = cursor.uvarint();
        const field = known.find((field) => field.tag === tag);
        // If a tag is repeated, its last value counts.
        if (
          !field ||
          (!written.has(tag) && field.atDefault.every((byte, at) => byte === cursor.bytes[cursor.at + at]))
        ) {
          cursor.skip(field?.atDefault.length ?? size);
          continue;
        }
        written.add(tag);
        out.ascii(comma);
        out.literal(field.key);
        field.write();
        comma = ",";
      }
    };
  }

  #value(field: FieldLayout, type: TypeLayout): Write {
    const cursor = this.#cursor;
    const out = this.#out;
    switch (type.kind) {
      case "array":
        return this.#array(type, this.#value(field, type.element));
      case "struct": {
        const write = this.#struct(type.struct);
        return type.presence ? () => (cursor.presence(type.presence) ? write() : out.ascii("null")) : write;
      }
      case "string":
        return this.#string(field, type);
      case "records":
        return this.#records(type);
      case "bytes":
        return this.#bytes(field, type);
      default: {
        const write =
          field.key === "topicId" && type.kind === "uuid" && this.#options.records
            ? () => this.#topicId()
            : this.#fixed(type.kind);
        const size = FIXED_SIZES[type.kind]!;
        const around = this.#around;
        return size <= LONGEST_NUMBER
          ? write
          : () => (around.isDamaged && this.#skipText(size) ? out.ascii("null") : write());
      }
    }
  }

  #array(type: ArrayLayout, write: Write): Write {
    const cursor = this.#cursor;
    const out = this.#out;
    return () => {
      const count = cursor.length(type);
      for (let i = 0; i < count; i++) {
        out.ascii(i === 0 ? "[" : ",");
        write();
      }
      out.ascii(count > 0 ? "]" : count === 0 ? "[]" : "null");
    };
  }

  /** Writes the end of the key too, because it can be `records` or `recordsSizeInBytes`. */
  #records(type: SizedTypeLayout): Write {
    const cursor = this.#cursor;
    const out = this.#out;
    const { records } = this.#options;
    return () => {
      const size = cursor.length(type);
      if (size < 0) return out.ascii('":null');
      const start = cursor.skip(size);
      out.ascii(records ? '":' : 'SizeInBytes":');
      if (records) records(cursor.bytes.subarray(start, cursor.at), this.#topic);
      else out.integer(size);
    };
  }

  #string(field: FieldLayout, type: SizedTypeLayout): Write {
    const cursor = this.#cursor;
    const out = this.#out;
    const around = this.#around;
    const isName = field.key === "name" || field.key === "key";
    const { hideDetails, records } = this.#options;
    const isTopic = records !== undefined && (field.key === "name" || field.key === "topic");
    const mayQuote = /errorMessage$/i.test(field.key) && !hideDetails;
    const isHiddenDetail = hideDetails && field.key === "reason";
    return () => {
      const size = cursor.length(type);
      if (size < 0) return out.ascii("null");
      const text = cursor.text(size);
      if (isName) around.name = text;
      if (isTopic) this.#topic = { name: text };
      if (isHiddenDetail && size > 0) return out.string(HIDDEN);
      if (mayQuote && this.#request) around.requestHasSecret ??= hasSecret(this.#catalog, this.#request);
      out.string(this.#options.showSecrets || mayShow(this.#catalog, field, text, around) ? text : HIDDEN);
    };
  }

  /** A subscription or an assignment is followed by its fields, under a key that ends in `Decoded`. */
  #bytes(field: FieldLayout, type: SizedTypeLayout): Write {
    const cursor = this.#cursor;
    const out = this.#out;
    const catalog = this.#catalog;
    const role = this.#options.hideDetails ? undefined : roleOf(field.message, field.schemaPath);
    return () => {
      const size = cursor.length(type);
      if (size < 0) return out.ascii("null");
      const start = cursor.skip(size);
      const bytes = cursor.bytes.subarray(start, cursor.at);
      const member = role && !this.#around.isDamaged ? readConsumerMember(catalog, role, bytes) : undefined;
      const isShown = member
        ? secretsIn(catalog, member.layout.struct, member.value).next().done
        : mayShow(catalog, field, bytes, this.#around);
      out.string(isShown || this.#options.showSecrets ? toBase64(bytes) : HIDDEN);
      if (!member) return;
      out.ascii(`,"${field.key}Decoded":`);
      cursor.at = start + 2;
      this.#writerOf(member.layout.struct)();
    };
  }

  #topicId(): void {
    const topicId = this.#cursor.uuid();
    this.#topic = { topicId };
    this.#out.string(topicId);
  }

  /** Passes over a number if its bytes may be a part of a text. */
  #skipText(size: number): boolean {
    const { bytes, at } = this.#cursor;
    let run = 0;
    for (let i = 0; i < size && run <= LONGEST_NUMBER; i++) run = mayBeText(bytes[at + i]!) ? run + 1 : 0;
    if (run > LONGEST_NUMBER) this.#cursor.skip(size);
    return run > LONGEST_NUMBER;
  }

  #fixed(kind: FixedType): Write {
    const cursor = this.#cursor;
    const out = this.#out;
    switch (kind) {
      case "bool":
        return () => out.ascii(cursor.int8() === 0 ? "false" : "true");
      case "int8":
        return () => out.integer(cursor.int8());
      case "int16":
        return () => out.integer(cursor.int16());
      case "uint16":
        return () => out.integer(cursor.int16() & 0xffff);
      case "int32":
        return () => out.integer(cursor.int32());
      case "uint32":
        return () => out.integer(cursor.int32() >>> 0);
      case "int64":
        return () => out.integer(cursor.int64());
      case "float64":
        return () => {
          const value = cursor.float64();
          out.ascii(Object.is(value, -0) ? "-0.0" : Number.isFinite(value) ? String(value) : `"${value}"`);
        };
      case "uuid":
        return () => out.string(cursor.uuid());
    }
  }
}

function keyOf({ key, type }: FieldLayout, before: string): Literal {
  return toLiteral(`${before}"${key}${type.kind === "records" ? "" : '":'}`);
}
