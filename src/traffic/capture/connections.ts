import { TcpConnection } from "./connection.ts";
import type { ConnectionInfo, ConnectionReader, Endpoint } from "./connection-reader.ts";
import { ConnectionTable, type TcpRoute } from "./connection-table.ts";
import { endpointOf, formatAddress } from "./endpoint.ts";
import type { Segment } from "./ip-layer.ts";
import { type Holdings, Outlet } from "./outlet.ts";
import { RecentSegments } from "./recent-segments.ts";
import { TcpSender } from "./sender.ts";
import { SocketPair } from "./socket-pair.ts";
import type { Backlog, TcpSide } from "./tcp-side.ts";

/** Limits memory. The connection that was silent for the longest time ends first. */
const MAX_CONNECTIONS = 1 << 14;
/** Limits what the readers hold together. The one with the most doesn't count, so a frame of any size can be read. */
const MAX_HELD_BYTES = 1 << 27;
/** That limit is checked after this many bytes of segments. */
const CHECK_BYTES = 1 << 23;

const FIN = 1;
const SYN = 2;
const RST = 4;
const ACK = 16;

/** How many connections are remembered after their end, so that segments that are sent again don't open new ones. */
const MAX_ENDED = 1000;

/** Receive windows are smaller. A segment that is further away belongs to another connection, whose start isn't there. */
const MAX_JUMP = 1 << 30;

/** A connection, as it appears with one pair of addresses and ports. */
interface Entry {
  pair: SocketPair;
  connection: TcpConnection;
  endpoints: ConnectionInfo["endpoints"];
  senders: readonly [TcpSender, TcpSender];
  /** Whether an earlier entry has the same connection, on the other side of NAT. */
  isCopy: boolean;
}

/** Assigns TCP segments to connections. */
export class TcpConnections {
  /** How often a connection appeared again with other addresses. */
  copies = 0;
  readonly #segments = new RecentSegments<TcpRoute<Entry>>();
  readonly #open: (info: ConnectionInfo) => ConnectionReader;
  readonly #entries = new ConnectionTable<Entry>();
  /** Entries whose connection has ended, the oldest first. */
  readonly #ended = new Map<string, Entry>();
  readonly #backlog: Backlog = { bytes: 0 };
  readonly #holdings: Holdings = { bytes: 0 };
  #uncheckedBytes = 0;
  /** The time of the last segment. */
  #time = Number.NaN;

  /** @param open is called for each connection */
  constructor(open: (info: ConnectionInfo) => ConnectionReader) {
    this.#open = open;
  }

  add(segment: Segment, time: number): void {
    const { bytes, view, start, dataStart, end, dataEnd } = segment;
    this.#time = time;
    const flags = bytes[start + 13]!;
    const sequence = view.getInt32(start + 4);
    const route = this.#entries.find(segment) ?? this.#begin(segment, flags);
    const { entry, side } = route;
    const { connection, senders } = entry;
    const sender = connection.sides[side];
    const first = flags & SYN ? (sequence + 1) | 0 : sequence;
    const size = dataEnd - dataStart;

    if (flags & RST && sender.isOutsideWindow(sequence)) return;
    if (isOther(connection, sender, flags, sequence, size)) {
      this.#remove(entry, "closed");
      return this.add(segment, time);
    }
    this.#segments.add(segment, route);
    sender.isSeen = true;
    if (flags & SYN) {
      sender.initial = sequence;
      sender.next ??= first;
      senders[side].open(first, time);
    }
    const confirmed = flags & ACK ? view.getInt32(start + 8) : undefined;
    if (size > 0) senders[side].send((first + size) | 0, time);
    if (confirmed !== undefined && !(flags & RST))
      senders[side === 0 ? 1 : 0].confirm(confirmed, time, size === 0 && !(flags & FIN));
    // A segment without data can show that the one before it is missing.
    if (size > 0 || (!(flags & RST) && sender.final === undefined && sender.isBehind(first))) {
      const data = bytes.subarray(Math.min(dataStart, end), end);
      connection.add(side, { sequence: first, bytes: data, missing: size - data.length, confirmed, time });
    }
    if (confirmed !== undefined) connection.confirm(side === 0 ? 1 : 0, confirmed);
    // With SYN, this call happens early. So V8 doesn't have to compile this method again at the first FIN.
    if (flags & (SYN | FIN | RST) || connection.closing) this.#followEnd(route, flags, sequence, (first + size) | 0);
    this.#uncheckedBytes += end - start;
    if (this.#uncheckedBytes > CHECK_BYTES) this.#limitHeldBytes();
  }

  /** Notes a FIN or RST, and ends a connection that is complete. */
  #followEnd({ entry, side }: TcpRoute<Entry>, flags: number, sequence: number, after: number): void {
    const { connection, senders } = entry;
    const time = this.#time;
    if (flags & FIN) connection.sides[side].final = after;
    if (flags & RST) connection.sides[side].reset = sequence;
    if (flags & (FIN | RST)) {
      senders[side].closedAt ??= time;
      connection.closing ??= { how: flags & RST ? "reset" : "closed", by: side, time };
    }
    if (flags & RST || (connection.sides[0].isComplete && connection.sides[1].isComplete)) this.#end(entry);
  }

