import type { ConnectionInfo, Endpoint, SideIndex } from "../capture/index.ts";
import type { TlsOutcome } from "../tls/index.ts";

/** Bytes of one direction of a connection that weren't read, or that the capture lacks. */
export interface Loss {
  from: Endpoint;
  to: Endpoint;
  /** The time of the first of them, in microseconds since 1970. NaN if unknown. */
  time: number;
  unread: number;
  missing: number;
  /** What the first unread bytes are, if that is known. */
  what?: string;
}

/** A TLS connection that wasn't read to its end. */
export interface UnreadTls extends Pick<ConnectionInfo, "endpoints"> {
  problem: string;
  hasHandshake: boolean;
}

/** A connection that began before the capture, and has no request in it. */
export interface UnidentifiedConnection extends Pick<ConnectionInfo, "endpoints"> {
  bytes: number;
  /** The protocol that one of its packets looks like. That packet could also have the value of a record. */
  protocol: string | undefined;
  /** Whether each side has sent bytes during the capture, even if the capture lacks them. */
  hasSent: readonly [boolean, boolean];
}

/** Some connections. Those beyond a limit are only counted. */
interface Connections<Connection> {
  count: number;
  first: Connection[];
}

/** Further losses are only counted. */
const MAX_LOSSES = 10;
const MAX_CONNECTIONS = 50_000;
/** The names in ALPN of the tunnels of Istio and Linkerd, which can carry any protocol. */
const TUNNEL = /^istio(?:-peer-exchange)?$|^transport\.l5d\.io\//;

/** Where the bytes of all connections went. Each byte counts once, so the sum is what the capture has. */
export class ByteCounts {
  /** In requests and responses, SASL tokens included. */
  frames = 0;
  /** Between frames. */
  unread = 0;
  /** In exchanges that began before the capture, or in a header in which it or the connection ends. */
  atEdges = 0;
  /** On connections that began before the capture and have no request in it. */
  unidentified = 0;
  readonly unidentifiedConnections: Connections<UnidentifiedConnection> = { count: 0, first: [] };
  /** Connections that were given up at a limit for memory. */
  droppedConnections = 0;
  /** By protocol, on connections that don't speak Kafka. */
  readonly foreign: Map<string, number> = new Map();
  /** Known to be missing in the capture. Not in the sum. */
  missing = 0;
  /** The first places with unread or missing bytes. */
  readonly losses: Loss[] = [];
  /** TLS connections that weren't read to their end, and may carry Kafka. */
  readonly unreadTls: Connections<UnreadTls> = { count: 0, first: [] };
  /** Those whose ALPN names another protocol. */
  readonly otherTls: Connections<UnreadTls> = { count: 0, first: [] };
  /** TLS connections whose handshake ended with an alert. */
  readonly refusedTls: Connections<UnreadTls> = { count: 0, first: [] };

  get notRead(): number {
    return this.unread + this.atEdges + this.unidentified;
  }

  /** Everything that the connections had. */
  get total(): number {
    return [...this.foreign.values()].reduce((sum, count) => sum + count, this.frames + this.notRead);
  }

  addLoss(
    kind: "unread" | "missing",
    count: number,
    { endpoints }: ConnectionInfo,
    side: SideIndex,
    time: number,
  ): void {
    if (count === 0) return;
    this[kind] += count;
    const from = endpoints[side];
    const known = this.losses.find((loss) => loss.from === from);
    if (known) known[kind] += count;
    else if (this.losses.length < MAX_LOSSES)
      this.losses.push({ from, to: endpoints[1 - side]!, time, unread: 0, missing: 0, [kind]: count });
  }

  /** Says what the unread bytes of a side are. */
  explainLoss(from: Endpoint, what: string): void {
    const loss = this.losses.find((own) => own.from === from);
    if (loss) loss.what = what;
  }

  addUnidentified(connection: UnidentifiedConnection): void {
    if (connection.protocol === undefined) this.unidentified += connection.bytes;
    else this.addForeign(connection.protocol, connection.bytes);
    if (connection.hasSent.includes(true)) addConnection(this.unidentifiedConnections, connection, MAX_CONNECTIONS);
  }

  addTls({ problem, keptBytes, alert, protocols = [] }: TlsOutcome, { endpoints, hasStart }: ConnectionInfo): void {
    if (keptBytes > 0) this.addForeign(problem ? "TLS" : "TLS overhead", keptBytes);
    if (!problem) return;
    const connection = { endpoints, problem, hasHandshake: hasStart };
    if (namesOtherProtocol(protocols)) addConnection(this.otherTls, connection, MAX_LOSSES);
    else if (alert) addConnection(this.refusedTls, connection, MAX_LOSSES);
    else addConnection(this.unreadTls, connection, MAX_CONNECTIONS);
  }

  addForeign(what: string, count: number): void {
    this.foreign.set(what, (this.foreign.get(what) ?? 0) + count);
  }
}

function namesOtherProtocol(protocols: readonly string[]): boolean {
  return protocols.some((name) => !TUNNEL.test(name)) && !protocols.some((name) => /kafka/i.test(name));
}

function addConnection<Connection>(connections: Connections<Connection>, connection: Connection, limit: number): void {
  if (++connections.count <= limit) connections.first.push(connection);
}
