import type { Catalog } from "../catalog/index.ts";
import { WireError } from "../error/index.ts";
import type { MessageLayout, StructValue } from "../layout/index.ts";
import { capital } from "../text/index.ts";

/** Adds how to write the value to an error, if kwire knows that. */
export function withValueHint(catalog: Catalog, layout: MessageLayout, body: StructValue, error: unknown): unknown {
  if (!(error instanceof WireError) || error.code !== "invalid-value" || error.hint) return error;
  const { reason, code, path = "", subject: message } = error;
  const example = `kwire encode ${layout.name} ${layout.version} --preset realistic --print-json`;
  if (/records$/i.test(path) && reason.startsWith("expected bytes")) {
    const hint = `Use base64, or batches in a JSON file. For such a file, run: ${example}`;
    return new WireError(reason, { code, path, message, hint });
  }
  const keys = path.match(/[^.[\]]+/g) ?? [];
  const given = keys.reduce<unknown>((from, key) => (from as StructValue | undefined)?.[key], body);
  const names = keys.filter((key) => !/^\d/.test(key)).map(capital);
  const set = catalog.namedValues(layout.name, names.join("."));
  if (!set || set.isBits || typeof given !== "string") return error;
  const named = set.values.find(({ name }) => name.toUpperCase() === given.toUpperCase());
  return named ? new WireError(reason, { code, path, message, hint: `${named.name} is ${named.value}.` }) : error;
}
