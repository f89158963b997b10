import type { Catalog } from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import { hasOwnSize } from "../../core/protocol/index.ts";
import { counted } from "../../core/text/index.ts";
import { Reader } from "../../core/wire/index.ts";
import type { DecodedBytes, EncoderMistake, Fix, Reading } from "../explanation/index.ts";
import { describeAllTopics } from "./all-topics.ts";
import { correctBatches } from "./batches/correct-batches.ts";
import { findRestFaults } from "./buffer-rest.ts";
import { decodeReading, decodingFaults } from "./decode-reading.ts";
import { applyChanges, type ByteChange, listMistakes } from "./encoder/change.ts";
import { Corrector } from "./encoder/corrector.ts";
import { expectMessage } from "./encoder/expected-message.ts";
import { explainFields, type FieldsAnswer, type VersionSource } from "./encoder/explain-fields.ts";
import { canLeadTo, endsEarly } from "./encoder/intended-bytes.ts";
import {
  correctRecordsField,
  listRecordsFields,
  type RecordsField,
  startsInsideBatch,
} from "./encoder/records-field.ts";
import type { SearchScope } from "./encoder/search.ts";
import type { StepBudget } from "./encoder/skimmer.ts";
import type { Way } from "./encoder/way.ts";
import { isApiVersionsFallback } from "./expectation.ts";
import { createFix, withOwnSize } from "./fix.ts";
import { describeSizeFault, findSizeFault } from "./frame-size.ts";
import { markDroppedText, markHarmfulFix } from "./leftover-text.ts";
import { correctMembers } from "./member-mistakes.ts";
import { modelOf } from "./model.ts";
import { addLastByte, leadWithPlainReading, mayLackLastByte } from "./plain-reading.ts";
import { MAX_PRICED_BYTES, PricedBytes } from "./priced-bytes.ts";

/** Why bytes aren't the message that they should be. */
export interface MistakeReport {
  /** The whole answer, with the texts of the mistakes among its lines. */
  faults: string[];
  /** The last faults, which remain after the fix. Only they can quote values. */
  remaining: string[];
  /** Empty if the bytes are truncated, or another message. */
  mistakes: EncoderMistake[];
  /** Its text and its edits have bytes of the message, which may be secret. */
  fix: Fix | undefined;
  /** The price of the bytes with this answer, if their fields were searched. */
  bits: number;
  /** The part of that price that is for the mistakes, and for the bytes that they add. */
  mistakeBits?: number | undefined;
}

/** The steps of several searches, and what they have found for each cause. */
export interface SearchBudget extends StepBudget {
  waysByCause?: Map<string, Set<Way>>;
}

/** Options of {@link findMistakes}. */
export interface MistakeOptions {
  /** Undefined if the reading is a guess. The answer then names no other version or API. */
  source: VersionSource | undefined;
  /** The bytes that the encoder should have written. They decide between explanations. */
  intended?: Uint8Array | undefined;
  /** A budget that several searches share. */
  budget?: SearchBudget | undefined;
  /** The tree of the bytes with their right size, and their prices, if the caller has those already. */
  decoded?: DecodedBytes | undefined;
  priced?: PricedBytes | undefined;
  scope?: SearchScope;
}

/** The steps of one search. They limit its time, and give the same answer on every machine. */
export const MAX_SEARCH_STEPS = 8_000_000;
const MAX_NODES = 500_000;
/** After a search has read all fields, a tree of the first ones is enough to confirm its fix. */
const CONFIRMED_NODES = 100_000;

/**
 * Names the mistakes of the encoder that wrote some bytes, and corrects them. The fix is a valid message of the reading's
 * version. Returns undefined if the bytes are valid, or if nothing simple explains them.
 */
export function findMistakes(
  catalog: Catalog,
  reading: Reading,
  bytes: Uint8Array,
  options: MistakeOptions,
): MistakeReport | undefined {
  const isSized = reading.kind === "frame" && reading.sizePrefix;
  if (isSized && bytes.length <= 4) return undefined;
  const mayFallBack = reading.kind === "frame" && reading.version > 0;
  if (mayFallBack && isApiVersionsFallback({ ...reading, name: reading.api }, bytes)) return undefined;
  const decode = (message: Uint8Array, maxNodes: number): DecodedBytes | undefined =>
    decodeWithinLimit(catalog, reading, isSized ? withOwnSize(message) : message, maxNodes);
  const decoded = options.decoded ?? decode(bytes, MAX_NODES);
  if (!decoded) return undefined;
  // A caller with its own tree has split the input itself, and a test vector shows what belongs to the message.
  const restFaults = !options.decoded && !options.intended && findRestFaults(reading, { ...decoded, bytes });
  if (restFaults) return reportWithoutFix(restFaults, Infinity);
  let answer = findChanges(catalog, reading, { ...decoded, bytes }, options);
  const { intended } = options;
  if (intended && endsEarly(bytes, intended) && !canLeadTo(bytes, answer?.changes ?? [], intended)) {
    const faults = [`The bytes are right, but they end ${counted(intended.length - bytes.length, "byte")} early.`];
    return reportWithoutFix(faults, Infinity);
  }
  if (isSized && mayLackLastByte({ ...decoded, bytes }, answer)) {
    const completion = addLastByte({ ...decoded, bytes }, (longer) => decode(longer, CONFIRMED_NODES));
    if (completion) answer = { ...completion, bits: answer?.bits ?? Infinity };
  }
  if (!answer) return undefined;
  const { bits, mistakeBits, lead, changes, ties } = answer;
  const withoutFix = lead.length > 0 ? reportWithoutFix(lead, bits) : undefined;
  if (changes.length === 0 && (decoded.error || !isSized || hasOwnSize(bytes))) return withoutFix;
  const nodesToConfirm = bits < Infinity ? CONFIRMED_NODES : MAX_NODES;
  const fixed = changes.length > 0 ? decode(applyChanges(bytes, changes), nodesToConfirm) : decoded;
  if (!fixed || (fixed.error && fixed.error.code !== "limit")) return withoutFix;
  const mistakes = [...listMistakes(changes), ...(isSized ? findSizeMistakes(bytes, fixed.bytes) : [])];
  const inMembers = decoded.error && findMemberChanges(catalog, fixed, options);
  const remaining = [
    ...(inMembers
      ? [
          ...inMembers.lead,
          ...listMistakes(inMembers.changes).map(({ text }) => `${text} To fix this too, paste the corrected bytes.`),
        ]
      : []),
    ...decodingFaults({ ...fixed, error: undefined }),
  ];
  const faults = [...lead, ...mistakes.map(({ text }) => text), ...ties, ...remaining];
  const correction = createFix(bytes, changes, isSized);
  const isAsSent = !intended && (!isSized || hasOwnSize(bytes));
  const allTopics = isAsSent && describeAllTopics(catalog, reading, decoded);
  const fix = allTopics
    ? { ...correction, faults: allTopics }
    : markHarmfulFix(correction, answer, { ...decoded, bytes });
  return { faults, remaining, mistakes, fix, bits, mistakeBits };
}

