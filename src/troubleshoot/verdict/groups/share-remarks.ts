import { highest } from "../../../core/collections/index.ts";
import { amount, amountOf, capital, named, times } from "../../../core/text/index.ts";
import type { Evidence, Remark } from "../remarks.ts";
import type { ShareFate, ShareProgress } from "./share-progress.ts";

/** Says which records of a share group Kafka won't deliver again, although the group hasn't acknowledged them. */
export function* droppedRemarks(progress: ShareProgress, evidence: Evidence): Generator<Remark> {
  const group = named("share group", progress.group);
  const exhausted = describe(progress, "exhausted", evidence);
  const spoiled = describe(progress, "spoiled", evidence);
  const vanished = describe(progress, "vanished", evidence);
  const advice = "Use fewer or shorter faults, or raise the group's share.delivery.count.limit.";
  if (exhausted)
    yield [
      "failure",
      `${capital(group)} left ${exhausted.records} unprocessed until Kafka stopped delivering. ${exhausted.example} Accept or reject each record before its lock expires.`,
    ];
  if (spoiled)
    yield [
      "doubt",
      `Kafka won't deliver ${spoiled.records} to ${group} again, but the tap's faults may have used up the deliveries. ${spoiled.example} ${advice}`,
    ];
  else if (mayHaveLostUnseen(progress, evidence))
    yield [
      "doubt",
      `The tap's faults may have used up all deliveries of records that ${group} never got. At least ${amount(progress.deliveryLimit)} ShareFetch responses in a row didn't reach a member. ${advice}`,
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

/** Whether records of a share group are gone, and the group may not be to blame. Its results then prove nothing. */
export function hasExcusedLoss(progress: ShareProgress, evidence: Evidence): boolean {
  const isExcused = ({ fate, topic }: ShareProgress["unconfirmed"][number]): boolean =>
    (fate === "spoiled" || fate === "vanished") && evidence.isJudged(topic);
  return progress.unconfirmed.some(isExcused) || mayHaveLostUnseen(progress, evidence);
}

/** Whether records reached the delivery limit, without any help from the tap. */
export function hasExhausted(progress: ShareProgress, { isJudged }: Evidence): boolean {
  return progress.unconfirmed.some(({ fate, topic }) => fate === "exhausted" && isJudged(topic));
}

/** Nothing on the wire tells a record whose deliveries were all lost from one that was done before the test. */
function mayHaveLostUnseen(progress: ShareProgress, { isJudged, hasLateErrors }: Evidence): boolean {
  const blindness = progress.activity.longestBlindness[hasLateErrors ? "spoiled" : "lost"];
  return (
    blindness >= progress.deliveryLimit &&
    progress.positions.entries().some(([name, { topic }]) => isJudged(topic) && progress.hasUndelivered(name))
  );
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
  const ending = ENDINGS[worst.state === "released" || worst.state === "refused" ? worst.state : "other"];
  return {
    records: `${amountOf(count, "record")} of ${named("topic", topics)}`,
    example: `Offset ${amount(worst.start)} of ${worst.name} was delivered ${times(worst.deliveries)}, and ${ending}.`,
  };
}

const ENDINGS = {
  released: "its member released it",
  refused: "the broker refused its acknowledgement",
  other: "its member didn't acknowledge it",
};
