import type { Socket } from "node:net";
import type { Injector } from "../../live/faults/index.ts";
import { describeSocketError } from "../../live/net/index.ts";
import type { Peer } from "../../traffic/dissect/index.ts";
import type { ClusterNode } from "./addresses.ts";
import type { ChunkedFrame } from "./chunked-frame.ts";
import { hangUp } from "./hang-up.ts";
import { Link } from "./link.ts";
import type { LinkIo } from "./link-io.ts";
import type { LinkPool } from "./link-pool.ts";
import type { ConnectionObserver } from "./observer.ts";

const PEERS = ["client", "broker"] as const;
/** With more bytes waiting, the tap stops reading from their sender. */
const MAX_WAITING = 1 << 20;
const STALL_WARNING_MS = 10_000;
/** The default of a broker's `connections.max.idle.ms`. */
const STALL_LIMIT_MS = 600_000;
const KEEPALIVE_MS = 30_000;
/** How long a broker gets for the writes of a client that is gone. */
const DRAIN_MS = 30_000;

/** What a connection gets from its tap. */
export interface SocketLinkOptions
  extends Pick<LinkIo, "startOutage" | "killProgram" | "stopProgram" | "refuseTls" | "onlyWatches"> {
  sockets: Record<Peer, Socket>;
  addresses: Record<Peer, string>;
  nodeId(): number | undefined;
  observer: ConnectionObserver | undefined;
  injector: Injector;
  pool: LinkPool<SocketLink>;
  route(nodes: readonly ClusterNode[]): Promise<void>;
  warn(line: string): void;
  notice(line: string): void;
}

/** Returns microseconds since 1970. */
export function microseconds(): number {
  return Math.round((performance.timeOrigin + performance.now()) * 1000);
}

/** Runs a link on two sockets. Whatever goes wrong closes only these. */
export class SocketLink implements LinkIo {
  readonly addresses: Record<Peer, string>;
  readonly observer: ConnectionObserver | undefined;
  readonly onlyWatches: boolean;
  readonly notice: (line: string) => void;
  readonly nodeId: () => number | undefined;
  readonly now: () => number = microseconds;
  heldBytes = 0;
  readonly #options: SocketLinkOptions;
  readonly #sockets: Record<Peer, Socket>;
  readonly #link: Link;
  readonly #timers = new Set<NodeJS.Timeout>();
  /** While `draining`, the client is gone, but the broker has writes whose result the observer needs. */
  #state: "open" | "draining" | "closing" | "closed" = "open";
  #endedBy: Peer | undefined;
  #idleMs = 0;

  constructor(options: SocketLinkOptions) {
    this.#options = options;
    this.#sockets = options.sockets;
    this.addresses = options.addresses;
    this.observer = options.observer;
    this.onlyWatches = options.onlyWatches;
    this.notice = options.notice;
    this.nodeId = options.nodeId;
    this.#link = new Link(this, options.injector);
    options.pool.add(this);
    for (const peer of PEERS) this.#attach(peer, this.#sockets[peer]);
  }

