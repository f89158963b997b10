import { groupsOf } from "../../core/collections/index.ts";
import { amount, amountOf, capital, listed, named } from "../../core/text/index.ts";
import { AWAIT_SENDS, behaviourOf } from "../advice/index.ts";
import { HARMS, type Harm, harmSummary, idempotenceFix, theClient, type WrittenFinding } from "../diagnosis/index.ts";
import { isConfirmed, isIdempotent, keepsTimestamps, type WriteTry } from "../ledger/index.ts";
import { addKnownProblem } from "./known-harms.ts";
import {
  describeGivenUp,
  describeLoss,
  describeTear,
  type HarmDescription,
  type Phrases,
} from "./loss-descriptions.ts";
import { firstOffsetOf, overtakerOf } from "./records/overtaking.ts";
import { copiesOf } from "./records/record-cases.ts";
import { isResentInNewEpoch, isResentWithSameSequence, type ReplayFinder } from "./records/repeats.ts";
import type { CaseGroup } from "./records/tally.ts";
import { hasRetry, offsetOf, type WatchedRecord, type WatchedTry } from "./records/watched-try.ts";
import type { Evidence } from "./remarks.ts";

const RESEND_FIX =
  "Wait for the producer's own result before you send a record again. If you write what you consume, commit its offsets in a transaction.";
const REPLAY_FIX =
  "For exactly once, commit the offsets of the input in the same transaction as the output. If duplicates are acceptable, add --allow duplicates.";
const REDELIVERY_FIX =
  "A share group delivers a record again until the broker has its acknowledgement, and no transaction covers that. Acknowledge each record before its lock expires. If duplicates are acceptable, add --allow duplicates.";
const KEY_ORDER_FIX =
  "Wait until a record is confirmed before you send the next one with its key, and stop at a failed write. Idempotence doesn't cover a record that your application sends again. If the order doesn't matter, add --allow reordering.";
const MAX_FINDINGS = 20;

type Described = Harm | "unconfirmed" | "torn";

const DESCRIPTIONS: Record<
  Described,
  (example: WatchedRecord, phrases: Phrases, evidence: Evidence) => HarmDescription
> = {
  lost: describeLoss,
  torn: describeTear,
  givenUp: describeGivenUp,
  writtenTwice(record, phrases, { replays }) {
    const copies = copiesOf(record);
    const places = groupsOf(copies, (copy) => copy.batch.partition).map((own) => {
      const offsets = own.map((copy) => amount(offsetOf(copy) ?? -1));
      return `${own.length > 1 ? "the offsets" : "offset"} ${listed(offsets)} of ${own[0].batch.partition.name}`;
    });
    const [cause, fix] = causeOfCopies(copies, phrases, replays);
    return { details: [cause, `${phrases.first} is at ${listed(places)}.`], fix };
  },
  reordered(record, { client, first, resultOf }, { replays }) {
    const { offset, failed, hasSameKey } = overtakerOf(record, replays)!;
    const { partition } = record.tries[0].batch;
    const failure = `${failed === record.tries[0] ? "The first" : "A"} try got ${resultOf(failed.batch)}`;
    return {
      details: [
        hasSameKey
          ? `${failure}. Before the application sent the record again, a later one with the same key was stored.`
          : `${failure}, and later records were stored first.`,
        `${first} is at offset ${amount(firstOffsetOf(record))} of ${partition.name}, after a later record at offset ${amount(offset)}.`,
      ],
      fix: hasSameKey ? KEY_ORDER_FIX : retryFix(failed.batch, client),
    };
  },
  unconfirmed(record, { client, them, resultOf }) {
    const { batch } = record.tries.at(-1)!;
    const needsIdempotence = !isIdempotent(record.tries[0].batch) && !hasRetry(record);
    return {
      details: [`The last try got ${resultOf(batch)}, so your application may think that the write failed.`],
      fix: `${needsIdempotence ? `Let ${client} retry with idempotence` : `Give ${client} more time to retry`}. If your application sends ${them} again itself, you get duplicates.`,
    };
  },
};

/**
 * Returns a finding for each group of harmed records. Harm that the tester allows is a note.
 * @param remade the groups that have done no harm after all
 */
export function harmFindingsOf(evidence: Evidence, remade: readonly CaseGroup[]): WrittenFinding[] {
  const groups = evidence.tally.groups.filter((group) => !remade.includes(group));
  const described = groups.map((group) => ({ group, finding: findingOf(group, evidence) }));
  const shown = described.filter(({ finding }) => finding).slice(0, MAX_FINDINGS);
  return shown.map(({ group, finding }) => addKnownProblem(finding!, group, evidence));
}

/** Whether a finding advises asynchronous sends, although the fix of a harm tells the same client to wait. */
export function contradictsFix({ id, subjects }: WrittenFinding, harms: readonly WrittenFinding[]): boolean {
  const waiting = harms.filter(
    ({ fix, knownProblem }) =>
      fix.includes(AWAIT_SENDS) || fix === KEY_ORDER_FIX || knownProblem === "kafkajs-retry-rejected",
  );
  return id === "tiny-batches" && waiting.some((harm) => harm.subjects.includes(subjects[0]!));
}

/** Whether a client gave up records that the broker refused for their damage. That finding then has the fix. */
export function followsFromDamage(
  { id, subjects }: WrittenFinding,
  findings: readonly WrittenFinding[],
  { ledger }: Evidence,
): boolean {
  if (id !== "dropped-writes" || !findings.some((finding) => finding.id === "damaged-batch")) return false;
  return [...ledger.damage.sent.values()].some(
    ({ errorCode, partition, client }) =>
      errorCode !== 0 && subjects.includes(partition.topic) && subjects.includes(client.name),
  );
}

