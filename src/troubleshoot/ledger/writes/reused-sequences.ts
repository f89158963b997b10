import { groupsOf, PairMap } from "../../../core/collections/index.ts";
import type { SeenClient } from "../connections/clients.ts";
import type { Partition } from "../partitions/partition.ts";
import type { BatchCopies, CopiedTry } from "./batch-copies.ts";
import { contentOf, openBatch, recordsOf } from "./records/contents.ts";
import type { RecordTry } from "./records/record-try.ts";
import type { WriteTry } from "./write-try.ts";

/** Two tries with the same sequence numbers, and other records. */
export interface SequenceReuse {
  first: WriteTry;
  second: WriteTry;
  /** The records of the second try that the first doesn't have in their place. */
  records: RecordTry[];
}

/** Where else a content of such a record was seen. */
interface Sightings {
  twins: WriteTry[];
  isFetched: boolean;
}

const MAX_WRITERS = 5000;
/** A broker remembers this many batches of a producer in a partition. */
const REMEMBERED = 5;
/** As many again can be on their way. */
const MAX_RECENT = 2 * REMEMBERED;
const MAX_COPIED_BYTES = 32 << 20;
const MAX_SUSPECTS = 1000;
const MAX_SUSPECT_RECORDS = 100_000;
const FORGOTTEN = new Uint8Array(0);

/**
 * Returns the earlier try that has the sequence numbers of a new one. A broker compares the first and the last number.
 * @param recent the producer's last tries in the partition. It gets the new one, unless the broker may have the earlier one.
 */
export function matchSequences<Try extends { write: WriteTry }>(recent: Try[], next: Try): Try | undefined {
  const { baseSequence, count, producerId, producerEpoch } = next.write.head;
  const first = recent.find(
    ({ write: { head } }) =>
      head.baseSequence === baseSequence &&
      head.count === count &&
      head.producerId === producerId &&
      head.producerEpoch === producerEpoch,
  );
  if (first && first.write.fate !== "not-stored") return first;
  if (first) recent.splice(recent.indexOf(first), 1);
  if (recent.push(next) > MAX_RECENT) recent.shift();
  return undefined;
}

/** Whether the broker may have taken the second of two such tries for a retry. A new offset shows that it hasn't. */
export function isTakenForRetry(first: WriteTry, second: WriteTry): boolean {
  return first.fate !== "not-stored" && (first.offset ?? second.offset) === second.offset;
}

/** Finds the records that a broker takes for a retry of others. It only opens batches if they share their sequence numbers. */
export class ReusedSequences {
  /** Whether batches were left out. */
  isFull = false;
  readonly #recent = new PairMap<SeenClient, Partition, CopiedTry[]>(MAX_WRITERS);
  readonly #suspects: SequenceReuse[] = [];
  /** By topic and content. */
  readonly #sightings = new Map<string, Map<number, Sightings>>();
  readonly #copies: BatchCopies;
  #suspectRecords = 0;
  /** How many bytes it can take before it counts its copies again. */
  #room = MAX_COPIED_BYTES;

  constructor(copies: BatchCopies) {
    this.#copies = copies;
  }

