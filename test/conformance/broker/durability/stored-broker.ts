import type { Duplex } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { NodeCall, type NodeConnection } from "../../../../src/conformance/cluster/call.ts";
import { respond } from "../../../../src/conformance/cluster/respond.ts";
import { loadCodecs } from "../../../../src/core/compression/index.ts";
import { type Channel, outgoingOf } from "../../../../src/live/client/index.ts";
import { ConnectError, describeSocketError } from "../../../../src/live/net/index.ts";
import { type Reply, type RoughFault, replyWithFaults } from "../rough-fault.ts";
import { offerAddedApis, respondToAddedApi } from "./added-apis.ts";
import { type Change, type Journal, makeMemoryJournal } from "./journal.ts";
import { STORAGE_BUGS, type StorageBug } from "./storage-bugs.ts";
import { StoredCluster } from "./stored-cluster.ts";
import { VirtualChannel } from "./virtual-channel.ts";

const SHUTDOWN_MS = 20;
const MAX_REQUEST_BYTES = 100 << 20;

await loadCodecs();

/** A test broker of one node, which keeps its data over a restart unless a bug is planted. It's down at first. */
export class StoredBroker {
  readonly #bugs: StorageBug[];
  readonly #faults: readonly RoughFault[];
  readonly #journal: Journal;
  readonly #sockets = new Set<Duplex>();
  #cluster: StoredCluster | undefined;
  #requestCount = 0;

  /** @param bugs keys of `STORAGE_BUGS` */
  constructor(
    bugs: readonly string[] = [],
    faults: readonly RoughFault[] = [],
    journal: Journal = makeMemoryJournal(),
  ) {
    this.#bugs = bugs.map((name) => {
      if (Object.hasOwn(STORAGE_BUGS, name)) return STORAGE_BUGS[name]!;
      throw new Error(`expected one of the bugs ${Object.keys(STORAGE_BUGS).join(", ")}, got "${name}"`);
    });
    this.#faults = faults;
    this.#journal = journal;
  }

  get isRunning(): boolean {
    return this.#cluster !== undefined;
  }

  /** Builds its state from the journal alone, and plants the faults again. */
  start(): void {
    if (this.isRunning) throw new Error("the broker is already running");
    const saved = this.#journal.read();
    const wasKilled = saved.length > 0 && saved.at(-1)!.kind !== "stopped";
    const entries = this.#bugs.reduce((kept, bug) => bug.load?.(kept, wasKilled) ?? kept, saved);
    entries.push({ kind: "start", wasKilled, time: Date.now() });
    this.#journal.replace(entries);
    const cluster = new StoredCluster();
    const kills: boolean[] = [];
    for (const entry of entries) {
      cluster.apply(entry);
      if (entry.kind !== "start") continue;
      kills.push(entry.wasKilled);
      for (const bug of this.#bugs) bug.recover?.(cluster, kills.slice(1));
    }
    cluster.unsaved.length = 0;
    offerAddedApis(cluster);
    for (const fault of [...this.#bugs, ...this.#faults]) fault.plant?.(cluster);
    this.#cluster = cluster;
  }

  /** After SIGTERM, it keeps serving for a moment. */
  async stop(signal: "SIGTERM" | "SIGKILL"): Promise<void> {
    const cluster = this.#cluster;
    if (cluster && signal === "SIGTERM") {
      this.#save([{ kind: "stopping" }]);
      await sleep(SHUTDOWN_MS);
      if (cluster !== this.#cluster) return;
      this.#save([{ kind: "stopped" }]);
    }
    this.crash();
  }

  /** Ends at once. In a fault's `intercept`, the request is lost. In its `rewrite`, only the response is. */
  crash(): void {
    this.#cluster = undefined;
    for (const socket of this.#sockets) socket.destroy();
  }

  /** Connects without a socket. @throws ConnectError while the broker is down */
  openChannel(address: string): Channel {
    if (!this.isRunning) {
      const cause = Object.assign(new Error(`connect ECONNREFUSED ${address}`), { code: "ECONNREFUSED" });
      throw new ConnectError(address, describeSocketError(cause), cause);
    }
    const channel = new VirtualChannel(address);
    void this.serve(channel.peer, Number(address.split(":").at(-1)));
    return channel;
  }

  /** Handles one request of a connection at a time. The broker advertises this port on 127.0.0.1. */
  async serve(socket: Duplex, port: number): Promise<void> {
    const cluster = this.#cluster!;
    cluster.nodes[0]!.port = port;
    const connection: NodeConnection = {
      nodeId: 1,
      port,
      clientPort: 0,
      login: "done",
      expiresAt: Infinity,
      waitingCount: 0,
      isOpen: true,
    };
    this.#sockets.add(socket);
    socket
      .on("error", () => {})
      .on("close", () => {
        connection.isOpen = false;
        this.#sockets.delete(socket);
      });
    for await (const bytes of readFrames(socket)) {
      // The delay takes turns, so that a write without a response is sometimes stored, and sometimes not.
      const waitsFirst = this.#requestCount++ % 2 === 0;
      if (waitsFirst) await sleep(1);
      if (cluster !== this.#cluster) break;
      const reply = await this.#reply(cluster, new NodeCall(connection, bytes));
      if (!waitsFirst) await sleep(1);
      if (reply === "closed") break;
      if (reply !== "silent") socket.write(reply);
    }
    socket.destroy();
  }

  #reply(cluster: StoredCluster, call: NodeCall): Promise<Reply> {
    const { frame } = outgoingOf(call.requestBytes);
    return replyWithFaults(this.#faults, frame, async () => {
      cluster.abortExpiredTransactions();
      const response = (frame && respondToAddedApi(cluster, frame)) ?? (await respond(cluster, call));
      if (cluster !== this.#cluster) return "closed";
      this.#save(cluster.unsaved.splice(0));
      // Only the checks of clients need these, and they take much memory.
      cluster.writes.length = 0;
      if (!response || call.delivery === "close") return "closed";
      return call.delivery === "none" ? "silent" : response;
    });
  }

  #save(changes: Change[]): void {
    if (changes.length > 0) this.#journal.append(changes.map((change) => ({ ...change, time: Date.now() })));
  }
}

/** Splits what a socket receives into requests. */
export async function* readFrames(socket: Duplex): AsyncGenerator<Buffer> {
  let unread = Buffer.alloc(0);
  try {
    for await (const chunk of socket) {
      unread = Buffer.concat([unread, chunk]);
      while (unread.length >= 4) {
        const end = 4 + unread.readUInt32BE();
        if (end > MAX_REQUEST_BYTES) return;
        if (end > unread.length) break;
        yield unread.subarray(0, end);
        unread = unread.subarray(end);
      }
    }
  } catch {
    // A broken connection ends like a closed one.
  }
}
