import { sumOf } from "../../../core/collections/index.ts";
import { amount, amountOf, capital, named } from "../../../core/text/index.ts";
import type { Ledger } from "../../ledger/index.ts";
import { fitsAny } from "../plan/name-patterns.ts";
import type { Evidence, Remark } from "../remarks.ts";
import { type GroupWork, inputCountOf } from "./group-work.ts";
import { falseStartsOf, type GroupStop, stopOf } from "./stops.ts";

const MAX_GROUPS = 200;

/**
 * Says whether each consumer group has finished its input, and has done its work once.
 * @param handled the patterns of the topics in which an expectation has found no record without its output
 */
export function* groupRemarks(evidence: Evidence, handled: readonly string[]): Generator<Remark> {
  const { groups, consumers, replays } = evidence;
  for (const work of groups.slice(0, MAX_GROUPS)) {
    yield* inputRemarks(work, evidence, handled);
    yield* outputRemarks(work, evidence);
  }
  yield* falseStartRemarks(evidence);
  if (groups.length > MAX_GROUPS || consumers.isFull || replays.isFull)
    yield ["limit", "Some consumers: there were too many groups or restarts to follow them all."];
  if (groups.length === 0 && consumers.fetched > 0) {
    yield ["checked", `Consumers fetched ${amountOf(consumers.fetched, "record")}.`];
    yield ["limit", "Whether those consumers finished their input: they have no consumer group."];
  }
}

function* inputRemarks(
  work: GroupWork,
  { criteria, consumers, ledger, isJudged }: Evidence,
  handled: readonly string[],
): Generator<Remark> {
  const inputs = work.inputs.filter(({ named, readers }) => readers.length > 0 && isJudged(named.topic));
  if (inputs.length === 0) return;
  const group = named("group", work.group);
  const stop = stopOf(work, inputs, consumers);
  if (!stop) {
    const topics = named(
      "topic",
      inputs.map((input) => input.named.topic),
    );
    const verb = consumers.commits.get(work.group)?.attempted.size ? "read" : "fetched";
    return yield ["checked", `${capital(group)} ${verb} its partitions of ${topics} to their end.`];
  }
  // The tester knows how far the group must get.
  if (criteria.expectations.some((one) => one.kind === "lag" && fitsAny(work.group, [one.group]))) return;
  if (work.outputs.length > 0 && stop.topics.every((topic) => fitsAny(topic, handled))) return;
  const rest = `${amountOf(stop.left, "offset")} of ${named("topic", stop.topics)} left`;
  const isCounted = work.outputs.some((topic) => isExpected(topic, { criteria }));
  if (stop.at && stop.isCertain)
    yield ["failure", `${capital(group)} stopped with ${rest}, ${occasionOf(stop.at, ledger)}.`];
  else if (stop.at && !isCounted) {
    const advice =
      "If the group reads only a part of its input on purpose, add an expectation for its lag or its output.";
    yield ["doubt", `${capital(group)} stopped with ${rest}, ${occasionOf(stop.at, ledger)}. ${advice}`];
  } else {
    yield ["checked", `${capital(group)} read a part of its input.`];
    yield [
      "limit",
      `Whether ${group} should have read more: it has ${rest}. To check that, add an expectation for its lag.`,
    ];
  }
}

function* falseStartRemarks({ groups, consumers, ledger, criteria }: Evidence): Generator<Remark> {
  const isNarrowed = criteria.topics.length > 0 || criteria.expectations.some(({ kind }) => kind === "each");
  for (const [id, at] of [...falseStartsOf(groups, consumers, ledger)].slice(0, MAX_GROUPS)) {
    const group = capital(named("group", id));
    if (at && !isNarrowed) yield ["doubt", `${group} got no record. It stopped ${occasionOf(at, ledger)}.`];
    else yield ["limit", `${group}: it got no record.`];
  }
}

function occasionOf(at: NonNullable<GroupStop["at"]>, { catalog }: Ledger): string {
  if (at === "outage") return "when a broker went down";
  if ("starts" in at) {
    const { commit, named: partition } = at.input;
    return `after it had gone back ${at.starts} times to offset ${amount(commit!.latest!.offset)} of ${partition.name}`;
  }
  const { apiName, errors } = at.exchange;
  const [error] = errors;
  return `after ${apiName} got ${error ? (catalog.findError(error.code)?.name ?? `error ${error.code}`) : "no response"}`;
}

function* outputRemarks(work: GroupWork, evidence: Evidence): Generator<Remark> {
  const { tally, criteria } = evidence;
  const outputs = work.outputs.filter((topic) => !isExpected(topic, evidence));
  const group = named("group", work.group);
  if (work.outputs.length === 0 && !evidence.hasCheckResult) yield ["limit", describeSink(work)];
  if (outputs.length === 0) return;
  const written = sumOf(outputs, (topic) => tally.storedIn(topic));
  const counts = `The group fetched ${amountOf(inputCountOf(work), "record")}, and ${named("topic", outputs)} got ${amount(written)}.`;
  if (outputs.length < work.outputs.length)
    return yield [
      "limit",
      `Whether ${named("topic", outputs)} got the right number of records: no expectation covers that.`,
    ];
  const fanOut = Math.round(tally.storedIn(outputs[0]!) / Math.max(inputCountOf(work), 1));
  // A tester who counts keys has a service that filters, which would fail `each`.
  const countsKeys = criteria.expectations.some(
    (expectation) => expectation.kind === "count" && expectation.isByKey && fitsAny(outputs[0]!, expectation.topics),
  );
  const advice = countsKeys
    ? `Keys don't show duplicates, so add an expectation such as "count ${outputs[0]} = N", or --allow duplicates.`
    : `Add an expectation such as "each ${work.topics[0]} -> ${fanOut > 1 ? `${fanOut} ` : ""}${outputs[0]}".`;
  if (!criteria.allowed.has("writtenTwice") && mayHaveWorkedTwice(work, evidence))
    yield ["doubt", `${capital(group)} read input again, and may have repeated or skipped work. ${counts} ${advice}`];
  else yield ["limit", `Whether each input of ${group} has its output. ${counts} ${advice}`];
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
function isExpected(topic: string, { criteria }: Pick<Evidence, "criteria">): boolean {
  return criteria.expectations.some((one) =>
    one.kind === "each"
      ? fitsAny(topic, one.outputs)
      : one.kind === "count" &&
        (one.isByKey ? criteria.allowed.has("writtenTwice") : one.range[1] < Number.POSITIVE_INFINITY) &&
        fitsAny(topic, one.topics),
  );
}
