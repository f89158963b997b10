import { defaultCatalog } from "../../../core/catalog/index.ts";
import type { Subject } from "../../../core/protocol/index.ts";
import { blankedFrame } from "../../../live/record/index.ts";
import {
  type CapturedMessage,
  type Exchange,
  type ExchangeRow,
  MessageDecoder,
  messagesOf,
  rowOf,
  subjectOf,
} from "../../../traffic/dissect/index.ts";

const MAX_EXCHANGES = 10_000;
const MAX_BYTES = 1 << 26;
/** A row keeps this many topics, groups and errors. */
const MAX_NAMES = 20;

interface Kept {
  row: ExchangeRow;
  frames: CapturedMessage[];
}

/** The newest exchanges of a tap, with their bytes. */
export class RecentExchanges {
  /** The number of the newest one. */
  last = 0;
  readonly #kept = new Map<number, Kept>();
  readonly #decoder = new MessageDecoder(defaultCatalog());
  #first = 1;
  #size = 0;

  add(exchange: Exchange): void {
    const frames = messagesOf(exchange).map(({ frame }) => ({ ...frame!, bytes: frame!.bytes.slice() }));
    this.last = exchange.number;
    this.#kept.set(this.last, { row: shortRow(exchange), frames });
    this.#size += sizeOf(frames);
    while (this.#kept.size > MAX_EXCHANGES || (this.#size > MAX_BYTES && this.#kept.size > 1)) {
      this.#size -= sizeOf(this.#kept.get(this.#first)!.frames);
      this.#kept.delete(this.#first++);
    }
  }

  /** The rows after a number that are still there, the oldest first. */
  rowsAfter(number: number): ExchangeRow[] {
    const rows: ExchangeRow[] = [];
    for (let next = Math.max(number + 1, this.#first); next <= this.last; next++) rows.push(this.#kept.get(next)!.row);
    return rows;
  }

  /** The request and its response. Undefined if they are gone. */
  messagesOf(number: number, showSecrets: boolean): { subject: Subject | undefined; bytes: Uint8Array }[] | undefined {
    const kept = this.#kept.get(number);
    const messages = kept?.frames.map((frame) => ({ ...this.#decoder.decode(frame), frame }));
    return messages?.map((message) => ({
      subject: subjectOf(defaultCatalog(), message.frame),
      bytes: showSecrets
        ? message.frame.bytes
        : blankedFrame({ sent: messages[0]!, clientId: kept!.row.clientId }, message),
    }));
  }
}

function shortRow(exchange: Exchange): ExchangeRow {
  const row = rowOf(exchange);
  for (const key of ["topics", "sessionTopics", "unnamedTopics", "groups", "errors"] as const)
    if (row[key] && row[key].length > MAX_NAMES) Object.assign(row, { [key]: row[key].slice(0, MAX_NAMES) });
  return row;
}

function sizeOf(frames: readonly CapturedMessage[]): number {
  return frames.reduce((sum, { bytes }) => sum + bytes.length, 0);
}
