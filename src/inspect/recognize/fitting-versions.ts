import type { Catalog } from "../../core/catalog/index.ts";
import type { DecodedBytes } from "../explanation/index.ts";
import { decodeReading } from "./decode-reading.ts";
import { chooseReading } from "./examiner.ts";
import { MAX_SEARCH_STEPS } from "./find-mistakes.ts";
import type { Pattern } from "./make-patterns.ts";
import { Meter } from "./meter.ts";
import { modelOf } from "./model.ts";
import type { PricedBytes } from "./priced-bytes.ts";
import type { Candidate } from "./ranking.ts";

const MAX_CONFIRMED_NODES = 5000;

/**
 * Returns all versions of a candidate's message whose fields fit the bytes, however rare they are.
 * @param decoded the bytes as the candidate, which fits. They may be truncated, or have a damaged batch
 */
export function listFittingVersions(
  catalog: Catalog,
  candidate: Candidate,
  priced: PricedBytes,
  decoded: DecodedBytes,
): number[] {
  const model = modelOf(catalog);
  const meter = new Meter(model, priced, { steps: MAX_SEARCH_STEPS });
  const end = candidate.faults.size === "truncated" ? 4 + priced.int(0, 4) : decoded.bytes.length;
  const fits = (pattern: Pattern): boolean => {
    const state = { ...candidate.start, next: candidate.framing === "body" ? pattern.body : 0, left: [], classes: [] };
    const isRead = meter.read(pattern, state, { bits: Infinity, end });
    // Only the start of a very long message is measured.
    if (!isRead || state.at < priced.size || state.at > end) return false;
    // The meter takes a tag of another version for an unknown one, but Kafka refuses it.
    const reading = chooseReading(catalog, { ...candidate, pattern, versions: pattern.versions });
    const { error } = decodeReading(catalog, reading, decoded.bytes, { left: MAX_CONFIRMED_NODES });
    return !error || error.code === "limit" || error.reason === decoded.error?.reason;
  };
  return model.patterns
    .filter(({ name, type }) => name === candidate.pattern.name && type === candidate.pattern.type)
    .filter((pattern) => pattern === candidate.pattern || fits(pattern))
    .flatMap(({ versions }) => versions.map(([version]) => version));
}