  /** Adds a segment without a sequence number, as the next one of its direction. */
  addNext(segment: Segment, time: number): void {
    this.#time = time;
    const { entry, side } = this.#entries.find(segment) ?? this.#begin(segment, 0);
    segment.view.setInt32(segment.start + 4, entry.connection.sides[side].next ?? 0);
    this.add(segment, time);
  }

  /** Ends all connections. */
  end(): void {
    for (const entry of this.#entries.entries()) {
      entry.connection.end("capture-ended", this.#time);
      this.#entries.delete(entry);
    }
  }

  #end(entry: Entry): void {
    const { key } = entry.pair;
    if (this.#ended.get(key) === entry) return;
    entry.connection.end("closed", this.#time);
    this.#ended.delete(key);
    this.#ended.set(key, entry);
    if (this.#ended.size <= MAX_ENDED) return;
    const [oldest] = this.#ended.values();
    this.#entries.delete(oldest!);
    this.#ended.delete(oldest!.pair.key);
  }

  /** Ends many at once, because sorting the connections takes long. */
  #endOldest(): void {
    for (const entry of this.#entries.entries()) {
      if (this.#entries.size <= MAX_CONNECTIONS - 1024) return;
      this.#remove(entry);
    }
  }

  #limitHeldBytes(): void {
    this.#uncheckedBytes = 0;
    if (this.#holdings.bytes <= MAX_HELD_BYTES) return;
    const entries = this.#entries.entries();
    const sizes = entries.map(({ connection, isCopy }) => (isCopy ? 0 : connection.heldBytes));
    const largest = sizes.reduce((most, size) => Math.max(most, size), 0);
    let excess = sizes.reduce((sum, size) => sum + size, 0) - largest - MAX_HELD_BYTES;
    for (let i = 0; excess > 0; i++) {
      if (sizes[i]! > 0) this.#remove(entries[i]!);
      excess -= sizes[i]!;
    }
  }

  /** Ends a connection. Later segments begin a new one. */
  #remove(entry: Entry, how: "closed" | "dropped" = "dropped"): void {
    entry.connection.end(how, this.#time);
    this.#entries.delete(entry);
    this.#entries.forgetRecent();
  }

  #begin(segment: Segment, flags: number): TcpRoute<Entry> {
    if (this.#entries.size === MAX_CONNECTIONS) this.#endOldest();
    const pair = new SocketPair(segment);
    const ends = endpointsOf(segment);
    const original = this.#segments.find(segment);
    if (original && isTranslated(original, ends)) {
      this.copies++;
      // Both entries feed one connection, which takes the copies for segments that were sent again.
      return this.#entries.add({ ...original.entry, pair, isCopy: true }, segment, original.side);
    }
    // The side that confirms a SYN didn't open the connection.
    const isOpener = (flags & (SYN | ACK)) !== (SYN | ACK);
    const senders = [new TcpSender(), new TcpSender()] as const;
    const info: ConnectionInfo = {
      senders,
      endpoints: isOpener ? ends : [ends[1], ends[0]],
      // Without the opener's SYN, the loss of its first bytes wouldn't show.
      hasStart: isOpener && (flags & SYN) !== 0,
      time: this.#time,
    };
    const connection = new TcpConnection(new Outlet(this.#open(info), this.#holdings), this.#backlog);
    const entry: Entry = { pair, connection, endpoints: info.endpoints, senders, isCopy: false };
    return this.#entries.add(entry, segment, isOpener ? 0 : 1);
  }
}

function isTranslated({ entry, side }: TcpRoute<Entry>, [source, target]: readonly [Endpoint, Endpoint]): boolean {
  const { endpoints, connection } = entry;
  return (
    !connection.isEnded &&
    (endpoints[side].address !== source.address || endpoints[1 - side]!.address !== target.address)
  );
}

/** Whether a segment belongs to another connection with the same addresses and ports. */
function isOther({ isEnded }: TcpConnection, sender: TcpSide, flags: number, sequence: number, size: number): boolean {
  const { next, initial } = sender;
  if (flags & SYN) return next !== undefined && initial !== sequence;
  if (next === undefined || size === 0) return false;
  const ahead = (sequence - next) | 0;
  return Math.abs(ahead) > MAX_JUMP || (isEnded && ahead + size > 0);
}

function endpointsOf({ view, start, addressView, addresses, addressSize }: Segment): [Endpoint, Endpoint] {
  const endAt = (index: number): Endpoint => {
    const address = formatAddress(addressView, addresses + index * addressSize, addressSize);
    const port = view.getUint16(start + 2 * index);
    return endpointOf(address, port);
  };
  return [endAt(0), endAt(1)];
}
