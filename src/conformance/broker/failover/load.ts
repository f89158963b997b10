import { setTimeout as sleep } from "node:timers/promises";
import type { PartitionAddress } from "../durability/client.ts";
import { PAUSE_MS } from "../imitation/clock.ts";
import { ignoreProblem, type UseProblem } from "../imitation/problem.ts";
import { type ActorScene, makeBatch, prepareCommit, sendBatch, writeWithRetries } from "./actors.ts";
import { FailoverClient } from "./client.ts";
import type { FailoverContext } from "./context.ts";
import { namePartition } from "./differences.ts";
import { ClientHistory } from "./history.ts";
import type { LoadPlan } from "./load-plan.ts";
import { lookUpCommits, lookUpEnd } from "./lookups.ts";
import { followPartition } from "./readers.ts";
import type { LoadActivity } from "./symptoms.ts";
import { Transactor } from "./transactor.ts";

/** The pause after each turn of a client. */
const PACES_MS = { writes: 100, reads: 150, transactions: 200, commits: 200 };
/** A follower whose Fetch is waiting still gets the first batch after its pause. */
const UNSAFE_BATCHES = 2;

/** One client of the load. Times are as `Date.now()` counts. */
export interface LoadActor {
  activity: LoadActivity;
  /** Its partition, group or transactional ID. */
  subject: string;
  /** When its last successful turn began, and when it ended. */
  lastStart: number;
  lastEnd: number;
  /** The longest time between two successful turns. */
  longestStopMs: number;
  lastProblem: string;
}

/** The clients that run through one fault. */
export class FailoverLoad {
  readonly history: ClientHistory = new ClientHistory();
  readonly actors: LoadActor[] = [];
  /** The clients that only ask for offsets. */
  readonly lookups: LoadActor[] = [];
  /** A bug of kwire that has ended a client. */
  error: unknown;
  readonly #context: FailoverContext;
  readonly #plan: LoadPlan;
  readonly #stopper = new AbortController();
  readonly #runs: Promise<void>[] = [];
  readonly #clients: FailoverClient[] = [];
  #step = 0;

  constructor(context: FailoverContext, plan: LoadPlan) {
    this.#context = context;
    this.#plan = plan;
  }

  /** Some bugs only show if a consumer waits for the first record. */
  startReaders(): void {
    const { partitions, transactionPartitions } = this.#plan;
    for (const partition of [...partitions, ...transactionPartitions]) {
      const isCommitted = transactionPartitions.includes(partition);
      this.#start("reads", namePartition(partition), (scene) => followPartition(scene, partition, isCommitted));
    }
  }

