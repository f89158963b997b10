import { highest } from "../../../core/collections/index.ts";
import { amount, amountOf, capital, named, times } from "../../../core/text/index.ts";
import type { ShareRange } from "../../ledger/index.ts";
import type { Expectation } from "../plan/expectation.ts";
import { fitsAny } from "../plan/name-patterns.ts";
import type { Evidence, Remark } from "../remarks.ts";
import type { ShareFate, ShareProgress } from "./share-progress.ts";

/** Says which records of a share group Kafka won't deliver again, although the group hasn't acknowledged them. */
export function* droppedRemarks(progress: ShareProgress, evidence: Evidence): Generator<Remark> {
  const group = named("share group", progress.group);
  const exhausted = describe(progress, "exhausted", evidence);
  const spoiled = describe(progress, "spoiled", evidence);
  const vanished = describe(progress, "vanished", evidence);
  if (exhausted)
    yield [
      "failure",
      `${capital(group)} left ${exhausted.records} unprocessed until Kafka stopped delivering. ${exhausted.example} Accept or reject each record before its lock expires.`,
    ];
  if (spoiled)
    yield [
      "doubt",
      `Kafka won't deliver ${spoiled.records} to ${group} again, but the tap's faults may have used up the deliveries. ${spoiled.example} Use fewer or shorter faults, or raise the group's share.delivery.count.limit.`,
    ];
  if (vanished)
    yield [
      "doubt",
      `Kafka won't deliver ${vanished.records} to ${group} again, but the tap saw no acknowledgement. ${vanished.example} Let all members of the group use the tap.`,
    ];
  if (progress.isFull) yield ["gap", `${capital(group)} got too many records to follow them all. Run a smaller test.`];
}

/**
 * Describes a share group for which the tap knows of no more records.
 * @param isHandled whether an expectation has found each input's output
 */
export function* describeFinish(
  progress: ShareProgress,
  topics: string[],
  isHandled: boolean,
  { consumers }: Evidence,
): Generator<Remark> {
  const group = named("share group", progress.group);
  if (progress.problem) {
    const kind = consumers.faults && !isHandled ? "doubt" : "limit";
    yield [kind, `${capital(group)} may have input left. Its offsets can't be read: ${progress.problem}.`];
  } else if (progress.unconfirmed.every(({ fate }) => fate === "done"))
    yield ["checked", `${capital(group)} acknowledged the records of ${named("topic", topics)} to their end.`];
}

/** Whether an expectation is about a share group that has lost records, and may not be to blame. */
export function isExcused(expectation: Expectation, { shares, groups, isJudged }: Evidence): boolean {
  return shares.values().some(({ group, unconfirmed }) => {
    const lost = unconfirmed.filter(
      ({ fate, topic }) => (fate === "spoiled" || fate === "vanished") && isJudged(topic),
    );
    if (lost.length === 0) return false;
    if (expectation.kind === "lag") return fitsAny(group, [expectation.group]);
    if (expectation.kind === "each") return lost.some(({ topic }) => fitsAny(topic, expectation.inputs));
    const outputs = groups.find((work) => work.group === group)?.outputs ?? [];
    return outputs.length === 0 || outputs.some((topic) => fitsAny(topic, expectation.topics));
  });
}

/** Whether records reached the delivery limit, without any help from the tap. */
export function hasExhausted(progress: ShareProgress, { isJudged }: Evidence): boolean {
  return progress.unconfirmed.some(({ fate, topic }) => fate === "exhausted" && isJudged(topic));
}

function describe(
  progress: ShareProgress,
  fate: ShareFate,
  { isJudged }: Evidence,
): { records: string; example: string } | undefined {
  const ranges = progress.unconfirmed.filter((range) => range.fate === fate && isJudged(range.topic));
  const worst = highest(ranges, ({ deliveries }) => deliveries);
  if (!worst) return undefined;
  const count = progress.count((range) => range.fate === fate && isJudged(range.topic));
  const topics = ranges.map(({ topic }) => topic);
  const ending = ENDINGS[worst.state];
  return {
    records: `${amountOf(count, "record")} of ${named("topic", topics)}`,
    example: `Offset ${amount(worst.start)} of ${worst.name} was delivered ${times(worst.deliveries)}, and ${ending}.`,
  };
}

const ENDINGS: Record<ShareRange["state"], string> = {
  offered: "no member got it",
  acquired: "its member didn't acknowledge it",
  released: "its member released it",
  refused: "the broker refused its acknowledgement",
  unconfirmed: "its acknowledgement got no response",
  done: "its member acknowledged it",
};
