import { once } from "node:events";
import { type AddressInfo, createServer, type Server, type Socket } from "node:net";
import { fileURLToPath } from "node:url";
import { NodeCall, type NodeConnection } from "../../../../src/conformance/cluster/call.ts";
import type { ScriptedLog } from "../../../../src/conformance/cluster/index.ts";
import { respond } from "../../../../src/conformance/cluster/respond.ts";
import type { DecodedFrame } from "../../../../src/core/protocol/index.ts";
import { outgoingOf } from "../../../../src/live/client/index.ts";
import { freePort } from "../../../troubleshoot/tap/sockets.ts";
import { offerAddedApis, respondToAddedApi } from "../durability/added-apis.ts";
import { readFrames } from "../durability/stored-broker.ts";
import { StoredCluster } from "../durability/stored-cluster.ts";

const NODE_PROGRAM = fileURLToPath(new URL("fake-node.ts", import.meta.url));
const TICK_MS = 50;
/** It counts its own ticks, so that a busy test process fails no node. */
const SILENT_TICKS = 10;

/** A node, as the cluster sees it. */
export interface FakeNode {
  nodeId: number;
  port: number;
  control?: Socket | undefined;
  silentTicks: number;
  /** Whether Metadata lists it. */
  isMember: boolean;
  /** The end of each log when it was last heard. */
  replicatedEnds: Map<ScriptedLog, bigint>;
}

/** What a node had when it left. */
export interface Departure {
  node: FakeNode;
  wasKilled: boolean;
  ledLogs: ScriptedLog[];
  coordinatedGroups: boolean;
}

/** A difference from a correct cluster. */
export interface FailoverBug {
  plant?(fake: FakeCluster): void;
  /** Whether a request stays without a response. */
  swallows?(request: DecodedFrame): boolean;
  /** Follows the election of the successor. */
  onDeparture?(departure: Departure, fake: FakeCluster): void;
  onReturn?(departure: Departure, fake: FakeCluster): void;
}

/** Three real processes in front of one scripted cluster, which replaces a node that is silent. It loses nothing without a bug. */
export class FakeCluster {
  readonly cluster: StoredCluster = new StoredCluster([1, 2, 3]);
  readonly nodes: FakeNode[] = [];
  /** Every process that has been a node. */
  readonly pids: Set<number> = new Set();
  readonly command: string[] = [process.execPath, NODE_PROGRAM, "{n}"];
  readonly #bug: FailoverBug;
  readonly #departures = new Map<FakeNode, Departure>();
  readonly #servers: Server[] = [];
  readonly #sockets = new Set<Socket>();
  readonly #ticker = setInterval(() => this.#tick(), TICK_MS);

  constructor(bug: FailoverBug) {
    this.#bug = bug;
  }

  get addresses(): string {
    return this.nodes.map(({ port }) => `127.0.0.1:${port}`).join(",");
  }

  /** @param hasProcesses without them, this process serves the nodes' addresses, and you call `replace` and `admit` */
  async listen(hasProcesses = true): Promise<void> {
    for (const address of this.cluster.nodes) {
      const node: FakeNode = { ...address, silentTicks: 0, isMember: true, replicatedEnds: new Map() };
      const controlPort = await this.#listen((socket) => this.#watch(node, socket));
      const targetPort = await this.#listen((socket) => this.#serve(node, socket));
      address.port = hasProcesses ? await freePort() : targetPort;
      node.port = address.port;
      this.nodes.push(node);
      this.command.push(`${node.port},${controlPort},${targetPort}`);
    }
    this.cluster.transactionCoordinator = this.cluster.coordinator;
    offerAddedApis(this.cluster);
    this.#bug.plant?.(this);
  }

  close(): void {
    clearInterval(this.#ticker);
    for (const server of this.#servers) server.close();
    for (const socket of this.#sockets) socket.destroy();
  }

  async #listen(onSocket: (socket: Socket) => unknown): Promise<number> {
    const server = createServer({ noDelay: true }, (socket) => {
      this.#sockets.add(socket);
      socket.on("error", () => {}).on("close", () => this.#sockets.delete(socket));
      onSocket(socket);
    });
    this.#servers.push(server);
    await once(server.listen(0, "127.0.0.1"), "listening");
    return (server.address() as AddressInfo).port;
  }

  #watch(node: FakeNode, control: Socket): void {
    node.control = control;
    control.setEncoding("utf8").on("data", (text: string) => {
      this.pids.add(Number.parseInt(text, 10));
      node.silentTicks = 0;
      node.replicatedEnds = new Map(this.cluster.logs.map((log) => [log, log.endOffset]));
      if (!node.isMember) this.admit(node);
    });
    control.on("close", () => {
      node.control = undefined;
      this.replace(node, true);
    });
  }

  #tick(): void {
    for (const node of this.nodes) if (node.control && ++node.silentTicks > SILENT_TICKS) this.replace(node, false);
    // Only the checks of clients and of restarts need these.
    this.cluster.writes.length = 0;
    this.cluster.unsaved.length = 0;
  }

  /** The last node stays the leader until another one returns. */
  replace(node: FakeNode, wasKilled: boolean): void {
    const { cluster } = this;
    const { nodeId } = node;
    if (!node.isMember) return;
    if (cluster.nodes.length === 1) return void setTimeout(() => this.#replaceLast(node), TICK_MS).unref();
    const ledLogs = cluster.logs.filter(({ leader }) => leader === nodeId);
    const departure = { node, wasKilled, ledLogs, coordinatedGroups: cluster.coordinator === nodeId };
    const { coordinator } = cluster;
    cluster.stopNode(nodeId);
    if (!departure.coordinatedGroups) cluster.coordinator = coordinator;
    node.isMember = false;
    this.#departures.set(node, departure);
    this.#bug.onDeparture?.(departure, this);
  }

  #replaceLast(node: FakeNode): void {
    if (!node.control && this.#servers[0]!.listening) this.replace(node, true);
  }

  admit(node: FakeNode): void {
    node.isMember = true;
    this.cluster.nodes.push({ nodeId: node.nodeId, host: "127.0.0.1", port: node.port });
    this.#bug.onReturn?.(this.#departures.get(node)!, this);
  }

  async #serve({ nodeId, port }: FakeNode, socket: Socket): Promise<void> {
    const connection: NodeConnection = {
      nodeId,
      port,
      clientPort: 0,
      login: "done",
      expiresAt: Infinity,
      waitingCount: 0,
      isOpen: true,
    };
    for await (const bytes of readFrames(socket)) {
      const call = new NodeCall(connection, bytes);
      const { frame } = outgoingOf(bytes);
      const response = (frame && respondToAddedApi(this.cluster, frame)) ?? (await respond(this.cluster, call));
      if (!response || call.delivery === "close") break;
      if (!(frame && this.#bug.swallows?.(frame))) socket.write(response);
    }
    socket.destroy();
  }
}

/** Runs a test with a fake cluster, whose nodes aren't started yet. */
export async function withFakeCluster<Result>(
  bug: FailoverBug,
  use: (fake: FakeCluster) => Promise<Result>,
): Promise<Result> {
  const fake = new FakeCluster(bug);
  try {
    await fake.listen();
    return await use(fake);
  } finally {
    fake.close();
  }
}
