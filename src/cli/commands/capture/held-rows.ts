import { type Exchange, type ExchangeRow, rowOf, type TopicNames } from "../../../traffic/dissect/index.ts";

/** Enough for about 600,000 rows. */
const MAX_BYTES = 1 << 25;
/** The share of that memory that rows can take at the start of the files. */
const HEAD_START = 1 / 8;
const BLOCK_ROWS = 1024;
/** Its numbers, and two references. */
const ROW_BYTES = 48;
const NUMBER_BYTES = 32;
/** A pattern takes at most this much memory for each character of its JSON. */
const BYTES_PER_CHARACTER = 4;
/** A row is only compared with this many patterns. */
const MAX_COMPARED = 16;

/** A row that stands for all that differ from it only in their numbers and their client's address. */
type Pattern = ExchangeRow;

interface Block {
  numbers: DataView;
  clients: string[];
  patterns: Pattern[];
}

/**
 * Holds rows back until their topic IDs have names, so that the files are only read once. Rows stay in their order.
 * Most differ only in a few numbers, so they take little memory.
 */
export class HeldRows {
  /** The IDs that the rows wait for. */
  readonly #ids = new Set<string>();
  readonly #names: TopicNames;
  readonly #onRow: (row: ExchangeRow) => void;
  readonly #blocks: Block[] = [];
  /** By their hash. */
  readonly #patterns = new Map<number, Pattern[]>();
  /** A number for each name in the patterns, because joining names to a key is slow. */
  readonly #numbers = new Map<string | null, number>();
  #bytes = 0;

  constructor(names: TopicNames, onRow: (row: ExchangeRow) => void) {
    this.#names = names;
    this.#onRow = onRow;
  }

  /**
   * Returns the IDs that the rows wait for, if the rows of all files won't fit.
   * @param share how much of the files has been read
   */
  overflowAt(share: number): string[] | undefined {
    return this.#bytes > MAX_BYTES * Math.min(share + HEAD_START, 1) ? [...this.#ids] : undefined;
  }

  /**
   * Passes a row on, unless it has an ID without a name or comes after a row that is held.
   * @param expectsNames false if waiting is of no use
   */
  add(row: Exchange, expectsNames: boolean): void {
    if (!expectsNames) this.release();
    if (this.#blocks.length === 0 && !(expectsNames && row.unnamedTopics.length > 0)) return this.#onRow(row);
    let block = this.#blocks.at(-1);
    if (!block || block.clients.length === BLOCK_ROWS) {
      block = { numbers: new DataView(new ArrayBuffer(BLOCK_ROWS * NUMBER_BYTES)), clients: [], patterns: [] };
      this.#blocks.push(block);
    }
    const { numbers, clients, patterns } = block;
    const at = clients.length * NUMBER_BYTES;
    numbers.setFloat64(at, row.time);
    numbers.setFloat64(at + 8, row.latencyMs ?? 0);
    numbers.setUint32(at + 16, row.number);
    numbers.setInt32(at + 20, row.correlationId);
    numbers.setUint32(at + 24, row.requestBytes);
    numbers.setUint32(at + 28, row.responseBytes ?? 0);
    clients.push(row.client);
    patterns.push(this.#patternOf(row));
    this.#bytes += ROW_BYTES;
  }

  /** Passes the rows on if all their IDs have names by now. */
  releaseIfNamed(): void {
    for (const id of this.#ids) {
      if (!this.#names.find(id)) return;
      this.#ids.delete(id);
    }
    this.release();
  }

  /** Passes the rows on, with the names that are known. */
  release(): void {
    if (this.#blocks.length === 0) return;
    for (const patterns of this.#patterns.values()) for (const pattern of patterns) this.#rename(pattern);
    for (const block of this.#blocks.splice(0))
      for (let i = 0; i < block.clients.length; i++) this.#onRow(rowAt(block, i));
    this.#patterns.clear();
    this.#numbers.clear();
    this.#ids.clear();
    this.#bytes = 0;
  }

  #patternOf(row: Exchange): Pattern {
    const key = this.#hashOf(row);
    const patterns = this.#patterns.get(key) ?? [];
    for (let i = patterns.length - 1; i >= 0 && i >= patterns.length - MAX_COMPARED; i--)
      if (fits(row, patterns[i]!)) return patterns[i]!;
    const pattern = rowOf(row);
    patterns.push(pattern);
    this.#patterns.set(key, patterns);
    for (const id of row.unnamedTopics) this.#ids.add(id);
    this.#bytes += BYTES_PER_CHARACTER * JSON.stringify(pattern).length;
    return pattern;
  }

  #hashOf({ apiKey, clientId, broker, topics, sessionTopics }: ExchangeRow): number {
    let hash = this.#mix(this.#mix(apiKey, clientId), broker);
    for (let i = 0; i < topics.length; i++) hash = this.#mix(hash, topics[i]!);
    for (let i = 0; sessionTopics && i < sessionTopics.length; i++) hash = this.#mix(hash, sessionTopics[i]!);
    return hash;
  }

  #mix(hash: number, name: string | null): number {
    const number = this.#numbers.getOrInsert(name, this.#numbers.size);
    return (Math.imul(hash, 0x2545_f491) + number + 1) & 0x3fff_ffff;
  }

  #rename(pattern: Pattern): void {
    const nameOf = (topic: string): string => this.#names.find(topic) ?? topic;
    pattern.topics = [...new Set(pattern.topics.map(nameOf))];
    pattern.sessionTopics = pattern.sessionTopics?.map(nameOf);
    pattern.unnamedTopics = pattern.unnamedTopics.filter((id) => nameOf(id) === id);
    pattern.errors = pattern.errors.map((error) => ({ ...error, topic: error.topic && nameOf(error.topic) }));
  }
}

function rowAt({ numbers, clients, patterns }: Block, index: number): ExchangeRow {
  const at = index * NUMBER_BYTES;
  const row = { ...patterns[index]! };
  row.time = numbers.getFloat64(at);
  if (row.latencyMs !== null) row.latencyMs = numbers.getFloat64(at + 8);
  row.number = numbers.getUint32(at + 16);
  row.correlationId = numbers.getInt32(at + 20);
  row.requestBytes = numbers.getUint32(at + 24);
  if (row.responseBytes !== null) row.responseBytes = numbers.getUint32(at + 28);
  row.client = clients[index]!;
  return row;
}

function fits(row: ExchangeRow, pattern: Pattern): boolean {
  return (
    row.broker === pattern.broker &&
    row.apiKey === pattern.apiKey &&
    row.apiVersion === pattern.apiVersion &&
    row.clientId === pattern.clientId &&
    row.clientSoftware === pattern.clientSoftware &&
    row.outcome === pattern.outcome &&
    row.throttleMs === pattern.throttleMs &&
    row.maxWaitMs === pattern.maxWaitMs &&
    row.queuedMs === pattern.queuedMs &&
    row.injected === pattern.injected &&
    (row.latencyMs === null) === (pattern.latencyMs === null) &&
    (row.responseBytes === null) === (pattern.responseBytes === null) &&
    isSame(row.topics, pattern.topics) &&
    isSame(row.sessionTopics, pattern.sessionTopics) &&
    isSame(row.unnamedTopics, pattern.unnamedTopics) &&
    isSame(row.groups, pattern.groups) &&
    isSame(row.errors, pattern.errors) &&
    isSame(row.flaws, pattern.flaws) &&
    isSame(row.mistakes, pattern.mistakes)
  );
}

function isSame(a: readonly unknown[] | undefined, b: readonly unknown[] | undefined): boolean {
  if (a === b) return true;
  if (!a || a.length !== b?.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}
