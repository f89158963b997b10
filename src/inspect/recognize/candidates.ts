import type { Catalog } from "../../core/catalog/index.ts";
import type { Expected } from "../explanation/index.ts";
import type { VersionSource } from "./encoder/explain-fields.ts";
import type { SearchScope } from "./encoder/search.ts";
import { textLength } from "./fixes.ts";
import type { Pattern } from "./make-patterns.ts";
import { Meter } from "./meter.ts";
import { modelOf } from "./model.ts";
import type { PricedBytes } from "./priced-bytes.ts";
import { isMember } from "./prices.ts";
import { type Candidate, type MistakeSearch, Ranking } from "./ranking.ts";

/** Prices in bits of the parts before a body. */
const FRAMING = { frame: 0.6, "no-size-prefix": 3, body: 3 };
/** A frame after a request with a size mostly has one too. */
const OTHER_FRAMING = 12;
const UNKNOWN_VERSION = 10;
/** The price of a subscription or an assignment that has topics, but lacks its version. */
const NO_VERSION = 6;
/** Bits that a message saves if somebody expects its name, direction or version. */
const EXPECTED = { name: 50, direction: 15, version: 18 };

/** Differences of prices that are too small to rule out a reading. */
const TIED = { before: -0.5, after: 2 };

const SMALLEST_FRAME = 8;

/** The message that somebody expects, and the weight of that, up to 1. */
export interface Hint extends Expected {
  trust: number;
  /** Whether the version is that of a request, and the bytes are its response. */
  isOfRequest?: boolean;
  /** The correlation ID of that request. */
  correlationId?: number;
  /** Whether the paste says that bytes are left out. */
  isShortened?: boolean | undefined;
  /** With a scope, only the named message is read. */
  scope?: SearchScope;
}

/**
 * Measures how many bits it takes to explain bytes as each message: how rare it is, how unusual its values are, and what
 * has to be wrong with it. Returns the cheapest ones in order.
 * @param isSized whether the first int32 is exactly the size of the rest. One in four billion other messages starts like that
 */
export function findCandidates(
  catalog: Catalog,
  bytes: PricedBytes,
  isSized: boolean,
  hint: Hint,
  budget: { steps: number },
  search: MistakeSearch,
): Candidate[] {
  const model = modelOf(catalog);
  const ranking = new Ranking(new Meter(model, bytes, budget), bytes, search);
  const all: Candidate[] = [];
  const givenBy = findVersionSource(hint, model.patterns);
  const hasRecords = ({ steps }: Pattern): boolean => steps.some((step) => model.steps[step]!.kind === "records");
  const add = (pattern: Pattern, framing: Candidate["framing"], at: number, possible = pattern.versions): void => {
    if (framing !== (hint.framing ?? framing)) return;
    if (hint.scope && pattern.name !== hint.name) return;
    const hasVersion = framing !== "body" && pattern.type !== "response";
    const isGiven =
      givenBy && !hasVersion && pattern.name === hint.name && pattern.type === (hint.direction ?? pattern.type);
    const allowed = isGiven ? possible.filter(([version]) => version === hint.version) : possible;
    if (allowed.length === 0) return;
    const isInHeader = hasVersion && pattern.type === "request" && allowed[0]![0] === bytes.int(at - 2, 2);
    const source = isInHeader ? "header" : isGiven ? givenBy : undefined;
    if (bytes.overlapsBatch() && !source && pattern.name !== hint.name && !hasRecords(pattern)) return;
    const versions = hint.name || hint.direction ? allowed.map((entry) => hinted(hint, pattern, entry)) : allowed;
    const other = hint.isOfRequest && !hint.framing && framing !== "frame" ? OTHER_FRAMING : 0;
    const bits = FRAMING[framing] + other - Math.log2(versions.reduce((sum, entry) => sum + 2 ** -entry[1], 0));
    const start = { next: framing === "body" ? pattern.body : 0, at, bits, left: [], classes: [] };
    all.push({ pattern, versions, framing, source, start, bits: Infinity, faults: {}, broken: Infinity });
  };
  const starts = bytes.size < SMALLEST_FRAME ? [0] : isSized ? [4] : [4, 0];
  for (const at of starts) {
    const framing = at === 4 ? "frame" : "no-size-prefix";
    const ofKey = catalog.findApi(bytes.int(at, 2));
    const said = bytes.int(at + 2, 2);
    const isExpected = ofKey?.name === hint.name && said === hint.version && hint.direction !== "response";
    const api = bytes.size >= at + (isExpected ? 4 : 8) ? ofKey : undefined;
    const requests = model.patterns.filter(({ type, name }) => type === "request" && name === api?.name);
    const exact = requests.find(({ versions }) => versions.some(([version]) => version === said));
    if (exact)
      add(
        exact,
        framing,
        at + 4,
        exact.versions.filter(([version]) => version === said),
      );
    const unknownBits = UNKNOWN_VERSION + Math.log2(1 + Math.abs(said));
    for (const pattern of exact ? [] : requests)
      add(
        pattern,
        framing,
        at + 4,
        pattern.versions.map(([version, bits]) => [version, bits + unknownBits]),
      );
    for (const pattern of model.patterns)
      if (pattern.type === "response" && bytes.size >= at + 4) add(pattern, framing, at);
  }
  for (const pattern of model.patterns) {
    if (!starts.includes(0) && pattern.name !== hint.name) continue;
    if (pattern.type === "message") add(pattern, "no-size-prefix", 0);
    if (pattern.type !== "message" || pattern.name === hint.name) add(pattern, "body", 0);
    else if (isMember(pattern.name) && startsWithTopics(bytes)) {
      const versions = pattern.versions.map(([version, bits]): [number, number] => [version, bits + NO_VERSION]);
      add(pattern, "body", 0, versions);
    }
  }
  // If a header or the user names a message and it fits, its values don't matter.
  const isNamed = ({ pattern, framing, versions }: Candidate): boolean => {
    const hasHeader = pattern.type === "request" && framing !== "body";
    const isTrusted = hint.isOfRequest ? isSized || hint.framing !== undefined : hint.trust === 1;
    const isTold = isTrusted && pattern.name === hint.name && pattern.type === (hint.direction ?? pattern.type);
    // A response of mostly zeros is also a request with an empty client ID.
    if (hasHeader && givenBy && hint.direction === "response" && bytes.int(12, 2) === 0) return false;
    const named = hasHeader && isSized ? bytes.int(6, 2) : isTold && hint.version;
    return (framing === "frame") === isSized && versions.some(([version]) => version === named);
  };
  const mayBeBroken = (candidate: Candidate): boolean => {
    const { pattern, framing } = candidate;
    const lacksVersion = pattern.type === "message" && framing === "body" && pattern.name !== hint.name;
    return (!lacksVersion && (!isSized || framing === "frame")) || ranking.fits(candidate);
  };
  const intact = all.filter((candidate) => isNamed(candidate) && ranking.fits(candidate));
  if (intact.length === 0) return ranking.run(all.filter(mayBeBroken)).sort(byPrice);
  const request = intact.find(({ source }) => source === "header");
  const isRequestExpected = hint.direction === "request" || (hint.name === "Produce" && !hint.direction);
  if (!request || isRequestExpected || !mayBeCorrelationId(bytes)) return intact.sort(byPrice);
  return addFittingResponses(request, all, ranking, bytes).sort(byPrice);
}

