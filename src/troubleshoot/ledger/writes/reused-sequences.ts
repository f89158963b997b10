import { PairMap } from "../../../core/collections/index.ts";
import { type BatchHead, hashFirstRecord } from "../batch-head.ts";
import type { SeenClient } from "../connections/clients.ts";
import type { Partition } from "../partitions/partition.ts";
import { isIdempotent, type WriteTry } from "./write-try.ts";

/** A try, and the hash of its first record. */
interface HashedTry {
  write: WriteTry;
  content: number;
}

/** Two tries with the same sequence numbers, and other records. */
export interface SequenceReuse {
  first: WriteTry;
  second: WriteTry;
}

interface Suspect {
  first: HashedTry;
  second: HashedTry;
  /** Other tries that begin with the same record as the second. */
  twins: WriteTry[];
  /** Whether a consumer has got a batch that begins with that record. */
  isFetched: boolean;
}

const MAX_WRITERS = 5000;
/** A broker remembers five batches of a producer in a partition. As many again can be on their way. */
const MAX_RECENT = 10;
const MAX_SUSPECTS = 1000;

/** Finds batches that a broker takes for a retry, although they have other records. It opens no compressed batch. */
export class ReusedSequences {
  /** Whether batches were left out. */
  isFull = false;
  readonly #recent = new PairMap<SeenClient, Partition, HashedTry[]>(MAX_WRITERS);
  readonly #suspects = new Map<Partition, Suspect[]>();
  #suspectCount = 0;

  /** The reuses whose second try was confirmed, although the broker may have had the first. */
  get confirmed(): SequenceReuse[] {
    const suspects = [...this.#suspects.values()].flat().filter(mayBeLost);
    return suspects.map(({ first, second }) => ({ first: first.write, second: second.write }));
  }

  /** Whether a try is the second one of such a reuse. */
  has(write: WriteTry): boolean {
    const suspects = this.#suspects.get(write.partition) ?? [];
    return suspects.some((suspect) => suspect.second.write === write && mayBeLost(suspect));
  }

  /** Takes a try, while its bytes are valid. */
  add(write: WriteTry, batch: Uint8Array): void {
    const content = isIdempotent(write) ? hashFirstRecord(batch, write.head) : undefined;
    if (content === undefined) return;
    const recent = this.#recent.at(write.client, write.partition, () => []);
    this.isFull ||= this.#recent.isFull;
    const first = recent.find((other) => hasSameSequences(other.write.head, write.head));
    if (first && first.content !== content) this.#addSuspect(first, { write, content });
    else if (this.isOpen(write.partition)) this.#addTwin({ write, content });
    // The broker compares with the first try that it has stored.
    if (first && first.write.fate !== "not-stored") return;
    if (first) recent.splice(recent.indexOf(first), 1);
    if (recent.push({ write, content }) > MAX_RECENT) recent.shift();
  }

  /** Whether a partition has batches that {@link addFetched} looks for. */
  isOpen(partition: Partition): boolean {
    return this.#suspectCount > 0 && this.#suspects.has(partition);
  }

  /** Takes a batch of a Fetch response. */
  addFetched(partition: Partition, batch: Uint8Array, head: BatchHead): void {
    const content = this.isOpen(partition) ? hashFirstRecord(batch, head) : undefined;
    if (content === undefined) return;
    for (const suspect of this.#suspects.get(partition)!) suspect.isFetched ||= suspect.second.content === content;
  }

  #addTwin({ write, content }: HashedTry): void {
    for (const { second, twins } of this.#suspects.get(write.partition)!)
      if (second.content === content && twins.length < MAX_RECENT) twins.push(write);
  }

  #addSuspect(first: HashedTry, second: HashedTry): void {
    this.isFull ||= this.#suspectCount === MAX_SUSPECTS;
    if (this.#suspectCount === MAX_SUSPECTS) return;
    this.#suspectCount++;
    const { client, partition } = second.write;
    const twins = this.#recent
      .of(client)
      .flat()
      .filter(({ write, content }) => content === second.content && write.partition.topic === partition.topic)
      .map(({ write }) => write);
    const suspects = this.#suspects.get(partition) ?? [];
    this.#suspects.set(partition, [...suspects, { first, second, twins, isFetched: false }]);
  }
}

/** A broker only takes a batch for a retry if its first and its last sequence number match. */
function hasSameSequences(one: BatchHead, other: BatchHead): boolean {
  return (
    one.baseSequence === other.baseSequence &&
    one.count === other.count &&
    one.producerId === other.producerId &&
    one.producerEpoch === other.producerEpoch
  );
}

function mayBeLost({ first: { write: first }, second: { write: second }, twins, isFetched }: Suspect): boolean {
  if (isFetched || second.heard !== "success" || second.transaction?.state === "aborted") return false;
  // A new offset shows that the broker has stored the batch.
  if (first.fate === "not-stored" || (first.offset ?? second.offset) !== second.offset) return false;
  // Two clusters can give out the same producer ID.
  if (first.heard === "success" && first.broker !== second.broker) return false;
  // A retry can move records to another partition. The broker has then stored them with the same request as the first try.
  const isStoredElsewhere = ({ fate, connection, sentAt }: WriteTry): boolean =>
    fate === "stored" || (fate === "maybe" && connection === first.connection && sentAt === first.sentAt);
  return !twins.some(isStoredElsewhere);
}
