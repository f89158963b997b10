import type { Result } from "./result.ts";

/** Keys whose strings are sentences for people, which may change. */
const SENTENCES = new Set([
  "about",
  "advice",
  "causes",
  "description",
  "details",
  "error",
  "evidence",
  "fix",
  "hint",
  "message",
  "more",
  "notChecked",
  "reason",
  "reasons",
  "summary",
  "text",
  "title",
  "verdict",
  "what",
  "why",
]);

/** The paths of values that a Kafka message has. */
const IN_MESSAGE = /\.(?:request|response|body|json|records)[.[]/;
/** The sentences in the story of a record. */
const IN_STORY = /^\.output\[0\]\.records\[\d+\]\.(?:verdict|steps\[\d+\]\.text)$/;

/**
 * Lists how today's value differs from a stored one, as `PATH: OLD → NEW`. New keys, new sentences and new suites don't count.
 */
export function differencesOf(stored: unknown, today: unknown, path = "", key = ""): string[] {
  const isFromWire = IN_MESSAGE.test(path) && key !== "error" && !IN_STORY.test(path);
  if (!isFromWire && isSentence(key, stored) && isSentence(key, today)) return [];
  if (key === "latestSuite" && Number(today) > Number(stored)) return [];
  if (Array.isArray(stored) && Array.isArray(today)) {
    if (stored.length === today.length)
      return stored.flatMap((element, i) => differencesOf(element, today[i], `${path}[${i}]`, key));
    if ([stored, today].flat().some(isObject)) return [`${path}: ${stored.length} elements → ${today.length} elements`];
  } else if (isObject(stored) && isObject(today))
    return Object.keys(stored).flatMap((own) => differencesOf(stored[own], today[own], `${path}.${own}`, own));
  return stored === today ? [] : [`${path}: ${JSON.stringify(stored)} → ${JSON.stringify(today)}`];
}

/** Like {@link differencesOf}, for the result of a command line. A release may accept what was wrong usage before. */
export function resultDifferences(stored: unknown, today: unknown): string[] {
  const isNowAccepted = (stored as Result).code === 2 && (today as Result).code === 0;
  return isNowAccepted ? [] : differencesOf(stored, today);
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** A name isn't a sentence, whatever its key is. */
function isSentence(key: string, value: unknown): boolean {
  if (!SENTENCES.has(key)) return false;
  return Array.isArray(value)
    ? value.every((one) => isSentence(key, one))
    : typeof value === "string" && value.includes(" ");
}
