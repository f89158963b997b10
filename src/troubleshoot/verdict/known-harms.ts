// Finds the known problem of a client's library that a lost or duplicated record matches.
import { hasTrait } from "../../core/error-traits/index.ts";
import type { Library } from "../advice/index.ts";
import { failuresOfClient, matchKnownDrop } from "../diagnosis/index.ts";
import type { ConfirmedProblemId } from "../known-problems/index.ts";
import { type ClientFailure, isIdempotent, type Ledger, statedLibraryOf, type WriteTry } from "../ledger/index.ts";
import { copiesOf } from "./records/record-cases.ts";
import { isResentInNewEpoch } from "./records/repeats.ts";
import type { WatchedRecord } from "./records/watched-try.ts";

/** The requests with which a known problem does its harm. */
interface Pattern {
  id: ConfirmedProblemId;
  library: Library;
  harm: "lost" | "writtenTwice";
  matches(record: WatchedRecord, ledger: Ledger): boolean;
}

const PATTERNS: readonly Pattern[] = [
  { id: "java-retry-rejected", library: "Java", harm: "lost", matches: followsRejectedTransaction },
  { id: "franz-go-retry-rejected", library: "franz-go", harm: "lost", matches: followsRejectedTransaction },
  { id: "kafkajs-retry-rejected", library: "kafkajs", harm: "lost", matches: followsFailedRequest },
  { id: "librdkafka-abort-during-retry", library: "librdkafka", harm: "lost", matches: followsAbort },
  { id: "java-later-batch-rejected", library: "Java", harm: "writtenTwice", matches: isResentAfterRejectedNeighbour },
  {
    id: "librdkafka-other-partition-rejected",
    library: "librdkafka",
    harm: "writtenTwice",
    matches: isResentAfterRejection,
  },
  { id: "kafka-python-retry-split", library: "kafka-python", harm: "writtenTwice", matches: isSplitAfterItWasStored },
];

/** Returns the known problem that a harmed record's requests match, if its client names its library. */
export function matchKnownHarm(harm: string, record: WatchedRecord, ledger: Ledger): ConfirmedProblemId | undefined {
  if (harm === "givenUp") return matchKnownDrop(record.tries.at(-1)!.batch, ledger);
  const library = statedLibraryOf(record.tries[0].batch.client);
  const candidates = PATTERNS.filter((pattern) => pattern.library === library && pattern.harm === harm);
  return candidates.find(({ matches }) => matches(record, ledger))?.id;
}

function followsRejectedTransaction(record: WatchedRecord, ledger: Ledger): boolean {
  const batch = findSwallowedBatch(record);
  return !!batch?.transaction && listRejectionsBefore(batch, ledger).some((failure) => isInPartition(failure, batch));
}

function followsFailedRequest(record: WatchedRecord, ledger: Ledger): boolean {
  const batch = findSwallowedBatch(record);
  return batch !== undefined && listErrorsBefore(batch, ledger).length > 0;
}

function followsAbort(record: WatchedRecord, { producers }: Ledger): boolean {
  const batch = findSwallowedBatch(record);
  const aborts = batch?.transaction && producers.transactions.all.get(batch.transaction.id)?.aborted;
  return !!aborts && aborts.count > 0 && aborts.first <= batch.sentAt;
}

function isResentAfterRejection(record: WatchedRecord, ledger: Ledger): boolean {
  const batch = findRetryInNewEpoch(record);
  return batch !== undefined && listRejectionsBefore(batch, ledger).length > 0;
}

function isResentAfterRejectedNeighbour(record: WatchedRecord, ledger: Ledger): boolean {
  const batch = findRetryInNewEpoch(record);
  return batch !== undefined && listRejectionsBefore(batch, ledger).some((failure) => isInPartition(failure, batch));
}

function isSplitAfterItWasStored(record: WatchedRecord): boolean {
  const [{ batch: stored }, { batch: copy }] = copiesOf(record) as Copies;
  const isBetween = ({ number }: WriteTry): boolean => stored.number < number && number < copy.number;
  const wasTooLarge = record.tries.some(({ batch }) => isBetween(batch) && hasTrait(batch.errorCode, "tooLarge"));
  return isIdempotent(stored) && wasTooLarge && copy.head.count < stored.head.count;
}

type Copies = [first: WatchedRecord["tries"][0], second: WatchedRecord["tries"][0]];

/** Finds the batch that a broker took for a retry, because it had an earlier batch's sequence number. */
function findSwallowedBatch({ tries }: WatchedRecord): WriteTry | undefined {
  return tries.findLast(({ outcome }) => outcome === "swallowed")?.batch;
}

function findRetryInNewEpoch(record: WatchedRecord): WriteTry | undefined {
  const [first, second] = copiesOf(record) as Copies;
  return isResentInNewEpoch(first, second) ? second.batch : undefined;
}

function listErrorsBefore({ client, sentAt }: WriteTry, ledger: Ledger): ClientFailure[] {
  return failuresOfClient(client, ledger).filter(
    ({ api, code, responses }) => api === "Produce" && code !== 0 && responses.first <= sentAt,
  );
}

/** A rejection is an error about the batch itself, which no retry avoids. */
function listRejectionsBefore(batch: WriteTry, ledger: Ledger): ClientFailure[] {
  return listErrorsBefore(batch, ledger).filter(
    ({ code }) => ledger.catalog.findError(code)?.retriable === false && !hasTrait(code, "badSequence"),
  );
}

function isInPartition({ topic, partition }: ClientFailure, batch: WriteTry): boolean {
  return topic === batch.partition.topic && partition === batch.partition.index;
}
