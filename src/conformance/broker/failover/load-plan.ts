/** Creates the topics of one fault, and finds names that spread its groups over the nodes. @module */

import { KwireError } from "../../../core/error/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { listed } from "../../../core/text/index.ts";
import type { PartitionAddress } from "../durability/client.ts";
import { findErrorCodeOf } from "../durability/patience.ts";
import { UseProblem } from "../imitation/problem.ts";
import type { FailoverClient } from "./client.ts";
import type { FailoverContext } from "./context.ts";
import { type ColumnGaps, skipColumn } from "./symptoms.ts";

/** With this many names for each node, the chance to miss a coordinator is below one in a million. */
const NAMES_PER_NODE = 15;
const MAX_PARTITIONS = 200;

/** What the load of one fault works on. A list is empty if the load can't use it. */
export interface LoadPlan {
  topics: string[];
  partitions: PartitionAddress[];
  /** Transactions have their own topic, because an open one holds consumers back. */
  transactionPartitions: PartitionAddress[];
  isIdempotent: boolean;
  hasTransactionalOffsets: boolean;
  groups: string[];
  /** For the commits to a coordinator that was replaced. */
  lateGroups: string[];
  transactionalIds: string[];
}

/**
 * @param name starts the names of all topics and groups
 * @param gaps the columns to leave out. It gets those that find no coordinator
 * @throws UseProblem if a topic can't be created
 */
export async function planLoad(
  context: FailoverContext,
  client: FailoverClient,
  name: string,
  gaps: ColumnGaps,
): Promise<LoadPlan> {
  const nodeCount = context.nodes.all.length;
  const partitions = await createTopic(context, client, name, 2 * nodeCount);
  const findNames = async (column: "transactions" | "commits", prefix: string): Promise<string[]> => {
    if (gaps[column]) return [];
    return spreadNames(context, client, column === "commits" ? "group" : "transaction", prefix).catch((error) => {
      if (!(error instanceof UseProblem)) throw error;
      skipColumn(gaps, column, `with all nodes up, ${error.message}`);
      return [];
    });
  };
  const groups = await findNames("commits", `${name}-g`);
  const lateGroups = await findNames("commits", `${name}-l`);
  const transactionalIds = await findNames("transactions", `${name}-t`);
  const transactionPartitions = gaps.transactions ? [] : await createTopic(context, client, `${name}-tx`, nodeCount);
  return {
    topics: gaps.transactions ? [name] : [name, `${name}-tx`],
    partitions,
    transactionPartitions,
    isIdempotent: context.settings.acks === -1 && !context.findMissing(["InitProducerId"]),
    hasTransactionalOffsets: !gaps.commits && !context.findMissing(["AddOffsetsToTxn", "TxnOffsetCommit"]),
    groups,
    lateGroups,
    transactionalIds,
  };
}

/** A node that has just returned may not get replicas yet, so it tries again after most errors. */
async function createTopic(
  context: FailoverContext,
  client: FailoverClient,
  name: string,
  numPartitions: number,
): Promise<PartitionAddress[]> {
  const { replicas, topicConfigs } = context.settings;
  const configs = Object.entries(topicConfigs).map(([key, value]) => ({ name: key, value }));
  const request = { topics: [{ name, numPartitions, replicationFactor: replicas, configs }] };
  await context.persist(client, () =>
    client.callController(name, "CreateTopics", request).catch((error) => {
      const errorCode = findErrorCodeOf(error);
      if (errorCode === errorCodes.INVALID_CONFIG && configs.length > 0) throw describeRefusedSettings(topicConfigs);
      if (errorCode !== errorCodes.TOPIC_ALREADY_EXISTS) throw error;
    }),
  );
  return context.persist(client, async () => {
    const { metadata, partitions } = await client.listPartitions(name);
    if (partitions.some(({ leader }) => !leader)) throw metadata.lacks("leaderId", "a leader for each partition");
    return partitions.slice(0, MAX_PARTITIONS).map((_, index) => ({ topic: name, index }));
  });
}

function describeRefusedSettings(topicConfigs: Readonly<Record<string, string>>): KwireError {
  const reason = `CreateTopics returns INVALID_CONFIG for ${listed(formatTopicConfigs(topicConfigs))}`;
  const hint = "Correct your setting. To leave out kwire's own, add --topic-config min.insync.replicas=";
  return new KwireError(reason, { code: "invalid-value", location: "--topic-config", hint });
}

/** Returns each setting as KEY=VALUE. */
export function formatTopicConfigs(topicConfigs: Readonly<Record<string, string>>): string[] {
  return Object.entries(topicConfigs).map(([key, value]) => `${key}=${value}`);
}

/** Returns a name for each node, with as many different coordinators as it finds. */
async function spreadNames(
  context: FailoverContext,
  client: FailoverClient,
  type: "group" | "transaction",
  prefix: string,
): Promise<string[]> {
  const nodeCount = context.nodes.all.length;
  const candidates = Array.from({ length: NAMES_PER_NODE * nodeCount }, (_, number) => `${prefix}${number}`);
  const namesByCoordinator = new Map<number | undefined, string>();
  for (const name of candidates) {
    const { nodeId } = await context.persist(client, () => client.findCoordinator(type, name));
    client.close();
    if (!namesByCoordinator.has(nodeId)) namesByCoordinator.set(nodeId, name);
    if (namesByCoordinator.size === nodeCount) break;
  }
  return [...new Set([...namesByCoordinator.values(), ...candidates])].slice(0, nodeCount);
}
