import { entries } from "../../site/src/lib/library/entries.ts";

/** Lists the values and types of each entry point: `export kafka-wire/wire: function toHex`. */
export function listExports(): string[] {
  return entries.flatMap((entry) =>
    entry.exports.map(({ name, declaration }) => `export ${entry.name}: ${declaration.kind} ${name}`),
  );
}
