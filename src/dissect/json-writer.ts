import type { Catalog } from "../catalog/index.ts";
import { formatJson, toJson } from "../codec/index.ts";
import { isHarmless, isHarmlessConfig } from "../edit/index.ts";
import type { FieldLayout, LengthEncoding, MessageLayout, StructLayout, TypeLayout } from "../layout/index.ts";
import { decodeUtf8, toBase64 } from "../wire/index.ts";
import { Cursor, MALFORMED } from "./cursor.ts";
import { bodyVersionOf, type CapturedMessage, layoutKeyOf } from "./exchange.ts";
import { UuidTexts } from "./uuid-texts.ts";

/** Kafka writes this for the values of configurations. */
const HIDDEN = '"[hidden]"';

/** Options for writing messages as JSON. */
export interface JsonOptions {
  /** Whether to write values that may be secrets: passwords, tokens, configurations, bytes. */
  showSecrets?: boolean | undefined;
  /** Writes the content of a records field as JSON. Without this, only its size is written. */
  records?: ((bytes: Uint8Array) => string) | undefined;
}

/** Reads a value and returns it as JSON. */
type Write = () => string;

/**
 * Writes bodies as the JSON of a broker's request log, without making objects of them. Tagged fields that aren't there are
 * left out.
 * @source Kafka 4.4.0, `RequestConvertToJson`
 */
export class JsonWriter {
  readonly #catalog: Catalog;
  readonly #options: JsonOptions;
  readonly #cursor = new Cursor();
  readonly #ids = new UuidTexts();
  readonly #writers = new Map<number, Write>();
  /** The last string in a field `name` or `key`: a configuration's name is before its value. */
  #name = "";

  constructor(catalog: Catalog, options: JsonOptions = {}) {
    this.#catalog = catalog;
    this.#options = options;
  }

  /** Returns null if the body is malformed or truncated, or its version unknown. Bytes after it are ignored. */
  write(message: CapturedMessage): string {
    const { request, direction, bytes, bodyStart } = message;
    const version = bodyVersionOf(message);
    if (version === undefined) return "null";
    const key = layoutKeyOf(message, version);
    let write = this.#writers.get(key);
    if (!write) {
      const layout = this.#catalog.bodyLayout(this.#catalog.api(request.apiKey), direction, version);
      write = this.#struct(layout.struct);
      this.#writers.set(key, write);
    }
    this.#cursor.open(bytes, bodyStart, bytes.length);
    try {
      return write();
    } catch (error) {
      if (error !== MALFORMED) throw error;
      return "null";
    }
  }

  #struct({ fields, flexible, taggedFields }: StructLayout): Write {
    const cursor = this.#cursor;
    const writers = fields.map((field, i) => this.#field(field, i === 0 ? "" : ","));
    const tagged = new Map(taggedFields.map((field) => [field.tag!, this.#taggedField(field)]));
    return () => {
      let json = "";
      for (const write of writers) json += write();
      if (flexible) {
        for (let count = cursor.tagCount(); count > 0; count--) {
          const write = tagged.get(cursor.uvarint());
          const size = cursor.uvarint();
          if (write) json += write();
          else cursor.skip(size);
        }
      }
      // Tagged fields always begin with a comma.
      return `{${writers.length === 0 ? json.slice(1) : json}}`;
    };
  }

  #field(field: FieldLayout, comma: string): Write {
    if (field.type.kind === "records") return this.#records(comma, field.key, field.type.length);
    const write = this.#value(field, field.type);
    const key = `${comma}"${field.key}":`;
    return () => key + write();
  }

  /** Kafka leaves out a tagged field with its default value, also if it is on the wire. */
  #taggedField(field: FieldLayout): Write {
    const write = this.#field(field, ",");
    const value = toJson(layoutOf(field), { [field.key]: field.makeDefault() }).json;
    const atDefault = `,${formatJson(value).slice(1, -1)}`;
    return () => {
      const json = write();
      return json === atDefault ? "" : json;
    };
  }

  #records(comma: string, key: string, encoding: LengthEncoding): Write {
    const { records = (bytes) => String(bytes.length) } = this.#options;
    const start = this.#options.records ? `${comma}"${key}":` : `${comma}"${key}SizeInBytes":`;
    const write = this.#sized(encoding, records);
    return () => {
      const json = write();
      return json === "null" ? `${comma}"${key}":null` : start + json;
    };
  }

