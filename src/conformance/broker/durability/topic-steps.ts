import { KwireError } from "../../../core/error/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { counted } from "../../../core/text/index.ts";
import { ZERO_UUID } from "../../../core/wire/index.ts";
import { deleteTopics } from "../checks/bodies.ts";
import { prepareCreation } from "../imitation/client-preparation.ts";
import { ImitatedClient } from "../imitation/imitated-client.ts";
import { createSeriesTopics } from "../preparation/series-topics.ts";
import { DurabilityFault } from "../results/durability-fault.ts";
import { LogModel } from "./model.ts";
import { findErrorCodeOf, isMissingTopic, LOST_PARTITIONS, NoVerdict } from "./patience.ts";
import { type Scene, type ScenePartition, settleAll } from "./scene.ts";
import { type DurabilityScript, listSteps, type PartitionName } from "./steps.ts";

/** Kafka 4 accepts no smaller segments. */
const SMALL_SEGMENTS = { "segment.bytes": `${1 << 20}` };

const CREATING_CONNECTIONS = 8;

/** A topic as Metadata first described it. */
interface KnownTopic {
  /** Its name in the story. */
  letter: string;
  topicId: string;
  partitionCount: number;
  isDeleted: boolean;
}

/** Creates, deletes and describes the topics of a check. */
export class TopicSteps {
  readonly #scene: Scene;
  readonly #topics = new Map<string, KnownTopic>();
  /** The topics that it has created at once. They stay empty. */
  readonly #emptyTopics: string[] = [];

  constructor(scene: Scene) {
    this.#scene = scene;
  }

  /** The real names of the topics, by their letters. */
  get names(): Record<string, string> {
    return Object.fromEntries(Array.from(this.#topics, ([name, { letter }]) => [letter, name]));
  }

  /** Creates the partitions that some steps need. If a topic can't have two, another topic stands in for the second. */
  async prepare(script: DurabilityScript): Promise<void> {
    const steps = listSteps(script);
    const names = [...new Set<PartitionName>(["a0", ...steps.flatMap(({ at }) => at ?? [])])];
    const needsSegments = steps.some((step) => "valueBytes" in step);
    const { partitionCount } = script.hasAutomaticTopic
      ? await this.#createByMetadata("a")
      : await this.#create("a", names.includes("a1") ? 2 : 1, needsSegments);
    const places = names
      .map((name) => ({ name, letter: name[0]!, index: Number(name[1]) }))
      .map((place) => (place.index < partitionCount ? place : { ...place, letter: "c", index: 0 }));
    const hasSeveralTopics = places.some(({ letter }) => letter !== "a");
    for (const { name, letter, index } of places) {
      const comesLater = letter !== "a" && steps.find(({ at }) => at === name)?.do === "create-topic";
      if (letter !== "a" && !comesLater) await this.#create(letter, 1, false);
      const place = [
        places.some((other) => other.index > 0) && ` of partition ${index}`,
        hasSeveralTopics && ` of topic \`${letter}\``,
      ];
      const log = new LogModel(place.filter(Boolean).join(""), 0);
      log.isDeleted = comesLater;
      this.#scene.partitions.set(name, { topic: this.#nameTopic(letter), letter, index, log });
    }
  }

  /** Creates a topic that was deleted, or that `prepare` has left out. */
  async createLater({ topic, letter }: ScenePartition): Promise<string> {
    const deleted = this.#topics.get(topic);
    await this.#create(letter, deleted?.partitionCount ?? 1, false);
    for (const partition of this.#listPartitions(topic))
      partition.log = new LogModel(partition.log.place, this.#scene.life);
    return `kwire created topic \`${letter}\`${deleted ? " again" : ""}.`;
  }

  async addPartition({ topic: name, letter }: ScenePartition): Promise<string> {
    const count = ++this.#topics.get(name)!.partitionCount;
    const request = { topics: [{ name, count, assignments: null }], timeoutMs: 30_000 };
    const send = (): Promise<unknown> => this.#scene.findClient().callController(name, "CreatePartitions", request);
    await this.#scene.context.topicChanges.run(() => this.#changeOnce(send, errorCodes.INVALID_PARTITIONS));
    return `kwire added a partition to topic \`${letter}\`.`;
  }

  /** Several connections create some topics. They all connect first, so that their requests arrive together. */
  async createAtOnce(count: number): Promise<void> {
    const { context, profile, traces, name: checkName, story } = this.#scene;
    const names = Array.from({ length: count }, (_, index) =>
      this.#nameTopic(`n${this.#emptyTopics.length + index}`),
    ).values();
    const clients = Array.from(
      { length: Math.min(count, CREATING_CONNECTIONS) },
      () => new ImitatedClient(context.stage, profile, checkName, "admin"),
    );
    story.push(
      `${counted(clients.length, "connection")} sent CreateTopics at the same time, for ${counted(count, "new topic")}.`,
    );
    const createInTurn = async (create: (name: string) => Promise<unknown>): Promise<void> => {
      for (const name of names) {
        traces.topics.add(name);
        await this.#changeOnce(() => create(name), errorCodes.TOPIC_ALREADY_EXISTS);
        traces.created.add(name);
        this.#emptyTopics.push(name);
      }
    };
    try {
      const creators = await settleAll(clients.map((client) => prepareCreation(client, 1)));
      await context.topicChanges.run(() => settleAll(creators.map(createInTurn)));
    } finally {
      for (const client of clients) client.close();
    }
  }

  async delete(partition: ScenePartition): Promise<string> {
    const scene = this.#scene;
    const client = scene.findClient();
    const { topic } = partition;
    await scene.context.topicChanges.run(() =>
      this.#changeOnce(
        () => client.callController(topic, "DeleteTopics", deleteTopics([topic])),
        errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
      ),
    );
    scene.traces.created.delete(topic);
    this.#topics.get(topic)!.isDeleted = true;
    for (const { log } of this.#listPartitions(topic)) log.isDeleted = true;
    // Kafka responds before the topic is gone.
    await this.#judgeDeletion(topic);
    scene.closeConnections();
    return `kwire deleted topic \`${this.#topics.get(topic)!.letter}\`.`;
  }

  /** Compares a topic's ID and size with those that it had at first. */
  describe({ topic }: ScenePartition): Promise<undefined> {
    return this.#scene.persist(this.#scene.findClient(), () => this.#compare(topic));
  }

  async #compare(topic: string): Promise<undefined> {
    const known = this.#topics.get(topic)!;
    const { topicId, partitionCount } = await this.#ask(topic);
    if (partitionCount !== known.partitionCount)
      throw new DurabilityFault({
        title: LOST_PARTITIONS,
        found: `Metadata lists ${counted(partitionCount, "partition")} for topic \`${known.letter}\`.`,
        expected: `Kafka lists ${known.partitionCount}.`,
        wait: "usual",
      });
    if (topicId !== known.topicId)
      throw new DurabilityFault({
        title: "a topic has another ID",
        found: `Metadata returns ${topicId} for topic \`${known.letter}\`.`,
        expected: `Kafka returns the ID from before, ${known.topicId}.`,
      });
  }

  /** Checks the topics that have no records to read. */
  async readBack(): Promise<void> {
    for (const [name, { isDeleted }] of this.#topics) if (isDeleted) await this.#judgeDeletion(name);
    for (const name of this.#emptyTopics) await this.#ask(name).finally(() => this.#scene.closeConnections());
  }

  /** A request that has timed out may still take effect. Then its retry gets an error that says so. */
  async #changeOnce(send: () => Promise<unknown>, errorIfDone: number): Promise<void> {
    let mayBeDone = false;
    await this.#scene.persist(this.#scene.findClient(), () =>
      send().catch((error) => {
        if (mayBeDone && findErrorCodeOf(error) === errorIfDone) return;
        mayBeDone ||= findErrorCodeOf(error) === errorCodes.REQUEST_TIMED_OUT;
        throw error;
      }),
    );
  }

  #judgeDeletion(topic: string): Promise<void> {
    const client = this.#scene.findClient();
    return this.#scene.persist(client, async () => {
      const isListed = await client
        .isListed(topic)
        .catch((error) => (isMissingTopic(error) ? false : Promise.reject(error)));
      if (isListed)
        throw new DurabilityFault({
          title: "a deleted topic exists",
          found: `Metadata lists topic \`${this.#topics.get(topic)!.letter}\`.`,
          expected: "Kafka doesn't list it.",
          wait: "usual",
        });
    });
  }

