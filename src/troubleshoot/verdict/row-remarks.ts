// The tap only passes what a test asserts. So each topic and group stays `unknown` until something proves it.
import { amountOf, capital, named } from "../../core/text/index.ts";
import type { CheckedExpectation } from "./expectations/check-expectations.ts";
import { hasLagExpectation, listSourceTopics } from "./expectations/expected-ranges.ts";
import { findLag } from "./expectations/lag.ts";
import { inputCountOf, isInternal, listWritingsSince } from "./groups/group-work.ts";
import { type Expectation, isDemanded, listOutputs, patternsOf } from "./plan/expectation.ts";
import { fitsAny } from "./plan/name-patterns.ts";
import { spellExpectation, spellTrust } from "./plan/plan-syntax.ts";
import { about, type Evidence, type Remark, type TestNames } from "./remarks.ts";
import type { RowName } from "./tap-report.ts";

/** The only topic from which a test got records, and the topics that were written after that. */
type SoleInput = { topic: string; outputs: string[] } | undefined;

const WEIGHTS = { passed: "checked", failed: "failure", unknown: "doubt" } as const;
const RESULTS = { passed: "is met", failed: "isn't met", unknown: "can't be checked" } as const;

/**
 * Gives each row of a test the results of its assertions, or the flag that it lacks.
 * @param check the result of the tester's own check. It comes back with the rows that rest on it.
 */
export function judgeRows(
  evidence: Evidence,
  results: readonly CheckedExpectation[],
  check: Remark | undefined,
): { own: Remark[]; outside: Remark[] } {
  const { names, criteria } = evidence;
  const soleInput = findSoleInput(evidence);
  const unproven = names.inputs.filter(
    (topic) => !criteria.expectations.some((one) => settlesInput(one, topic, soleInput)),
  );
  const own = [
    ...results.map((result) => describeResult(result, names, soleInput)),
    ...names.outputs.filter((topic) => !isCounted(topic, evidence)).map((topic) => doubtOutput(topic, evidence)),
    ...(check ? [] : unproven.map((topic) => doubtInput(topic, soleInput, evidence))),
    ...names.groups.filter((group) => !hasLagExpectation(group, evidence)).map((group) => judgeGroup(group, evidence)),
    ...(check ? [] : [...doubtSilentProducer(evidence), ...describeSoleInput(soleInput, unproven, evidence)]),
  ];
  return { own, outside: check ? [[check[0], check[1], about("topic", unproven)]] : [] };
}

function describeResult(result: CheckedExpectation, names: TestNames, soleInput: SoleInput): Remark {
  const { expectation, verdict, detail } = result;
  const head = `"${expectation.text}" ${RESULTS[verdict]}.`;
  const patterns = expectation.kind === "lag" ? [expectation.group] : patternsOf(expectation);
  const used = expectation.kind === "lag" ? names.groups : [...names.outputs, ...names.inputs];
  const covered = [
    ...patterns.filter((pattern) => !pattern.includes("*")),
    ...used.filter((name) => fitsAny(name, patterns)),
    ...(soleInput && settlesInput(expectation, soleInput.topic, soleInput) ? [soleInput.topic] : []),
  ];
  return [WEIGHTS[verdict], `${head} ${detail}`, about(expectation.kind === "lag" ? "group" : "topic", covered, head)];
}

/** An output needs a minimum against losses, and a maximum against duplicates with new IDs. */
function isCounted(topic: string, { criteria: { expectations, allowed } }: Evidence): boolean {
  if (allowed.has("writtenTwice") && isDemanded(topic, expectations)) return true;
  return expectations.some((expectation) => isExact(expectation) && fitsAny(topic, listOutputs(expectation)));
}

function isExact(expectation: Expectation): boolean {
  if (expectation.kind !== "count") return expectation.kind === "each";
  const [lowest, highest] = expectation.range;
  return lowest === highest && (!expectation.isByKey || highest === 0);
}

/** A commit doesn't show that an input was processed. Only its results do. A filter can't use `each`, so it counts them. */
function settlesInput(expectation: Expectation, topic: string, soleInput: SoleInput): boolean {
  if (expectation.kind === "each") return isEachOf(expectation, topic);
  return soleInput?.topic === topic && soleInput.outputs.some((output) => isDemanded(output, [expectation]));
}

function isEachOf(expectation: Expectation, topic: string): boolean {
  return expectation.kind === "each" && fitsAny(topic, expectation.inputs);
}

