import type { ErrorName } from "../../../causes/errors/index.ts";
import {
  findSituation,
  follows,
  type Program,
  type Situation,
  situationOfError,
} from "../../../causes/situations/index.ts";
import type { Catalog } from "../../../core/catalog/index.ts";
import type { Certainty, Verdict } from "../explanation.ts";
import { explainSize } from "../numbers.ts";
import { type Depth, type Entry, IN_FRAME } from "./entry.ts";
import { addressSourceIn, mentionsKafka } from "./facts.ts";
import type { Phrase } from "./phrases.ts";

/** What an entry of a log tells of. It has a situation, an error code, or both. */
export interface Match {
  situation: Situation | undefined;
  code?: number | undefined;
  /** What a size in the entry really is. */
  size?: Verdict | undefined;
  program?: Program | undefined;
  depth: Depth;
  certainty: Certainty;
}

/** Something in an entry that points to a situation or an error code. */
interface Clue extends Omit<Match, "certainty"> {
  /** Whether programs without Kafka print it too. */
  isEveryday: boolean;
  wordCount: number;
  /** The phrases of its message. */
  phrases?: readonly Phrase[];
}

/** An error code says more than the name of a class, and less than a phrase. */
const WORDS_OF_CODE = 2.5;
const HTTP_ERRORS = 400;
const OTHER_CODES = /SQL|socket error|\bINFO\b/;
/** Other systems have errors with these names too. */
const EVERYDAY_ERRORS: readonly string[] = [
  "UNKNOWN_SERVER_ERROR",
  "REQUEST_TIMED_OUT",
  "MESSAGE_TOO_LARGE",
  "NETWORK_EXCEPTION",
  "INVALID_TIMESTAMP",
  "UNSUPPORTED_VERSION",
  "INVALID_CONFIG",
  "INVALID_REQUEST",
  "POLICY_VIOLATION",
  "SECURITY_DISABLED",
  "INVALID_RECORD",
  "RESOURCE_NOT_FOUND",
  "DUPLICATE_RESOURCE",
  "SNAPSHOT_NOT_FOUND",
  "POSITION_OUT_OF_RANGE",
  "INVALID_REGISTRATION",
  "INVALID_REGULAR_EXPRESSION",
] satisfies ErrorName[];

/** Returns what an entry tells of: its root cause, as far as that is known. There are several if it lists error codes. */
export function matchEntry(catalog: Catalog, entry: Entry): Match[] {
  if (entry.phrases.size + entry.codes.size + entry.sizes.size === 0) return [];
  const clues = [...sizeClues(entry), ...messageClues(entry), ...codeClues(catalog, entry)];
  const roots = clues.filter((clue) => !clues.some((other) => explains(other, clue))).sort(byStrength);
  const [best] = roots;
  if (!best) return [];
  const listed = best.code === undefined ? [best] : roots.filter((own) => own.code && own.depth === best.depth);
  return listed.map((clue) => {
    const same = clues.filter((other) => other === clue || (other.situation && other.situation === clue.situation));
    const isSure = same.some((other) => !other.isEveryday);
    const isKafka = isSure || clues.some((other) => !other.isEveryday) || mentionsKafka(entry.text);
    return {
      situation: clue.situation && byAddress(clue.situation, entry),
      code: clue.code ?? same.find((other) => other.code && !other.isEveryday)?.code,
      size: clue.size,
      program: clue.program,
      depth: same.reduce((most, { depth }) => Math.max(most, depth), IN_FRAME),
      certainty: isSure ? "certain" : isKafka ? "likely" : "possible",
    };
  });
}

/** Whether one clue is the cause of another. A part of the other's own message isn't: that adds nothing to it. */
function explains(cause: Clue, effect: Clue): boolean {
  if (!cause.situation || !effect.situation || !follows(effect.situation, cause.situation)) return false;
  const textOf = ({ words }: Phrase): string => ` ${words.join(" ")} `;
  return !cause.phrases?.every((part) => effect.phrases?.some((whole) => textOf(whole).includes(textOf(part))));
}

/** Kafka's own words come before a wrapper, and that before everyday words. Then the root wins, and then the longer message. */
function byStrength(a: Clue, b: Clue): number {
  const rankOf = ({ isEveryday, situation }: Clue): number => (isEveryday ? 0 : situation?.wraps ? 1 : 2);
  const byDepth = a.situation?.wraps ? 0 : b.depth - a.depth;
  return rankOf(b) - rankOf(a) || byDepth || b.wordCount - a.wordCount;
}

function* messageClues({ phrases }: Entry): Generator<Clue> {
  for (const [first, depth] of phrases) {
    if (depth === IN_FRAME) continue;
    for (const { situation, program, phrases: needed, wordCount } of first.messages)
      if (needed.every((phrase) => phrases.has(phrase))) {
        const deepest = needed.reduce((most, phrase) => Math.max(most, phrases.get(phrase)!), IN_FRAME);
        yield { situation, program, depth: deepest, wordCount, phrases: needed, isEveryday: program === "any" };
      }
  }
}

function* codeClues(catalog: Catalog, entry: Entry): Generator<Clue> {
  for (const { code, depth, isSentence, isNumber } of entry.codes.values()) {
    const name = catalog.findError(code)?.name;
    // Databases, sockets and REST APIs have error codes too.
    if (isNumber && (code >= HTTP_ERRORS ? code < 600 || code > 0x7fff : OTHER_CODES.test(entry.text))) continue;
    const isWeak = isNumber || (!isSentence && EVERYDAY_ERRORS.includes(name ?? ""));
    const isEveryday = name === undefined || (isWeak && !mentionsKafka(entry.text));
    const situation = name === undefined ? undefined : situationOfError(name);
    yield { situation, code, depth, isEveryday, wordCount: isNumber ? 0 : WORDS_OF_CODE };
  }
}

function* sizeClues(entry: Entry): Generator<Clue> {
  for (const [number, depth] of entry.sizes) {
    const size = explainSize(number, /netty|TooLongFrame|Adjusted frame/i.test(entry.text));
    if (!size) continue;
    // Offsets and timestamps can look like another protocol too, so it takes a complaint about the size.
    if (!/invalid|too ?(?:l|big)|larger|exceed|cannot|size|length/i.test(entry.text)) continue;
    if (
      new RegExp(`(?:offset|timestamp|position)\\W{1,3}${number}|${number} bytes when serialized`, "i").test(entry.text)
    )
      continue;
    const situation = findSituation(/\bTLS\b/.test(size.title) ? "tls-mismatch" : "other-protocol");
    yield { situation, size, depth, isEveryday: false, wordCount: Number.MAX_SAFE_INTEGER };
  }
}

function byAddress(situation: Situation, entry: Entry): Situation {
  const { atBootstrap, atAdvertised } = situation;
  if (atBootstrap === undefined && atAdvertised === undefined) return situation;
  const source = addressSourceIn(entry.text);
  const id = source && (source.from === "bootstrap" ? atBootstrap : atAdvertised);
  return id === undefined ? situation : findSituation(id)!;
}
