import { isObject, type JsonValue } from "../../../core/codec/index.ts";
import type { FieldLayout, MessageLayout } from "../../../core/layout/index.ts";
import { joinPath } from "../../../core/trace/index.ts";
import { findSchemaFields, isStringPath, parseAssignment } from "../set-flag.ts";

/** The values that the user has written, by their paths: `topics[0].name`. */
export type GivenFields = ReadonlyMap<string, JsonValue>;

/** A name that the user has written, and that a version doesn't have. */
export interface DroppedName {
  path: string;
  field: FieldLayout;
}

/** Lists what the user has written in a request's JSON and in `--set`. */
export function listGivenFields(
  layout: MessageLayout,
  body: JsonValue | undefined,
  assignments: readonly string[] = [],
): GivenFields {
  const given = new Map<string, JsonValue>();
  const add = (path: string, json: JsonValue): void => {
    given.set(path, json);
    if (Array.isArray(json)) for (const [i, element] of json.entries()) add(`${path}[${i}]`, element);
    if (isObject(json)) for (const [key, value] of Object.entries(json)) add(joinPath(path, key), value);
  };
  add("", body ?? {});
  for (const assignment of assignments) {
    const { path, json } = parseAssignment(layout, assignment);
    add(path, json);
  }
  return given;
}

/** Finds the names that the encoder leaves out without an error, because the schema calls them ignorable. */
export function findDroppedNames(layout: MessageLayout, given: GivenFields): DroppedName[] {
  return [...given].flatMap(([path, json]) => {
    if (typeof json !== "string" || json === "" || !isStringPath(layout, path)) return [];
    const field = findSchemaFields(layout, path).find(({ schema }) => !schema.versions.contains(layout.version));
    return field ? { path, field } : [];
  });
}
