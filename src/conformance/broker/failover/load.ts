import { setMaxListeners } from "node:events";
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
import { followPartition } from "./readers.ts";
import type { LoadActivity } from "./symptoms.ts";
import { Transactor } from "./transactor.ts";

/** The pause after each turn of a client. */
const PACES_MS = { writes: 100, reads: 150, transactions: 200, commits: 200 };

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
  /** A bug of kwire that has ended a client. */
  error: unknown;
  readonly #context: FailoverContext;
  readonly #plan: LoadPlan;
  readonly #stopper = new AbortController();
  readonly #runs: Promise<void>[] = [];
  #step = 0;

  constructor(context: FailoverContext, plan: LoadPlan) {
    this.#context = context;
    this.#plan = plan;
    setMaxListeners(0, this.#stopper.signal);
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

  /** Begins a step. Its commits go to another partition, so that they can't hide a lost one. */
  beginStep(): void {
    this.#step++;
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
    const run = this.#repeat(actor, scene.client, prepare(scene, actor)).catch((error) => {
      this.error ??= error;
    });
    this.actors.push(actor);
    this.#runs.push(run);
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
