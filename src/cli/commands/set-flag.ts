// The flag `--set path=value` of `kwire encode` and `kwire send`.
import { type JsonValue, parseJson, setPath } from "../../core/codec/index.ts";
import { type FieldLayout, type MessageLayout, type StructLayout, structOf } from "../../core/layout/index.ts";
import type { MessageParts } from "../../core/protocol/index.ts";
import { usage } from "./arguments.ts";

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
  const fitsString = json === null || typeof json === "string";
  return { path, json: !fitsString && isStringPath(layout, path) ? text : json };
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

/** Whether a path leads to a string field, or to an element of a list of strings. */
function isStringPath(layout: MessageLayout, path: string): boolean {
  const type = findSchemaFields(layout, path).at(-1)?.type;
  const valueType = type?.kind === "array" && path.endsWith("]") ? type.element : type;
  return valueType?.kind === "string";
}
