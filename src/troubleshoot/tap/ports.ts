import type { Socket } from "node:net";
import { KwireError } from "../../core/error/index.ts";
import { isLoopback, isWildcard, type ListenOptions, listen, type OpenPort } from "../../live/net/index.ts";
import { type Endpoint, endpointOf } from "../../traffic/capture/index.ts";
import type { ClusterNode } from "./addresses.ts";

const MAX_PORTS = 1000;

/** Where the tap listens, and what it does with clients. */
export interface PortsOptions extends Omit<ListenOptions, "accept"> {
  host: string;
  /** @param name the node that the client wants */
  accept(client: Socket, name: string): void;
}

/** The tap's ports: one to bootstrap from, and one for each node. A node keeps its port if its address changes. */
export class Ports {
  /** The newest address of each node. */
  readonly targets: Map<string, Endpoint> = new Map();
  readonly #options: PortsOptions;
  readonly #ports = new Map<string, Promise<OpenPort>>();
  readonly #opened = new Map<string, OpenPort>();

  constructor(options: PortsOptions) {
    this.#options = options;
  }

  /** Returns the port of a node, and opens it if necessary. */
  async open(name: string, wanted = 0): Promise<number> {
    const { host, tls, warn, accept, refuse } = this.#options;
    if (!this.#ports.has(name)) {
      if (this.#ports.size > MAX_PORTS)
        throw new KwireError(`expected at most ${MAX_PORTS} brokers`, { code: "limit" });
      const opening = listen(endpointOf(host, wanted), { tls, warn, refuse, accept: (client) => accept(client, name) });
      this.#ports.set(name, opening);
      opening.catch(() => this.#ports.delete(name));
    }
    const opened = await this.#ports.get(name)!;
    this.#opened.set(name, opened);
    return opened.port;
  }

  /** Lets each port take new clients or refuse them. Its connections stay. */
  setAccepting(accepts: (name: string) => boolean): void {
    for (const [name, port] of this.#opened) port.setAccepting(accepts(name));
  }

  /** Remembers where the nodes are, and replaces their addresses with the tap's. */
  async route(nodes: readonly ClusterNode[], host: string): Promise<void> {
    if (new Set(nodes.map(({ name }) => name)).size > MAX_PORTS)
      throw new KwireError(`expected at most ${MAX_PORTS} brokers in a response`, { code: "limit" });
    const route = async ({ name, entry }: ClusterNode): Promise<void> => {
      const port = await this.open(name);
      this.targets.set(name, endpointOf(entry.host, entry.port));
      Object.assign(entry, { host, port });
    };
    await Promise.all(nodes.map(route));
  }

  /** Whether dialing an address would lead back to the tap. */
  isOwn({ address, port }: Endpoint, advertised: string): boolean {
    const { host } = this.#options;
    const same = (other: string): boolean =>
      other.replace(/^localhost$/, "127.0.0.1") === address.replace(/^localhost$/, "127.0.0.1");
    const isThisMachine = isWildcard(address) || (isWildcard(host) && isLoopback(address));
    const isOwnHost = same(host) || same(advertised) || isThisMachine;
    return isOwnHost && [...this.#opened.values()].some((own) => own.port === port);
  }

  async close(): Promise<void> {
    await Promise.allSettled([...this.#ports.values()].map(async (opening) => (await opening).close()));
  }
}
