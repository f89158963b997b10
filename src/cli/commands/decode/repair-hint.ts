import type { Catalog, Direction } from "../../../core/catalog/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { explain } from "../../../troubleshoot/explain/index.ts";

/**
 * Returns a hint for bytes that can't be decoded as the given message: the framing that they have, or the fix. Undefined if
 * neither is found.
 */
export function repairHint(
  catalog: Catalog,
  bytes: Uint8Array,
  api: string,
  version: number,
  direction: Direction,
): string | undefined {
  // A request names itself. If its size is missing, its header was read in the wrong place.
  const as = direction === "request" ? undefined : { name: api, version, direction };
  try {
    const [best] = explain(catalog, bytes, { as }).verdicts;
    if (!best?.reading || best.kind === "unknown") return undefined;
    const { title, reading, fix, faults } = best;
    if (fix) return `${faults[0]} Fix: ${fix.text}.`;
    if (faults.length > 0) return undefined;
    if (reading.kind === "message" && best.kind === direction)
      return `this is ${title} without size and header: --body`;
    if (reading.kind === "frame" && !reading.sizePrefix)
      return `this is ${title} without the int32 size: --no-size-prefix`;
    return `this is ${title}`;
  } catch (error) {
    if (error instanceof KwireError) return undefined;
    throw error;
  }
}