function findingOf({ kind, count, example }: CaseGroup, facts: Evidence): WrittenFinding | undefined {
  const { ledger, criteria } = facts;
  const { catalog, injected } = ledger;
  const { client, partition } = example.tries[0].batch;
  if (!isDescribed(kind)) return undefined;
  const { details, fix } = DESCRIPTIONS[kind](
    example,
    {
      client: theClient(client),
      them: count === 1 ? "it" : "them",
      first: count === 1 ? "The record" : "The first of them",
      resultOf: ({ errorCode, heard }) => {
        if (heard === "error") return `the error ${catalog.findError(errorCode)?.name ?? errorCode}`;
        return heard === "success" ? "no confirmation of the commit" : "no response";
      },
    },
    facts,
  );
  const [id, summary] = headOf(kind, count, example);
  const isNote = kind === "unconfirmed" || (kind !== "torn" && criteria.allowed.has(kind));
  const evidence = [...new Set(example.tries.map(({ batch }) => batch.exchange))].filter(Boolean).slice(0, 5);
  // A fault of a write isn't why a group read again.
  const rule =
    fix === REPLAY_FIX || fix === REDELIVERY_FIX
      ? undefined
      : evidence.map((number) => injected.get(number)).find(Boolean);
  return {
    id,
    severity: isNote ? "note" : "problem",
    subjects: [partition.topic, client.name],
    summary,
    details: rule === undefined ? details : [...details, `kwire tap injected a fault here: ${rule}`],
    fix,
    commands: [],
    evidence,
    page: `troubleshoot/${id}/`,
  };
}

function isDescribed(kind: string): kind is Described {
  return kind in DESCRIPTIONS;
}

function headOf(kind: Described, count: number, { tries }: WatchedRecord): [id: WrittenFinding["id"], summary: string] {
  const { client, partition } = tries[0].batch;
  const [records, topic] = [amountOf(count, "record"), named("topic", partition.topic)];
  if (kind === "unconfirmed")
    return ["unconfirmed-writes", `${capital(topic)} stored ${records}, but ${theClient(client)} got no confirmation`];
  if (kind === "torn")
    return ["torn-transaction", `${capital(topic)} has ${records} that ${theClient(client)} never committed`];
  const isTorn = kind === "lost" && tries.at(-1)!.outcome === "aborted";
  return [
    isTorn ? "torn-transaction" : HARMS[kind].id,
    harmSummary(kind, { client, topic: partition.topic, count, isCertain: true }),
  ];
}

function causeOfCopies(
  copies: readonly WatchedTry[],
  { client, them, resultOf }: Phrases,
  replays: ReplayFinder,
): [cause: string, fix: string] {
  const [first, second] = copies as [WatchedTry, WatchedTry];
  const { batch } = first;
  if (isResentWithSameSequence(first, second))
    return [
      `The producer sent ${them} again with the same producer ID, epoch and sequence, but the broker stored both tries.`,
      "The retry was correct. Check that your broker supports idempotence: a mock may not. Kafka only stores such a retry if it has forgotten the producer, for example after producer.id.expiration.ms.",
    ];
  if (isResentInNewEpoch(first, second))
    return [
      `The producer raised its epoch, and sent ${them} again with the same timestamps. A broker only recognizes a retry within one epoch.`,
      "Use transactions, or let consumers skip a record that they have seen.",
    ];
  const isByLibrary = isResentByLibrary(copies);
  // An idempotent library doesn't cause a second copy, and most others keep the timestamp.
  const isRemade = isIdempotent(batch) || (keepsTimestamps(first) && first.timestamp !== second.timestamp);
  const mayBeReplay = (isRemade || isConfirmed(batch)) && !(batch.hasFailedSibling && !keepsTimestamps(first));
  const replay = mayBeReplay ? replays.between(first, second) : undefined;
  if (replay && (replay.isUncommitted || !isByLibrary))
    return replay.isShareGroup
      ? [
          `${capital(named("share group", replay.group))} got records again, and then the same keys and values came again.`,
          REDELIVERY_FIX,
        ]
      : [
          `${capital(named("group", replay.group))} read its input again, and then the same keys and values came again.`,
          REPLAY_FIX,
        ];
  return [
    isConfirmed(batch)
      ? `The broker had confirmed ${them}, but the same key and value came again after a failure. If that is on purpose, make each record unique.`
      : `The broker had stored ${them}, but the client got ${resultOf(batch)} and sent ${them} again.`,
    isByLibrary ? retryFix(batch, client) : RESEND_FIX,
  ];
}

/** Whether the client library sent the second copy, rather than the application. */
function isResentByLibrary([first, second]: readonly WatchedTry[]): boolean {
  const { hasFailedSibling, endedAt, head } = first!.batch;
  if (!isConfirmed(first!.batch) || hasFailedSibling) return true;
  const isOwnTimeout = second!.batch.sentAt < endedAt && !keepsTimestamps(first!);
  return head.producerId < 0 && (isOwnTimeout || first!.timestamp === second!.timestamp);
}

function retryFix({ head, client }: WriteTry, name: string): string {
  const { mixesUpSends } = behaviourOf(client);
  if (head.producerId < 0) return idempotenceFix(client);
  if (mixesUpSends)
    return `${AWAIT_SENDS} If a send has several partitions, kafkajs can still resend the batch of a partition that didn't fail.`;
  return `Idempotence only covers the retries of one producer. Give ${name} more time to retry, and don't send a record again yourself.`;
}
