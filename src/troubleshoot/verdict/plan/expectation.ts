import { KwireError } from "../../../core/error/index.ts";
import { fitsAny } from "./name-patterns.ts";

/** What a tester expects at the end of a run. Names can have `*`. */
export type Expectation = { text: string } & (
  | { kind: "each"; inputs: string[]; outputs: string[]; isByKey: boolean; outputsPerInput?: number }
  | { kind: "count"; topics: string[]; range: Range; isByKey?: boolean }
  | { kind: "lag"; group: string; range: Range }
);

/** The lowest and the highest number that is right. */
export type Range = readonly [lowest: number, highest: number];

const MAX_LENGTH = 1000;
const EACH = /^each ([\w.*,-]+?) ?(?:->|→) ?(?:([1-9]\d{0,5}) )??([\w.*,-]+)(?: by (key|count))?$/;
const COUNT = /^(?:count|keys) ([\w.*,-]+) ?([<>=]?=) ?(\d{1,15})$/;
const LAG = /^lag ("[^"]+"|[^ <>=]+) ?([<=]?=) ?(\d{1,15})$/;
const FORMS = new Map([
  ["each", '"each orders -> invoices", "each orders -> invoices by key" or "each orders -> 3 lines by key"'],
  ["keys", '"keys alerts = 30", also with >= or <='],
  ["count", '"count invoices = 300", also with >= or <='],
  ["lag", '"lag billing = 0", also with <='],
]);
const ANY_FORM = '"each orders -> invoices", "count invoices = 300" or "lag billing = 0"';

/**
 * Reads `each orders -> invoices by key`, `count invoices >= 300`, `keys alerts = 30` or `lag billing = 0`.
 * @throws KwireError `usage`
 */
export function parseExpectation(typed: string, location: string): Expectation {
  const text = typed.trim().replace(/\s+/g, " ");
  const expectation = text.length <= MAX_LENGTH ? expectationIn(text) : undefined;
  if (expectation && !patternsOf(expectation).includes("")) return expectation;
  const form = FORMS.get(text.split(" ", 1)[0]!) ?? ANY_FORM;
  throw new KwireError(`expected the form ${form}, got ${JSON.stringify(text.slice(0, 100))}`, {
    code: "usage",
    location,
  });
}

/** The patterns of the topics that an expectation names. */
export function patternsOf(expectation: Expectation): string[] {
  if (expectation.kind === "each") return [...expectation.inputs, ...expectation.outputs];
  return expectation.kind === "count" ? expectation.topics : [];
}

/** The patterns of the topics whose new records an expectation counts. */
export function listOutputs(expectation: Expectation): string[] {
  return expectation.kind === "each" ? expectation.outputs : patternsOf(expectation);
}

/** The patterns of the topics in which an expectation demands records. */
export function listDemandedTopics(expectation: Expectation): string[] {
  if (expectation.kind === "each") return expectation.outputs;
  return expectation.kind === "count" && expectation.range[0] > 0 ? expectation.topics : [];
}

/** Whether an expectation would notice missing records in a topic. A lag, an upper limit and the input of `each` don't. */
export function isDemanded(topic: string, expectations: readonly Expectation[]): boolean {
  return fitsAny(topic, expectations.flatMap(listDemandedTopics));
}

function expectationIn(text: string): Expectation | undefined {
  const tight = text.replaceAll(", ", ",");
  const each = EACH.exec(tight);
  if (each)
    return {
      text,
      kind: "each",
      inputs: each[1]!.split(","),
      outputs: each[3]!.split(","),
      isByKey: each[4] === "key",
      ...(each[2] && { outputsPerInput: Number(each[2]) }),
    };
  const count = COUNT.exec(tight);
  if (count)
    return {
      text,
      kind: "count",
      topics: count[1]!.split(","),
      range: rangeIn(count),
      ...(text.startsWith("keys") && { isByKey: true }),
    };
  const lag = LAG.exec(text);
  return lag ? { text, kind: "lag", group: lag[1]!.replaceAll('"', ""), range: rangeIn(lag) } : undefined;
}

function rangeIn([, , operator, digits]: RegExpExecArray): Range {
  const limit = Number(digits);
  return [operator === "<=" ? 0 : limit, operator === ">=" ? Number.POSITIVE_INFINITY : limit];
}