  /** A broker that refuses a setting or a second partition may still create a plain topic. */
  async #create(letter: string, partitionCount: number, needsSegments: boolean): Promise<KnownTopic> {
    const { context, traces } = this.#scene;
    const name = this.#nameTopic(letter);
    traces.topics.add(name);
    const wishes = [
      needsSegments && { partitionCount, settings: SMALL_SEGMENTS },
      partitionCount > 1 && { partitionCount },
      {},
    ].filter((wish) => wish !== false);
    await context.topicChanges.run(async () => {
      for (const wish of wishes) {
        if (context.stage.clock.signal?.aborted) throw new NoVerdict("interrupted");
        const { withoutTopic } = await createSeriesTopics(
          context.run,
          { ...wish, needsOneLeader: false },
          { ...traces, state: { name, topicId: ZERO_UUID, named: (end) => end } },
        );
        if (!withoutTopic) return;
        if (wish === wishes.at(-1)) throw new NoVerdict(withoutTopic.reason, { cause: withoutTopic });
      }
    });
    this.#topics.set(name, { letter, ...(await this.#ask(name)), isDeleted: false });
    return this.#topics.get(name)!;
  }

  /** `behaviour/auto-creation` reports a broker that can't do this. */
  async #createByMetadata(letter: string): Promise<KnownTopic> {
    const { context, traces } = this.#scene;
    const name = this.#nameTopic(letter);
    traces.topics.add(name);
    const options = { versions: [], onCreated: (): void => void traces.created.add(name) };
    await context.topicChanges
      .run(() => context.run.cluster.createTopic(name, options))
      .catch((error) => {
        if (!(error instanceof KwireError)) throw error;
        // The topic may exist without a leader, so the clean-up has to try it.
        traces.apis.add("CreateTopics");
        throw new NoVerdict(`needs automatic topics: ${error.reason}`, { cause: { result: "absent" } });
      });
    this.#topics.set(name, { letter, ...(await this.#ask(name)), isDeleted: false });
    return this.#topics.get(name)!;
  }

  async #ask(name: string): Promise<Pick<KnownTopic, "topicId" | "partitionCount">> {
    const client = this.#scene.findClient();
    const { topicId = ZERO_UUID, partitions } = await this.#scene.persist(client, () => client.describeTopic(name));
    return { topicId, partitionCount: partitions.length };
  }

  #listPartitions(name: string): ScenePartition[] {
    return [...this.#scene.partitions.values()].filter(({ topic }) => topic === name);
  }

  #nameTopic(letter: string): string {
    return `${this.#scene.name}-${letter}`;
  }
}
