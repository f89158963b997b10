import type { Catalog } from "../../core/catalog/index.ts";
import type { Situation } from "../situations/index.ts";
import type { Clue } from "./clues.ts";
import type { Entry } from "./entry.ts";
import { withoutPayload } from "./message-text.ts";

/** What has failed for good, according to one entry. The entry can't show what the program did next. */
export type FinalFailure = Pick<Situation, "title" | "impact" | "harmless">;

/** Java only passes a retriable error to a future or a thread's handler after its last retry. */
const IN_APPLICATION = /\bExecutionException: |\bException in thread "/;
const FAILED_CALL: FinalFailure = {
  title: "The error has reached your application",
  impact: "The call has failed.",
  harmless: "no",
};
/** The ways in which a program says that it will repeat the work. */
const RETRY_SIGNS: readonly RegExp[] = [
  // The word must start its clause, unlike in "not retrying" or "after retrying".
  /(?:(?:[,.;:-]|before|possibly|and) retrying|(?<![^\s"])Retrying)(?![\w("-]|\.\w| (?:failed|is|was|has)\b)/,
  /\b[Ww]ill (?:retry|try again|be retried|rejoin|backoff and)\b|\band retry later\b/,
];
/** These words overrule the signs, as in "retrying disabled, record dropped". */
const GIVING_UP = /\b(?:gave up|giving up|exhausted|dropp(?:ed|ing)|disabled|won't|will not)\b|\bretry[:=] ?false/i;
/** What frameworks write when they repeat the work. The other words of such an entry don't matter. */
const FRAMEWORK_RETRIES: readonly RegExp[] = [
  // Streams
  /Task(?:Migrated|Corrupted)Exception|and rejoin the consumer group|Replacing thread in the streams/,
  // Connect and Spring
  /RetriableException from SinkTask|Record in retry and not yet recovered|Seek to current after exception/,
];

/**
 * Returns the failure that makes an entry's error harmful; undefined if it has none, or announces a retry.
 * @param root the clue for the root cause
 */
export function findFinalFailure(
  catalog: Catalog,
  { text }: Entry,
  clues: readonly Clue[],
  root: Clue,
): FinalFailure | undefined {
  const wrapper = clues.find(({ situation }) => situation?.isFinal)?.situation;
  const hasFailedCall = catalog.findError(root.code ?? 0)?.retriable && IN_APPLICATION.test(text);
  const failure = wrapper ?? (hasFailedCall ? FAILED_CALL : undefined);
  return failure && !announcesRetry(text) ? failure : undefined;
}

/** Only the statement and the outermost exception count. A cause doesn't know what its caller does. */
function announcesRetry(text: string): boolean {
  const [outermost = ""] = withoutPayload(text).split(/Caused by|nested exception is/, 1);
  if (FRAMEWORK_RETRIES.some((sign) => sign.test(outermost))) return true;
  return !GIVING_UP.test(outermost) && RETRY_SIGNS.some((sign) => sign.test(outermost));
}
