import type { RecordContent } from "../../core/payload/index.ts";
import { crc32c, encodeUtf8, isSameBytes } from "../../core/wire/index.ts";
import type { Partition, RecordTry, SeenClient, Sighting } from "../ledger/index.ts";

/** One try to write a record. */
export interface Send extends RecordTry {
  /** The offset that the response gave it. */
  offset: number | undefined;
  /** Whether its exchange has passed the filters. */
  isSelected: boolean;
}

/** What a client did with a record. */
type ReadKind = "fetched" | "dropped" | "copied" | "accepted" | "released" | "rejected" | "renewed";

/** Something that one client did with a record, and how often. */
export interface Read {
  kind: ReadKind;
  client: SeenClient;
  /** The node ID of a follower, or else -1. */
  follower: number;
  shareGroup: string | undefined;
  /** For a share group's fetch, the broker's count of deliveries. */
  delivery?: number | undefined;
  /** For an acknowledgement, the name of the error with which the broker refused it. */
  refusal?: string | undefined;
  /** For an acknowledgement, whether it got no response. */
  isUnconfirmed?: boolean | undefined;
  first: Sighting;
  last: Sighting;
  count: number;
}

/** An offset at which a response had a record. */
export interface LogPlace {
  partition: Partition;
  offset: number;
  timestamp: number;
  /** Whether the broker has replaced the producer's timestamp. */
  isAppendTime: boolean;
  seenAt: number;
  reads: Read[];
  isSelected: boolean;
}

/** All sightings of records with the same key, value and headers. They can be several records. */
export interface Twins {
  content: RecordContent;
  hash: number;
  sends: Send[];
  /** By partition, offset and timestamp. */
  places: Map<string, LogPlace>;
  /** Whether an exchange with them has passed the filters. */
  isSelected: boolean;
  /** An estimate of their memory. */
  size: number;
  /** Whether a producer didn't learn the offset of a try. Only then can one record be at several offsets. */
  isInDoubt: boolean;
}

/** An estimate for the objects of a content, a send or a place. */
const FACT_BYTES = 300;
const MAX_READS = 50;

/**
 * The sightings of the records that match a search, in bounded memory. Those that haven't passed the filters yet are
 * kept for a while, because a later exchange may pass.
 */
export class Sightings {
  /** About how many selected records it has. A retry counts again. */
  count = 0;
  /** Whether selected records were left out. */
  isFull = false;
  readonly #byHash = new Map<number, Twins[]>();
  /** The oldest first. */
  readonly #unselected = new Set<Twins>();
  readonly #limit: number;
  readonly #maxBytes: number;
  readonly #hasOffset: (offset: number | undefined) => boolean;
  #selectedBytes = 0;
  #unselectedBytes = 0;
  #hasDoubts = false;

  /** @param hasOffset chooses records by their offset. Sightings elsewhere are only kept if they may be of the same record. */
  constructor(limit: number, maxBytes: number, hasOffset: (offset: number | undefined) => boolean) {
    this.#hasOffset = hasOffset;
    this.#limit = limit;
    this.#maxBytes = maxBytes;
  }