function findSoleInput(evidence: Evidence): SoleInput {
  const { names, criteria, consumers, history } = evidence;
  if (names.inputs.length + criteria.expectations.length === 0) return undefined;
  const sources = listSourceTopics([], evidence);
  const [topic, other] = sources.filter((source) => !names.groups.some((group) => isInternal(source, group)));
  if (topic === undefined || other !== undefined) return undefined;
  const start = consumers.passes.values().reduce((time, [first]) => Math.min(time, first!.time), Infinity);
  const outputs = listWritingsSince(start, history.batches).map((writing) => writing.topic);
  return { topic, outputs: outputs.filter((output) => output !== topic) };
}

function describeSoleInput(soleInput: SoleInput, unproven: readonly string[], { names, criteria }: Evidence): Remark[] {
  if (!soleInput || !names.inputs.includes(soleInput.topic) || unproven.includes(soleInput.topic)) return [];
  if (criteria.expectations.some((expectation) => isEachOf(expectation, soleInput.topic))) return [];
  return [
    [
      "limit",
      `Results of ${named("topic", soleInput.topic)} outside Kafka. The tap only counted ${named("topic", soleInput.outputs)}.`,
    ],
  ];
}

function doubtOutput(topic: string, evidence: Evidence): Remark {
  const { tally, criteria, groups, deadLetters, syntax } = evidence;
  const stored = tally.storedIn(topic) + deadLetters.filter(({ log }) => log.topic === topic).length;
  // Repeated work adds some records. A filter has fewer, and a fan-out at least twice as many.
  const source = groups.find((work) => work.outputs.includes(topic) && Math.floor(stored / inputCountOf(work)) === 1);
  const risk = isDemanded(topic, criteria.expectations) ? "too many" : "too few";
  return doubt(
    { kind: "topic", name: topic },
    `${capital(named("topic", topic))} got ${amountOf(stored, "record")}, and nothing says whether that is ${risk}.`,
    [spellExpectation(source ? `each ${source.topics.join()} -> ${topic}` : `count ${topic} = N`, syntax)],
    evidence,
  );
}

function doubtInput(topic: string, soleInput: SoleInput, evidence: Evidence): Remark {
  const { groups, tally, syntax } = evidence;
  const reader = groups.find((work) => work.topics.includes(topic));
  const output = reader?.topics.length === 1 && reader.outputs.length === 1 ? reader.outputs[0] : undefined;
  const mayFilter =
    soleInput?.topic === topic && reader && output !== undefined && tally.storedIn(output) < inputCountOf(reader);
  const each = spellExpectation(`each ${topic} -> ${output ?? "TOPIC"}`, syntax);
  const count = mayFilter ? [`for a filter ${spellExpectation(`count ${output} = N`, syntax)}`] : [];
  return doubt(
    { kind: "topic", name: topic },
    `No expectation covers the results of ${named("topic", topic)}.`,
    [each, ...count, ...(syntax === "flags" ? ["--check COMMAND"] : [])],
    evidence,
  );
}

/** The brokers say whether a group has finished. */
function judgeGroup(group: string, evidence: Evidence): Remark {
  const row = { kind: "group", name: group } as const;
  const { log, criteria, isJudged } = evidence;
  // An earlier test may have deleted its topics.
  const isWanted = (topic: string): boolean => isJudged(topic) && !log?.copy.topics.get(topic)?.isMissing;
  const { count, text } = findLag(group, evidence, isWanted);
  if (!log && !fitsAny(group, criteria.trusted)) return ["doubt", text, [row]];
  if (count === 0) return ["checked", text, [{ ...row, detail: "It has no lag." }]];
  const lag = spellExpectation(`lag ${/[\s<>=]/.test(group) ? `"${group}"` : group} = N`, evidence.syntax);
  return doubt(row, text, count === undefined ? [] : [lag], evidence);
}

/** @param assertions those that would settle the row */
function doubt(row: RowName, fact: string, assertions: string[], { criteria, syntax }: Evidence): Remark {
  if (fitsAny(row.name, criteria.trusted))
    return ["limit", `${capital(named(row.kind, row.name))}, which you trust.`, [{ ...row, detail: "You trust it." }]];
  const advice = `Add ${[...assertions, spellTrust(row.name, syntax)].join(", or ")}.`;
  return ["doubt", `${fact} ${advice}`, [{ ...row, detail: assertions.length > 0 ? advice : `${fact} ${advice}` }]];
}

/** A producer that never gets past its first requests has no topic to give a row. */
function doubtSilentProducer({ isTest, roles, names, criteria, syntax }: Evidence): Remark[] {
  const namesOutput = names.outputs.length + criteria.expectations.flatMap(listOutputs).length > 0;
  if (!isTest || roles.producers !== "started" || namesOutput || criteria.trusted.length > 0) return [];
  return [
    [
      "doubt",
      `A producer started, and wrote nothing. Add ${spellExpectation("count TOPIC = N", syntax)}, even if N is 0.`,
    ],
  ];
}