  startWriters(): void {
    const { partitions, isIdempotent, groups, transactionalIds } = this.#plan;
    for (const partition of partitions) {
      // A repeated batch can take the offset of its lost original. So half of the writers send each batch only once.
      const repeats = isIdempotent && partition.index < partitions.length / 2;
      this.#start("writes", namePartition(partition), (scene) =>
        repeats ? writeWithRetries(scene, partition) : () => sendBatch(scene, partition, makeBatch(this.history)),
      );
    }
    for (const groupId of groups)
      this.#start("commits", groupId, (scene) => () => prepareCommit(scene, groupId, this.#findCommitPartition())());
    for (const [index, transactionalId] of transactionalIds.entries()) this.#startTransactor(transactionalId, index);
  }

  /** They ask all the time, so that they get the first responses of a new leader or coordinator. */
  startLookups(): void {
    const { partitions, groups, transactionalIds, hasTransactionalOffsets } = this.#plan;
    for (const partition of this.#context.settings.acks === -1 ? partitions : [])
      this.#start(
        "reads",
        `the end of ${namePartition(partition)}`,
        (scene) => () => lookUpEnd(scene, partition),
        this.lookups,
      );
    for (const groupId of hasTransactionalOffsets ? [...groups, ...transactionalIds] : groups)
      this.#start(
        "commits",
        `the offsets of group ${groupId}`,
        (scene) => () => lookUpCommits(scene, groupId),
        this.lookups,
      );
  }

  /** Writes to each partition with acks=1, without waiting. The cluster may keep or lose these records. */
  writeUnsafely(): void {
    const writeTo = async (partition: PartitionAddress): Promise<void> => {
      const client = new FailoverClient(this.#context.makeStage(this.#stopper.signal), 1);
      for (let count = 0; count < UNSAFE_BATCHES; count++)
        await client.produce(partition, makeBatch(this.history).bytes, null).catch(ignoreProblem);
      client.close();
    };
    for (const partition of this.#plan.partitions) this.#keep(writeTo(partition));
  }

  /** Begins a step. Its commits go to another partition, so that they can't hide a lost one. */
  beginStep(): void {
    this.#step++;
  }

  /** Moves the clients to the present leaders. Kafka lets a consumer stay with a former one. */
  forgetRoutes(): void {
    for (const client of this.#clients) client.forgetRoutes();
  }

  /**
   * Connects more clients to the present leaders and coordinators. Returns a function that lets each send one request there.
   * A node that was replaced may refuse it, but must not accept and lose it.
   */
  async prepareLateClients(): Promise<() => Promise<unknown>> {
    const { partitions, lateGroups } = this.#plan;
    const makeScene = (): ActorScene => this.#makeScene(this.#context.settings.target.timeoutMs);
    const writes = partitions.map((partition) => {
      const scene = makeScene();
      return () => sendBatch(scene, partition, makeBatch(this.history));
    });
    const commits = lateGroups.map((groupId) => {
      const scene = makeScene();
      return () => prepareCommit(scene, groupId, partitions[0]!)();
    });
    const sendAll = (): Promise<unknown> =>
      Promise.all([...writes, ...commits].map((send) => send().catch(ignoreProblem)));
    await sendAll();
    return sendAll;
  }

  /** Closes all connections. */
  async stop(): Promise<void> {
    this.#stopper.abort();
    await Promise.all(this.#runs);
  }

  readonly #findCommitPartition = (): PartitionAddress => {
    const { partitions } = this.#plan;
    return partitions[this.#step % partitions.length]!;
  };

  #startTransactor(transactionalId: string, index: number): void {
    const { transactionPartitions: all, hasTransactionalOffsets } = this.#plan;
    this.#start("transactions", transactionalId, (scene, actor) => {
      const transactor = new Transactor(scene, {
        transactionalId,
        partitions: [...new Set([all[index % all.length]!, all[(index + 1) % all.length]!])],
        findCommitPartition: hasTransactionalOffsets ? this.#findCommitPartition : undefined,
        signal: this.#stopper.signal,
        onRetry({ message }) {
          actor.lastProblem = message;
        },
      });
      return transactor.takeTurn;
    });
  }

  #makeScene(lastingMs?: number): ActorScene {
    const context = this.#context;
    const client = new FailoverClient(context.makeStage(this.#stopper.signal, lastingMs), context.settings.acks);
    return { context, history: this.history, client, getStep: () => this.#step };
  }

  #start(
    activity: LoadActivity,
    subject: string,
    prepare: (scene: ActorScene, actor: LoadActor) => () => Promise<void>,
    actors: LoadActor[] = this.actors,
  ): void {
    const actor = {
      activity,
      subject,
      lastStart: 0,
      lastEnd: Date.now(),
      longestStopMs: 0,
      lastProblem: "no response",
    };
    const scene = this.#makeScene();
    this.#keep(this.#repeat(actor, scene.client, prepare(scene, actor)));
    this.#clients.push(scene.client);
    actors.push(actor);
  }

  #keep(run: Promise<void>): void {
    const noteError = (error: unknown): void => {
      this.error ??= error;
    };
    this.#runs.push(run.catch(noteError));
  }

  async #repeat(actor: LoadActor, client: FailoverClient, takeTurn: () => Promise<void>): Promise<void> {
    while (!this.#stopper.signal.aborted) {
      const startTime = Date.now();
      try {
        await takeTurn();
        actor.longestStopMs = Math.max(actor.longestStopMs, Date.now() - actor.lastEnd);
        actor.lastStart = startTime;
        actor.lastEnd = Date.now();
        await sleep(PACES_MS[actor.activity]);
      } catch (error) {
        ignoreProblem(error);
        actor.lastProblem = (error as UseProblem).message;
        client.forgetRoutes();
        await sleep(PAUSE_MS);
      }
    }
  }
}
