import {
  type FieldLayout,
  type MessageLayout,
  type StructLayout,
  type StructValue,
  type TypeLayout,
  type Value,
  zeroValue,
} from "../../core/layout/index.ts";
import { joinPath } from "../../core/trace/index.ts";
import { chooseCarefulValue, REQUIRED } from "./careful-values.ts";

/** A value that the user hasn't set, and that kwire can't choose. */
export interface UnsetField {
  /** As `--set` takes it: `topics[0].partitions[0].partitionIndex`. */
  path: string;
  type: TypeLayout;
  /** For a topic ID: the path of the topic's name, which older versions take instead. */
  namePath?: string;
  /** Whether zero or an empty value will do if the request only reads. */
  isOnlyForChanges: boolean;
}

/** False and an empty list ask for nothing. A zero UUID means "none". */
const KINDS_WITHOUT_EFFECT: readonly TypeLayout["kind"][] = ["bool", "array", "uuid"];

/**
 * Gives each unset field of a request a careful client's value, and returns those that have none.
 * A field is unset if it is undefined. Tagged fields stay as they are.
 */
export function completeRequest(layout: MessageLayout, body: StructValue): UnsetField[] {
  return completeStruct(layout, layout.struct, body, "");
}

function completeStruct(
  message: MessageLayout,
  layout: StructLayout,
  struct: StructValue,
  path: string,
  parent: StructValue = {},
): UnsetField[] {
  return layout.fields.flatMap((field) => {
    const { key, type } = field;
    const fieldPath = joinPath(path, key);
    if (struct[key] === undefined) {
      const careful = chooseCarefulValue(message, field, struct, parent);
      if (careful === REQUIRED) return listNeeds(message, type, fieldPath);
      if (careful !== undefined) struct[key] = careful;
      else if (type.kind === "struct") struct[key] = {};
      else return listNeedsWithoutDefault(layout, field, path);
    }
    return completeValue(message, type, struct[key] as Value, fieldPath, struct);
  });
}

/** The encoder refuses a value of the wrong type later, with a better message. */
function completeValue(
  message: MessageLayout,
  type: TypeLayout,
  value: Value,
  path: string,
  parent: StructValue,
): UnsetField[] {
  if (typeof value !== "object" || value === null) return [];
  if (type.kind === "struct") return completeStruct(message, type.struct, value as StructValue, path, parent);
  if (type.kind !== "array" || !Array.isArray(value)) return [];
  return [...value.keys()].flatMap((index) => {
    const elementPath = `${path}[${index}]`;
    if (value[index] !== undefined) return completeValue(message, type.element, value[index], elementPath, parent);
    // `--set 'partitions[1]=7'` leaves a gap, which mustn't become partition 0.
    value[index] = zeroValue(type.element);
    return listNeeds(message, type.element, elementPath);
  });
}

/** Returns what the user must set to give a field its first value. */
function listNeeds(message: MessageLayout, type: TypeLayout, path: string): UnsetField[] {
  if (type.kind === "array") return listNeeds(message, type.element, `${path}[0]`);
  const inner = type.kind === "struct" ? completeStruct(message, type.struct, {}, path) : [];
  return inner.length > 0 ? inner : [{ path, type, isOnlyForChanges: false }];
}

/** Every request must name what it is about. In one that changes something, even 0 is a value that nobody has chosen. */
function listNeedsWithoutDefault(layout: StructLayout, field: FieldLayout, path: string): UnsetField[] {
  const isName = field.type.kind === "string" || field.type.kind === "uuid";
  const need = { path: joinPath(path, field.key), type: field.type, isOnlyForChanges: !isName };
  const name = layout.absentFields.find(({ counterpart }) => counterpart === field);
  if (name && field.type.kind === "uuid") return [{ ...need, namePath: joinPath(path, name.key) }];
  return KINDS_WITHOUT_EFFECT.includes(field.type.kind) ? [] : [need];
}
