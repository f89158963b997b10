import { change } from "../../causes/advice/index.ts";
import { groupsOf } from "../../core/collections/index.ts";
import { amount, amountOf, capital, listed, named } from "../../core/text/index.ts";
import { idempotenceFix, theClient, type WrittenFinding } from "../../traffic/diagnosis/index.ts";
import type { Ledger } from "../../traffic/ledger/index.ts";
import { type BatchTry, keepsTimestamps, offsetOfTry, type RecordTry, type SentRecord } from "./batch-try.ts";
import { firstOffsetOf } from "./overtaking.ts";
import { type CaseGroup, copiesOf, type RecordCase, type Tally } from "./tally.ts";

/** The words for a group of records. */
interface Phrases {
  client: string;
  records: string;
  topic: string;
  /** `it` or `them`. */
  them: string;
  /** Begins a sentence about the example. */
  first: string;
  /** What the client got for a try: `the error NOT_LEADER_OR_FOLLOWER`, or `no response`. */
  resultOf(batch: BatchTry): string;
}

type Description = Pick<WrittenFinding, "id" | "summary" | "details" | "fix"> & { isNote?: boolean };

const REPORT_PAGE = "docs/verdict/#the-report";
const AWAIT_SENDS = "Await each send() before the next one: kafkajs can't retry overlapping sends safely.";
const RESEND_FIX =
  "Wait for the producer's own result before you send a record again. If you write what you consume, commit its offsets in a transaction.";
const MAX_FINDINGS = 20;

const DESCRIPTIONS: Partial<Record<RecordCase, (example: SentRecord, phrases: Phrases) => Description>> = {
  lost({ tries, swallowed }, { client, records, topic, them }) {
    const { batch } = tries.at(-1)!;
    return {
      id: "lost-writes",
      summary: `${capital(client)} lost ${records} for ${topic}`,
      ...(swallowed
        ? {
            details: [
              "It used the sequence numbers of an earlier batch again. The broker took the records for a retry, and confirmed them without storing them.",
            ],
            fix:
              batch.client.library === "kafkajs"
                ? AWAIT_SENDS
                : "After a send has failed, close the producer and create a new one.",
          }
        : {
            details: [
              `With acks=0, a producer counts a record as written when it's sent. The broker didn't get ${them}.`,
            ],
            fix: `${capital(change(batch.client, "acks"))} in ${client}, so that it notices a failure.`,
          }),
    };
  },
  givenUp({ tries }, { client, records, topic, them, resultOf }) {
    const { batch } = tries.at(-1)!;
    const isInTransaction = batch.transaction !== undefined;
    return {
      id: "dropped-writes",
      summary: `${capital(client)} gave up ${records} for ${topic}`,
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
  writtenTwice(record, { client, records, topic, them, first, resultOf }) {
    const copies = copiesOf(record);
    const { batch } = copies[0]!;
    const places = groupsOf(copies, (copy) => copy.batch.partition).map((own) => {
      const offsets = own.map((copy) => amount(offsetOfTry(copy) ?? -1));
      return `${own.length > 1 ? "the offsets" : "offset"} ${listed(offsets)} of ${own[0].batch.partition.name}`;
    });
    return {
      id: "duplicates",
      summary: `${capital(client)} wrote ${records} to ${topic} more than once`,
      details: [
        batch.isConfirmed
          ? `The broker had confirmed ${them}, but the same key and value came again after a failure. If that is on purpose, make each record unique.`
          : `The broker had stored ${them}, but the client got ${resultOf(batch)} and sent ${them} again.`,
        `${first} is at ${listed(places)}.`,
      ],
      fix: isResentByLibrary(copies) ? retryFix(batch, client) : RESEND_FIX,
    };
  },
  reordered(record, { client, records, topic, first, resultOf }) {
    const [{ batch, overtakenAt }] = record.tries;
    return {
      id: "reordered-writes",
      summary: `${capital(client)} wrote ${records} to ${topic} out of order`,
      details: [
        `The first try got ${resultOf(batch)}, and later records were stored first.`,
        `${first} is at offset ${amount(firstOffsetOf(record))} of ${batch.partition.name}, after a later record at offset ${amount(overtakenAt)}.`,
      ],
      fix: retryFix(batch, client),
    };
  },
  unconfirmed: ({ tries }, { client, records, topic, them, resultOf }) => ({
    id: "unconfirmed-writes",
    isNote: true,
    summary: `${capital(client)} got no confirmation for ${records} that ${topic} has`,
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
  const description = DESCRIPTIONS[kind]?.(example, {
    client: theClient(client),
    records: amountOf(count, "record"),
    topic: named("topic", partition.topic),
    them: count === 1 ? "it" : "them",
    first: count === 1 ? "It" : "The first of them",
    resultOf: ({ errorCode, isConfirmed }) => {
      if (errorCode) return `the error ${catalog.findError(errorCode)?.name ?? errorCode}`;
      return isConfirmed ? "no confirmation of the commit" : "no response";
    },
  });
  if (!description) return undefined;
  const { id, isNote, summary, details, fix } = description;
  const evidence = [...new Set(example.tries.map(({ batch }) => batch.exchange))].filter(Boolean).slice(0, 5);
  const rule = evidence.map((number) => injected.get(number)).find(Boolean);
  return {
    id,
    severity: isNote ? "note" : "problem",
    subjects: [partition.topic, client.name],
    summary,
    details: rule === undefined ? details : [...details, `kwire tap injected a fault here: ${rule}`],
    fix,
    commands: [],
    evidence,
    page: id === "duplicates" ? `troubleshoot/${id}/` : REPORT_PAGE,
  };
}

/** Whether the client library sent the second copy, rather than the application. */
function isResentByLibrary([first, second]: readonly RecordTry[]): boolean {
  const { isConfirmed, hasFailedSibling, endedAt, head } = first!.batch;
  if (!isConfirmed || hasFailedSibling) return true;
  const isOwnTimeout = second!.batch.sentAt < endedAt && !keepsTimestamps(first!);
  return head.producerId < 0 && (isOwnTimeout || first!.timestamp === second!.timestamp);
}

function retryFix({ head, client }: BatchTry, name: string): string {
  const isKafkajs = client.library === "kafkajs";
  if (head.producerId < 0) return idempotenceFix(client) + (isKafkajs ? ` ${AWAIT_SENDS}` : "");
  if (isKafkajs) return `${AWAIT_SENDS} If a send has several partitions, it can still repeat one that didn't fail.`;
  return `Idempotence only covers the retries of one producer. Give ${name} more time to retry, and don't send a record again yourself.`;
}