/** If a request and some responses fit the same frame, prices only decide their order. */
function addFittingResponses(
  request: Candidate,
  all: readonly Candidate[],
  ranking: Ranking,
  frame: PricedBytes,
): Candidate[] {
  const responses = all
    .filter(({ pattern, framing }) => pattern.type === "response" && framing === "frame")
    .map((response) => ({ ...response, bits: ranking.priceIntact(response), faults: { rest: 0 } }))
    .filter(({ bits }) => bits < Infinity);
  const leastBits = responses.reduce((least, { bits }) => Math.min(least, bits), Infinity);
  // A null client ID would be UNKNOWN_SERVER_ERROR, which is rarer.
  const isRequestFirst = ranking.priceIntact(request) < leastBits || frame.int(12, 2) === -1;
  const shift = request.bits - leastBits + (isRequestFirst ? TIED.after : TIED.before);
  return [request, ...responses.map((response) => ({ ...response, bits: response.bits + shift }))];
}

function byPrice(a: Candidate, b: Candidate): number {
  return a.bits - b.bits;
}

/** A small correlation ID reads as Produce, whose key is 0, and a version. Only a client ID then shows a request. */
function mayBeCorrelationId(frame: PricedBytes): boolean {
  return frame.int(4, 2) === 0 && !hasName(frame, 12);
}

function startsWithTopics(bytes: PricedBytes): boolean {
  return bytes.int(0, 4) > 0 && hasName(bytes, 4);
}

/** Whether an int16 length and that much text are at a position. */
function hasName(bytes: PricedBytes, at: number): boolean {
  const length = bytes.int(at, 2);
  return length > 0 && textLength(bytes, at + 2) >= length;
}

/** Words around the bytes bind no version, and neither does one that doesn't exist. */
function findVersionSource(hint: Hint, patterns: readonly Pattern[]): VersionSource | undefined {
  const source = hint.isOfRequest ? "request" : hint.trust === 1 ? "user" : undefined;
  const hasVersion = ({ name, versions }: Pattern): boolean =>
    name === hint.name && versions.some(([version]) => version === hint.version);
  return source && patterns.some(hasVersion) ? source : undefined;
}

function hinted(hint: Hint, { name, type }: Pattern, [version, bits]: [number, number]): [number, number] {
  // It no longer matters how rare the message is.
  if (hint.isOfRequest && hint.name === name && type === "response")
    return [version, -hint.trust * (EXPECTED.name + EXPECTED.direction)];
  const named = hint.name === name ? EXPECTED.name + (hint.version === version ? EXPECTED.version : 0) : 0;
  return [version, bits - hint.trust * (named + (hint.direction === type ? EXPECTED.direction : 0))];
}
