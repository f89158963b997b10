import { closestNames, defaultCatalog } from "../../core/catalog/index.ts";
import { didYouMean, KwireError } from "../../core/error/index.ts";
import { type StructLayout, structOf } from "../../core/layout/index.ts";
import { FILTERS, parseDuration, parseFilter, requestMatcherOf } from "../../traffic/analysis/index.ts";
import { FAULT_KINDS, MOMENT_WORDS, SETTING_WORDS } from "./fault-kinds.ts";
import type { FaultKind, Rule } from "./rule.ts";

const KINDS = Object.keys(FAULT_KINDS);
const KINDS_WITHOUT_VALUE = KINDS.filter((word) => FAULT_KINDS[word]!.value === "none");
const KINDS_WITH_VALUE = KINDS.filter((word) => FAULT_KINDS[word]!.value !== "none");
const FLAGS = KINDS_WITHOUT_VALUE.concat(MOMENT_WORDS);
const SETTINGS = KINDS_WITH_VALUE.concat(SETTING_WORDS);
/** The words of the filters that a rule can have. */
export const SELECTORS: readonly string[] = FILTERS.filter(
  ({ reads, form }) => reads === "request" && form !== "switch",
).map(({ word }) => word);
const WORDS = FLAGS.concat(SETTINGS, SELECTORS);
/** The limit of an int32, and of a timer. */
const MAX_NUMBER = 2 ** 31 - 1;

const AMOUNT_READERS: Readonly<Record<FaultKind["value"], (text: string) => number>> = {
  none: () => 0,
  duration: durationOf,
  error: errorCodeOf,
};

/**
 * Reads a rule such as `Produce topic=orders error=NOT_LEADER_OR_FOLLOWER times=3`.
 * @throws KwireError `usage`, with a suggestion
 */
export function parseRule(text: string): Rule {
  try {
    return checked(readRule(text.trim()));
  } catch (cause) {
    if (!(cause instanceof KwireError)) throw cause;
    const reason = cause.hint ? `${cause.reason} (${cause.hint})` : cause.reason;
    throw new KwireError(reason, { code: "usage", location: `rule ${JSON.stringify(text.slice(0, 200))}`, cause });
  }
}

function readRule(text: string): Rule {
  if (text.split('"').length % 2 === 0) refuse("expected a closing quote");
  const words = (text.match(/(?:[^\s"]|"[^"]*")+/g) ?? []).map((word) => word.replaceAll('"', ""));
  if (words[0] === "*") words.shift();
  else if (words[0] && !words[0].includes("=") && !WORDS.includes(words[0])) words[0] = `api=${words[0]}`;
  const { filter, rest } = parseFilter(words);
  const apis = filter.api?.map((name) => defaultCatalog().api(name));
  const { given, partitions } = readSettings(rest);
  const kinds = KINDS.filter((kind) => given.has(kind));
  if (kinds.length !== 1) refuse(`expected one of ${KINDS.join(", ")}, got ${kinds.join(" and ") || "none"}`);
  if (given.has("before") && given.has("after")) refuse("expected before or after, got both");
  const word = kinds[0]!;
  const kind = FAULT_KINDS[word]!;
  const level = given.get("level");
  if (level !== undefined && level !== "top" && level !== "entry")
    refuse(`level: expected top or entry, got "${level}"`);
  const count = (name: string, lowest: number, otherwise: number): number =>
    given.has(name) ? integerOf(name, given.get(name)!, lowest) : otherwise;
  return {
    text,
    apis,
    filter,
    matches: requestMatcherOf(filter),
    partitions: partitions.length > 0 ? partitions : undefined,
    kind,
    amount: AMOUNT_READERS[kind.value](given.get(word)!),
    when: (["before", "after"] as const).find((word) => given.has(word)),
    level,
    skip: count("skip", 0, 0),
    times: count("times", 1, Number.POSITIVE_INFINITY),
    every: count("every", 1, 1),
  };
}

function readSettings(words: readonly string[]): { given: Map<string, string>; partitions: number[] } {
  const given = new Map<string, string>();
  const partitions: number[] = [];
  for (const word of words) {
    const name = word.split("=", 1)[0]!;
    const value = word.slice(name.length + 1);
    if (!WORDS.includes(name))
      refuse(`unknown word "${name}"${didYouMean(name, WORDS) || `; expected ${WORDS.join(", ")}`}`);
    if (FLAGS.includes(name) ? word !== name : !value)
      refuse(`expected ${name}${FLAGS.includes(name) ? "" : "=VALUE"}, got "${word}"`);
    if (given.has(name)) refuse(`expected ${name} once, got it twice`);
    if (name === "partition") partitions.push(integerOf(name, value, 0));
    else given.set(name, value);
  }
  return { given, partitions };
}

/** Refuses a rule that can't do what it says. */
function checked(rule: Rule): Rule {
  const { kind, apis, filter } = rule;
  const topic = filter.topic?.find((name) => !/^[\w.-]+$/.test(name));
  if (topic !== undefined) refuse(`expected a topic name, got "${topic}". Repeat topic= for several`);
  for (const { name, request } of (rule.partitions && apis) ?? []) {
    const { struct } = defaultCatalog().layout(request.name, defaultCatalog().newestVersion(request.name));
    if (!hasPartitions(struct)) refuse(`${name} requests have no partitions: leave out partition=`);
  }
  if (rule.level && kind.value !== "error") refuse("level= needs error=");
  const objection = kind.objection?.(rule);
  if (objection) refuse(objection);
  return rule;
}

function hasPartitions(struct: StructLayout | undefined): boolean {
  return struct?.allFields.some(({ key, type }) => /partition/i.test(key) || hasPartitions(structOf(type))) ?? false;
}

function integerOf(name: string, text: string, lowest: number): number {
  if (/^\d+$/.test(text) && Number(text) >= lowest && Number(text) <= MAX_NUMBER) return Number(text);
  return refuse(`${name}: expected an integer from ${lowest} to ${MAX_NUMBER}, got "${text}"`);
}

function durationOf(text: string): number {
  const ms = Math.round(parseDuration(text) ?? Number.NaN);
  return ms <= MAX_NUMBER ? ms : refuse(`expected a time such as 500ms or 2s, got "${text}"`);
}

/** Unknown numbers are allowed: clients meet them when brokers are newer. */
function errorCodeOf(text: string): number {
  const catalog = defaultCatalog();
  const code = /^-?\d+$/.test(text) ? Number(text) : catalog.findError(text)?.code;
  if (code && Math.abs(code) <= 32767) return code;
  if (code !== undefined) refuse(`expected an int16 other than 0 as the error, got ${code}`);
  const [similar] = closestNames(
    text,
    catalog.errors.map(({ name }) => name),
  );
  return refuse(`unknown error "${text}" (${similar ? `did you mean "${similar}"?` : "see kwire errors"})`);
}

function refuse(reason: string): never {
  throw new KwireError(reason, { code: "usage" });
}
