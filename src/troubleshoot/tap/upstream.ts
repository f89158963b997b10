import type { Socket } from "node:net";
import { connect, contextOf, parseAddress, parseAddresses, type TlsSettings } from "../../live/net/index.ts";
import type { Endpoint } from "../../traffic/capture/index.ts";
import type { TapOptions } from "./tap-options.ts";

const MAX_REMEMBERED = 1000;

/** Connects the tap to the brokers. */
export class Upstream {
  /** The addresses to bootstrap from. One that fails goes to the end. */
  readonly seeds: Endpoint[];
  readonly tls: TlsSettings | undefined;
  readonly #dial: ReadonlyMap<string, Endpoint>;
  /** Brokers whose address has worked. */
  readonly #reached = new Set<string>();

  /** @throws KwireError if an option is wrong */
  constructor({ to = "", dial = {}, tls }: TapOptions) {
    this.seeds = parseAddresses(String(to), "to");
    this.#dial = new Map(
      Object.entries(dial).map(([from, via]) => [parseAddress(from, "dial").text, parseAddress(via, "dial")]),
    );
    this.tls = tls === true ? {} : tls || undefined;
    if (this.tls) contextOf(this.tls);
  }

  /** The address at which the tap reaches a broker. */
  dialed(broker: Endpoint): Endpoint {
    return this.#dial.get(broker.text) ?? broker;
  }

  /** Whether two addresses lead to the same broker, as far as their text shows. */
  isSame(one: Endpoint, other: Endpoint): boolean {
    const textOf = (broker: Endpoint): string => this.dialed(broker).text.replace(/^localhost:/, "127.0.0.1:");
    return textOf(one) === textOf(other);
  }

  /**
   * @throws ConnectError
   * @internal Its type needs @types/node.
   */
  async connect(to: Endpoint, signal: AbortSignal): Promise<Socket> {
    const socket = await connect(to, { tls: this.tls, via: this.dialed(to), signal });
    if (this.#reached.size < MAX_REMEMBERED) this.#reached.add(to.text);
    return socket;
  }

  /** Notes that a broker can't be reached, and returns the line that says so. */
  fail(to: Endpoint, { message }: Error): string {
    const isKnownAddress = this.seeds.includes(to) || this.dialed(to) !== to || this.#reached.has(to.text);
    if (to === this.seeds[0]) this.seeds.push(this.seeds.shift()!);
    const advice = `. If the broker has another address from here, add --dial ${to.text}=HOST:PORT`;
    return isKnownAddress ? message : message + advice;
  }

  /** Returns why none of the seeds can be reached, or undefined if one can. */
  async probe(signal: AbortSignal): Promise<string | undefined> {
    const tries = this.seeds.map(async (seed) => {
      const socket = await this.connect(seed, signal);
      socket.on("error", () => {}).end();
      socket.resume().unref();
    });
    return Promise.any(tries).then(
      () => undefined,
      ({ errors }: AggregateError) => (signal.aborted ? undefined : errors.map(({ message }) => message).join("; ")),
    );
  }
}