  /** The reuses whose second try was confirmed, each with the records that aren't stored anywhere else. */
  get confirmed(): SequenceReuse[] {
    const swallowed = this.#suspects.filter(isSwallowed);
    const seconds = new Set(swallowed.map(({ second }) => second));
    const reuses = groupsOf(swallowed, ({ second }) => second.partition.topic).flatMap((ofTopic) => {
      const sightings = new Map(this.#sightings.get(ofTopic[0].second.partition.topic));
      return ofTopic.map((reuse) => {
        const records = reuse.records.filter(({ content }) => isMissing(sightings.get(content), reuse.first, seconds));
        // The same record can be confirmed again.
        for (const { content } of records) sightings.delete(content);
        return { ...reuse, records };
      });
    });
    return reuses.filter(({ records }) => records.length > 0);
  }

  /** Whether a record is one of those. */
  has({ batch, index }: Pick<RecordTry, "batch" | "index">): boolean {
    if (!this.#suspects.some(({ second }) => second === batch)) return false;
    return this.confirmed.some(({ second, records }) => second === batch && records.some((own) => own.index === index));
  }

  /** Takes a try with a producer ID. */
  add(next: CopiedTry): void {
    const { write, bytes } = next;
    const recent = this.#recent.at(write.client, write.partition, () => []);
    this.isFull ||= this.#recent.isFull;
    const oldest = recent[0];
    const first = matchSequences(recent, next);
    if (first) this.#compare(first, next);
    if (this.isOpen(write.partition)) this.#addTwin(next);
    if (oldest && oldest !== recent[0]) this.#copies.release(oldest);
    while (isOldestForgotten(recent)) this.#copies.release(recent.shift()!);
    this.#room -= bytes.length;
    if (this.#room < 0) this.#forgetCopies();
  }

  /** Whether a partition has records that {@link addFetched} looks for. */
  isOpen({ topic }: Partition): boolean {
    return this.#suspectRecords > 0 && this.#sightings.has(topic);
  }

  /** Takes a batch of a Fetch response. */
  addFetched(partition: Partition, batch: Uint8Array): void {
    if (this.isOpen(partition)) this.#visitSightings(partition, batch, (sightings) => (sightings.isFetched = true));
  }

  #compare(first: CopiedTry, second: CopiedTry): void {
    const earlier = first.bytes === FORGOTTEN ? undefined : recordsOf(first.write, first.bytes);
    const later = earlier && recordsOf(second.write, second.bytes);
    this.isFull ||= first.bytes === FORGOTTEN;
    const records = later?.filter(({ content, index }) => content !== earlier![index]!.content) ?? [];
    if (records.length === 0) return;
    if (this.#suspects.length === MAX_SUSPECTS || this.#suspectRecords > MAX_SUSPECT_RECORDS) {
      this.isFull = true;
      return;
    }
    const { client, partition } = second.write;
    const sightings = this.#sightings.get(partition.topic) ?? new Map<number, Sightings>();
    for (const { content } of records)
      if (!sightings.has(content)) sightings.set(content, { twins: [], isFetched: false });
    this.#sightings.set(partition.topic, sightings);
    this.#suspects.push({ first: first.write, second: second.write, records });
    this.#suspectRecords += records.length;
    for (const other of this.#recent.of(client).flat())
      if (other.write.partition.topic === partition.topic) this.#addTwin(other);
  }

  #addTwin({ write, bytes }: CopiedTry): void {
    this.#visitSightings(write.partition, bytes, ({ twins }) => {
      if (twins.length < MAX_RECENT && !twins.includes(write)) twins.push(write);
    });
  }

  #visitSightings({ topic }: Partition, batch: Uint8Array, visit: (sightings: Sightings) => unknown): void {
    const byContent = this.#sightings.get(topic)!;
    openBatch(batch, (view, record) => {
      const sightings = byContent.get(contentOf(view, record));
      if (sightings) visit(sightings);
    });
  }

  /** Keeps the copies within half of their limit. The tries that went well go first, and of those the oldest. */
  #forgetCopies(): void {
    const isSmooth = ({ write }: CopiedTry): number => Number(write.heard === "success" && !write.hasFailedSibling);
    // A copy that still waits in the queue counts there.
    const copies = [...this.#recent.values()].flat().filter(({ holders }) => holders === 1);
    copies.sort((a, b) => isSmooth(a) - isSmooth(b) || b.write.number - a.write.number);
    this.#room = MAX_COPIED_BYTES;
    for (const copy of copies)
      if (this.#room - copy.bytes.length < MAX_COPIED_BYTES / 2) {
        this.#copies.release(copy);
        copy.bytes = FORGOTTEN;
      } else this.#room -= copy.bytes.length;
  }
}

/** Whether the broker has stored so many later batches of the same producer that it no longer knows the first. */
function isOldestForgotten(recent: readonly CopiedTry[]): boolean {
  if (recent[REMEMBERED]?.write.heard !== "success") return false;
  const { producerId } = recent[0]!.write.head;
  return recent.every(
    ({ write }, i) => i > REMEMBERED || (write.heard === "success" && write.head.producerId === producerId),
  );
}

function isSwallowed({ first, second }: SequenceReuse): boolean {
  if (second.heard !== "success" || second.transaction?.state === "aborted") return false;
  // Two clusters can give out the same producer ID.
  return isTakenForRetry(first, second) && !(first.heard === "success" && first.broker !== second.broker);
}

function isMissing(sightings: Sightings | undefined, first: WriteTry, swallowed: ReadonlySet<WriteTry>): boolean {
  if (!sightings || sightings.isFetched || sightings.twins.length === MAX_RECENT) return false;
  // A retry can move records to another partition. The broker has then stored them with the same request as the first try.
  const isStored = ({ fate, connection, sentAt }: WriteTry): boolean =>
    fate === "stored" || (fate === "maybe" && connection === first.connection && sentAt === first.sentAt);
  return !sightings.twins.some((twin) => !swallowed.has(twin) && isStored(twin));
}
