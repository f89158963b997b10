import type { Catalog } from "../catalog/index.ts";
import { WireError } from "../error/index.ts";
import { findFields, type MessageLayout, type StructValue } from "../layout/index.ts";

/** Adds how to write the value to an error, if kwire knows that. */
export function withValueHint(catalog: Catalog, layout: MessageLayout, body: StructValue, error: unknown): unknown {
  if (!(error instanceof WireError) || error.code !== "invalid-value" || error.hint) return error;
  const { reason, code, path = "", subject: message } = error;
  const hint = findHint(catalog, layout, body, path);
  return hint ? new WireError(reason, { code, path, message, hint }) : error;
}

function findHint(catalog: Catalog, layout: MessageLayout, body: StructValue, path: string): string | undefined {
  const field = findFields(layout.struct, path).at(-1);
  const keys = path.match(/[^.[\]]+/g) ?? [];
  const given = keys.reduce<unknown>((from, key) => (from as StructValue | undefined)?.[key], body);
  if (field?.type.kind === "records" && given !== null && !(given instanceof Uint8Array)) {
    const example = `kwire encode ${layout.name} ${layout.version} --preset realistic --print-json`;
    return `Use base64, or batches in a JSON file. For such a file, run: ${example}`;
  }
  const set = field && catalog.namedValues(layout.name, field.schemaPath);
  if (!set || set.isBits || typeof given !== "string") return undefined;
  const named = set.values.find(({ name }) => name.toUpperCase() === given.toUpperCase());
  return named && `${named.name} is ${named.value}.`;
}
