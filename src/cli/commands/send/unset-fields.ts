import type { Catalog } from "../../../core/catalog/index.ts";
import { valuesEqual } from "../../../core/codec/index.ts";
import { type FieldLayout, findFields, type StructValue, type Value } from "../../../core/layout/index.ts";
import type { ApiName } from "../../../core/messages/index.ts";
import type { DecodedFrame } from "../../../core/protocol/index.ts";
import { listed } from "../../../core/text/index.ts";
import { joinPath } from "../../../core/trace/index.ts";
import { shellWord } from "../../io/shell-word.ts";
import { UNBROKEN } from "../../io/style.ts";
import type { GivenFields } from "./given-fields.ts";
import { MISLEADING_DEFAULTS, type MisleadingDefault } from "./misleading-defaults.ts";

/** A request can have thousands of partitions. */
const MAX_FLAGS = 8;

/**
 * Writes a note for each default value that has changed what a request asks for.
 * @param outcome the first error code in the response, or `closed` if there is no response
 */
export function describeUnsetFields(
  catalog: Catalog,
  { api, version, body }: DecodedFrame,
  given: GivenFields,
  outcome: number | "closed" = 0,
): string[] {
  const { struct: root } = catalog.layout(api.request.name, version);
  const error = outcome === "closed" ? undefined : catalog.findError(outcome)?.name;
  const matches = MISLEADING_DEFAULTS.flatMap((row) => {
    if (row.errors && !row.errors.some((name) => name === error)) return [];
    const schemaPaths = row.paths[api.name as ApiName] ?? row.paths["*"] ?? [];
    const unset = schemaPaths.flatMap((schemaPath) => {
      const arrays = findFields(root, schemaPath);
      const field = arrays.pop();
      if (!field) return [];
      return listStructs(body, "", arrays).flatMap(({ struct, path }) => {
        const isGiven = (key: string): boolean => given.has(joinPath(path, key));
        const isUnset = !isGiven(field.key) && valuesEqual(struct[field.key] as Value, field.makeDefault());
        const matters = isUnset && (row.matters?.(struct, { version, isGiven }) ?? true);
        return matters ? { field, path: joinPath(path, field.key) } : [];
      });
    });
    return unset.length > 0 ? { row, unset } : [];
  });
  if (outcome === "closed" && !matches.some(({ row }) => row.isUnreadable)) return [];
  return matches.map(({ row, unset }) => formatNote(row, unset));
}

/** Lists the elements at the end of a chain of arrays. */
function listStructs(
  struct: StructValue,
  path: string,
  [array, ...innerArrays]: readonly FieldLayout[],
): { struct: StructValue; path: string }[] {
  if (!array) return [{ struct, path }];
  const elements = (struct[array.key] ?? []) as StructValue[];
  return elements.flatMap((element, i) => listStructs(element, `${joinPath(path, array.key)}[${i}]`, innerArrays));
}

function formatNote(
  { meaning, advice }: MisleadingDefault,
  unset: readonly { field: FieldLayout; path: string }[],
): string {
  const paths = unset.map(({ path }) => path);
  const fact = `By default, ${listed(paths)} ${paths.length > 1 ? "are" : "is"} ${meaning}.`;
  // Old versions can't have null yet.
  const takesNull = unset.every(({ field: { type } }) => "nullable" in type && type.nullable);
  if (!advice || (advice.value === "null" && !takesNull)) return fact;
  const flags = paths.slice(0, MAX_FLAGS).map((path) => formatSetFlag(path, advice.value));
  return `${fact} ${advice.purpose}, add:\n  ${UNBROKEN}${flags.join(" ")}`;
}

function formatSetFlag(path: string, value: string): string {
  const assignment = `${path}=${value}`;
  const needsQuotes = shellWord(path) !== path || shellWord(value) !== value;
  return `--set ${needsQuotes ? shellWord(assignment) : assignment}`;
}
