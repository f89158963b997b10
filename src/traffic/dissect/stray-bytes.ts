import type { KnownApis, PendingRequests, Refused } from "../../core/conversation/index.ts";
import { grouped } from "../../core/text/index.ts";
import { int32At } from "../../core/wire/index.ts";

/** Bytes that one side sent where a message should begin, although the capture lacks nothing before them. */
export interface StrayBytes {
  kind: "response-to-acks-0" | "second-response" | "unrequested-response" | "wrong-size" | "wrong-header";
  /** What the first ones are: `a response to exchange 1, which has acks=0`. */
  text: string;
  /** Their position in what that side sent. */
  byteOffset: number;
  /** In microseconds since 1970. */
  time: number;
  /** The exchange that these bytes respond to, or else the last one before them. 0 at the start of a connection. */
  exchange: number;
  /** How many bytes weren't read, up to the first gap. */
  count: number;
  /** Whether a request on the connection, or a header in these bytes, shows that the client speaks Kafka. */
  isKafka: boolean;
  /** The size that they begin with, if they may be a real message that is too large to be read. */
  largeSize: number | undefined;
}

/** The kind of some stray bytes, without their position and count. */
export type StrayIdentity = Pick<StrayBytes, "kind" | "text" | "exchange"> &
  Partial<Pick<StrayBytes, "isKafka" | "largeSize">>;

/** The facts of an exchange that later bytes can refer to. */
interface EndedExchange {
  number: number;
  correlationId: number;
  outcome: string;
}

/** A producer with acks=0 doesn't wait, so it can send this many requests before a response to the first one arrives. */
const MAX_WITHOUT_ACKS = 1024;

/** Remembers the last exchanges of a connection, and uses them to identify stray bytes. */
export class StrayIdentifier {
  #lastExchange = 0;
  #lastCorrelationId = Number.NaN;
  #hasResponse = false;
  /** A ring with the correlation ID and the number of each recent exchange with acks=0. */
  #withoutAcks: { ids: number[]; numbers: number[]; count: number } | undefined;

  /** Takes each exchange that has ended. */
  add({ number, correlationId, outcome }: EndedExchange): void {
    this.#lastExchange = number;
    this.#lastCorrelationId = correlationId;
    this.#hasResponse = outcome === "response";
    if (outcome !== "acks-0") return;
    this.#withoutAcks ??= { ids: [], numbers: [], count: 0 };
    const at = this.#withoutAcks.count++ % MAX_WITHOUT_ACKS;
    this.#withoutAcks.ids[at] = correlationId;
    this.#withoutAcks.numbers[at] = number;
  }

  /** Identifies bytes that can't be a frame. */
  identify(refused: Refused, pending: PendingRequests, apis: KnownApis): StrayIdentity {
    const { direction, head, at, reason } = refused;
    if (at === 0) {
      const hasHeader = direction === "request" ? isRequestHeader(head, apis) : !!pending.find(int32At(head, 4));
      return { ...sizeIdentity(refused, hasHeader), exchange: this.#lastExchange, isKafka: hasHeader };
    }
    const correlationId = int32At(head, 4);
    if (direction === "response" && !pending.find(correlationId)) return this.#responseWith(correlationId);
    return { kind: "wrong-header", text: `a header that can't be read: ${reason}`, exchange: this.#lastExchange };
  }

  #responseWith(correlationId: number): StrayIdentity {
    const { ids = [], numbers = [] } = this.#withoutAcks ?? {};
    const withoutAcks = numbers[ids.indexOf(correlationId)];
    if (withoutAcks !== undefined) {
      const text = `a response to exchange ${withoutAcks}, which has acks=0`;
      return { kind: "response-to-acks-0", text, exchange: withoutAcks };
    }
    const exchange = this.#lastExchange;
    if (this.#hasResponse && correlationId === this.#lastCorrelationId)
      return { kind: "second-response", text: `a second response with the ID of exchange ${exchange}`, exchange };
    const text = `a response with correlation ID ${correlationId}, which no request waits for`;
    return { kind: "unrequested-response", text, exchange };
  }
}

function sizeIdentity(
  { head, available, code, direction }: Refused,
  hasHeader: boolean,
): Omit<StrayIdentity, "exchange"> {
  const size = int32At(head, 0);
  const kind = "wrong-size";
  const swapped = new DataView(head.buffer, head.byteOffset).getInt32(0, true);
  if (hasHeader && swapped === available - 4) return { kind, text: `the size ${swapped} in little-endian order` };
  if (size < 0) return { kind, text: `the negative size ${size}` };
  if (code !== "limit") return { kind, text: `the size ${size}, which is too small for a ${direction}` };
  return { kind, text: `the size ${grouped(size)}, which is too large`, largeSize: hasHeader ? size : undefined };
}

/** Whether the bytes after a size are a known API and version, a correlation ID, and a client ID of printable text. */
function isRequestHeader(head: Uint8Array, apis: KnownApis): boolean {
  if (head.length < 15) return false;
  const view = new DataView(head.buffer, head.byteOffset, head.length);
  const clientId = head.subarray(14, 14 + Math.max(view.getInt16(12), 0));
  const isText = clientId.length > 0 && clientId.every((byte) => byte >= 0x20 && byte < 0x7f);
  return isText && apis.findHeaderVersion("request", view.getInt16(4), view.getInt16(6)) !== undefined;
}
