import { valuesEqual } from "../../core/codec/index.ts";
import type {
  ArrayLayout,
  FieldLayout,
  StructLayout,
  StructValue,
  TypeLayout,
  Value,
} from "../../core/layout/index.ts";
import { joinPath } from "../../core/trace/index.ts";
import { ZERO_UUID } from "../../core/wire/index.ts";
import type { ChangeName } from "./changes.ts";
import { isErrorCode, type PlainValues } from "./plain-values.ts";

/** The lowest compact length that takes 2 bytes. */
const LONG = 127;
const HIGHEST = { int8: 0x7f, int16: 0x7fff, uint16: 0xffff, int32: 0x7fff_ffff, uint32: 0xffff_ffff };

/** A value with one change somewhere inside it. */
export interface ValueChange {
  change: ChangeName;
  path: string;
  fieldType?: TypeLayout | undefined;
  make(values: PlainValues): Value;
}

/** Lists the changes of a struct, and of everything in it. */
export function* changeStruct(
  struct: StructLayout,
  plain: StructValue,
  path: string,
  values: PlainValues,
): Generator<ValueChange> {
  function* changeField(field: FieldLayout, value: Value): Generator<ValueChange> {
    for (const { change, path: innerPath, fieldType, make } of changeValue(
      field,
      field.type,
      value,
      joinPath(path, field.key),
      values,
    ))
      yield { change, path: innerPath, fieldType, make: (more) => ({ ...plain, [field.key]: make(more) }) };
  }
  for (const field of struct.fields) yield* changeField(field, plain[field.key] as Value);
  const tagged: StructValue = {};
  for (const field of struct.taggedFields) {
    const value = field.type.kind === "bool" ? !field.makeDefault() : values.make(field, field.type);
    tagged[field.key] = value;
    const make = (): Value => ({ ...plain, [field.key]: value });
    const place = { path: joinPath(path, field.key), fieldType: field.type };
    const changes: ValueChange[] = [{ change: "tagged", ...place, make }, ...changeField(field, value)];
    // A codec that takes zero for the default loses it.
    if (field.type.kind.includes("int"))
      changes.push({
        change: "zero",
        ...place,
        make: () => ({ ...plain, [field.key]: field.type.kind === "int64" ? 0n : 0 }),
      });
    // A tagged field with its default isn't written.
    yield* changes.filter((changed) => !valuesEqual(changed.make(values.copy()), plain));
  }
  if (struct.taggedFields.length > 1) yield { change: "all-tags", path, make: () => ({ ...plain, ...tagged }) };
  if (!struct.flexible) return;
  const tag = struct.allFields.reduce((free, { schema }) => Math.max(free, (schema.tag ?? 0) + 1), 100);
  const short = [
    { tag, data: Uint8Array.of(1, 2, 3) },
    { tag: tag + 1, data: Uint8Array.of(4) },
  ];
  yield { change: "unknown-tag", path, make: () => ({ ...plain, unknownTaggedFields: short }) };
  const long = [{ tag: tag + 200, data: new Uint8Array(LONG + 1).fill(7) }];
  if (path === "") yield { change: "long-tag", path, make: () => ({ ...plain, unknownTaggedFields: long }) };
}

function* changeValue(
  field: FieldLayout,
  type: TypeLayout,
  plain: Value,
  path: string,
  values: PlainValues,
): Generator<ValueChange> {
  const isNullable = type.kind === "struct" ? type.presence !== undefined : "nullable" in type && type.nullable;
  if (isNullable) yield { change: "null", path, fieldType: type, make: () => null };
  if (type.kind === "struct") yield* changeStruct(type.struct, plain as StructValue, path, values);
  else if (type.kind === "array") yield* changeArray(field, type, (plain as Value[])[0]!, path, values);
  else
    for (const [change, value] of Object.entries(findEdgeValues(field, type, values)))
      yield { change: change as ChangeName, path, fieldType: type, make: () => value };
}

function* changeArray(
  field: FieldLayout,
  type: ArrayLayout,
  element: Value,
  path: string,
  values: PlainValues,
): Generator<ValueChange> {
  const makeElement = (more: PlainValues): Value => more.make(field, type.element);
  yield { change: "empty", path, fieldType: type, make: () => [] };
  // The values descend, so we notice if a codec sorts them.
  yield { change: "two", path, fieldType: type, make: (more) => [makeElement(more), element] };
  if (type.length === "uvarint")
    yield {
      change: "long",
      path,
      fieldType: type,
      make: (more) => Array.from({ length: LONG }, () => makeElement(more)),
    };
  for (const { change, path: innerPath, fieldType, make } of changeValue(
    field,
    type.element,
    element,
    `${path}[0]`,
    values,
  )) {
    // A wrongly skipped tag only shows if a value follows it.
    const needsMore = change === "unknown-tag";
    yield {
      change,
      path: innerPath,
      fieldType,
      make: (more) => (needsMore ? [make(more), makeElement(more)] : [make(more)]),
    };
  }
}

function findEdgeValues(
  field: FieldLayout,
  type: Exclude<TypeLayout, { kind: "array" | "struct" }>,
  values: PlainValues,
): Partial<Record<ChangeName, Value>> {
  if (isErrorCode(field)) return { error: 42, "unknown-error": 999, negative: -1 };
  // An encoder may hash a password this many times.
  if (values.listChoices(field, type) || field.name === "Iterations") return {};
  switch (type.kind) {
    case "bool":
      return { false: false };
    case "string":
      return { empty: "", long: "x".repeat(LONG), utf8: "é鍵🔑" };
    case "bytes":
    case "records":
      return { empty: new Uint8Array() };
    case "uuid":
      return { zero: ZERO_UUID };
    case "float64":
      return { zero: 0 };
    case "uint16":
    case "uint32":
      return { max: HIGHEST[type.kind] };
    case "int64":
      // A codec may use its language's types for dates and durations, which end earlier.
      return values.isTime(field) || /(Ms|Timestamp)$/.test(field.name)
        ? { negative: -1n }
        : { negative: -1n, large: 2n ** 53n + 1n, max: 2n ** 63n - 1n };
    default:
      return { negative: -1, max: HIGHEST[type.kind] };
  }
}
