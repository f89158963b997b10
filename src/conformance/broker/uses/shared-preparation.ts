import { KwireError } from "../../../core/error/index.ts";
import { encodeBatch } from "../../../core/records/index.ts";
import { encodeUtf8 } from "../../../core/wire/index.ts";
import { type Cluster, isCold, PreparationError } from "../connections/cluster.ts";
import type { Links } from "../connections/links.ts";
import { isOver, type UseClock } from "../imitation/clock.ts";
import { UseProblem } from "../imitation/problem.ts";
import type { PreparedTopic, UsePreparation } from "../imitation/stage.ts";
import { TurnQueue } from "../imitation/turn-queue.ts";
import type { Body } from "../model/check.ts";
import { errorCodesIn } from "../model/observe.ts";

/** Record batches came with Produce v3, and v13 needs topic IDs. */
const PLAIN_PRODUCE = { lowest: 3, highest: 12 };

/**
 * Prepares all uses of suite 4 with kwire's own requests, and calls a use unclear if they fail.
 * `ClientPreparation` gets further, so it would find stops in runs that are green.
 */
export class SharedPreparation implements UsePreparation {
  /** kwire's own requests share their connections, so they take turns. */
  readonly turns: TurnQueue = new TurnQueue();
  readonly #links: Links;
  readonly #cluster: Cluster;
  readonly #clock: UseClock;

  constructor(links: Links, cluster: Cluster, clock: UseClock) {
    this.#links = links;
    this.#cluster = cluster;
    this.#clock = clock;
  }

  /** Creates a topic. Without CreateTopics, the broker chooses how many partitions it has. */
  async createTopic(name: string, partitionCount: number, onCreated: () => void): Promise<PreparedTopic> {
    await this.#takeTurn("create a topic", this.#clock, () =>
      this.#cluster.createTopic(name, { partitionCount, onCreated }),
    );
    return {};
  }

  async append(name: string, index: number, values: readonly string[], clock: UseClock): Promise<void> {
    const records = encodeBatch({
      records: values.map((value) => ({ value: encodeUtf8(value), timestamp: Date.now() })),
    });
    const offered = this.#links.versionsOf("Produce").filter((version) => version >= PLAIN_PRODUCE.lowest);
    const versions = offered.filter((version, i) => version <= PLAIN_PRODUCE.highest || i === 0).reverse();
    const write = async (): Promise<Body> => {
      const { topicId, partitions = [] } = (await this.#cluster.describe(name)) ?? {};
      const leaderId = partitions.find(({ partitionIndex }: Body) => partitionIndex === index)?.leaderId;
      const request = {
        acks: -1,
        timeoutMs: 10_000,
        topicData: [{ name, topicId, partitionData: [{ index, records }] }],
      };
      return this.#links.ask("Produce", request, this.#cluster.findNode(leaderId), versions);
    };
    await this.#takeTurn("write the records to read", clock, async () => {
      const response = await this.#cluster.patiently(write, (attempt) => !isCold(attempt));
      if (errorCodesIn(response).length > 0) throw new PreparationError("Produce", response);
    });
  }

  #takeTurn<Result>(task: string, clock: UseClock, work: () => Promise<Result>): Promise<Result> {
    return this.turns.run(async () => {
      if (isOver(clock)) throw new UseProblem("unclear", `the time was up before kwire could ${task}`);
      return work().catch((error) => {
        if (!(error instanceof KwireError)) throw error;
        const cell = error instanceof PreparationError && error.isDenial ? "skipped" : "unclear";
        throw new UseProblem(cell, `kwire can't ${task}: ${error.reason}`);
      });
    });
  }
}
