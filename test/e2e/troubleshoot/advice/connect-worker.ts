import { type ChildProcess, execFile, spawn } from "node:child_process";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { delimiter, join } from "node:path";
import { promisify } from "node:util";
import { until } from "../../kafka/cluster.ts";

/** The configuration of a connector. */
export type ConnectorConfig = Record<string, string>;

/** The state of a task. A failed one has a stack trace. */
export interface TaskStatus {
  state: string;
  trace?: string;
}

const SOURCES = join(import.meta.dirname, "clients");
const run = promisify(execFile);

/** A real worker of Kafka Connect on this machine, with the connectors of clients/Connectors.java. */
export class ConnectWorker implements Disposable {
  readonly #directory: string;
  #classPath = "";
  #url = "";
  #child: ChildProcess | undefined;

  constructor(directory: string) {
    this.#directory = directory;
  }

  /** Downloads Connect, and compiles the connectors. */
  async install(): Promise<void> {
    const file = join(this.#directory, "connect.classpath");
    const pom = join(SOURCES, "connect-pom.xml");
    await run("mvn", ["-B", "-q", "-f", pom, "dependency:build-classpath", `-Dmdep.outputFile=${file}`]);
    const classes = join(this.#directory, "classes");
    this.#classPath = classes + delimiter + readFileSync(file, "utf8");
    await run("javac", ["-proc:none", "-cp", this.#classPath, "-d", classes, join(SOURCES, "Connectors.java")]);
  }

  /** Starts the worker with these lines in its configuration, and waits until it takes connectors. */
  async start(broker: string, settings: readonly string[]): Promise<void> {
    this.#url = `http://127.0.0.1:${await freePort()}`;
    const file = join(this.#directory, "worker.properties");
    const lines = [
      `bootstrap.servers=${broker}`,
      `listeners=${this.#url}`,
      "group.id=connect",
      "key.converter=org.apache.kafka.connect.storage.StringConverter",
      "value.converter=org.apache.kafka.connect.json.JsonConverter",
      // Scanning the class path takes longer than all tests.
      "plugin.discovery=service_load",
      ...["config", "offset", "status"].map((kind) => `${kind}.storage.topic=connect-${kind}`),
      "offset.storage.partitions=1",
      "status.storage.partitions=1",
    ];
    writeFileSync(file, [...lines, ...settings].join("\n"));
    const jvm = ["-Xmx512m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-cp", this.#classPath];
    const child = spawn("java", [...jvm, "Connectors", file]);
    this.#child = child;
    let output = "";
    for (const stream of [child.stdout, child.stderr]) stream.on("data", (chunk) => (output += chunk));
    await until("the worker", async () => {
      if (child.exitCode !== null) throw new Error(`the worker has ended:\n${output}`);
      return (await fetch(`${this.#url}/health`).catch(() => undefined))?.ok;
    });
  }

  /** Creates a connector, or replaces its configuration. That restarts its task. */
  async configure(name: string, config: ConnectorConfig): Promise<void> {
    const headers = { "Content-Type": "application/json" };
    await until(`the configuration of ${name}`, async () => {
      const response = await fetch(`${this.#url}/connectors/${name}/config`, {
        method: "PUT",
        headers,
        body: JSON.stringify(config),
      });
      // 409 means that the worker is rebalancing.
      if (!response.ok && response.status !== 409) throw new Error(await response.text());
      return response.ok;
    });
  }

  /** Waits until a connector's task has a status that fits. */
  task(name: string, fits: (status: TaskStatus) => boolean): Promise<TaskStatus> {
    return until(`the task of ${name}`, async () => {
      const response = await fetch(`${this.#url}/connectors/${name}/status`);
      const { tasks = [] } = (await response.json()) as { tasks?: TaskStatus[] };
      return tasks.find(fits);
    });
  }

  [Symbol.dispose](): void {
    this.#child?.kill("SIGKILL");
  }
}

async function freePort(): Promise<number> {
  const server = createServer();
  await once(server.listen(0, "127.0.0.1"), "listening");
  const { port } = server.address() as AddressInfo;
  await once(server.close(), "close");
  return port;
}
