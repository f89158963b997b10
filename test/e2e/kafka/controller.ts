import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { type BrokerConnection, connect } from "../../../src/live/client/index.ts";

const BROKER = join(import.meta.dirname, "broker.sh");
const START_TIMEOUT_MS = 90_000;
const env = { ...process.env, KAFKA_HEAP: "256m" };

export const CLUSTER_ID = "q7Zt0cXvR1mKd4HbW9sLpA";
export const METADATA_TOPIC = "__cluster_metadata";
/** By node ID. Their bytes are easy to find: 16 times `11`, `22` and `33`. */
export const DIRECTORY_IDS = { 1: "EREREREREREREREREREREQ", 2: "IiIiIiIiIiIiIiIiIiIiIg", 3: "MzMzMzMzMzMzMzMzMzMzMw" };

export type NodeId = keyof typeof DIRECTORY_IDS;

/** A real controller in a quorum of three voters on 127.0.0.1. It starts without the other two. */
export class Controller implements AsyncDisposable {
  readonly #directory = mkdtempSync(join(tmpdir(), "kwire-controller-"));
  readonly #configFile = join(this.#directory, "controller.properties");
  readonly #address: string;
  readonly #voters: string;
  #process: ChildProcess | undefined;

  constructor(nodeId: NodeId, ports: Record<NodeId, number>, settings: Record<string, number>) {
    const nodeIds = [1, 2, 3] as const;
    this.#address = `127.0.0.1:${ports[nodeId]}`;
    this.#voters = nodeIds.map((id) => `${id}@127.0.0.1:${ports[id]}:${DIRECTORY_IDS[id]}`).join();
    const properties = Object.entries({
      "process.roles": "controller",
      "node.id": nodeId,
      listeners: `CONTROLLER://${this.#address}`,
      "controller.listener.names": "CONTROLLER",
      "controller.quorum.bootstrap.servers": nodeIds.map((id) => `127.0.0.1:${ports[id]}`).join(),
      "log.dirs": join(this.#directory, "data"),
      // Otherwise, the log grows twice a second.
      "metadata.max.idle.interval.ms": 0,
      ...settings,
    });
    writeFileSync(this.#configFile, properties.map(([name, value]) => `${name}=${value}\n`).join(""));
  }

  /** Starts or restarts the controller, and connects to it. */
  async start(): Promise<BrokerConnection> {
    if (!existsSync(join(this.#directory, "data"))) await this.#format();
    this.#process = spawn(BROKER, ["java", "kafka.Kafka", this.#configFile], { env, stdio: "ignore" });
    const deadline = Date.now() + START_TIMEOUT_MS;
    for (;;) {
      try {
        return await connect({ to: this.#address, write: true });
      } catch (cause) {
        if (this.#process.exitCode !== null || Date.now() > deadline)
          throw new Error(`the controller at ${this.#address} didn't start`, { cause });
        await sleep(250);
      }
    }
  }

  get hasExited(): boolean {
    return typeof this.#process?.exitCode === "number";
  }

  /** Waits until the process has ended. SIGTERM is a clean shutdown. */
  async stop(signal: "SIGTERM" | "SIGKILL"): Promise<void> {
    if (this.#process?.kill(signal)) await once(this.#process, "exit");
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.stop("SIGKILL");
    rmSync(this.#directory, { recursive: true, force: true });
  }

  async #format(): Promise<void> {
    const options = ["--cluster-id", CLUSTER_ID, "--config", this.#configFile, "--initial-controllers", this.#voters];
    await promisify(execFile)(BROKER, ["java", "kafka.tools.StorageTool", "format", ...options], { env });
  }
}
