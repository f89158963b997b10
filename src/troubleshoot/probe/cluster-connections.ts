import { groupsByKey } from "../../core/collections/index.ts";
import { endpointOf } from "../../traffic/capture/index.ts";
import type { Dissector } from "../../traffic/dissect/index.ts";
import { type Ledger, type Partition, probeClientId } from "../ledger/index.ts";
import type { Dialer, Joined } from "../reach/index.ts";
import { waitBriefly } from "./patience.ts";
import { ProbeConnection } from "./probe-connection.ts";

/** The connections of a probe: one to the bootstrap address, and one to each broker. */
export class ClusterConnections {
  /** While false, a broker that is slow to respond is left out, so that it holds up no other. */
  isPatient = true;
  readonly #ledger: Ledger;
  readonly #dialer: Dialer;
  readonly #dissector: Dissector;
  readonly #bootstrap: ProbeConnection;
  readonly #all: ProbeConnection[] = [];
  /** Those that passed their greeting, by node ID. */
  readonly #byNode = new Map<number, ProbeConnection>();
  readonly #dialing = new Map<number, Promise<void>>();
  readonly #unreached = new Set<number>();
  #isClosed = false;

  constructor(bootstrap: Joined, dialer: Dialer, dissector: Dissector, ledger: Ledger) {
    this.#ledger = ledger;
    this.#dialer = dialer;
    this.#dissector = dissector;
    this.#bootstrap = this.#keep(bootstrap);
  }

  /** A connection for requests that every broker can respond to. The bootstrap one may have been idle for long. */
  get any(): ProbeConnection {
    return this.brokers.find(({ nodeId }) => this.#ledger.probe.brokers.isWorking(nodeId!)) ?? this.#bootstrap;
  }

  /** The open connections to brokers of this cluster. */
  get brokers(): ProbeConnection[] {
    return [...this.#byNode.keys()].flatMap((nodeId) => this.at(nodeId) ?? []);
  }

  at(nodeId: number | undefined): ProbeConnection | undefined {
    const connection = this.#byNode.get(nodeId ?? -1);
    const isForeign = this.#ledger.probe.brokers.all.get(nodeId ?? -1)?.stranger?.clusterId !== undefined;
    return connection?.isOpen && !isForeign && (this.isPatient || !connection.isOverdue) ? connection : undefined;
  }

  /**
   * Connects to the advertised brokers that are new. It doesn't wait long for slow ones.
   * @param greet runs on each new connection before others can use it
   */
  async dial(greet: (connection: ProbeConnection) => Promise<void>): Promise<void> {
    const fresh = [...this.#ledger.probe.brokers.advertised.keys()].filter((nodeId) => !this.#dialing.has(nodeId));
    for (const nodeId of fresh) {
      const greeted = this.open(nodeId).then(async (connection) => {
        if (!connection) {
          this.#unreached.add(nodeId);
          return;
        }
        await greet(connection);
        this.#byNode.set(nodeId, connection);
      });
      this.#dialing.set(nodeId, greeted);
    }
    await waitBriefly(Promise.all(fresh.map((nodeId) => this.#dialing.get(nodeId))));
  }

  /** Gives the brokers and the requests that have failed another try. */
  forgetFailures(): void {
    for (const nodeId of this.#unreached) this.#dialing.delete(nodeId);
    this.#unreached.clear();
    for (const connection of this.#all) connection.skippedUntil.clear();
  }

  /** Waits until each broker has been reached or given up. */
  async settle(): Promise<void> {
    await Promise.all(this.#dialing.values());
  }

  /** Opens another connection to a broker. */
  async open(nodeId: number): Promise<ProbeConnection | undefined> {
    const node = this.#ledger.probe.brokers.advertised.get(nodeId);
    const joined = node && (await this.#dialer.reach(endpointOf(node.host, node.port), nodeId, probeClientId(nodeId)));
    return joined && this.#keep(joined);
  }

  /** Asks any broker, and another one if that gets no response. */
  async askAny(ask: (connection: ProbeConnection) => Promise<void>): Promise<void> {
    const first = this.any;
    await ask(first);
    const second = first.hasFailed && this.brokers.find((connection) => connection !== first);
    if (second) await ask(second);
  }

  /** Runs a function for each broker that has some of the items, at the same time. */
  async each<Item>(
    items: Iterable<Item>,
    nodeOf: (item: Item) => number | undefined,
    run: (connection: ProbeConnection, own: Item[]) => Promise<unknown>,
  ): Promise<void> {
    const tasks = [...groupsByKey(items, nodeOf)].map(([nodeId, own]) => {
      const connection = this.at(nodeId);
      return connection && run(connection, own);
    });
    await (this.isPatient ? Promise.all(tasks) : waitBriefly(Promise.all(tasks)));
  }

  /** Like `each`, for the leaders of partitions. */
  atLeaders(
    partitions: Iterable<Partition>,
    run: (connection: ProbeConnection, own: Partition[]) => Promise<unknown>,
  ): Promise<void> {
    return this.each(partitions, (partition) => this.leaderOf(partition), run);
  }

  leaderOf({ topic, index }: Partition): number | undefined {
    return this.#ledger.cluster.topics.get(topic)?.leaders[index];
  }

  close(): void {
    this.#isClosed = true;
    for (const connection of this.#all) connection.close();
  }

  [Symbol.dispose](): void {
    this.close();
  }

  #keep(joined: Joined): ProbeConnection {
    const connection = new ProbeConnection(joined, this.#dialer, this.#dissector);
    this.#all.push(connection);
    if (this.#isClosed) connection.close();
    return connection;
  }
}
