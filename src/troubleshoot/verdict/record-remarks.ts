import { sumOf } from "../../core/collections/index.ts";
import { amount, amountOf, listed, named } from "../../core/text/index.ts";
import { HARMS, type Harm, theClient } from "../diagnosis/index.ts";
import { flowsOf, type Ledger } from "../ledger/index.ts";
import type { Substitutes } from "./expectations/given-up.ts";
import { restsOnLog } from "./log-remarks.ts";
import { isDemanded } from "./plan/expectation.ts";
import type { Evidence, Remark } from "./remarks.ts";
import type { TapReport } from "./tap-report.ts";

type Counts = TapReport["records"];

/** For each partition, the confirmed records whose offsets went to other records. */
export function truncationsIn(ledger: Ledger): Map<string, number> {
  return new Map(flowsOf(ledger).map(({ topic, partition, lost }) => [`${topic}-${partition}`, lost?.value ?? 0]));
}

/** Counts what became of the records. Only where the log wasn't read, the ledger infers a truncation. */
export function countsOf({ tally, ledger, history, log, lostBefore }: Evidence): Counts {
  const unread = [...history.writers.values()].filter(
    ({ partition }) => !log?.compared.has(partition) || history.batches.start > 0,
  );
  const truncations = unread.length > 0 ? truncationsIn(ledger) : lostBefore;
  const inferred = sumOf([...new Set(unread.map(({ partition }) => partition.name))], (name) =>
    Math.max((truncations.get(name) ?? 0) - (lostBefore.get(name) ?? 0), 0),
  );
  return {
    sent: tally.sent,
    stored: Math.max(tally.stored - inferred, 0),
    lost: tally.countOf("lost") + inferred,
    givenUp: tally.countOf("givenUp"),
    writtenTwice: tally.countOf("writtenTwice"),
    reordered: tally.countOf("reordered"),
    unconfirmed: tally.countOf("unconfirmed"),
  };
}

/** Says whether the records that producers sent have survived. */
export function* recordRemarks(evidence: Evidence, counts: Counts, substitutes: Substitutes): Generator<Remark> {
  const remade = sumOf(substitutes.remade, ({ count }) => count);
  const unsettled = evidence.criteria.allowed.has("givenUp") ? 0 : sumOf(substitutes.unsettled, ({ count }) => count);
  for (const text of gapsIn(evidence)) yield ["gap", text];
  if (counts.sent > evidence.tally.countOf("unopened")) yield ["checked", coverageOf(evidence, counts)];
  if (counts.stored > 0 && evidence.criteria.allowed.size === 0)
    yield ["conclusion", "No failure has duplicated or reordered a record."];
  for (const [harm, { label }] of Object.entries(HARMS) as [Harm, { label: string }][]) {
    const count = counts[harm] - (harm === "givenUp" ? remade + unsettled : 0);
    if (count === 0) continue;
    if (evidence.criteria.allowed.has(harm)) yield ["checked", `${recordsWere(count)} ${label}, which you allow.`];
    else yield ["failure", `${recordsWere(count)} ${label}.`];
  }
  if (remade > 0) yield ["checked", `${recordsWere(remade)} given up, but each input has its output.`];
  const advice =
    'To check that, give each input and each result its own key, and expect "each … by key" or "keys … = N".';
  if (unsettled > 0) yield ["doubt", `${recordsWere(unsettled)} given up, but may have been made again. ${advice}`];
  yield* orderRemarks(evidence);
  const torn = evidence.tally.countOf("torn");
  if (torn > 0) yield ["failure", `${recordsWere(torn)} committed without a commit from the producer.`];
  for (const text of doubtsIn(evidence)) yield ["doubt", text];
  for (const text of limitsOf(evidence)) yield ["limit", text];
}

/** An application may send a record again after records with other keys. To check that, the tap needs the keys. */
function* orderRemarks({ tally, history, criteria }: Evidence): Generator<Remark> {
  const [overtaken, keyless] = [tally.countOf("overtaken"), tally.countOf("keyless")];
  if (overtaken + keyless === 0 || criteria.allowed.has("reordered")) return;
  const fact = `The application sent ${amountOf(overtaken + keyless, "record")} again after later ones`;
  const hasUnreadKeys = history.tooLarge !== undefined || history.hasClosedBatches;
  const advice = hasUnreadKeys ? "Turn compression off" : "Give each record a key";
  if (keyless === 0 && !hasUnreadKeys) yield ["checked", `${fact}, which had other keys.`];
  else yield ["doubt", `${fact}. The tap needs their keys to judge that. ${advice}, or add --allow reordering.`];
}

