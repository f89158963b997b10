import { KwireError } from "../../../core/error/index.ts";
import { encodeBatch } from "../../../core/records/index.ts";
import { encodeUtf8 } from "../../../core/wire/index.ts";
import type { Endpoint } from "../../../traffic/capture/index.ts";
import type { Body } from "../check.ts";
import { type Cluster, isCold, PreparationError } from "../cluster.ts";
import type { Links } from "../links.ts";
import { errorCodesIn } from "../observe.ts";
import { AnsweredRequests } from "./answered-requests.ts";
import { isOver, type UseCall, type UseClock, UseProblem } from "./problem.ts";
import { TurnQueue } from "./turn-queue.ts";

/** Record batches came with Produce v3, and v13 needs topic IDs. */
const PLAIN_PRODUCE = { lowest: 3, highest: 12 };

/** Prepares topics and records with kwire's own requests, so that no use depends on another. */
export class UseStage {
  readonly links: Links;
  readonly clock: UseClock;
  /** kwire's own requests share their connections, so they take turns. */
  readonly turns: TurnQueue = new TurnQueue();
  readonly answered: AnsweredRequests = new AnsweredRequests();
  readonly #cluster: Cluster;
  readonly #clusterIds = new Map<string, Promise<string | undefined>>();

  constructor(links: Links, cluster: Cluster, clock: UseClock) {
    this.links = links;
    this.#cluster = cluster;
    this.clock = clock;
  }

  /** Creates a topic. Without CreateTopics, the broker chooses how many partitions it has. */
  async createTopic(name: string, partitionCount: number, onCreated: () => void): Promise<void> {
    await this.#takeTurn("create a topic", () => this.#cluster.createTopic(name, { partitionCount, onCreated }));
  }

  /** Appends a record for each value to a partition. */
  async append(name: string, index: number, values: readonly string[]): Promise<void> {
    const records = encodeBatch({
      records: values.map((value) => ({ value: encodeUtf8(value), timestamp: Date.now() })),
    });
    const offered = this.links.versionsOf("Produce").filter((version) => version >= PLAIN_PRODUCE.lowest);
    const versions = offered.filter((version, i) => version <= PLAIN_PRODUCE.highest || i === 0).reverse();
    const write = async (): Promise<Body> => {
      const { topicId, partitions = [] } = (await this.#cluster.describe(name)) ?? {};
      const leaderId = partitions.find(({ partitionIndex }: Body) => partitionIndex === index)?.leaderId;
      const request = {
        acks: -1,
        timeoutMs: 10_000,
        topicData: [{ name, topicId, partitionData: [{ index, records }] }],
      };
      return this.links.ask("Produce", request, this.#cluster.findNode(leaderId), versions);
    };
    await this.#takeTurn("write the records to read", async () => {
      const response = await this.#cluster.patiently(write, (attempt) => !isCold(attempt));
      if (errorCodesIn(response).length > 0) throw new PreparationError("Produce", response);
    });
  }

  /**
   * Keeps the clients from writing to another cluster, such as the one at the usual port of a broker in a container.
   * @throws UseProblem if an advertised address has another cluster ID than the one that the user gave
   */
  async expectSameCluster(endpoint: Endpoint, advertisedBy: UseCall | undefined): Promise<void> {
    const named = this.links.target.endpoint;
    if (endpoint.text === named.text) return;
    const [expected, got] = await Promise.all([named, endpoint].map((address) => this.#findClusterId(address)));
    if (expected && got && got !== expected)
      throw new UseProblem("stops", `the broker advertises ${endpoint.text}, which has another cluster ID`, {
        ...advertisedBy,
        symptom: { kind: "unreachable" },
      });
  }

  #findClusterId(endpoint: Endpoint): Promise<string | undefined> {
    const ask = async (): Promise<string> => (await this.links.ask("Metadata", { topics: [] }, endpoint)).clusterId;
    // The client's own connection will say why the address doesn't work.
    const clusterId = this.#clusterIds.get(endpoint.text) ?? this.#takeTurn("", ask).catch(() => undefined);
    this.#clusterIds.set(endpoint.text, clusterId);
    return clusterId;
  }

  #takeTurn<Result>(task: string, work: () => Promise<Result>): Promise<Result> {
    return this.turns.run(async () => {
      if (isOver(this.clock)) throw new UseProblem("unclear", `the time was up before kwire could ${task}`);
      return work().catch((error) => {
        if (!(error instanceof KwireError)) throw error;
        const cell = error instanceof PreparationError && error.isDenial ? "skipped" : "unclear";
        throw new UseProblem(cell, `kwire can't ${task}: ${error.reason}`);
      });
    });
  }
}
