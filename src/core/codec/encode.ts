import { didYouMean, WireError } from "../error/index.ts";
import type {
  ArrayLayout,
  FieldLayout,
  FixedType,
  LengthEncoding,
  MessageLayout,
  SizedTypeLayout,
  StructLayout,
  StructTypeLayout,
  StructValue,
  TypeLayout,
  UnknownTaggedField,
  Value,
} from "../layout/index.ts";
import { joinPath } from "../trace/index.ts";
import {
  absentFieldError,
  encodeUtf8,
  INTEGER_RANGES,
  type IntegerType,
  isUint8Array,
  parseUuid,
  Writer,
} from "../wire/index.ts";
import { valuesEqual } from "./equals.ts";

/** The highest tag that Kafka writes for an unknown field. */
const MAX_TAG = 0x7ffffffe;
const MAX_STRING_BYTES = 0x7fff;
const MAX_LENGTH = 0x7ffffffe;

/** Options for encoding. */
export interface EncodeOptions {
  /** Name of the message in errors. By default its name and version. */
  subject?: string;
}

/**
 * Encodes a message's body like Kafka's Java code. Missing fields get their defaults. Tagged fields with their default
 * value are left out. Unknown tagged fields are written in the order of their tags.
 *
 * @throws WireError with the path: `invalid-value` if a value doesn't fit its field (type, range, null, unknown name,
 * unpaired surrogate); `unsupported-field` if a field is set that the version doesn't have, unless it is ignorable or
 * has its default value
 * @source Kafka 4.4.0, the generated `write` of each message
 */
export function encode(layout: MessageLayout, value: StructValue, options: EncodeOptions = {}): Uint8Array {
  const writer = new Writer();
  const path: string[] = [];
  try {
    new Encoder(writer, path, `version ${layout.version}`).struct(layout.struct, value);
    return writer.finish();
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    throw error.at({
      path: path.reduce(joinPath, "") || undefined,
      message: options.subject ?? `${layout.name} v${layout.version}`,
    });
  }
}

/**
 * Encodes one value like a field of its type: with its length or presence byte, but without a tag.
 * @throws WireError like {@link encode}; the path starts inside the value
 */
export function encodeValue(type: TypeLayout, value: Value): Uint8Array {
  const writer = new Writer(64);
  const path: string[] = [];
  try {
    new Encoder(writer, path, "this version").value(type, value);
    return writer.finish();
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    throw error.at({ path: path.reduce(joinPath, "") || undefined });
  }
}

class Encoder {
  #writer: Writer;
  /** Keeps its state when an error is thrown, so that the caller can add the path. */
  readonly #path: string[];
  /** The version, for errors. */
  readonly #version: string;

  constructor(writer: Writer, path: string[], version: string) {
    this.#writer = writer;
    this.#path = path;
    this.#version = version;
  }

  struct(layout: StructLayout, value: StructValue): void {
    if (!isStruct(value)) throw invalid(`expected an object, got ${kindOf(value)}`);
    this.#refuseUnknownNames(layout, value);
    for (const field of layout.absentFields) this.#refuseAbsent(field, value);
    for (const field of layout.fields) {
      this.#path.push(field.key);
      this.value(field.type, fieldValue(field, value));
      this.#path.pop();
    }
    const unknown = this.#checkUnknown(layout, value.unknownTaggedFields);
    if (layout.flexible) this.#taggedFields(layout, value, unknown);
    else if (unknown.length > 0) throw unsupported(`tagged fields need a flexible version, got ${this.#version}`);
  }

