import type { Catalog } from "../../core/catalog/index.ts";
import { decodeFrame, decodeMessage, traceRecords } from "../../core/protocol/index.ts";
import { type NodeBudget, walk } from "../../core/trace/index.ts";
import type { DecodedBytes, Reading } from "../explanation/index.ts";
import { foundText } from "../render/index.ts";

/** A node takes about as much memory as this many decompressed bytes. */
const NODE_BYTES = 100;
/** Enough for a header. */
const LEAST_NODES = 20;
const MAX_FINDINGS = 3;

/** Decodes bytes as a reading says. */
export function decodeReading(catalog: Catalog, reading: Reading, bytes: Uint8Array, budget: NodeBudget): DecodedBytes {
  const granted = Math.max(budget.left, LEAST_NODES);
  const own = { left: granted };
  const decoded =
    reading.kind === "frame"
      ? decodeFrame(catalog, catalog.api(reading.api), reading.direction, reading.version, bytes, {
          ...reading,
          budget: own,
        })
      : reading.kind === "message"
        ? decodeMessage(catalog, catalog.layout(reading.name, reading.version), bytes, { ...reading, budget: own })
        : traceRecords(catalog, bytes, { maxNodes: own.left });
  budget.left -= granted - ("nodesLeft" in decoded ? decoded.nodesLeft : own.left);
  walk(decoded.root, ({ notes }) => {
    budget.left -= Math.floor((notes?.inner?.root.end ?? 0) / NODE_BYTES);
  });
  return { bytes, ...decoded, missing: new Set(decoded.missing) };
}

/** Says where decoding stopped, and the first things that it noticed. */
export function decodingFaults({ error, findings }: DecodedBytes): string[] {
  const faults = findings.filter(({ finding }) => finding.code !== "error" || finding.error !== error).map(foundText);
  if (error)
    faults.unshift(
      `At byte 0x${(error.byteOffset ?? 0).toString(16)}${error.path ? ` (${error.path})` : ""}: ${error.reason}.`,
    );
  const more = faults.splice(MAX_FINDINGS).length;
  return more > 0 ? [...faults, `${more} more like this.`] : faults;
}
