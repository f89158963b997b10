import { setMaxListeners } from "node:events";
import { isIP, type Socket } from "node:net";
import { counted, KwireError } from "../../core/error/index.ts";
import { type Endpoint, endpointOf } from "../../traffic/capture/index.ts";
import { Injector } from "../faults/index.ts";
import {
  ConnectError,
  connect,
  contextOf,
  isLoopback,
  isWildcard,
  parseAddress,
  parseAddresses,
  plainAddress,
  type TlsSettings,
} from "../net/index.ts";
import { LinkPool } from "./link-pool.ts";
import type { TapObserver } from "./observer.ts";
import { Ports } from "./ports.ts";
import { microseconds, SocketLink } from "./socket-link.ts";
import type { TapOptions } from "./tap-options.ts";

const BOOTSTRAP = "bootstrap";
const MAX_NOTICES = 100;
const MAX_REMEMBERED = 1000;

/** Accepts clients, and connects each to the broker that its port stands for. */
export class TapServer {
  readonly injector: Injector = new Injector();
  readonly #options: TapOptions;
  readonly #observer: TapObserver | undefined;
  readonly #seeds: Endpoint[];
  readonly #listen: Endpoint;
  readonly #dial: ReadonlyMap<string, Endpoint>;
  readonly #tls: TlsSettings | undefined;
  readonly #warn: (line: string) => void;
  readonly #ports: Ports;
  readonly #pool: LinkPool;
  readonly #stop = new AbortController();
  readonly #notices = new Set<string>();
  /** Brokers whose address has worked. */
  readonly #reached = new Set<string>();

  /** @throws KwireError if an option is wrong */
  constructor(options: TapOptions, observer: TapObserver | undefined) {
    const { to = "", listen = "0", advertise, dial = {}, tls, listenTls, faults = [] } = options;
    this.#options = options;
    this.#observer = observer;
    this.#seeds = parseAddresses(String(to), "to");
    this.#listen = parseAddress(listen, "listen");
    this.#dial = new Map(
      Object.entries(dial).map(([from, via]) => [parseAddress(from, "dial").text, parseAddress(via, "dial")]),
    );
    if (advertise !== undefined && !isIP(advertise) && !/^[\w.-]+$/.test(advertise))
      throw new KwireError(`expected a host without a port, got "${advertise}"`, {
        code: "usage",
        location: "advertise",
      });
    this.#tls = tls === true ? {} : tls || undefined;
    for (const settings of [this.#tls, listenTls]) if (settings) contextOf(settings);
    for (const rule of faults) this.injector.rules.add(rule);
    this.#warn = options.onWarning ?? ((line) => console.warn(`kwire tap: ${line.replace(/\p{Cc}/gu, "?")}`));
    this.#ports = new Ports({
      host: this.#listen.address,
      tls: listenTls,
      warn: this.#warn,
      accept: (client, name) => void this.#accept(client, name),
    });
    this.#pool = new LinkPool();
    setMaxListeners(0, this.#stop.signal);
  }

  /** Opens the fixed ports and the bootstrap port, and returns the address of that one. */
  async start(): Promise<string> {
    const { address, port } = this.#listen;
    for (const [id, fixed] of Object.entries(this.#options.brokerPorts ?? {}))
      await this.#ports.open(`broker ${id}`, fixed);
    const opened = await this.#ports.open(BOOTSTRAP, port);
    if (this.#tls?.cert && !isLoopback(address))
      this.#warn(`anyone who can reach ${address} uses the cluster with the tap's client certificate`);
    return endpointOf(address, opened).text;
  }

  async close(): Promise<void> {
    const { unnamedCount, rules } = this.injector;
    if (unnamedCount > 0 && !this.#stop.signal.aborted)
      this.#warn(
        `topic= couldn't check ${counted(unnamedCount, "request")} with unknown topic IDs. Start the tap before its clients.`,
      );
    this.#stop.abort();
    this.#pool.close();
    rules.reset();
    await this.#ports.close();
  }

  async #accept(client: Socket, name: string): Promise<void> {
    client.allowHalfOpen = true;
    // A client that fails during the dial is noticed after it.
    client.on("error", () => {});
    const from = endpointOf(plainAddress(client.remoteAddress), client.remotePort ?? 0);
    const { address } = this.#listen;
    const host = this.#options.advertise ?? (isWildcard(address) ? plainAddress(client.localAddress) : address);
    // A client of an earlier tap can come to a fixed port first. Any broker can give it Metadata.
    const target = this.#ports.targets.get(name);
    for (const to of target ? [target] : [...this.#seeds]) {
      const broker = await this.#connect(from, to, host);
      if (client.destroyed || this.#stop.signal.aborted) return void broker?.destroy();
      if (!broker) continue;
      const link: SocketLink = new SocketLink({
        sockets: { client, broker },
        addresses: { client: from.text, broker: to.text },
        observer: this.#observer?.open(from, to, microseconds()),
        injector: this.injector,
        pool: this.#pool,
        warn: this.#warn,
        notice: (line) => this.#notice(line),
        route: async (nodes) => {
          await this.#ports.route(nodes, host);
          // Now the port's own broker is known, and the client must connect again to reach it.
          const own = this.#ports.targets.get(name) ?? to;
          if (!target && this.#dialed(own).text !== this.#dialed(to).text)
            link.destroy("closed", `closed, so that the client connects again and reaches ${name} at ${own.text}`);
        },
      });
      return;
    }
    // franz-go takes a plain close for wrong TLS settings, and fails its records. Node can't reset a TLS socket.
    if (this.#options.listenTls) client.destroy();
    else client.resetAndDestroy();
  }

  async #connect(from: Endpoint, to: Endpoint, host: string): Promise<Socket | undefined> {
    const { signal } = this.#stop;
    const via = this.#dialed(to);
    try {
      if (this.#ports.isOwn(via, host)) throw new Error(`${via.text} is the tap's own address`);
      const socket = await connect(to, { tls: this.#tls, via, signal });
      if (this.#reached.size < MAX_REMEMBERED) this.#reached.add(to.text);
      return socket;
    } catch (error) {
      if (signal.aborted) return undefined;
      const isSeed = this.#seeds.includes(to);
      if (to === this.#seeds[0]) this.#seeds.push(this.#seeds.shift()!);
      const { message } = error as Error;
      const isKnownAddress = isSeed || via !== to || this.#reached.has(to.text);
      const advice = `. If the broker has another address from here, add --dial ${to.text}=HOST:PORT`;
      this.#warn(isKnownAddress ? message : message + advice);
      const isTimeout = error instanceof ConnectError && error.failure === "timeout";
      this.#observer?.refuse(from, to, microseconds(), isTimeout ? "silence" : "reset");
      return undefined;
    }
  }

  #dialed(broker: Endpoint): Endpoint {
    return this.#dial.get(broker.text) ?? broker;
  }

  #notice(line: string): void {
    if (this.#notices.has(line) || this.#notices.size >= MAX_NOTICES) return;
    this.#notices.add(line);
    this.#warn(line);
  }
}