  #refuseUnknownNames(layout: StructLayout, value: StructValue): void {
    for (const key of Object.keys(value)) {
      if (key === "unknownTaggedFields") continue;
      const known = (field: FieldLayout): boolean => field.key === key;
      if (layout.fields.some(known) || layout.taggedFields.some(known) || layout.absentFields.some(known)) continue;
      const names = [...layout.fields, ...layout.taggedFields].map((field) => field.key);
      const hint = names.length > 0 ? `its fields are ${names.join(", ")}` : undefined;
      throw invalid(`${layout.name} has no field "${key}"${didYouMean(key, names)}`, hint);
    }
  }

  #refuseAbsent(field: FieldLayout, value: StructValue): void {
    if (value[field.key] === undefined || isDefault(field, fieldValue(field, value))) return;
    const { ignorable, counterpart } = field;
    if (ignorable && !(counterpart && isDefault(counterpart, fieldValue(counterpart, value)))) return;
    this.#path.push(field.key);
    throw absentFieldError(undefined, counterpart?.key);
  }

  value(type: TypeLayout, value: Value): void {
    switch (type.kind) {
      case "array":
        return this.#array(type, value);
      case "struct":
        return this.#structValue(type, value);
      case "string":
      case "bytes":
      case "records":
        return this.#sized(type, value);
      default:
        return this.#fixed(type.kind, value);
    }
  }

  #fixed(kind: FixedType, value: Value): void {
    switch (kind) {
      case "bool":
        if (typeof value !== "boolean") throw invalid(`expected true or false, got ${kindOf(value)}`);
        return this.#writer.int8(value ? 1 : 0);
      case "float64":
        if (typeof value !== "number") throw invalid(`expected a number, got ${kindOf(value)}`);
        return this.#writer.float64(value);
      case "uuid": {
        const bytes = typeof value === "string" ? parseUuid(value) : undefined;
        if (!bytes) throw invalid(`expected a UUID in base64url or hex, got ${kindOf(value)}`);
        return this.#writer.raw(bytes);
      }
      case "int64":
        return this.#writer.int64(integer(kind, value));
      default:
        return this.#writer[kind](Number(integer(kind, value)));
    }
  }

  #sized(type: SizedTypeLayout, value: Value): void {
    if (value === null) return this.#null(type);
    if (type.kind === "string") {
      if (typeof value !== "string") throw invalid(`expected a string, got ${kindOf(value)}`);
      if (value.length > MAX_STRING_BYTES)
        throw invalid(`expected at most 32767 bytes, got ${value.length} characters`);
      if (!value.isWellFormed()) throw invalid("expected valid Unicode, got an unpaired surrogate");
      const bytes = encodeUtf8(value);
      if (bytes.length > MAX_STRING_BYTES) throw invalid(`expected at most 32767 bytes, got ${bytes.length}`);
      this.#length(type.length, bytes.length);
      return this.#writer.raw(bytes);
    }
    if (!isUint8Array(value)) throw invalid(`expected bytes, got ${kindOf(value)}`);
    if (value.length > MAX_LENGTH) throw invalid(`expected at most ${MAX_LENGTH} bytes, got ${value.length}`);
    this.#length(type.length, value.length);
    this.#writer.raw(value);
  }

  #array(type: ArrayLayout, value: Value): void {
    if (value === null) return this.#null(type);
    if (!Array.isArray(value)) throw invalid(`expected an array, got ${kindOf(value)}`);
    this.#length(type.length, value.length);
    for (let i = 0; i < value.length; i++) {
      this.#path.push(`[${i}]`);
      this.value(type.element, value[i] as Value);
      this.#path.pop();
    }
  }

  #structValue(type: StructTypeLayout, value: Value): void {
    if (value === null && !type.presence) throw invalid("expected a value, got null; the field isn't nullable");
    if (type.presence === "int8") this.#writer.int8(value === null ? -1 : 1);
    if (type.presence === "uvarint") this.#writer.unsignedVarint(value === null ? 0 : 1);
    if (value !== null) this.struct(type.struct, value as StructValue);
  }

  #null(type: SizedTypeLayout | ArrayLayout): void {
    if (!type.nullable) throw invalid("expected a value, got null; the field isn't nullable");
    this.#length(type.length, -1);
  }

  #length(encoding: LengthEncoding, length: number): void {
    if (encoding === "uvarint") this.#writer.unsignedVarint(length + 1);
    else this.#writer[encoding](length);
  }

  #taggedFields(layout: StructLayout, value: StructValue, unknown: readonly UnknownTaggedField[]): void {
    const present: { tag: number; write: () => void }[] = [];
    for (const field of layout.taggedFields) {
      const given = fieldValue(field, value);
      if (!isDefault(field, given)) present.push({ tag: field.tag!, write: () => this.#taggedField(field, given) });
    }
    for (const { tag, data } of unknown) present.push({ tag, write: () => this.#sizedBytes(data) });
    present.sort((a, b) => a.tag - b.tag);
    this.#writer.unsignedVarint(present.length);
    for (const { tag, write } of present) {
      this.#writer.unsignedVarint(tag);
      write();
    }
  }

  #taggedField(field: FieldLayout, value: Value): void {
    const outer = this.#writer;
    this.#writer = new Writer(64);
    this.#path.push(field.key);
    this.value(field.type, value);
    this.#path.pop();
    const bytes = this.#writer.finish();
    this.#writer = outer;
    this.#sizedBytes(bytes);
  }

  #sizedBytes(bytes: Uint8Array): void {
    this.#writer.unsignedVarint(bytes.length);
    this.#writer.raw(bytes);
  }

  #checkUnknown(layout: StructLayout, unknown: unknown = []): readonly UnknownTaggedField[] {
    if (unknown === null) return [];
    this.#path.push("unknownTaggedFields");
    if (!Array.isArray(unknown)) throw invalid(`expected an array, got ${kindOf(unknown)}`);
    let previous = -1;
    for (const field of unknown) {
      if (!isStruct(field)) throw invalid(`expected objects with tag and data, got ${kindOf(field)}`);
      const { tag, data } = field;
      if (typeof tag !== "number" || !Number.isInteger(tag) || tag < 0 || tag > MAX_TAG)
        throw invalid(`expected an unknown tag from 0 to ${MAX_TAG}, got ${kindOf(tag)}`);
      if (tag <= previous) throw invalid(`unknown tag ${tag} comes after ${previous}; tags must be in ascending order`);
      // This applies to all versions: Kafka only accepts a tag as unknown if no version defines it.
      const known = layout.allFields.find(({ schema }) => schema.tag === tag);
      if (known) throw invalid(`tag ${tag} isn't unknown: it is the field ${known.key}`);
      if (!isUint8Array(data)) throw invalid(`expected bytes for unknown tag ${tag}, got ${kindOf(data)}`);
      previous = tag;
    }
    this.#path.pop();
    return unknown;
  }
}

