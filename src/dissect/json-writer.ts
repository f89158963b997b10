import type { Catalog } from "../catalog/index.ts";
import { encodeValue } from "../codec/index.ts";
import { isHarmless, isHarmlessConfig } from "../edit/index.ts";
import type { FieldLayout, FixedType, LengthEncoding, StructLayout, TypeLayout } from "../layout/index.ts";
import { toBase64 } from "../wire/index.ts";
import { Cursor } from "./cursor.ts";
import { bodyVersionOf, type DissectedMessage, layoutKeyOf } from "./exchange.ts";
import { type Literal, toLiteral } from "./literal.ts";

/** Kafka writes this for the values of configurations. */
const HIDDEN = "[hidden]";

/** Takes the parts of a JSON text. */
export interface JsonSink {
  /** Adds a few characters as they are. */
  ascii(text: string): void;
  literal(text: Literal): void;
  integer(value: bigint | number): void;
  /** Adds text in quotes. */
  string(text: string): void;
}

/** Options for writing messages as JSON. */
export interface JsonOptions {
  /** Whether to write values that may be secrets: passwords, tokens, configurations, bytes. */
  showSecrets?: boolean | undefined;
  /** Writes the content of a records field. Without this, only its size is written. */
  records?: ((bytes: Uint8Array) => void) | undefined;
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
  readonly #writers = new Map<number, Write>();
  /** The last string in a field `name` or `key`: a configuration's name is before its value. */
  #name = "";

  constructor(catalog: Catalog, out: JsonSink, options: JsonOptions) {
    this.#catalog = catalog;
    this.#out = out;
    this.#options = options;
  }

  /** Writes a message that has its frame, or null if it isn't complete. Bytes after it are ignored. */
  write(message: DissectedMessage | undefined): void {
    if (!message?.isComplete) return this.#out.ascii("null");
    const frame = message.frame!;
    const version = bodyVersionOf(frame)!;
    const key = layoutKeyOf(frame, version);
    let write = this.#writers.get(key);
    if (!write) {
      const layout = this.#catalog.bodyLayout(this.#catalog.api(frame.request.apiKey), frame.direction, version);
      write = this.#struct(layout.struct);
      this.#writers.set(key, write);
    }
    this.#name = "";
    this.#cursor.open(frame.bytes, frame.bodyStart, frame.bytes.length);
    write();
  }

  #struct(struct: StructLayout): Write {
    const { fields, flexible } = struct;
    const [cursor, out] = [this.#cursor, this.#out];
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
    const [cursor, out] = [this.#cursor, this.#out];
    const known = taggedFields.map((field) => ({
      tag: field.tag,
      key: keyOf(field, ""),
      write: this.#value(field, field.type),
      atDefault: encodeValue(field.type, field.makeDefault()),
    }));
    return (count) => {
      let comma = fields.length > 0 ? "," : "";
      for (let i = 0; i < count; i++) {
        const [tag, size] = [cursor.uvarint(), cursor.uvarint()];
        const field = known.find((field) => field.tag === tag);
        if (!field || field.atDefault.every((byte, at) => byte === cursor.bytes[cursor.at + at])) {
          cursor.skip(field?.atDefault.length ?? size);
          continue;
        }
        out.ascii(comma);
        out.literal(field.key);
        field.write();
        comma = ",";
      }
    };
  }

  #value(field: FieldLayout, type: TypeLayout): Write {
    const [cursor, out] = [this.#cursor, this.#out];
    switch (type.kind) {
      case "array":
        return this.#array(type.length, this.#value(field, type.element));
      case "struct": {
        const write = this.#struct(type.struct);
        return type.presence ? () => (cursor.presence(type.presence) ? write() : out.ascii("null")) : write;
      }
      case "string":
        return this.#string(field, type.length);
      case "records":
        return this.#records(type.length);
      case "bytes": {
        const isHidden = !this.#options.showSecrets && !isHarmless(this.#catalog, field);
        return () => {
          const size = cursor.length(type.length);
          if (size < 0) return out.ascii("null");
          const bytes = cursor.bytes.subarray(cursor.skip(size), cursor.at);
          out.string(isHidden && size > 0 ? HIDDEN : toBase64(bytes));
        };
      }
      default:
        return this.#fixed(type.kind);
    }
  }

  #array(encoding: LengthEncoding, write: Write): Write {
    const [cursor, out] = [this.#cursor, this.#out];
    return () => {
      const count = cursor.count(encoding);
      for (let i = 0; i < count; i++) {
        out.ascii(i === 0 ? "[" : ",");
        write();
      }
      out.ascii(count > 0 ? "]" : count === 0 ? "[]" : "null");
    };
  }

  /** Writes the end of the key too, because it can be `records` or `recordsSizeInBytes`. */
  #records(encoding: LengthEncoding): Write {
    const [cursor, out] = [this.#cursor, this.#out];
    const { records } = this.#options;
    return () => {
      const size = cursor.length(encoding);
      if (size < 0) return out.ascii('":null');
      const start = cursor.skip(size);
      out.ascii(records ? '":' : 'SizeInBytes":');
      if (records) records(cursor.bytes.subarray(start, cursor.at));
      else out.integer(size);
    };
  }

  #string(field: FieldLayout, encoding: LengthEncoding): Write {
    const [cursor, out] = [this.#cursor, this.#out];
    const isKnown = this.#options.showSecrets || isHarmless(this.#catalog, field);
    const isName = field.key === "name" || field.key === "key";
    return () => {
      const size = cursor.length(encoding);
      if (size < 0) return out.ascii("null");
      const text = cursor.text(size);
      if (isName) this.#name = text;
      const isHidden = !isKnown && text !== "" && !(field.key === "value" && isHarmlessConfig(this.#name, text));
      out.string(isHidden ? HIDDEN : text);
    };
  }

  #fixed(kind: FixedType): Write {
    const [cursor, out] = [this.#cursor, this.#out];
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
          out.ascii(Number.isFinite(value) ? String(value) : `"${value}"`);
        };
      case "uuid":
        return () => out.string(cursor.uuid());
    }
  }
}

function keyOf({ key, type }: FieldLayout, before: string): Literal {
  return toLiteral(`${before}"${key}${type.kind === "records" ? "" : '":'}`);
}