function recordsWere(count: number): string {
  return `${amountOf(count, "record")} ${count === 1 ? "was" : "were"}`;
}

function coverageOf(evidence: Evidence, { sent, stored }: Counts): string {
  const { history, tally } = evidence;
  const topics = Array.from(history.writers.values(), ({ partition }) => partition.topic);
  const share = stored < sent ? amount(stored) : sent === 1 ? "it" : "all of them";
  const isLogged = restsOnLog(evidence) && !evidence.log!.hasRemoved && evidence.log!.pending === 0;
  return [
    `Producers sent ${amountOf(sent, "record")} to ${named("topic", topics)}.`,
    `${isLogged ? "The log has" : "According to their responses, the brokers have"} ${share}.`,
    ...(tally.rolledBack > 0 ? [`${recordsWere(tally.rolledBack)} in transactions that weren't committed.`] : []),
  ].join(" ");
}

function* gapsIn({ history, tally, ledger: { overflows } }: Evidence): Generator<string> {
  if (overflows.length > 0) yield `There were too many ${listed(overflows)} to follow them all. Run a smaller test.`;
  if (history.hasMissed || tally.isFull)
    yield "The tap had to drop events, or couldn't read a write. Run a smaller test.";
  if (history.hasDamaged) yield "Some records can't be read: they are damaged, or have a format before Kafka 0.11.";
}

function* doubtsIn({ history, tally, criteria }: Evidence): Generator<string> {
  const allowsDuplicates = criteria.allowed.has("writtenTwice");
  const unanswered = tally.countOf("unanswered") - (allowsDuplicates ? tally.storedDespite.unanswered : 0);
  const ambiguous = tally.countOf("ambiguous") - (allowsDuplicates ? tally.storedDespite.ambiguous : 0);
  const aborted = criteria.allowed.has("givenUp") ? 0 : tally.countOf("aborted");
  if (unanswered > 0)
    yield `No broker has said whether it stored ${amountOf(unanswered, "record")}. With idempotence, the retry shows whether a record was stored.`;
  if (aborted > 0)
    yield `A transaction with ${amountOf(aborted, "record")} was aborted after an outage or a late response. The tap can't tell whether the abort was on purpose.`;
  if (ambiguous > 0)
    yield `After a failure, ${amountOf(ambiguous, "record")} had the key and value of another record. If your records are unique, the repeats are duplicates. Otherwise make each record unique.`;
  for (const client of history.cutOff)
    yield `A connection of ${theClient(client)} was closed. With acks=0, records in a closed connection are lost without a trace.`;
}

function* limitsOf(evidence: Evidence): Generator<string> {
  const { history, tally, criteria } = evidence;
  const { hadTrouble, tooLarge, batches } = history;
  const isCounted = [...history.writers.values()].some(({ partition }) =>
    isDemanded(partition.topic, criteria.expectations),
  );
  // After an outage, `outageRemarks` makes a doubt of this.
  if (hadTrouble && tally.sent > 0 && !isCounted && !evidence.hadOutage)
    yield "Records that a producer gave up or reordered before it sent them. Let your program fail if a send fails, or expect a count.";
  if (tooLarge)
    yield `The content of batches that have more than 8 MiB after decompression. The first is from ${theClient(tooLarge.client)} for ${tooLarge.partition.name}.`;
  const unopened = tally.countOf("unopened");
  if (unopened > 0) yield `Whether ${recordsWere(unopened)} sent again after such a batch had failed.`;
  if (hadTrouble && (tally.wasCrowded || batches.start > 0 || (history.hasClosedBatches && !restsOnLog(evidence))))
    yield "Whether a producer sent confirmed records again: there were too many to remember for long.";
  if (hadTrouble && tally.repeated > 0)
    yield `Whether your application sent a record again itself: ${amountOf(tally.repeated, "record")} with equal keys and values counted as new.`;
}
