// Why the log differs from what a producer was told.

import { amount, capital } from "../../core/text/index.ts";
import { change } from "../advice/index.ts";
import { adviseOnRejection, adviseOnReusedSequence, isRejected, type WrittenFinding } from "../diagnosis/index.ts";
import { isRecordConfirmed, type WriteTry } from "../ledger/index.ts";
import { isLeftOutOfRetry } from "./keyless-retry.ts";
import { copiesOf } from "./records/record-cases.ts";
import { hasRetry, offsetOf, type WatchedRecord, type WatchedTry } from "./records/watched-try.ts";
import type { Evidence } from "./remarks.ts";

/** The words for a group of records. */
export interface Phrases {
  client: string;
  /** `it` or `them`. */
  them: string;
  /** Begins a sentence about the example. */
  first: string;
  /** What the client got for a try: `the error NOT_LEADER_OR_FOLLOWER`, or `no response`. */
  resultOf(batch: WriteTry): string;
}

/** The text of a finding below its summary. */
export type HarmDescription = Pick<WrittenFinding, "details" | "fix">;

const TEAR_FIX =
  "Use the feature transaction.version=2 (KIP-890), with Java's client 4.0 or another client that supports it. Otherwise let the producer wait longer for a response before it repeats a request.";
const LATE_END = "An EndTxn request that arrives late can end the producer's next transaction.";

/** Describes confirmed records that a consumer doesn't get. */
export function describeLoss({ tries }: WatchedRecord, { client, them, first }: Phrases): HarmDescription {
  const last = tries.findLast(isRecordConfirmed)!;
  const { batch, outcome } = last;
  const acksAll = `${capital(change(batch.client, "acks"))} in ${client}`;
  if (outcome === "swallowed")
    return {
      details: [
        "The producer reused the sequence numbers of an earlier batch. The broker mistook the records for a retry, and confirmed them without storing them.",
      ],
      fix: adviseOnReusedSequence(batch.client),
    };
  if (outcome === "aborted")
    return {
      details: [`The commit succeeded, but the log has ${them} as aborted. ${first} is at ${placeOf(last)}.`, LATE_END],
      fix: TEAR_FIX,
    };
  if (batch.acks === 0) {
    const result = outcome ? `The log lacks ${them}.` : `The broker didn't get ${them}.`;
    return {
      details: [`With acks=0, a producer counts a record as written when it's sent. ${result}`],
      fix: `${acksAll}, so that it notices a failure.`,
    };
  }
  if (!outcome)
    return {
      details: [`The client got a response that it takes for a success, but the broker didn't store ${them}.`],
      fix: "Don't inject this error: a broker only sends it for a batch that it has stored.",
    };
  const fact = `${first} was confirmed at ${placeOf(last)}, but the log ${outcome === "missing" ? "ends without it" : "has another record there"}.`;
  if (batch.acks === 1)
    return {
      details: [fact, "With acks=1, a leader confirms a record before its followers have it."],
      fix: `${acksAll}.`,
    };
  return {
    details: [fact],
    fix: "Search the brokers' logs for a truncation. Check that the topic has min.insync.replicas=2 or more, and no unclean leader election.",
  };
}

/** Describes records that a consumer gets, although their producer never committed them. */
export function describeTear(record: WatchedRecord, { them, first }: Phrases): HarmDescription {
  const place = placeOf(copiesOf(record)[0]!);
  return {
    details: [
      `The transaction was aborted or left open, but the log has ${them} as committed. ${first} is at ${place}.`,
      LATE_END,
    ],
    fix: TEAR_FIX,
  };
}

function placeOf(one: WatchedTry): string {
  const offset = offsetOf(one);
  return `${offset === undefined ? "an unknown offset" : `offset ${amount(offset)}`} of ${one.batch.partition.name}`;
}

/** Describes records that failed, and that their client didn't send again. */
export function describeGivenUp(record: WatchedRecord, phrases: Phrases, evidence: Evidence): HarmDescription {
  const { client, them, resultOf } = phrases;
  const { batch } = record.tries.at(-1)!;
  if (batch.transaction)
    return {
      details: [`The transaction wasn't committed, and no later transaction had ${them}.`],
      fix: "After you abort a transaction because of an error, send its records again in a new transaction.",
    };
  const details = [
    `The last try got ${resultOf(batch)}. The broker didn't store ${them}, and the client didn't send ${them} again.`,
  ];
  if (isRejected(batch)) return { details, fix: adviseOnRejection(batch.client) };
  const otherSteps =
    "before each commit and before the program ends. If a record still fails, handle the error that the producer reports.";
  if (hasRetry(record)) return { details, fix: `Give the retries of ${client} more time, and flush it ${otherSteps}` };
  const hasRetriedOthers = evidence.tally.retriers.has(batch.client.key) || isLeftOutOfRetry(record, evidence);
  if (!hasRetriedOthers) return { details, fix: `Let ${client} retry, and flush it ${otherSteps}` };
  return {
    details: [...details, "The client sent other records again after a failure."],
    fix: `Flush ${client} ${otherSteps}`,
  };
}
