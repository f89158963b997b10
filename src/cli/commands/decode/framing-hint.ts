import type { Catalog } from "../../../core/catalog/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { decodeMessage, hasOwnSize } from "../../../core/protocol/index.ts";
import type { Reading } from "../../../inspect/explanation/index.ts";
import type { MalformedBytes } from "../../../inspect/malformed/index.ts";

/** Returns a hint if bytes only fail because the arguments of `kwire decode` don't describe them. */
export async function findFramingHint(
  catalog: Catalog,
  { reading, bytes }: MalformedBytes,
): Promise<string | undefined> {
  if (reading.kind === "records") return undefined;
  if (reading.kind === "frame") return findFrameHint(catalog, reading, bytes);
  const { name, version, stored } = reading;
  if (decodeMessage(catalog, catalog.layout(name, version), bytes, { stored: !stored }).error) return undefined;
  return stored
    ? "the bytes are a body without its version: add --body"
    : "the bytes begin with the version of the message: leave out --body";
}

async function findFrameHint(
  catalog: Catalog,
  { api, version, direction, sizePrefix }: Extract<Reading, { kind: "frame" }>,
  bytes: Uint8Array,
): Promise<string | undefined> {
  // Most runs don't need it, and it loads a lot.
  const { explain } = await import("../../../troubleshoot/explain/index.ts");
  // A request names itself. If its size is missing, its header was read in the wrong place.
  const as = direction === "request" ? undefined : { name: api, version, direction };
  try {
    const [best] = explain(catalog, bytes, { as }).verdicts;
    if (!best?.reading || best.kind === "unknown") return undefined;
    const { title, reading, fix, faults } = best;
    const isValid = faults.length === 0;
    if (!isValid && (!fix || hasOwnSize(bytes) === sizePrefix)) return undefined;
    const start = `this is ${isValid ? "" : "probably "}${title}`;
    if (reading.kind === "message" && best.kind === direction) return `${start} without size and header: --body`;
    if (reading.kind === "frame" && reading.sizePrefix !== sizePrefix)
      return `${start} ${sizePrefix ? "without the int32 size:" : "with its int32 size: leave out"} --no-size-prefix`;
    return isValid ? start : undefined;
  } catch (error) {
    if (error instanceof KwireError) return undefined;
    throw error;
  }
}
