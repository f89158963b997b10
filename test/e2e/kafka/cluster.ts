import { execFile } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { requests } from "../../../src/core/messages/index.ts";
import { iterateRecords } from "../../../src/public/records.ts";
import { ask } from "../../troubleshoot/tap/sockets.ts";

export const BROKER_SCRIPT = join(import.meta.dirname, "broker.sh");
/** How far each listener's port is from the node's first one. */
const LISTENERS = { plain: 0, sasl: 1, tls: 2, controller: 3 };
const PARTITIONS = [0, 1];

/** Repeats a question until it has a result. */
export async function until<Result>(what: string, find: () => Promise<Result | false | undefined>): Promise<Result> {
  for (let tries = 0; tries < 600; tries++) {
    const result = await find();
    if (result) return result;
    await sleep(100);
  }
  throw new Error(`timed out waiting for ${what}`);
}

/** Real brokers on this machine. Node 1 is also the controller, and has SASL and TLS. */
export class Cluster implements AsyncDisposable {
  readonly directory = mkdtempSync(join(tmpdir(), "kwire-cluster-"));
  readonly #environment: Readonly<Record<string, string>>;
  #firstPort = 0;
  #topicCount = 0;

  /** @param environment variables for broker.sh, such as `KAFKA_VERSION` */
  constructor(environment: Readonly<Record<string, string>> = {}) {
    this.#environment = environment;
  }

  /** Returns the address of a listener. All are known once node 1 has started. */
  address(listener: keyof typeof LISTENERS = "plain", node = 1): string {
    return `127.0.0.1:${this.#portOf(node) + LISTENERS[listener]}`;
  }

  #portOf(node: number): number {
    return this.#firstPort + (node === 1 ? 0 : 4 * node);
  }

  /** Starts a node, or starts it again. Node 1 must be first. `settings` are more lines for its properties. */
  async start(node: number, settings: readonly string[] = []): Promise<void> {
    const port = node === 1 ? 0 : this.#portOf(node);
    const extra = join(this.directory, `${node}.properties`);
    const oauth = "org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required";
    const lines =
      node === 1
        ? [
            "sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256,OAUTHBEARER",
            `listener.name.sasl.oauthbearer.sasl.jaas.config=${oauth};`,
          ]
        : [
            `node.id=${node}`,
            "process.roles=broker",
            `listeners=PLAINTEXT://127.0.0.1:${port}`,
            `controller.quorum.bootstrap.servers=${this.address("controller")}`,
          ];
    writeFileSync(extra, [...lines, ...settings].join("\n"));
    const env = {
      ...process.env,
      KAFKA_EXTRA: extra,
      KAFKA_HEAP: "512m",
      KAFKA_REQUEST_LOG: "0",
      KAFKA_FORMAT_ARGS: node === 1 ? "--standalone" : "",
      ...this.#environment,
    };
    const flags = ["--port", `${port}`, ...(node === 1 ? ["--sasl", "--tls"] : [])];
    const { stdout } = await promisify(execFile)(BROKER_SCRIPT, ["start", join(this.directory, `${node}`), ...flags], {
      env,
    });
    if (node === 1) this.#firstPort = Number(/PLAINTEXT=[\d.]+:(\d+)/.exec(stdout)![1]);
  }

  /** Starts the nodes 1, 2 and 3. */
  async startThree(settings: readonly string[] = []): Promise<void> {
    await this.start(1, settings);
    await Promise.all([this.start(2, settings), this.start(3, settings)]);
  }

  /** Stops a node's process. Its ports still accept connections, and nothing responds. */
  freeze(node: number): void {
    this.#signal(node, "SIGSTOP");
  }

  /** Lets a frozen node go on. */
  thaw(node: number): void {
    this.#signal(node, "SIGCONT");
  }

  #signal(node: number, signal: NodeJS.Signals): void {
    process.kill(Number(readFileSync(join(this.directory, `${node}/broker.pid`), "utf8")), signal);
  }

  /** Ends a node without a clean shutdown. */
  async kill(node: number): Promise<void> {
    const file = join(this.directory, `${node}/broker.pid`);
    if (!existsSync(file)) return;
    this.#signal(node, "SIGKILL");
    rmSync(file);
    await sleep(500);
  }

  /** Creates a topic with two partitions, and waits until its leader serves it. */
  async createTopic(brokerIds = [1]): Promise<string> {
    const name = `orders-${++this.#topicCount}`;
    const assignments = PARTITIONS.map((partitionIndex) => ({ partitionIndex, brokerIds }));
    await ask(this.address(), requests.CreateTopics(7), {
      topics: [{ name, numPartitions: -1, replicationFactor: -1, assignments }],
    });
    await this.read(name, brokerIds[0]);
    return name;
  }

  /** Makes the first replica the leader. */
  async moveLeader(name: string, replicas: number[]): Promise<void> {
    const partitions = PARTITIONS.map((partitionIndex) => ({ partitionIndex, replicas }));
    await ask(this.address(), requests.AlterPartitionReassignments(0), { topics: [{ name, partitions }] });
    await until(`a new leader of ${name}`, async () => {
      await ask(this.address(), requests.ElectLeaders(2), {
        topicPartitions: [{ topic: name, partitions: PARTITIONS }],
      });
      const { topics } = await ask(this.address(), requests.Metadata(12), { topics: [{ name }] });
      return topics[0]!.partitions.every(({ leaderId }) => leaderId === replicas[0]);
    });
  }

  /** Reads the numbers in each partition, straight from the leader. */
  read(topic: string, leader = 1): Promise<number[][]> {
    const topics = [{ topic, partitions: PARTITIONS.map((partition) => ({ partition, partitionMaxBytes: 1 << 24 })) }];
    return until(`the log of ${topic}`, async () => {
      const { partitions } = (await ask(this.address("plain", leader), requests.Fetch(12), { topics })).responses[0]!;
      return (
        partitions.every(({ errorCode }) => errorCode === 0) && partitions.map(({ records }) => numbersIn(records!))
      );
    });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([1, 2, 3].map((node) => this.kill(node)));
    rmSync(this.directory, { recursive: true, force: true });
  }
}

/** Returns the numbers that are the values of records. */
export function numbersIn(records: Uint8Array): number[] {
  return Array.from(iterateRecords(records), ({ value }) => Number(Buffer.from(value!)));
}
