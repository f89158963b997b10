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

/** Some TLS connections, and what happened to the first ones. */
export interface TlsFailures {
  count: number;
  reasons: string[];
}

/** Further losses are only counted. */
const MAX_LOSSES = 10;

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
  /** The largest of those connections. */
  largestUnidentified: { info: ConnectionInfo; bytes: number } | undefined;
  /** Connections that were given up at a limit for memory. */
  droppedConnections = 0;
  /** By protocol, on connections that don't speak Kafka. */
  readonly foreign: Map<string, number> = new Map();
  /** Known to be missing in the capture. Not in the sum. */
  missing = 0;
  /** The first places with unread or missing bytes. */
  readonly losses: Loss[] = [];
  /** TLS connections that weren't read to their end. */
  readonly unreadTls: TlsFailures = { count: 0, reasons: [] };
  /** TLS connections whose handshake ended with an alert. */
  readonly refusedTls: TlsFailures = { count: 0, reasons: [] };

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

  addUnidentified(bytes: number, info: ConnectionInfo): void {
    this.unidentified += bytes;
    if (bytes > (this.largestUnidentified?.bytes ?? 0)) this.largestUnidentified = { info, bytes };
  }

  addTls({ problem, keptBytes, alert }: TlsOutcome, { endpoints: [from, to] }: ConnectionInfo): void {
    if (keptBytes > 0) this.addForeign(problem ? "TLS" : "TLS overhead", keptBytes);
    const failures = alert ? this.refusedTls : this.unreadTls;
    if (problem && ++failures.count <= MAX_LOSSES) failures.reasons.push(`${from.text} > ${to.text}: ${problem}`);
  }

  addForeign(what: string, count: number): void {
    this.foreign.set(what, (this.foreign.get(what) ?? 0) + count);
  }
}
