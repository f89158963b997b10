import { type ChildProcess, execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, existsSync, mkdtempSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { BROKER_SCRIPT } from "../../../test/e2e/kafka/cluster.ts";
import { LOG4J_FILE } from "./host.ts";
import { FIRST, type Settings } from "./settings.ts";

const CLUSTER_ID = "5L6g3nShT-eMCtK--X86sw";
const TIMEOUT_MS = 90_000;
const SERVER = [`-Dlog4j2.configurationFile=${LOG4J_FILE}`, "kafka.Kafka"];
const running = new Set<Broker>();

/** How to run the JVM. */
interface Launch {
  heap?: string;
  /** The arguments of `java` before the file with the settings. */
  main?: readonly string[];
  /** A command that runs the rest of its arguments. */
  wrapper?: readonly string[];
}

/** A Kafka process with its own folder. Unlike with `broker.sh start`, any setting can be wrong or missing. */
export class Broker {
  readonly directory = mkdtempSync(resolve("node-"));
  readonly logDirectory = join(this.directory, "data");
  /** All that it printed since its launch, or since it was ready. */
  log = "";
  #process: ChildProcess | undefined;
  readonly #settings: Settings;

  constructor(changes: Settings = {}) {
    this.#settings = { ...FIRST, "log.dirs": this.logDirectory, ...changes };
  }

  get pid(): number {
    return this.#process!.pid!;
  }

  /** Formats a log directory for this node. Each result is kept, because the tool takes seconds. */
  format(directory: string = this.logDirectory, clusterId: string = CLUSTER_ID): this {
    const formatted = resolve(`formatted-${this.#settings["node.id"]}-${clusterId}`);
    if (!existsSync(formatted)) {
      const file = this.#writeSettings({ "log.dirs": formatted });
      execFileSync(BROKER_SCRIPT, ["java", ...formatTool(clusterId), file], { stdio: "pipe" });
    }
    cpSync(formatted, directory, { recursive: true });
    return this;
  }

  /** Starts the process, and doesn't wait for it. */
  launch(changes: Settings = {}, { heap = "512m", main = SERVER, wrapper = [] }: Launch = {}): this {
    const [program, ...args] = [...wrapper, BROKER_SCRIPT, "java", ...main, this.#writeSettings(changes)];
    this.log = "";
    this.#process = spawn(program!, args, { env: { ...process.env, KAFKA_HEAP: heap } });
    for (const stream of [this.#process.stdout!, this.#process.stderr!])
      stream.on("data", (text) => (this.log += text));
    running.add(this);
    this.#process.on("close", () => running.delete(this));
    return this;
  }

  /** Starts the process, waits until it is ready, and drops the log of the start. */
  async start(): Promise<this> {
    await this.launch().waitFor(/Kafka Server started/);
    this.log = "";
    return this;
  }

  /** Waits until the log has a text. */
  async waitFor(pattern: RegExp): Promise<void> {
    const deadline = Date.now() + TIMEOUT_MS;
    while (!pattern.test(this.log)) {
      if (!running.has(this) || Date.now() > deadline)
        throw new Error(`expected ${pattern} in the log, which ends with:\n${this.log.slice(-3000)}`);
      await sleep(100);
    }
  }

  /** Waits for the entries that follow a failure. */
  async waitForRest(): Promise<void> {
    if (running.has(this)) await Promise.race([once(this.#process!, "close"), sleep(3000)]);
  }

  /** Ends the process, by default without a clean shutdown. */
  async kill(signal: NodeJS.Signals = "SIGKILL"): Promise<void> {
    if (!running.has(this)) return;
    this.#process!.kill(signal);
    await once(this.#process!, "close");
  }

  #writeSettings(changes: Settings): string {
    const file = join(this.directory, "server.properties");
    const entries = Object.entries({ ...this.#settings, ...changes }).filter(([, value]) => value !== undefined);
    writeFileSync(file, entries.map(([name, value]) => `${name}=${value}\n`).join(""));
    return file;
  }
}

/** Returns the class and the arguments of `kafka-storage.sh format`. The file with the settings must follow. */
export function formatTool(clusterId: string = CLUSTER_ID): string[] {
  return ["kafka.tools.StorageTool", "format", "--cluster-id", clusterId, "--config"];
}

/** Starts a healthy broker with an empty log directory. */
export function startBroker(changes: Settings = {}): Promise<Broker> {
  return new Broker(changes).format().start();
}

/** Ends all brokers that still run. */
export async function killBrokers(): Promise<void> {
  await Promise.all([...running].map((broker) => broker.kill()));
}