  #value(field: FieldLayout, type: TypeLayout): Write {
    const cursor = this.#cursor;
    switch (type.kind) {
      case "array": {
        const write = this.#value(field, type.element);
        return () => {
          const count = cursor.count(type.length);
          if (count < 0) return "null";
          let json = "[";
          cursor.elements(count, (i) => {
            json += i === 0 ? write() : `,${write()}`;
          });
          return `${json}]`;
        };
      }
      case "struct": {
        const write = this.#struct(type.struct);
        return () => (cursor.presence(type.presence) ? write() : "null");
      }
      case "string":
        return this.#string(field, type.length);
      case "bytes":
      case "records": {
        const isHidden = !this.#options.showSecrets && !isHarmless(this.#catalog, field);
        return this.#sized(type.length, (bytes) => (isHidden && bytes.length > 0 ? HIDDEN : `"${toBase64(bytes)}"`));
      }
      default:
        return this.#fixed(type.kind);
    }
  }

  /** Writes a value that has a length, or null. */
  #sized(encoding: LengthEncoding, write: (bytes: Uint8Array) => string): Write {
    const cursor = this.#cursor;
    return () => {
      const size = cursor.length(encoding);
      if (size < 0) return "null";
      const start = cursor.skip(size);
      return write(cursor.bytes.subarray(start, start + size));
    };
  }

  #string(field: FieldLayout, encoding: LengthEncoding): Write {
    const isKnown = this.#options.showSecrets || isHarmless(this.#catalog, field);
    const isName = field.key === "name" || field.key === "key";
    return this.#sized(encoding, (bytes) => {
      const { text } = decodeUtf8(bytes);
      if (isName) this.#name = text;
      const isHidden = !isKnown && text !== "" && !(field.key === "value" && isHarmlessConfig(this.#name, text));
      return isHidden ? HIDDEN : JSON.stringify(text);
    });
  }

  #fixed(kind: Exclude<TypeLayout["kind"], "array" | "struct" | "string" | "bytes" | "records">): Write {
    const cursor = this.#cursor;
    switch (kind) {
      case "bool":
        return () => (cursor.view.getInt8(cursor.skip(1)) === 0 ? "false" : "true");
      case "int8":
        return () => String(cursor.view.getInt8(cursor.skip(1)));
      case "int16":
        return () => String(cursor.view.getInt16(cursor.skip(2)));
      case "uint16":
        return () => String(cursor.view.getUint16(cursor.skip(2)));
      case "int32":
        return () => String(cursor.view.getInt32(cursor.skip(4)));
      case "uint32":
        return () => String(cursor.view.getUint32(cursor.skip(4)));
      case "int64":
        return () => {
          const { view } = cursor;
          const at = cursor.skip(8);
          const high = view.getInt32(at);
          // BigInt is slow, and few numbers need it.
          if (high >= -0x20_0000 && high < 0x20_0000) return String(high * 0x1_0000_0000 + view.getUint32(at + 4));
          return String(view.getBigInt64(at));
        };
      case "float64":
        return () => {
          const value = cursor.view.getFloat64(cursor.skip(8));
          return Number.isFinite(value) ? JSON.stringify(value) : `"${value}"`;
        };
      case "uuid":
        return () => `"${this.#ids.read(cursor.view, cursor.skip(16))}"`;
    }
  }
}

/** A message that has only this field. */
function layoutOf(field: FieldLayout): MessageLayout {
  const only = [{ ...field, tag: undefined }];
  const struct = { name: "", flexible: false, fields: only, taggedFields: [], absentFields: [], allFields: only };
  return { name: "", version: 0, flexible: false, struct, schema: undefined as never };
}
