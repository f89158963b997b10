import { defaultCatalog } from "../../core/catalog/index.ts";
import { ShortMap } from "../../core/collections/index.ts";
import { MemoryPool } from "../../core/conversation/index.ts";
import {
  type CapturedExchange,
  type CommandFilter,
  checkedFilter,
  type Filter,
  matcherOf,
  placesOf,
  publish,
} from "../../traffic/analysis/index.ts";
import {
  type CapturedMessage,
  type ClientConnection,
  type DissectedMessage,
  type Exchange,
  type ExchangeRow,
  FactFinder,
  MessageDecoder,
  type TopicNames,
  type TrafficEvent,
} from "../../traffic/dissect/index.ts";

const MAX_EXCHANGES = 10_000;
const MAX_BYTES = 1 << 26;
/** About the memory of a topic, a group or an error in a row. */
const NAME_BYTES = 48;

interface Kept {
  row: ExchangeRow & { connection: ClientConnection };
  frames: CapturedMessage[];
  size: number;
}

/** The newest exchanges of a tap, with their bytes. */
export class RecentExchanges {
  /** The numbers of the oldest one and the newest one. */
  first = 1;
  last = 0;
  readonly names: TopicNames;
  readonly #kept = new Map<number, Kept>();
  /** The requests that wait for a response. The dissector limits them, and ends each with an event. */
  readonly #waiting = new Map<ClientConnection, ShortMap<Exchange, CapturedMessage>>();
  readonly #decoder = new MessageDecoder(defaultCatalog());
  readonly #copies = new MemoryPool({ steps: 16, maxFreeBytes: 1 << 22 });
  #size = 0;

  constructor(names: TopicNames) {
    this.names = names;
  }

  add(event: TrafficEvent): void {
    if (event.kind === "request") this.#hold(event.exchange);
    else if (event.kind === "exchange") this.#keep(event.exchange);
    else if (event.kind === "closed") this.#waiting.delete(event.connection);
  }

  /** Copies a request at once, so that the dissector needs no copy of its own. */
  #hold(exchange: Exchange): void {
    const waiting = this.#waiting.getOrInsertComputed(exchange.connection, () => new ShortMap());
    waiting.add(exchange, this.#copyOf(exchange.sent));
  }

  #copyOf({ frame }: DissectedMessage): CapturedMessage {
    return { ...frame!, bytes: this.#copies.copy(frame!.bytes) };
  }

  #keep(exchange: Exchange): void {
    const waiting = this.#waiting.get(exchange.connection)!;
    const request = waiting.get(exchange)!;
    waiting.delete(exchange);
    const frames = exchange.received ? [request, this.#copyOf(exchange.received)] : [request];
    const { topics, sessionTopics = [], groups, errors } = exchange;
    const nameCount = topics.length + sessionTopics.length + groups.length + errors.length;
    const size = frames.reduce((sum, { bytes }) => sum + bytes.length, NAME_BYTES * nameCount);
    this.last = exchange.number;
    // The decoded messages take most of the memory. V8 copies an object much faster if it keeps its keys.
    const row = { ...exchange, sent: undefined, received: undefined };
    this.#kept.set(this.last, { row, frames, size });
    this.#size += size;
    while (this.#kept.size > MAX_EXCHANGES || (this.#size > MAX_BYTES && this.#kept.size > 1)) this.#dropOldest();
  }

  #dropOldest(): void {
    const { size, frames } = this.#kept.get(this.first)!;
    this.#kept.delete(this.first++);
    this.#size -= size;
    for (const { bytes } of frames) this.#copies.giveBack(bytes);
  }

  /** Decodes an exchange again, from bytes that stay valid. Undefined if it's gone. */
  exchangeOf(number: number): Exchange | undefined {
    const kept = this.#kept.get(number);
    if (!kept) return undefined;
    const [sent, received] = kept.frames
      .map((frame) => ({ ...frame, bytes: frame.bytes.slice() }))
      .map((frame) => ({ ...this.#decoder.decode(frame), frame }));
    return { ...kept.row, sent: sent!, received };
  }

  /** Decodes the exchanges that pass a test, the oldest first. */
  *where(isWanted: (row: ExchangeRow) => boolean): Generator<Exchange> {
    for (const [number, { row }] of this.#kept) if (isWanted(row)) yield this.exchangeOf(number)!;
  }

  /**
   * Decodes the exchanges that match a filter, the oldest first.
   * @throws KwireError if the filter is wrong
   */
  matching(filter: CommandFilter): Generator<Exchange> {
    const catalog = defaultCatalog();
    return this.where(matcherOf(filter, catalog, (row) => placesOf(catalog, this.names, this.exchangeOf(row.number)!)));
  }

  /**
   * Returns the exchanges that match a filter, as programs get them.
   * @throws KwireError if the filter is wrong
   */
  published(filter: Filter): (CapturedExchange & Pick<Exchange, "injected">)[] {
    const facts = new FactFinder(defaultCatalog(), this.names);
    return Array.from(this.matching(checkedFilter(filter)), (exchange) =>
      Object.assign(publish(exchange, facts), { injected: exchange.injected }),
    );
  }
}
