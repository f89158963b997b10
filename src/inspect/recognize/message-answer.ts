import type { Catalog } from "../../core/catalog/index.ts";
import { hasOwnSize } from "../../core/protocol/index.ts";
import { findRuleNotes } from "../../core/rules/index.ts";
import { type Node, walk } from "../../core/trace/index.ts";
import { Reader } from "../../core/wire/index.ts";
import { type Answer, type Certainty, type DecodedBytes, type Verdict, verdictOf } from "../explanation/index.ts";
import type { Hint } from "./candidates.ts";
import { decodeReading } from "./decode-reading.ts";
import type { Budget, Examiner } from "./examiner.ts";
import { faultsOf, hideNewerBody } from "./faults.ts";
import { listFittingVersions } from "./fitting-versions.ts";
import { modelOf } from "./model.ts";
import type { PricedBytes } from "./priced-bytes.ts";
import type { Candidate } from "./ranking.ts";

/** If bytes have a fault, versions that cost this many bits more than the likeliest one aren't named. */
const FAR = 8;
const MAX_NAMES = 3;

/** What all answers about some bytes share. */
export interface AnswerContext {
  catalog: Catalog;
  bytes: Uint8Array;
  priced: PricedBytes;
  budget: Budget;
  hint: Hint;
  examine: Examiner;
}

/** Returns an answer for each message. Candidates with the same layout are one answer, and so are those with the same name. */
export function messageAnswers(candidates: readonly Candidate[], context: AnswerContext): Answer[] {
  const groups: Candidate[][] = [];
  for (const candidate of candidates) {
    const { name, type, layout } = candidate.pattern;
    const isAlike = (first: Candidate): boolean =>
      first.pattern.type === type &&
      (first.pattern.name === name || (first.pattern.layout === layout && !namesItself(first)));
    const group = groups.find(([first]) => isAlike(first!));
    if (group) group.push(candidate);
    else groups.push([candidate]);
  }
  return groups.map((group) => {
    const least = group[0]!.bits;
    const bits = least - Math.log2(group.reduce((sum, other) => sum + 2 ** (least - other.bits), 0));
    const { source, faults } = group[0]!;
    const sharesLayout = source === "header" && faults.rest === 0 && !faults.edit && !faults.size;
    return { bits, sharesLayout, describe: (certainty) => messageVerdict(group, certainty, context) };
  });
}

function namesItself({ pattern, framing }: Candidate): boolean {
  return pattern.type === "request" && framing !== "body";
}

function messageVerdict(group: readonly Candidate[], certainty: Certainty, context: AnswerContext): Verdict {
  const { catalog, bytes, priced, budget, hint, examine } = context;
  const best = group[0]!;
  const { type, layout } = best.pattern;
  const near = [...new Set(group.map(({ pattern }) => pattern.name))];
  const alike = namesItself(best) ? [] : modelOf(catalog).patterns.filter((pattern) => pattern.layout === layout);
  const names = [...new Set([...near, ...alike.map(({ name }) => name)])];
  const [version, least] = best.versions.reduce((a, b) => (b[1] < a[1] ? b : a));
  const examination = examine(best, hint.scope);
  const { reading, report } = examination;
  const isTruncated = best.faults.size === "truncated" && !report?.fix;
  const decoded = isTruncated ? decodeReading(catalog, reading, bytes, budget) : { ...examination.decoded, bytes };
  if (!isTruncated) budget.left -= examination.nodeCount;
  if (best.framing === "frame") decoded.root.children[0]!.children[0]!.value = new Reader(bytes).int32();
  const hasFittingFields = fitsAsItIs(best, decoded) && (best.faults.rest === 0 || isTruncated);
  const isVersionOpen = !best.source && !namesItself(best) && hasFittingFields;
  const fittingVersions = isVersionOpen ? listFittingVersions(catalog, best, priced, decoded) : undefined;
  const versions = (fittingVersions ?? listLikelyVersions(group, least + FAR)).sort((a, b) => a - b);
  const title = [
    eitherOf(near),
    (type !== "message" || near.length > MAX_NAMES) && type,
    near.length === 1 && versionsText(versions),
  ]
    .filter(Boolean)
    .join(" ");
  // After a fault, the values aren't what the writer meant.
  const wrongAt = report?.mistakes[0]?.places[0]?.start || best.faults.edit?.at;
  const why = factsOf(catalog, decoded.root, wrongAt ?? Infinity);
  const isCut = hint.isShortened === true && !hasOwnSize(bytes);
  const { faults, mistakes, fix, ...truncation } = faultsOf(catalog, best, examination, decoded, isCut);
  const hasGuessedFix = fix && decoded.error && !best.source && type === "response";
  const fits = fix !== undefined || fitsAsItIs(best, decoded);
  const isGuess = !fits && !namesItself(best);
  // Only a few messages are searched for more than one edit, so a better one may be missing.
  const isDoubtful = !fits || (hasGuessedFix && mistakes!.flatMap(({ places }) => places).length > 1);
  const isSound = faults.length === 0 && !decoded.error && !isGuess && near.length === 1;
  const possibleVersions = version === hint.version ? [version] : versions;
  const ruleNotes = isSound ? findRuleNotes(decoded.root, possibleVersions) : [];
  return {
    ...verdictOf(type, isGuess ? "possible" : isDoubtful && certainty === "certain" ? "likely" : certainty, title, why),
    faults,
    ...truncation,
    ...(mistakes && { mistakes }),
    ...(ruleNotes.length > 0 && { ruleNotes }),
    ...(hasGuessedFix && { isFixGuessed: true }),
    fix,
    reading,
    names,
    versions,
    decoded: hideNewerBody(catalog, reading, decoded),
  };
}

