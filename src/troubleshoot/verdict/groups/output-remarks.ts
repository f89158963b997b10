import { sumOf } from "../../../core/collections/index.ts";
import { amount, amountOf, capital, named } from "../../../core/text/index.ts";
import { isDemanded } from "../plan/expectation.ts";
import { fitsAny } from "../plan/name-patterns.ts";
import { spellExpectation } from "../plan/plan-syntax.ts";
import type { Evidence, Remark } from "../remarks.ts";
import { type GroupWork, inputCountOf } from "./group-work.ts";

/**
 * Says what is uncertain about a group's results.
 * @param wasEnded whether a rule has killed or stopped the program
 */
export function* outputRemarks(work: GroupWork, evidence: Evidence, wasEnded: boolean): Generator<Remark> {
  const { tally, criteria, hasCheckResult, syntax } = evidence;
  const group = named("group", work.group);
  const needsProof = !isCovered(work, evidence);
  const ended = `A rule ended the program, so ${group} may have skipped work.`;
  if (work.outputs.length === 0) {
    if (needsProof && wasEnded)
      yield [
        "doubt",
        `${ended} It wrote nothing through the tap, so add --check with a command that tests its results.`,
      ];
    else if (!hasCheckResult) yield ["limit", describeSink(work)];
    return;
  }
  const outputs = needsProof ? work.outputs : work.outputs.filter((topic) => !isExpected(topic, evidence));
  if (outputs.length === 0) return;
  const topics = named("topic", outputs);
  if (outputs.length < work.outputs.length)
    return yield ["limit", `Whether ${topics} got the right number of records: no expectation covers that.`];
  const read = inputCountOf(work);
  const written = sumOf(outputs, (topic) => tally.storedIn(topic));
  const counts = `The group fetched ${amountOf(read, "record")}, and ${topics} got ${amount(written)}.`;
  const details = `${counts} ${suggestExpectation(work, evidence)}`;
  if (!criteria.allowed.has("writtenTwice") && mayHaveWorkedTwice(work, evidence))
    yield ["doubt", `${capital(group)} read input again, and may have repeated or skipped work. ${details}`];
  else if (needsProof && written < read)
    yield [
      "doubt",
      `${capital(group)} may have skipped work. ${details} If it filters records, say how many must remain: ${spellExpectation(`count ${outputs.join(",")} = N`, syntax)}.`,
    ];
  else if (needsProof && wasEnded) yield ["doubt", `${ended} ${details}`];
  else yield ["limit", `Whether each input of ${group} has its output. ${details}`];
}

/**
 * Whether the tester has said how to judge a group's results, or has left its topics out.
 * A `lag` expectation doesn't count, because a service that commits too early always has a lag of 0.
 */
function isCovered({ topics, outputs }: GroupWork, { criteria, hasCheckResult, isJudged }: Evidence): boolean {
  if (hasCheckResult || ![...topics, ...outputs].some(isJudged)) return true;
  return outputs.some((topic) => isDemanded(topic, criteria.expectations));
}

function suggestExpectation(work: GroupWork, { tally, criteria, syntax }: Evidence): string {
  const first = work.outputs[0]!;
  // A tester who counts keys has a service that filters, which would fail `each`.
  const countsKeys = criteria.expectations.some(
    (expectation) => expectation.kind === "count" && expectation.isByKey && fitsAny(first, expectation.topics),
  );
  if (countsKeys)
    return `Keys don't show duplicates, so add an expectation such as ${spellExpectation(`count ${first} = N`, syntax)}, or --allow duplicates.`;
  const read = Math.max(inputCountOf(work), 1);
  // A service either routes each input to one of its topics, or writes to all of them.
  const isRouter = sumOf(work.outputs, (topic) => tally.storedIn(topic)) <= read;
  const fanOut = Math.round(tally.storedIn(first) / read);
  const outputs = isRouter ? work.outputs.join(",") : `${fanOut > 1 ? `${fanOut} ` : ""}${first}`;
  return `Add an expectation such as ${spellExpectation(`each ${work.topics.join(",")} -> ${outputs}`, syntax)}.`;
}

function describeSink(work: GroupWork): string {
  const again =
    sumOf(
      work.inputs.flatMap(({ passes }) => passes),
      ({ records }) => records,
    ) - inputCountOf(work);
  const reread = again > 0 ? `, and fetched ${amountOf(again, "record")} again` : "";
  return `What ${named("group", work.group)} did with the records that it read. It wrote nothing through the tap${reread}, so check its results yourself, for example with --check.`;
}

/** If each output has a new ID or time, its copies differ. Then only the counts can show that work was done once. */
function mayHaveWorkedTwice(work: GroupWork, { replays, tally, history }: Evidence): boolean {
  if (!replays.has(work) || work.outputs.some((topic) => tally.countOf("writtenTwice", topic) > 0)) return false;
  const read = inputCountOf(work);
  const counts = work.outputs.map((topic) => tally.storedIn(topic));
  if (sumOf(counts, (count) => count) === read || counts.every((count) => count === read)) return false;
  const hasSurplus = counts.some((count) => count > read && count % read !== 0);
  return hasSurplus || replays.countUnsavedOutputs(work, history.batches) > 0;
}

/** Whether an expectation says how many records a topic may get. */
export function isExpected(topic: string, { criteria }: Pick<Evidence, "criteria">): boolean {
  return criteria.expectations.some((one) =>
    one.kind === "each"
      ? fitsAny(topic, one.outputs)
      : one.kind === "count" &&
        (one.isByKey ? criteria.allowed.has("writtenTwice") : one.range[1] < Number.POSITIVE_INFINITY) &&
        fitsAny(topic, one.topics),
  );
}
