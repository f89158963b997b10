// The flag `--set path=value` of `kwire encode` and `kwire send`.
import { type JsonValue, parseJson, setPath } from "../../core/codec/index.ts";
import {
  type FieldLayout,
  type MessageLayout,
  type StructLayout,
  structOf,
  type TypeLayout,
} from "../../core/layout/index.ts";
import type { MessageParts } from "../../core/protocol/index.ts";
import { usage } from "./arguments.ts";
import { convertHex, isBytes } from "./hex-in-set.ts";

/**
 * Returns the change that `--set` options make.
 * @param fillGap makes the elements of an array that the options skip; by default, they are zero
 */
export function editOf(
  assignments: readonly string[] | undefined,
  fillGap?: () => undefined,
): ((parts: MessageParts) => void) | undefined {
  if (!assignments) return undefined;
  return ({ layout, body }) => {
    for (const assignment of assignments) {
      const { path, json } = parseAssignment(layout, assignment);
      setPath(layout, body, path, json, fillGap);
    }
  };
}

/** Reads `path=value`. The value is JSON or else text. A string field only takes `null` and a string as JSON. */
function parseAssignment(layout: MessageLayout, assignment: string): { path: string; json: JsonValue } {
  const pathEnd = assignment.indexOf("=");
  if (pathEnd < 1) throw usage("encode", `--set: expected path=value, got "${assignment}"`);
  const path = assignment.slice(0, pathEnd);
  const text = assignment.slice(pathEnd + 1);
  const json = parseJsonOrText(text);
  const type = findType(layout, path);
  const fitsString = json === null || typeof json === "string";
  // Hex without letters is a number in JSON.
  const isText = type?.kind === "string" ? !fitsString : isBytes(type) && /^[\de]{8,}$/.test(text);
  return { path, json: convertHex(type, isText ? text : json, path) };
}

function parseJsonOrText(text: string): JsonValue {
  try {
    return parseJson(text);
  } catch {
    return text;
  }
}

/** Returns the fields along a path, also those that the version doesn't have. An unknown path has none. */
function findSchemaFields(layout: MessageLayout, path: string): FieldLayout[] {
  const fields: FieldLayout[] = [];
  let struct: StructLayout | undefined = layout.struct;
  for (const step of path.split(".")) {
    const key = step.replace(/\[\d+\]$/, "");
    const field: FieldLayout | undefined = struct?.allFields.find((candidate) => candidate.key === key);
    if (!field) return [];
    fields.push(field);
    struct = structOf(field.type);
  }
  return fields;
}

/** Returns the type of the field or the element that a path leads to. */
function findType(layout: MessageLayout, path: string): TypeLayout | undefined {
  const type = findSchemaFields(layout, path).at(-1)?.type;
  return type?.kind === "array" && path.endsWith("]") ? type.element : type;
}
