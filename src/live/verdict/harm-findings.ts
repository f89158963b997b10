import { behaviourOf, change } from "../../causes/advice/index.ts";
import { groupsOf } from "../../core/collections/index.ts";
import { amount, amountOf, capital, listed, named } from "../../core/text/index.ts";
import {
  HARMS,
  type Harm,
  harmSummary,
  idempotenceFix,
  theClient,
  type WrittenFinding,
} from "../../traffic/diagnosis/index.ts";
import { isConfirmed, keepsTimestamps, type Ledger, offsetOfTry, type WriteTry } from "../../traffic/ledger/index.ts";
import { firstOffsetOf } from "./overtaking.ts";
import { type CaseGroup, copiesOf, type Tally } from "./tally.ts";
import type { WatchedRecord, WatchedTry } from "./watched-try.ts";

/** The words for a group of records. */
interface Phrases {
  client: string;
  /** `it` or `them`. */
  them: string;
  /** Begins a sentence about the example. */
  first: string;
  /** What the client got for a try: `the error NOT_LEADER_OR_FOLLOWER`, or `no response`. */
  resultOf(batch: WriteTry): string;
}

type Description = Pick<WrittenFinding, "details" | "fix">;

const AWAIT_SENDS = "Await each send() before the next one: kafkajs can't retry overlapping sends safely.";
const RESEND_FIX =
  "Wait for the producer's own result before you send a record again. If you write what you consume, commit its offsets in a transaction.";
const MAX_FINDINGS = 20;

const DESCRIPTIONS: Record<Harm | "unconfirmed", (example: WatchedRecord, phrases: Phrases) => Description> = {
  lost({ tries, swallowed }, { client, them }) {
    const { batch } = tries.at(-1)!;
    return {
      ...(swallowed
        ? {
            details: [
              "It used the sequence numbers of an earlier batch again. The broker took the records for a retry, and confirmed them without storing them.",
            ],
            fix: behaviourOf(batch.client).mixesUpSends
              ? AWAIT_SENDS
              : "After a send has failed, close the producer and create a new one.",
          }
        : batch.acks !== 0
          ? {
              details: [`The client got a response that it takes for a success, but the broker didn't store ${them}.`],
              fix: "Don't inject this error: a broker only sends it for a batch that it has stored.",
            }
          : {
              details: [
                `With acks=0, a producer counts a record as written when it's sent. The broker didn't get ${them}.`,
              ],
              fix: `${capital(change(batch.client, "acks"))} in ${client}, so that it notices a failure.`,
            }),
    };
  },
  givenUp({ tries }, { client, them, resultOf }) {
    const { batch } = tries.at(-1)!;
    const isInTransaction = batch.transaction !== undefined;
    return {
      details: [
        isInTransaction
          ? `The transaction wasn't committed, and no later one had ${them}.`
          : `The last try got ${resultOf(batch)}. The broker didn't store ${them}, and the client didn't send ${them} again.`,
      ],
      fix: isInTransaction
        ? "After you abort a transaction because of an error, send its records again in a new one."
        : `Let ${client} retry, and flush it before the program ends. If a record still fails, handle the error that the producer reports.`,
    };
  },
  writtenTwice(record, { client, them, first, resultOf }) {
    const copies = copiesOf(record);
    const { batch } = copies[0]!;
    const places = groupsOf(copies, (copy) => copy.batch.partition).map((own) => {
      const offsets = own.map((copy) => amount(offsetOfTry(copy) ?? -1));
      return `${own.length > 1 ? "the offsets" : "offset"} ${listed(offsets)} of ${own[0].batch.partition.name}`;
    });
    return {
      details: [
        isConfirmed(batch)
          ? `The broker had confirmed ${them}, but the same key and value came again after a failure. If that is on purpose, make each record unique.`
          : `The broker had stored ${them}, but the client got ${resultOf(batch)} and sent ${them} again.`,
        `${first} is at ${listed(places)}.`,
      ],
      fix: isResentByLibrary(copies) ? retryFix(batch, client) : RESEND_FIX,
    };
  },
  reordered(record, { client, first, resultOf }) {
    const [{ batch, overtakenAt }] = record.tries;
    return {
      details: [
        `The first try got ${resultOf(batch)}, and later records were stored first.`,
        `${first} is at offset ${amount(firstOffsetOf(record))} of ${batch.partition.name}, after a later record at offset ${amount(overtakenAt)}.`,
      ],
      fix: retryFix(batch, client),
    };
  },
  unconfirmed: ({ tries }, { client, them, resultOf }) => ({
    details: [
      `The last try got ${resultOf(tries.at(-1)!.batch)}, so your application may think that the write failed.`,
    ],
    fix: `Let ${client} retry with idempotence. If your application sends ${them} again itself, you get duplicates.`,
  }),
};

/** Returns a finding for each group of harmed records. */
export function harmFindingsOf(tally: Tally, ledger: Ledger): WrittenFinding[] {
  return tally.groups.flatMap((group) => findingOf(group, ledger) ?? []).slice(0, MAX_FINDINGS);
}

function findingOf({ kind, count, example }: CaseGroup, { catalog, injected }: Ledger): WrittenFinding | undefined {
  const { client, partition } = example.tries[0].batch;
  if (kind !== "unconfirmed" && !isHarm(kind)) return undefined;
  const { details, fix } = DESCRIPTIONS[kind](example, {
    client: theClient(client),
    them: count === 1 ? "it" : "them",
    first: count === 1 ? "It" : "The first of them",
    resultOf: ({ errorCode, heard }) => {
      if (heard === "error") return `the error ${catalog.findError(errorCode)?.name ?? errorCode}`;
      return heard === "success" ? "no confirmation of the commit" : "no response";
    },
  });
  const id = kind === "unconfirmed" ? "unconfirmed-writes" : HARMS[kind].id;
  const summary =
    kind === "unconfirmed"
      ? `${capital(theClient(client))} got no confirmation for ${amountOf(count, "record")} that ${named("topic", partition.topic)} has`
      : harmSummary(kind, { client, topic: partition.topic, count, isCertain: true });
  const evidence = [...new Set(example.tries.map(({ batch }) => batch.exchange))].filter(Boolean).slice(0, 5);
  const rule = evidence.map((number) => injected.get(number)).find(Boolean);
  return {
    id,
    severity: kind === "unconfirmed" ? "note" : "problem",
    subjects: [partition.topic, client.name],
    summary,
    details: rule === undefined ? details : [...details, `kwire tap injected a fault here: ${rule}`],
    fix,
    commands: [],
    evidence,
    page: `troubleshoot/${id}/`,
  };
}

function isHarm(kind: string): kind is Harm {
  return kind in HARMS;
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
  if (head.producerId < 0) return idempotenceFix(client) + (mixesUpSends ? ` ${AWAIT_SENDS}` : "");
  if (mixesUpSends) return `${AWAIT_SENDS} If a send has several partitions, it can still repeat one that didn't fail.`;
  return `Idempotence only covers the retries of one producer. Give ${name} more time to retry, and don't send a record again yourself.`;
}
