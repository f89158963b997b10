import { randomUUID } from "node:crypto";
import { setTimeout as sleep } from "node:timers/promises";
import { type AdapterEvent, CONTRACT, findContractBreach } from "../../src/conformance/client/contract.ts";
import { parseRound } from "../../src/conformance/client/fault-cases/case-file.ts";
import { isConsumer, WORKLOADS, type Workload } from "../../src/conformance/client/fault-cases/fault-case.ts";
import { AdapterProcess } from "../../src/conformance/shared/index.ts";
import { requests } from "../../src/core/messages/index.ts";
import { encodeBatch } from "../../src/core/records/index.ts";
import type { Fault, Tap } from "../../src/public/live.ts";
import { type Cluster, until } from "../../test/e2e/kafka/cluster.ts";
import { commitFirstRecords } from "../../test/e2e/troubleshoot/cluster/quiet-groups.ts";
import { ask } from "../../test/troubleshoot/tap/sockets.ts";
import type { Edit } from "./releases.ts";

/** A job, and the faults that make a library lose or repeat its records. */
export interface Row {
  name: string;
  library: string;
  harm: Harm;
  workload: Workload;
  /** Changes to a copy of the shipped adapter, if the row needs other calls or settings. */
  edits?: readonly Edit[];
  /** A producer's rounds, as in a case file. Its records count from 0. */
  rounds?: string[];
  /** The record that has 1,000 bytes. */
  largeRecord?: number;
  /** The cluster's `transaction.version`, which is 2 by default. */
  transactionVersion?: number;
  /** The error that Kafka itself must return. A try without it says nothing. */
  kafkaError?: string | undefined;
  /** Whether the faults would disturb other tries on the cluster. */
  runsAlone?: boolean;
  /** How often the quick mode tries, if the harm depends on a race. */
  tries?: number;
  /** Causes the faults, and calls `start` on the way. */
  run(trial: Trial): Promise<void>;
}

/** The records with each harm. A record is `left undone` if the producer should have written it, and didn't. */
export type Harms = Partial<Record<Harm | "left undone", string[]>>;

type Harm = "lost" | "stored twice" | "delivered twice" | "delivered before the commit";
type Topic = (typeof TOPICS)[number];

const TOPICS = ["a", "b"] as const;
const PARTITIONS = [0, 1];
const TOPIC_RESOURCE = 2;
/** How long a late duplicate has to show. */
const SETTLE_MS = 3000;

/** The producer still runs, but has no result for some records. */
export class HangError extends Error {}

/**
 * One run of a row, on new topics. Topic `a` has the replicas 1 and 2. Topic `b` has 2 and 3, and node 3 is down.
 * A consumer's partitions start with two records and a commit of offset 1.
 */
export class Trial implements AsyncDisposable {
  readonly cluster: Cluster;
  readonly events: AdapterEvent[] = [];
  readonly #tap: Tap;
  readonly #row: Row;
  readonly #command: string[];
  /** The group, or the transactional ID. */
  readonly #id = randomUUID();
  readonly #names = { a: "", b: "" };
  readonly #replicas = { a: [1, 2], b: [2, 3] };
  #adapter: AdapterProcess | undefined;

  constructor(cluster: Cluster, tap: Tap, row: Row, command: string[]) {
    this.cluster = cluster;
    this.#tap = tap;
    this.#row = row;
    this.#command = command;
  }