/** Checks own properties only, because every object inherits names such as `constructor`. */
function fieldValue(field: FieldLayout, value: StructValue): Value {
  const given = field.key in Object.prototype && !Object.hasOwn(value, field.key) ? undefined : value[field.key];
  return given === undefined ? field.makeDefault() : (given as Value);
}

/**
 * Whether a field has its default value. Like Java's `equals`, this compares all fields of a struct, including those
 * that the version doesn't have. Missing fields have their defaults. A struct with an unknown field never counts as
 * default, so that the encoder rejects it.
 */
export function isDefault(field: FieldLayout, value: Value): boolean {
  const standard = field.makeDefault();
  // Accept a number for an int64, even if it isn't exact.
  if (typeof standard === "bigint" && typeof value === "number") return Number(standard) === value;
  if (field.type.kind !== "struct" || standard === null || !isStruct(value)) return valuesEqual(value, standard);
  const { allFields } = field.type.struct;
  return (
    Object.keys(value).every((key) => key === "unknownTaggedFields" || allFields.some((inner) => inner.key === key)) &&
    !value.unknownTaggedFields?.length &&
    allFields.every((inner) => isDefault(inner, fieldValue(inner, value)))
  );
}

function integer(kind: IntegerType, value: Value): bigint {
  if (typeof value !== "bigint" && !(typeof value === "number" && Number.isInteger(value)))
    throw invalid(`expected an integer, got ${kindOf(value)}`);
  if (typeof value === "number" && !Number.isSafeInteger(value))
    throw invalid(`${value} isn't exact as a number; use a bigint`);
  const [lowest, highest] = INTEGER_RANGES[kind];
  const exact = BigInt(value);
  if (exact < lowest || exact > highest) throw invalid(`expected ${kind} from ${lowest} to ${highest}, got ${value}`);
  return exact;
}

function isStruct(value: unknown): value is StructValue {
  return typeof value === "object" && value !== null && !Array.isArray(value) && !isUint8Array(value);
}

function kindOf(value: unknown): string {
  if (value === null) return "null";
  if (value === undefined) return "nothing";
  if (Array.isArray(value)) return "an array";
  if (isUint8Array(value)) return "bytes";
  if (typeof value === "string") return value.length > 40 ? "a string" : JSON.stringify(value);
  if (typeof value === "function") return "a function";
  return typeof value === "object" ? "an object" : String(value);
}

function invalid(reason: string, hint?: string): WireError {
  return new WireError(reason, { code: "invalid-value", hint });
}

function unsupported(reason: string): WireError {
  return new WireError(reason, { code: "unsupported-field" });
}