/** Whether the fields fit as far as the bytes go. What they contain, such as a record batch, may still be damaged. */
function fitsAsItIs({ faults: { edit, rest } }: Candidate, { bytes, error }: DecodedBytes): boolean {
  if (rest === undefined) return false;
  if (!error || error.code === "limit") return true;
  return edit === undefined && (rest === 0 || (rest < 0 && !hasOwnSize(bytes)));
}

/** Returns the versions that read the bytes as the best candidate does, and cost less than `maxBits`. */
function listLikelyVersions(group: readonly Candidate[], maxBits: number): number[] {
  const best = group[0]!;
  return group
    .filter(({ pattern }) => pattern.name === best.pattern.name && pattern.layout === best.pattern.layout)
    .filter(({ framing }) => framing === best.framing)
    .flatMap(({ versions }) => versions.flatMap(([version, bits]) => (bits < maxBits ? version : [])));
}

/** Returns the IDs in the header and the first error of a message, up to a position. */
function factsOf(catalog: Catalog, root: Node, before: number): string[] {
  const values: Record<string, unknown> = {};
  walk(root, ({ of, value, end }, above) => {
    if (
      of.kind === "field" &&
      end <= before &&
      (of.name === "ErrorCode" || (above.length === 2 && above[1]!.of.kind === "header"))
    )
      values[of.key] ||= value;
  });
  const { correlationId, clientId, errorCode } = values;
  const error = errorCode ? catalog.findError(Number(errorCode)) : undefined;
  const client = clientId === undefined ? "" : `, client ID ${JSON.stringify(clientId)}`;
  const facts = error ? [`It has the error ${error.name} (${error.code}). ${error.about}`] : [];
  return correlationId === undefined ? facts : [...facts, `Correlation ID ${correlationId}${client}.`];
}

/** `Heartbeat, AddOffsetsToTxn or EndTxn`. */
function eitherOf(names: readonly string[]): string {
  if (names.length === 1) return names[0]!;
  const isLong = names.length > MAX_NAMES;
  const last = isLong ? "a similar" : names.at(-1);
  return `${names.slice(0, isLong ? MAX_NAMES - 1 : -1).join(", ")} or ${last}`;
}

/** `v3`, `v0 to v3`, `v0, v2`. */
function versionsText(versions: readonly number[]): string {
  const isRun = versions.every((version, i) => i === 0 || version === versions[i - 1]! + 1);
  if (isRun && versions.length > 2) return `v${versions[0]} to v${versions.at(-1)}`;
  return versions.map((version) => `v${version}`).join(", ");
}
