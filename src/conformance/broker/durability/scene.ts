import type { WireProfile } from "../imitation/profile.ts";
import type { UseStage } from "../imitation/stage.ts";
import type { TurnQueue } from "../imitation/turn-queue.ts";
import { createTraces, type Traces } from "../preparation/clean-up.ts";
import type { PlayOptions, RunContext } from "../preparation/run-context.ts";
import { DurabilityClient, type PartitionAddress } from "./client.ts";
import type { LogModel, ModelRecord } from "./model.ts";
import type { FaultPatience } from "./patience.ts";
import type { ProducerIds } from "./producer-ids.ts";
import type { PartitionName } from "./steps.ts";

/** What the durability checks of a run share. */
export interface DurabilityContext extends Pick<PlayOptions, "prefix" | "allTraces"> {
  run: RunContext;
  stage: UseStage;
  patience: FaultPatience;
  producerIds: ProducerIds;
  /** Checks take turns to create and delete topics, so that a race there only fails the check that looks for it. */
  topicChanges: TurnQueue;
  /** Whether a high watermark was too low even without a restart. Other checks report that. */
  hasLowWatermarks?: boolean;
}

/** A partition on the broker, with what it must hold. */
export interface ScenePartition extends PartitionAddress {
  /** Its topic's name in the story. */
  letter: string;
  log: LogModel;
}

/** What the steps of one check share. */
export class Scene {
  readonly context: DurabilityContext;
  readonly profile: WireProfile;
  /** The name of its group. It starts the names of its topics and transactional IDs. */
  readonly name: string;
  readonly traces: Traces;
  readonly partitions: Map<PartitionName, ScenePartition> = new Map();
  /** All that it has sent, by their keys. */
  readonly records: Map<string, ModelRecord> = new Map();
  /** What has happened so far, as sentences. */
  readonly story: string[] = [];
  /** How many restarts it has seen. */
  life = 0;
  /** Whether the broker may be stopping, so that a failed request is no fault. */
  isStopping = false;
  /** Whether the broker has returned a record from before a restart. */
  hasKeptRecord = false;
  readonly #clients: DurabilityClient[] = [];

  constructor(context: DurabilityContext, profile: WireProfile) {
    this.context = context;
    this.profile = profile;
    this.name = `${context.prefix}-d${context.allTraces.length}`;
    this.traces = createTraces(this.name);
    context.allTraces.push(this.traces);
  }

  findPartition(name: PartitionName = "a0"): ScenePartition {
    return this.partitions.get(name)!;
  }

  /** Clients with different numbers have different connections. */
  findClient(number = 0): DurabilityClient {
    this.#clients[number] ??= new DurabilityClient(
      this.context.stage,
      this.profile,
      this.context.run.cluster.hasSeveralBrokers,
    );
    return this.#clients[number];
  }

  /** Repeats an attempt while the broker may still catch up. */
  persist<Result>(client: DurabilityClient, attempt: () => Promise<Result>): Promise<Result> {
    return this.isStopping ? attempt() : this.context.patience.persist(attempt, client.forgetBrokers);
  }

  closeConnections(): void {
    for (const client of this.#clients) client?.close();
  }
}

/** Waits for all tasks, so that none goes on after its check. Then it throws the first error. */
export async function settleAll<Result>(tasks: readonly Promise<Result>[]): Promise<Result[]> {
  await Promise.allSettled(tasks);
  return Promise.all(tasks);
}
