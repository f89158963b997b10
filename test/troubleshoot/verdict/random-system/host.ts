import type { Connection, scene } from "../scene.ts";

const TIMEOUT_MS = 8000;
const OUTAGE_MS = 4000;

/** Ends the service's process. */
export class Exit extends Error {}

/** The connections of a service's process. It does what the real tap does to them at a hit. */
export class Host {
  /** How many faults have hit so far. */
  faults = 0;
  readonly #scene: ReturnType<typeof scene>;
  readonly #connections = new Map<string, Connection>();
  readonly #seenHits = new Map<number, number>();

  constructor(own: ReturnType<typeof scene>) {
    this.#scene = own;
  }

  connectionOf(client: string): Connection {
    if (!this.#connections.get(client)?.isOpen) this.#connections.set(client, this.#scene.connect(client));
    return this.#connections.get(client)!;
  }

  /** Returns the body of the response, if one comes in time. */
  ask(client: string, codec: Parameters<Connection["ask"]>[0], body: object) {
    const connection = this.connectionOf(client);
    const count = connection.results.size;
    connection.ask(codec, body);
    this.waitFor(connection, () => connection.results.size > count);
    return connection.results.size > count ? connection.lastBody(codec) : undefined;
  }

  /** @throws Exit if a rule kills the process */
  waitFor(connection: Connection, isDone: () => boolean): void {
    const { pass, book, watch, clock } = this.#scene;
    for (let ms = 0; ms < TIMEOUT_MS && connection.isOpen && !isDone(); ms += 10) pass();
    if (!isDone()) connection.close("client");
    for (const { id, hits, parsed } of book.list()) {
      if (hits === (this.#seenHits.get(id) ?? 0)) continue;
      this.#seenHits.set(id, hits);
      this.faults++;
      if (parsed.kind.link?.ends === "kill") throw new Exit();
      if (parsed.kind.link?.ends !== "outage") continue;
      this.closeAll("broker");
      for (let ms = 0; ms < OUTAGE_MS; ms += 500) {
        watch.addOutage(clock.ms * 1000);
        pass(500);
      }
    }
  }

  closeAll(by: "client" | "broker"): void {
    for (const connection of this.#connections.values()) connection.close(by);
  }
}
