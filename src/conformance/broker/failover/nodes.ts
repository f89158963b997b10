import { KwireError } from "../../../core/error/index.ts";
import type { BrokerTarget } from "../../../live/client/index.ts";
import type { Endpoint } from "../../../traffic/capture/index.ts";
import { BrokerProcess } from "../process/broker-process.ts";
import { BrokerStartError, OpenAddressError } from "../process/managed-broker.ts";

/** Stands for a node's number in the command. */
export const NODE_PLACEHOLDER = "{n}";
/** A node that still runs responds much sooner. */
const PAUSE_PROBE_MS = 500;

/** One process of the cluster. */
export interface ManagedNode {
  /** Counts from 1. */
  number: number;
  endpoint: Endpoint;
  state: "up" | "paused" | "down";
  process: BrokerProcess;
}

/** Something that has happened to some nodes. `started` begins when they respond, and `led` when one leads again. */
export interface NodeEvent {
  action: "killed" | "paused" | "resumed" | "started" | "exited" | "led";
  nodes: number[];
  /** As `Date.now()` counts. */
  time: number;
}

/** Starts and fails the nodes of a cluster, and makes sure that each fault has reached its node. */
export class ManagedNodes {
  readonly all: readonly ManagedNode[];
  readonly events: NodeEvent[] = [];
  readonly #stopper = new AbortController();

  /** @param target its `bootstrap` has the address of each node */
  constructor(command: readonly string[], target: BrokerTarget, signal: AbortSignal) {
    const ended = AbortSignal.any([signal, this.#stopper.signal]);
    this.all = target.bootstrap.map((endpoint, index) => {
      const number = index + 1;
      const words = command.map((word) => word.replaceAll(NODE_PLACEHOLDER, `${number}`));
      const process = new BrokerProcess(words, { ...target, endpoint, bootstrap: [] }, ended);
      return { number, endpoint, state: "down", process };
    });
  }

  listRunning(): ManagedNode[] {
    return this.all.filter(({ state }) => state === "up");
  }

  /** Returns any node that is up. If they took turns, a client could get the same one every time. */
  readonly pickAddress = (): Endpoint => {
    const running = this.listRunning();
    return (running[Math.floor(Math.random() * running.length)] ?? this.all[0]!).endpoint;
  };

  /** Finds the node of an advertised address. A host has many names, so a port that only one node has is enough. */
  find({ port, address }: Endpoint): ManagedNode | undefined {
    const withPort = this.all.filter(({ endpoint }) => endpoint.port === port);
    return withPort.length === 1 ? withPort[0] : withPort.find(({ endpoint }) => endpoint.address === address);
  }

  /** Starts nodes together, because a node may need the others to respond. */
  async start(missing: readonly ManagedNode[]): Promise<void> {
    const starts = missing.map(startNode);
    await Promise.all(starts).catch(async (error) => {
      this.#stopper.abort();
      await Promise.allSettled(starts);
      throw error;
    });
    if (missing.length > 0) this.#note("started", missing, "up");
  }

  /** @throws KwireError if its address stays open */
  async kill(node: ManagedNode): Promise<void> {
    this.#note("killed", [node], "down");
    await node.process.stop("SIGKILL").catch((error) => {
      throw error instanceof OpenAddressError ? describeMiss(node, "is still open after SIGKILL") : error;
    });
  }

  /** @throws KwireError if one still responds */
  async pause(nodes: readonly ManagedNode[]): Promise<void> {
    this.#note("paused", nodes, "paused");
    for (const { process } of nodes) process.pause();
    const responses = await Promise.all(nodes.map(({ process }) => process.respondsWithin(PAUSE_PROBE_MS)));
    const awake = nodes[responses.indexOf(true)];
    if (awake) throw describeMiss(awake, "still responds after SIGSTOP");
  }

  resume(nodes: readonly ManagedNode[]): void {
    this.#note("resumed", nodes, "up");
    for (const { process } of nodes) process.resume();
  }

  noteLeader(node: ManagedNode): void {
    this.#note("led", [node], node.state);
  }

  /** Returns the nodes that have exited by themselves since the last call. */
  takeExited(): ManagedNode[] {
    const exited = this.all.filter(({ state, process }) => state !== "down" && !process.isRunning);
    if (exited.length > 0) this.#note("exited", exited, "down");
    return exited;
  }

  /** Sends SIGTERM, and soon SIGKILL, because the last nodes of a cluster often can't finish a clean stop. */
  async end(): Promise<void> {
    this.#stopper.abort();
    for (const { state, process } of this.all) if (state === "paused") process.resume();
    await Promise.all(this.all.map(({ process }) => process.end()));
  }

  /** Returns the addresses of the nodes that `end` didn't stop. One that was left open may have belonged to another node. */
  async listSurvivors(): Promise<string[]> {
    const addresses: string[] = [];
    for (const { endpoint, process } of this.all) {
      const isStillOpen = process.leavesAddressOpen && (await process.isAddressOpen());
      if (isStillOpen || process.survivors.size > 0) addresses.push(endpoint.text);
    }
    return addresses;
  }

  #note(action: NodeEvent["action"], nodes: readonly ManagedNode[], state: ManagedNode["state"]): void {
    for (const node of nodes) node.state = state;
    this.events.push({ action, nodes: nodes.map(({ number }) => number), time: Date.now() });
  }
}

async function startNode({ number, endpoint, process }: ManagedNode): Promise<void> {
  await process.start().catch((error) => {
    if (!(error instanceof BrokerStartError)) throw error;
    throw new BrokerStartError(`node ${number} didn't start: ${error.reason}`, endpoint.text, error.output);
  });
}

function describeMiss({ number, endpoint }: ManagedNode, fact: string): KwireError {
  const reason = `node ${number} ${fact}, so the fault didn't reach it`;
  const hint =
    "List the addresses in the order of {n}. kwire can't signal a node that runs in a container, or as another user.";
  return new KwireError(reason, { code: "invalid-value", location: endpoint.text, hint });
}