  get selected(): Twins[] {
    return [...this.#byHash.values()].flat().filter(({ isSelected }) => isSelected);
  }

  addSend(record: RecordContent, send: Send): void {
    const isHere = this.#hasOffset(send.offset);
    const isInDoubt = send.offset === undefined || send.batch.heard !== "success";
    if (!isHere && !isInDoubt && !this.#isInDoubt(record)) return;
    const twins = this.#twinsOf(record, send.isSelected && isHere);
    if (twins && isInDoubt) twins.isInDoubt = this.#hasDoubts = true;
    const last = twins?.sends.at(-1)?.batch;
    // The stories that have begun go on.
    const mayBeKnown = last ? last.heard !== "success" : twins?.places.size === 1;
    if (twins && this.#hasRoom(twins, mayBeKnown)) this.#grow(twins, () => twins.sends.push(send));
  }

  /** Returns the place that it keeps for the offset, if it has room. */
  addPlace(record: RecordContent, place: LogPlace): LogPlace | undefined {
    const isHere = this.#hasOffset(place.offset);
    if (!isHere && !this.#isInDoubt(record)) return undefined;
    const twins = this.#twinsOf(record, place.isSelected && isHere);
    if (!twins) return undefined;
    // A topic that is created again can get the same records at the same offsets.
    const key = `${place.partition.name} ${place.offset} ${place.timestamp}`;
    const known = twins.places.get(key);
    if (known) {
      known.isSelected ||= place.isSelected;
      return known;
    }
    if (!this.#hasRoom(twins, twins.places.size < twins.sends.length)) return undefined;
    this.#grow(twins, () => twins.places.set(key, place));
    return place;
  }

  #isInDoubt(record: RecordContent): boolean {
    return this.#hasDoubts && this.#find(record, hashOf(record))?.isInDoubt === true;
  }

  #find(record: RecordContent, hash: number): Twins | undefined {
    return this.#byHash.get(hash)?.find(({ content }) => isSameContent(content, record));
  }

  #twinsOf(record: RecordContent, isSelected: boolean): Twins | undefined {
    const hash = hashOf(record);
    const known = this.#find(record, hash);
    if (known && (known.isSelected || !isSelected)) return known;
    if (this.#isAtLimit) {
      this.isFull ||= isSelected;
      return undefined;
    }
    const twins = known ?? this.#add(record, hash);
    if (isSelected) this.#select(twins);
    return twins;
  }

  #add({ key, value, headers }: RecordContent, hash: number): Twins {
    const content = {
      key: copyOf(key),
      value: copyOf(value),
      headers: headers.map((header) => ({ key: header.key, value: copyOf(header.value) })),
    };
    const twins: Twins = {
      content,
      hash,
      sends: [],
      places: new Map(),
      isSelected: false,
      size: sizeOf(content),
      isInDoubt: false,
    };
    for (const oldest of this.#unselected) {
      if (this.#unselectedBytes <= this.#maxBytes) break;
      this.#forget(oldest);
    }
    if (!this.#byHash.get(hash)?.push(twins)) this.#byHash.set(hash, [twins]);
    this.#unselected.add(twins);
    this.#unselectedBytes += twins.size;
    return twins;
  }

  #select(twins: Twins): void {
    twins.isSelected = true;
    this.#unselected.delete(twins);
    this.#unselectedBytes -= twins.size;
    this.#selectedBytes += twins.size;
    this.count += countOf(twins);
  }

  #forget(twins: Twins): void {
    const others = this.#byHash.get(twins.hash)!.filter((other) => other !== twins);
    if (others.length > 0) this.#byHash.set(twins.hash, others);
    else this.#byHash.delete(twins.hash);
    this.#unselected.delete(twins);
    this.#unselectedBytes -= twins.size;
  }

  get #isAtLimit(): boolean {
    return this.count >= this.#limit || this.#selectedBytes >= this.#maxBytes;
  }

  #hasRoom(twins: Twins, mayBeKnown: boolean): boolean {
    if (countOf(twins) === 0) return true;
    if (!twins.isSelected) return twins.size < this.#maxBytes;
    const hasRoom = !this.#isAtLimit || (mayBeKnown && this.#selectedBytes < 2 * this.#maxBytes);
    this.isFull ||= !hasRoom;
    return hasRoom;
  }

  #grow(twins: Twins, add: () => void): void {
    const before = countOf(twins);
    add();
    twins.size += FACT_BYTES;
    if (!twins.isSelected) {
      this.#unselectedBytes += FACT_BYTES;
      return;
    }
    this.#selectedBytes += FACT_BYTES;
    this.count += countOf(twins) - before;
  }
}

/** Notes what a client did with the record at a place. */
export function addRead({ reads }: LogPlace, read: Omit<Read, "first" | "last" | "count">, sighting: Sighting): void {
  const known = reads.find(
    ({ kind, client, delivery, refusal, isUnconfirmed }) =>
      kind === read.kind &&
      client === read.client &&
      delivery === read.delivery &&
      refusal === read.refusal &&
      isUnconfirmed === read.isUnconfirmed,
  );
  if (known) {
    known.count++;
    known.last = sighting;
  } else if (reads.length < MAX_READS) reads.push({ ...read, first: sighting, last: sighting, count: 1 });
}

function countOf({ sends, places }: Twins): number {
  return Math.max(sends.length, places.size);
}

function hashOf({ key, value, headers }: RecordContent): number {
  const parts = [key, value, ...headers.flatMap((header) => [encodeUtf8(header.key), header.value])];
  return parts.reduce((hash, part) => (Math.imul(hash, 0x9e37_79b1) + (part ? crc32c(part) : 1)) | 0, 0);
}

function isSameContent(one: RecordContent, other: RecordContent): boolean {
  if (!isSameBytes(one.key, other.key) || !isSameBytes(one.value, other.value)) return false;
  const { headers } = other;
  return (
    one.headers.length === headers.length &&
    one.headers.every(({ key, value }, i) => key === headers[i]!.key && isSameBytes(value, headers[i]!.value))
  );
}

function copyOf(bytes: Uint8Array | null): Uint8Array | null {
  return bytes && new Uint8Array(bytes);
}

function sizeOf({ key, value, headers }: RecordContent): number {
  const inHeaders = headers.reduce((sum, own) => sum + FACT_BYTES + own.key.length + (own.value?.length ?? 0), 0);
  return 2 * FACT_BYTES + (key?.length ?? 0) + (value?.length ?? 0) + inHeaders;
}
