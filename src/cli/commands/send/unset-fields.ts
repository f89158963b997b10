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
    if (row.error && row.error !== error) return [];
    const paths = (row.paths[api.name as ApiName] ?? row.paths["*"] ?? []).flatMap((schemaPath) => {
      const fields = findFields(root, schemaPath);
      const field = fields.pop();
      if (!field || !canTakeAdvice(field, row)) return [];
      return listStructs(body, "", fields)
        .filter(({ struct }) => valuesEqual(struct[field.key] as Value, field.makeDefault()))
        .filter(({ struct }) => row.matters?.(struct) ?? true)
        .map(({ path }) => joinPath(path, field.key));
    });
    const unsetPaths = paths.filter((path) => !given.has(path));
    return unsetPaths.length > 0 ? { row, unsetPaths } : [];
  });
  if (outcome === "closed" && !matches.some(({ row }) => row.isUnreadable)) return [];
  return matches.map(({ row, unsetPaths }) => formatNote(row, unsetPaths));
}

/** A list that can't be null yet may have another meaning. In Metadata v0, an empty one asks for all topics. */
function canTakeAdvice({ type }: FieldLayout, { advice }: MisleadingDefault): boolean {
  return advice?.value !== "null" || ("nullable" in type && type.nullable);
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

function formatNote({ meaning, advice }: MisleadingDefault, paths: readonly string[]): string {
  const fact = `By default, ${listed(paths)} ${paths.length > 1 ? "are" : "is"} ${meaning}.`;
  if (!advice) return fact;
  const flags = paths.slice(0, MAX_FLAGS).map((path) => formatSetFlag(path, advice.value));
  return `${fact} ${advice.purpose}, add:\n  ${UNBROKEN}${flags.join(" ")}`;
}

function formatSetFlag(path: string, value: string): string {
  const assignment = `${path}=${value}`;
  const needsQuotes = shellWord(path) !== path || shellWord(value) !== value;
  return `--set ${needsQuotes ? shellWord(assignment) : assignment}`;
}
