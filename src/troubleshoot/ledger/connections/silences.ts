import { ShortMap } from "../../../core/collections/index.ts";
import type { Exchange } from "../../../traffic/dissect/index.ts";
import { timeOf } from "../measures/occurrences.ts";

/** A request that waited in a silence. */
export interface Witness {
  /** When its response should have come, in seconds since 1970. */
  due: number;
  /** When the client closed the connection, if it did. */
  gaveUp?: number;
  correlationId: number;
  /** Whether the connection has had a response before. A broker that starts accepts connections before it is ready. */
  isEstablished: boolean;
  /** Whether the response depends on other brokers. */
  needsOthers: boolean;
  /** Its number, once it is certain that the request really waited: the capture hasn't just lost the response. */
  exchange: number | undefined;
}

/** A time in which a broker sent no response at all. */
export interface Silence {
  end: number;
  /** The first request of each connection, by the connection's ID. */
  witnesses: Map<number, Witness>;
}

const MAX_SILENCES = 10;
const MAX_WITNESSES = 20;
/** Shorter silences aren't kept. */
const MIN_SECONDS = 1;

/** Finds the longest times in which requests were due and a broker sent no response. */
export class Silences {
  #past: (Silence & { start: number })[] = [];
  /** Since the last response. It ends with the last request, because the capture of this broker may have ended there. */
  readonly #current = { start: Number.POSITIVE_INFINITY, end: 0, witnesses: new ShortMap<number, Witness>() };

  get all(): Silence[] {
    return [...this.#past, this.#currentUntil(this.#current.end)];
  }

  begin(exchange: Exchange, due: number, isEstablished: boolean): void {
    const { correlationId, connection, sent } = exchange;
    const current = this.#current;
    current.end = timeOf(exchange);
    if (current.witnesses.get(connection.id) || current.witnesses.size === MAX_WITNESSES) return;
    current.start = Math.min(current.start, due);
    const needsOthers = sent.value.timeoutMs !== undefined && sent.value.acks !== 1;
    current.witnesses.add(connection.id, { due, correlationId, isEstablished, needsOthers, exchange: undefined });
  }

  closed(connection: number, time: number): void {
    // The event comes when both sides have closed, which can be after the silence.
    for (const { witnesses } of [...this.#past, this.#current]) {
      const witness = witnesses.get(connection);
      if (witness) witness.gaveUp = time;
    }
  }

  end(exchange: Exchange): void {
    const current = this.#current;
    confirm(current.witnesses, exchange, false);
    for (const silence of this.#past) confirm(silence.witnesses, exchange, true);
    if (exchange.outcome !== "response") return;
    const time = timeOf(exchange);
    // After a lost packet, a response is read later than those of other connections.
    for (const silence of this.#past) if (time > silence.start && time < silence.end) silence.end = time;
    if (time - current.start >= MIN_SECONDS && current.witnesses.size > 1) {
      const silences = [...this.#past, this.#currentUntil(time)];
      this.#past = silences.sort((a, b) => b.end - b.start - (a.end - a.start)).slice(0, MAX_SILENCES);
    }
    current.start = Number.POSITIVE_INFINITY;
    current.witnesses.clear();
  }

  #currentUntil(end: number): Silence & { start: number } {
    const { start, witnesses } = this.#current;
    return { start, end, witnesses: new Map(witnesses.entries()) };
  }
}

function confirm(
  witnesses: Pick<ShortMap<number, Witness>, "get" | "delete">,
  exchange: Exchange,
  isOver: boolean,
): void {
  const { connection, correlationId, outcome, number, flaws } = exchange;
  const witness = witnesses.get(connection.id);
  if (witness?.correlationId !== correlationId) return;
  // A broker that goes on responds or closes the connection. If the capture has neither, it has lost packets.
  const isUnanswered =
    outcome === "closed-by-client" || (!isOver && (outcome === "waiting" || outcome === "no-response"));
  if (flaws.length === 0 && (outcome === "response" || (isUnanswered && connection.missingBytes === 0)))
    witness.exchange = number;
  else witnesses.delete(connection.id);
}