function reportWithoutFix(faults: string[], bits: number): MistakeReport {
  return { faults, remaining: [], mistakes: [], fix: undefined, bits };
}

/** Returns undefined for more batches than a tree may have. */
function decodeWithinLimit(
  catalog: Catalog,
  reading: Reading,
  bytes: Uint8Array,
  maxNodes: number,
): DecodedBytes | undefined {
  try {
    return decodeReading(catalog, reading, bytes, { left: maxNodes });
  } catch (error) {
    if (error instanceof KwireError && error.code === "limit") return undefined;
    throw error;
  }
}

function findChanges(
  catalog: Catalog,
  reading: Reading,
  decoded: DecodedBytes,
  options: MistakeOptions,
): FieldsAnswer | undefined {
  const { bytes, root, error, findings } = decoded;
  const { source, intended, scope, budget = { steps: MAX_SEARCH_STEPS } } = options;
  const inBatches = (changes: ByteChange[]): FieldsAnswer => ({ bits: Infinity, lead: [], changes, ties: [] });
  if (reading.kind === "records")
    return inBatches(correctBatches(bytes, { start: 0, end: bytes.length, isProduced: false }, budget));
  const name = reading.kind === "frame" ? catalog.api(reading.api)[reading.direction].name : reading.name;
  const correctRecords = (field: RecordsField): ByteChange[] =>
    correctRecordsField(bytes, field, name === "ProduceRequest", budget);
  if (!error && findings.every(({ finding }) => finding.code !== "wrong-tag-size")) {
    const inMembers = findMemberChanges(catalog, decoded, { ...options, budget });
    if (inMembers) return { ...inMembers, bits: Infinity };
    const fields = listRecordsFields(root);
    const changes = fields.flatMap(correctRecords);
    if (changes.length > 0 || !fields.some((field) => startsInsideBatch(bytes, field))) return inBatches(changes);
  }
  if (error?.code === "limit" || bytes.length > MAX_PRICED_BYTES) return undefined;
  const { parts, start } = expectMessage(catalog, reading);
  const priced = options.priced ?? new PricedBytes(modelOf(catalog).prices, bytes);
  const corrector = new Corrector(bytes, correctRecords);
  const cause = `${JSON.stringify(reading)} ${error?.path?.replace(/\[\d+\]/g, "")}`;
  const knownWays = findKnownWays(budget, cause);
  const answer = explainFields(
    { parts, bytes: priced, start, end: bytes.length, budget, isGuess: !source, scope, knownWays },
    { catalog, reading, corrector, source, isIntended: intended && ((changes) => canLeadTo(bytes, changes, intended)) },
  );
  if (!answer || intended) return answer;
  const plainAnswer = leadWithPlainReading(answer, decoded);
  return { ...plainAnswer, changes: markDroppedText(plainAnswer.changes, decoded) };
}

/** Searches inside subscriptions and assignments. A test vector has random bytes there. */
function findMemberChanges(
  catalog: Catalog,
  decoded: DecodedBytes,
  { intended, budget = { steps: MAX_SEARCH_STEPS } }: MistakeOptions,
): Omit<FieldsAnswer, "bits"> | undefined {
  if (intended) return undefined;
  return correctMembers(catalog, decoded, (reading, content, completed) => {
    const member = budget.steps > 0 && decodeWithinLimit(catalog, reading, content, CONFIRMED_NODES);
    return member ? findChanges(catalog, reading, member, { source: "user", budget, intended: completed }) : undefined;
  });
}

/** Returns the wrong ways of earlier bytes that failed alike. A search adds its own to this set. */
function findKnownWays(budget: SearchBudget, cause: string): Set<Way> {
  budget.waysByCause ??= new Map();
  const knownWays = budget.waysByCause.get(cause) ?? new Set();
  budget.waysByCause.set(cause, knownWays);
  return knownWays;
}

function findSizeMistakes(frame: Uint8Array, corrected: Uint8Array): EncoderMistake[] {
  const written = new Reader(frame).int32();
  const fault = findSizeFault(written, [frame.length - 4, corrected.length - 4]);
  const isOfWrongBytes =
    fault !== "is wrong" && fault !== "is 0" && fault === findSizeFault(written, [frame.length - 4]);
  const { length } = isOfWrongBytes ? frame : corrected;
  return fault ? [{ text: describeSizeFault(fault, length - 4, written), places: [{ start: 0, end: 4 }] }] : [];
}