  /** Runs the row. Throws if the try says nothing, because a fault didn't hit or the program crashed. */
  async findHarms(): Promise<Harms> {
    const consumes = isConsumer(this.#row.workload);
    for (const topic of TOPICS) {
      const replicas = this.#replicas[topic];
      const name = await this.cluster.createTopic(replicas);
      this.#names[topic] = name;
      if (!consumes) continue;
      await this.append(topic, 2);
      await commitFirstRecords(this.cluster, this.#id, { name, replicas: [replicas, replicas] });
    }
    await this.#row.run(this);
    const harms = await (consumes ? this.#judgeConsumer() : this.#judgeProducer());
    this.#checkFaults();
    return harms;
  }

  /** Starts the adapter. */
  async start(): Promise<void> {
    const { workload } = this.#row;
    const needs = WORKLOADS[workload];
    const settings = isConsumer(workload)
      ? { topics: Object.values(this.#names), group: this.#id, groupProtocol: workload }
      : {
          idempotent: workload !== "plain",
          transactionalId: workload === "transactions" ? this.#id : null,
          compression: "none",
          rounds: this.#listRounds(),
        };
    this.#adapter = await AdapterProcess.start(this.#command, (line) => {
      this.events.push(line as AdapterEvent);
      return findContractBreach(line);
    });
    const bootstrap = this.#tap.address;
    this.#adapter.sendJob({ contract: CONTRACT, action: needs[0], needs, bootstrap, sasl: null, ...settings });
  }

  /** Adds a rule to the tap. */
  addFault(rule: string): Fault {
    return this.#tap.faults.add(rule.replace(/(?<=topic=)[ab]/, (topic) => this.#names[topic as Topic]));
  }

  /** Changes a topic's setting, and waits until its leader knows that. */
  async configure(topic: Topic, name: string, value: string): Promise<void> {
    const resource = { resourceType: TOPIC_RESOURCE, resourceName: this.#names[topic] };
    const leader = this.#getLeader(topic);
    await ask(leader, requests.IncrementalAlterConfigs(1), {
      resources: [{ ...resource, configs: [{ name, value }] }],
    });
    await until(`${name}=${value}`, async () => {
      const resources = [{ ...resource, configurationKeys: [name] }];
      return (await ask(leader, requests.DescribeConfigs(4), { resources })).results[0]!.configs[0]?.value === value;
    });
  }

  /** Makes the first replica the leader of a topic's partitions. */
  async moveLeader(topic: Topic, replicas: number[]): Promise<void> {
    this.#replicas[topic] = replicas;
    await this.cluster.moveLeader(this.#names[topic], replicas);
    await this.#read(topic);
  }

  /** Writes records of another producer to a topic's partitions. */
  async append(topic: Topic, count: number): Promise<void> {
    const record = { key: null, value: Buffer.from("-1"), timestamp: BigInt(Date.now()) };
    const records = encodeBatch({ records: Array(count).fill(record) });
    const topicData = [{ name: this.#names[topic], partitionData: PARTITIONS.map((index) => ({ index, records })) }];
    await ask(this.#getLeader(topic), requests.Produce(9), { acks: -1, timeoutMs: 30_000, topicData });
  }

  /** Writes records until the consumer has delivered one of each partition, wherever it starts. */
  async appendUntilDelivered(): Promise<void> {
    const partitions = TOPICS.flatMap((topic) => PARTITIONS.map((partition) => `${topic}-${partition}@`));
    await until("a record of each partition", async () => {
      for (const topic of TOPICS) await this.append(topic, 1);
      const deliveries = this.#listDeliveries();
      const hasDelivery = (partition: string): boolean => deliveries.some((place) => place.startsWith(partition));
      return this.#hasExited() || partitions.every(hasDelivery);
    });
  }

  /** Waits until a topic's log has a record of the job. */
  async waitForRecord(topic: Topic, id: number): Promise<void> {
    await until(`record ${id}`, async () => (await this.#read(topic)).flat().includes(id));
  }

  /** Waits until the consumer has delivered the last record of each partition, or has stopped. */
  async waitForDeliveries(): Promise<void> {
    for (const topic of TOPICS)
      for (const [partition, log] of (await this.#read(topic)).entries()) {
        const last = `${topic}-${partition}@${log.length - 1}`;
        await until(last, async () => this.#hasExited() || this.#listDeliveries().includes(last));
      }
  }

  /** Lists the error codes that the library got, and who made each. */
  listErrors(): string[] {
    const lines = this.#tap
      .exchanges()
      .flatMap(({ apiName, errors, injected }) =>
        errors.map(
          ({ name }) => `${apiName} ${name}: ${/error=|guard/.test(injected ?? "") ? "injected" : "Kafka's own"}`,
        ),
      );
    return [...new Set(lines)];
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#adapter?.kill();
  }

  #checkFaults(): void {
    const unused = this.#tap.faults.list().find(({ hits }) => hits === 0);
    if (unused) throw new Error(`this rule never hit: ${unused.rule}`);
    const { kafkaError } = this.#row;
    if (kafkaError && !this.listErrors().some((line) => line.endsWith(` ${kafkaError}: Kafka's own`)))
      throw new Error(`Kafka never returned ${kafkaError}`);
  }

  #describeCrash(): string {
    const errors = this.events.filter((line) => line.event === "error").map(({ message }) => message);
    return `the program stopped early: ${errors.at(-1) ?? this.#adapter!.readStderr().join("\n")}`;
  }

  async #judgeProducer(): Promise<Harms> {
    const rounds = this.#listRounds();
    const isTransactional = this.#row.workload === "transactions";
    const resultCount = rounds.flatMap(({ records }) => records).length + (isTransactional ? rounds.length : 0);
    const countResults = (): number => this.events.filter((line) => "id" in line || "round" in line).length;
    const hasEnded = async (): Promise<boolean> => this.#hasExited() || countResults() === resultCount;
    await until("the producer's results", hasEnded).catch((error: Error) => {
      throw new HangError(error.message);
    });
    if (countResults() !== resultCount) throw new Error(this.#describeCrash());
    await sleep(SETTLE_MS);
    const stored = [await this.#read("a"), await this.#read("b")].flat(2);
    const isCommitted = (round: number): boolean =>
      this.events.some((line) => line.event === "transaction" && line.round === round && line.committed);
    const confirmed = rounds
      .filter((_, round) => !isTransactional || isCommitted(round))
      .flatMap(({ records }) => records.map(({ id }) => id))
      .filter((id) => this.events.some((line) => line.event === "confirmed" && line.id === id));
    const { largeRecord } = this.#row;
    const writable = rounds
      .map(({ records }) => records.map(({ id }) => id))
      .filter((ids) => !isTransactional || !ids.some((id) => id === largeRecord))
      .flat()
      .filter((id) => id !== largeRecord);
    return {
      "left undone": writable.filter((id) => !confirmed.includes(id)).map(String),
      lost: confirmed.filter((id) => !stored.includes(id)).map(String),
      "stored twice": confirmed.filter((id) => stored.indexOf(id) !== stored.lastIndexOf(id)).map(String),
    };
  }

  async #judgeConsumer(): Promise<Harms> {
    await this.waitForDeliveries();
    await sleep(SETTLE_MS);
    if (this.#hasExited()) throw new Error(this.#describeCrash());
    const deliveries = this.#listDeliveries();
    const repeated = deliveries.filter((place, index) => deliveries.indexOf(place) < index);
    // A rebalance allows a second delivery. Only the classic protocol shows so plainly that there was none.
    const hasOneAssignment = this.#tap.exchanges({ api: ["SyncGroup"] }).length === 1;
    const uncommitted = await this.#listRecordsAfterCommit();
    return {
      lost: uncommitted.filter((place) => !deliveries.includes(place)),
      "delivered before the commit": [...new Set(deliveries.filter((place) => place.endsWith("@0")))],
      "delivered twice": hasOneAssignment ? [...new Set(repeated)] : [],
    };
  }

  async #listRecordsAfterCommit(): Promise<string[]> {
    const places: string[] = [];
    for (const topic of TOPICS)
      for (const [partition, log] of (await this.#read(topic)).entries())
        for (let offset = 1; offset < log.length; offset++) places.push(`${topic}-${partition}@${offset}`);
    return places;
  }

  #listRounds(): { records: { id: number }[] }[] {
    const { rounds = [], workload, largeRecord } = this.#row;
    let nextId = 0;
    return rounds.map((text) => {
      const round = parseRound(text, workload);
      const records = round.records.map(({ to }) => {
        const id = nextId++;
        const value = Buffer.from(`${id}`.padEnd(id === largeRecord ? 1000 : 0)).toString("hex");
        const topic = this.#names[to[0] as Topic];
        return { id, topic, partition: Number(to[2]), timestamp: Date.now(), key: null, value, headers: [] };
      });
      return { ...round, records };
    });
  }

  /** Names each delivered record like `a-0@17`. */
  #listDeliveries(): string[] {
    return this.events
      .filter((line) => line.event === "record")
      .map(({ topic, partition, offset }) => `${topic === this.#names.a ? "a" : "b"}-${partition}@${offset}`);
  }

  #hasExited(): boolean {
    return this.#adapter!.exitCode !== undefined;
  }

  #getLeader(topic: Topic): string {
    return this.cluster.address("plain", this.#replicas[topic][0]);
  }

  #read(topic: Topic): Promise<number[][]> {
    return this.cluster.read(this.#names[topic], this.#replicas[topic][0]);
  }
}