  #attach(peer: Peer, socket: Socket): void {
    socket.allowHalfOpen = true;
    socket.setKeepAlive(true, KEEPALIVE_MS);
    socket.on("data", (chunk: Buffer) => this.#run(() => this.#link.push(peer, chunk)));
    socket.on("drain", () => this.#run(() => {}));
    const end = (): void => {
      this.#endedBy ??= peer;
      if (this.#state === "draining" && peer === "broker") this.destroy("closed");
      else this.#run(() => this.#link.end(peer));
    };
    if (socket.readableEnded) queueMicrotask(end);
    else socket.on("end", end);
    socket.on("error", (error) => {
      const isNews = this.#endedBy === undefined;
      this.#endedBy ??= peer;
      if (isNews && this.#state !== "closed") this.warn(`lost the ${peer}: ${describeSocketError(error)}`);
      if (peer === "client" && this.#link.awaitsWrite) this.#drain("reset");
      else this.destroy("reset");
    });
    socket.on("close", () => {
      if (PEERS.every((one) => this.#sockets[one].destroyed)) this.destroy("closed");
    });
  }

  send(to: Peer, frame: ChunkedFrame): void {
    const socket = this.#sockets[to];
    const { parts } = frame;
    if (parts.length > 1) socket.cork();
    for (let i = 0; i < parts.length - 1; i++) socket.write(parts[i]!);
    socket.write(parts.at(-1)!, frame.hasMemory ? (error) => error || frame.free() : undefined);
    if (parts.length > 1) socket.uncork();
  }

  endRequests(): void {
    this.#sockets.broker.end();
  }

  close(): void {
    this.#endedBy ??= "broker";
    this.#report("closed");
    const { client, broker } = this.#sockets;
    // Closing with unread bytes would send a reset, which can discard the last request.
    broker.end().resume();
    hangUp(client, () => this.#link.hasUnreadRequests);
  }

  get clientId(): string {
    return this.#link.clientId;
  }

  get isOpen(): boolean {
    return this.#state === "open";
  }

  /** Closes the client's side now, as a broker that stops does. */
  cut(): void {
    this.#endedBy ??= "broker";
    this.#drain("closed");
    hangUp(this.#sockets.client, () => this.#link.hasUnreadRequests);
  }

  #drain(how: "closed" | "reset"): void {
    if (this.#state !== "open") return;
    this.#report(how);
    this.#state = "draining";
    this.#link.abandon();
    this.wait(DRAIN_MS, () => this.destroy(how));
    this.#sockets.broker.resume();
    this.#balance();
  }

  startOutage(ms: number, ruleId: number): void {
    this.#options.startOutage(ms, ruleId);
  }

  killProgram(): void {
    this.#options.killProgram();
  }

  stopProgram(): void {
    this.#options.stopProgram();
  }

  refuseTls(): string {
    return this.#options.refuseTls();
  }

  wait(ms: number, then: () => void): void {
    const timer = setTimeout(() => {
      this.#timers.delete(timer);
      this.#run(then);
    }, ms);
    this.#timers.add(timer);
  }

  route(nodes: readonly ClusterNode[], then: () => void): void {
    this.#options.route(nodes).then(
      () => this.#run(then),
      (error: Error) => this.destroy("reset", error.message),
    );
  }

  warn(line: string): void {
    this.#options.warn(`${this.addresses.client} → ${this.addresses.broker}: ${line}`);
  }

  /** Closes both sockets at once. */
  destroy(how: "closed" | "reset" | "capture-ended", cause?: string): void {
    if (this.#state === "closed") return;
    if (cause) this.warn(cause);
    this.#report(how);
    this.#state = "closed";
    for (const timer of this.#timers) clearTimeout(timer);
    for (const peer of PEERS) this.#sockets[peer].destroy();
    this.#options.pool.remove(this);
    this.observer?.writes?.ended();
  }

  /** Lets time pass. A stalled connection gets a warning, and is closed much later: its peer may be in a debugger. */
  tick(ms: number): void {
    const stall = this.#stall();
    this.#idleMs = stall ? this.#idleMs + ms : 0;
    if (this.#idleMs >= STALL_LIMIT_MS) this.destroy("reset");
    else if (this.#idleMs === STALL_WARNING_MS) this.warn(stall!);
  }

  #stall(): string | undefined {
    const full = PEERS.find((peer) => this.#sockets[peer].writableLength > 0);
    if (full) return `the ${full} has stopped reading`;
    if (this.#timers.size > 0) return undefined;
    if (this.#endedBy) return `the ${this.#endedBy} has closed the connection, but the other side keeps it open`;
    const slow = PEERS.find((peer) => this.#link.partialBytes(peer) > 0 && !this.#sockets[peer].isPaused());
    return slow && `the ${slow} has stopped in the middle of a frame`;
  }

  #report(how: "closed" | "reset" | "capture-ended"): void {
    if (this.#state !== "open") return;
    this.#state = "closing";
    this.observer?.close({
      how,
      by: how === "capture-ended" ? undefined : (this.#endedBy ?? "broker"),
      time: this.now(),
    });
  }

  get #isReading(): boolean {
    return this.#state === "open" || this.#state === "draining";
  }

  #run(step: () => void): void {
    if (!this.#isReading) return;
    this.#idleMs = 0;
    try {
      step();
      if (this.#isReading) this.#balance();
    } catch (error) {
      this.destroy("reset", (error as Error).message);
    }
  }

  #balance(): void {
    const { client, broker } = this.#sockets;
    const link = this.#link;
    if (this.#state === "draining") return void (link.awaitsWrite || broker.destroy());
    const up = link.queuedBytes.client + broker.writableLength;
    const down = link.queuedBytes.broker + client.writableLength;
    const hasLongQueues = link.queuedBytes.client + link.queuedBytes.broker > MAX_WAITING;
    // The tap responds to some requests itself, so a client that doesn't read must not send either.
    setPaused(client, isFull(broker) || isFull(client) || hasLongQueues);
    // Without a timer, queued responses wait for the broker's next one.
    const hasManyDelayed = link.queuedBytes.broker > MAX_WAITING && this.#timers.size > 0;
    setPaused(broker, isFull(client) || hasManyDelayed);
    this.#options.pool.hold(this, up + down + link.partialBytes("client") + link.partialBytes("broker"));
  }
}

function isFull(socket: Socket): boolean {
  return socket.writableNeedDrain && socket.writableLength > 0;
}

function setPaused(socket: Socket, isPaused: boolean): void {
  if (isPaused) socket.pause();
  else if (socket.isPaused()) socket.resume();
}
