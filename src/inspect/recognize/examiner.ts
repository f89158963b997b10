import { type Catalog, headerVersionOf } from "../../core/catalog/index.ts";
import type { NodeBudget } from "../../core/trace/index.ts";
import type { DecodedBytes } from "../explanation/index.ts";
import { decodeReading } from "./decode-reading.ts";
import type { MessageReading } from "./encoder/expected-message.ts";
import type { SearchScope } from "./encoder/search.ts";
import type { StepBudget } from "./encoder/skimmer.ts";
import { findMistakes, MAX_SEARCH_STEPS, type MistakeReport, type SearchBudget } from "./find-mistakes.ts";
import { applyFix, withOwnSize } from "./fix.ts";
import { Meter } from "./meter.ts";
import { modelOf } from "./model.ts";
import { PricedBytes } from "./priced-bytes.ts";
import type { Candidate, FixSize } from "./ranking.ts";

/** The work that is left for an explanation: nodes of trees, steps of ranking messages, and steps of finding mistakes. */
export interface Budget extends NodeBudget, StepBudget {
  /** All frames and framings of an input share it. */
  search: SearchBudget;
}

/** The bytes as one candidate. */
export interface Examination {
  reading: MessageReading;
  /** The tree of all bytes, whatever their size says. */
  decoded: DecodedBytes;
  /** What that tree takes from the budget if a verdict keeps it. */
  nodeCount: number;
  report: MistakeReport | undefined;
}

/** Decodes bytes as a candidate, and finds their mistakes. An earlier result is reused, whatever its `scope`. */
export type Examiner = (candidate: Candidate, scope?: SearchScope) => Examination;

/** Returns an examiner that does the work for each reading once. */
export function createExaminer(catalog: Catalog, bytes: Uint8Array, priced: PricedBytes, budget: Budget): Examiner {
  const examined = new Map<string, Examination>();
  const examine: Examiner = (candidate, scope) => {
    const reading = chooseReading(catalog, candidate);
    const nodes = { left: budget.left };
    const decoded = decodeReading(catalog, reading, candidate.framing === "frame" ? withOwnSize(bytes) : bytes, nodes);
    const report = findMistakes(catalog, reading, bytes, {
      source: candidate.source,
      budget: budget.search,
      decoded,
      priced,
      scope,
    });
    return { reading, decoded, nodeCount: budget.left - nodes.left, report };
  };
  return (candidate, scope) => {
    const key = JSON.stringify([chooseReading(catalog, candidate), candidate.source]);
    if (!examined.has(key)) examined.set(key, examine(candidate, scope));
    return examined.get(key)!;
  };
}

/**
 * Returns the price of a candidate with its mistakes, without that of its start. It's Infinity if it has none.
 * @param winningBits a price below this needn't be exact
 */
export function priceMistakes(
  catalog: Catalog,
  { source, pattern, start }: Candidate,
  bytes: Uint8Array,
  { report }: Examination,
  winningBits: number,
): number {
  if (!report) return Infinity;
  const isGiven = source === "user" || source === "request";
  if (isGiven && report.bits < winningBits) return report.bits;
  if (!report.fix || report.mistakeBits === undefined)
    return isGiven || (source && report.fix) ? report.bits : Infinity;
  // It competes with other messages, so its values need the same prices as theirs.
  const model = modelOf(catalog);
  const corrected = new PricedBytes(model.prices, applyFix(bytes, report.fix));
  const state = { ...start, bits: report.mistakeBits, left: [], classes: [] };
  const isRead = new Meter(model, corrected, { steps: MAX_SEARCH_STEPS }).read(pattern, state, {
    bits: Infinity,
    end: corrected.size,
  });
  return Math.min(isRead ? state.bits : Infinity, isGiven ? report.bits : Infinity);
}

/** Returns undefined if the fields of a candidate have no fix. */
export function measureFix({ report }: Examination): FixSize | undefined {
  if (!report?.fix || report.mistakeBits === undefined) return undefined;
  const repairCount = report.mistakes.reduce((sum, { places }) => sum + places.length, 0);
  return { mistakeCount: report.mistakes.length, repairCount, bits: report.mistakeBits };
}

/** Returns the reading of a candidate in its likeliest version. */
export function chooseReading(
  catalog: Catalog,
  { pattern: { name, type }, framing, versions }: Candidate,
): MessageReading {
  const [version] = versions.reduce((a, b) => (b[1] < a[1] ? b : a));
  if (type === "message") return { kind: "message", name, version, stored: framing !== "body" };
  const api = catalog.api(name);
  if (framing === "body") return { kind: "message", name: api[type].name, version, stored: false };
  const headerVersion = headerVersionOf(catalog, api, type, version);
  return { kind: "frame", api: name, direction: type, version, sizePrefix: framing === "frame", headerVersion };
}
