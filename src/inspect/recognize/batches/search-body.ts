import type { ByteChange } from "../encoder/change.ts";
import type { StepBudget } from "../encoder/skimmer.ts";
import { type BatchEncoder, type BatchMistake, type BatchWay, coversWay, listEncoders } from "./batch-ways.ts";
import type { BatchBodyReader } from "./body-reader.ts";
import { startTrial } from "./field-reader.ts";

/** An encoder that can have written a body. */
interface BodyFit {
  encoder: BatchEncoder;
  mistakes: ReadonlySet<BatchMistake>;
  price: number;
  changes: ByteChange[];
}

/** The result of a search, which mostly fits the next batch too. */
interface FoundEncoder extends Omit<BodyFit, "changes"> {
  magic: number;
  /** The texts of mistakes that have a tie, each with the text that shows it. */
  tiedTexts: ReadonlyMap<string | undefined, string>;
}

const TRIAL_STEPS = 20;
/** With more ties, the bytes say too little, unless one fix keeps all keys, values and headers. */
const MAX_TIES = 4;
/** The last result for each budget, so that a message with many batches needs one search. */
const lastFound = new WeakMap<StepBudget, FoundEncoder>();

/** Returns the changes for the simplest encoder of a body. Undefined if none fits, or if the budget runs out. */
export function searchBody(body: BatchBodyReader, maxPrice: number, budget: StepBudget): ByteChange[] | undefined {
  if (tryEncoder(body, [], 0, budget)) return [];
  const { magic } = body.outline;
  const last = lastFound.get(budget);
  const repeated = last?.magic === magic && tryEncoder(body, last.encoder, Math.min(last.price, maxPrice), budget);
  if (repeated && [...repeated.mistakes].every((mistake) => last.mistakes.has(mistake)))
    return showTies(repeated, last);
  const fits = findCheapest(body, maxPrice, budget);
  const [best, ...ties] = fits.filter(
    (fit) => !fits.some((other) => other !== fit && isReplacedBy(fit.encoder, other)),
  );
  if (!best) return undefined;
  const { encoder, mistakes, price } = best;
  if (ties.length > MAX_TIES && !encoder.some(({ isOffByOne }) => isOffByOne)) return undefined;
  const found = { encoder, mistakes, price, magic, tiedTexts: describeTies(best, ties.slice(0, MAX_TIES)) };
  lastFound.set(budget, found);
  return showTies(best, found);
}

function findCheapest(body: BatchBodyReader, maxPrice: number, budget: StepBudget): BodyFit[] {
  let fits: BodyFit[] = [];
  let limit = maxPrice;
  for (let price = 0; price <= limit; price++)
    for (const encoder of listEncoders(body.outline.magic, price)) {
      if (limit === price && fits.some((other) => isReplacedBy(encoder, other))) continue;
      const fit = tryEncoder(body, encoder, limit, budget);
      if (budget.steps <= 0) return [];
      if (!fit) continue;
      fits = fit.price < limit ? [fit] : [...fits, fit];
      limit = fit.price;
    }
  return fits;
}

function tryEncoder(
  body: BatchBodyReader,
  encoder: BatchEncoder,
  maxPrice: number,
  budget: StepBudget,
): BodyFit | undefined {
  budget.steps -= TRIAL_STEPS;
  const trial = startTrial(encoder, maxPrice, budget);
  const changes = body.read(trial);
  return changes && { encoder, mistakes: trial.mistakes, price: maxPrice - trial.priceLeft, changes };
}

/**
 * Whether another fit says the same about more fields. For a length that is off by one, fewer fields win,
 * because a way with more would take an empty one for null.
 */
function isReplacedBy(encoder: BatchEncoder, other: BodyFit): boolean {
  const replaces = (rival: BatchWay, way: BatchWay): boolean =>
    rival.form === way.form && (way.isOffByOne ? coversWay(way, rival) : coversWay(rival, way));
  return (
    encoder.length === other.encoder.length &&
    encoder.every((way) => other.encoder.some((rival) => replaces(rival, way)))
  );
}

function describeTies(best: BodyFit, ties: readonly BodyFit[]): Map<string, string> {
  const texts = new Map<string, string>();
  for (const tie of ties) {
    const { text } = [...best.mistakes].find((mistake) => !tie.mistakes.has(mistake))!;
    const claims = [...tie.mistakes].filter((mistake) => !best.mistakes.has(mistake)).map(({ claim }) => claim);
    texts.set(text, `${texts.get(text) ?? text} Or, about as likely: ${claims.join(" ")}`);
  }
  return texts;
}

function showTies({ changes }: BodyFit, { tiedTexts }: FoundEncoder): ByteChange[] {
  for (const change of changes) change.mistake = tiedTexts.get(change.mistake) ?? change.mistake;
  return changes;
}
