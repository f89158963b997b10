import type { ApiName } from "../../../core/messages/index.ts";
import { BATCH, encodeBatch } from "../../../core/records/index.ts";
import { crc32c, encodeUtf8, ZERO_UUID } from "../../../core/wire/index.ts";
import type { Body } from "../model/check.ts";
import { describeAddedPartition, needsTopicId } from "../model/request-frame.ts";
import type { BrokerNode, ImitatedClient } from "./imitated-client.ts";
import { UseProblem } from "./problem.ts";
import { chooseVersion, listSharedVersions } from "./versions.ts";

/** From the next versions on, a request belongs to a transaction of `transaction.version` 2 (KIP-890). */
export const BEFORE_TRANSACTION_V2 = { Produce: 11, EndTxn: 4 } as const;
const FIRST_WITH_BATCHES = { Produce: 3, Fetch: 4 };

interface ProducerIdentity {
  producerId: bigint;
  producerEpoch: number;
}

/** One batch for a client's topic. */
export interface ProduceOptions {
  /** The partition's number. */
  index?: number;
  values?: readonly string[];
  identity?: ProducerIdentity;
  transactionalId?: string | null;
  highestVersion?: number | undefined;
}

/** Gets a producer ID, and writes three records with it. Only a client that `dropsIdempotence` may lack the API. */
export async function writeIdempotently(client: ImitatedClient): Promise<void> {
  if (client.shares("InitProducerId")) return produce(client, { identity: await initIdempotence(client) });
  const reason = "without InitProducerId, the client writes, but not idempotently";
  client.doubt = new UseProblem("unclear", reason, { api: "InitProducerId", symptom: { kind: "missing-api" } });
  await produce(client);
}

/** Writes three records in a transaction, and commits it. */
export async function commitTransaction(client: ImitatedClient): Promise<void> {
  const { name } = client;
  const findCoordinator = (): Promise<BrokerNode> => client.findCoordinator("transaction");
  if (client.has("initsAtController")) await initIdempotence(client);
  else await client.persist(() => client.askMetadata([]));
  const identity = await initProducerId(client, findCoordinator, name);
  const isV2 = client.has("usesTransactionV2") && client.findFeatureLevel("transaction.version") >= 2;
  if (!isV2) {
    const request = describeAddedPartition({ transactionalId: name, ...identity }, name);
    await client.persist(async () => {
      const { body, lacks } = await client.call(await findCoordinator(), "AddPartitionsToTxn", request);
      if (!body.resultsByTopicV3AndBelow.find(client.isOwnTopic)?.resultsByPartition.length)
        client.stopOrGoOn(lacks("resultsByPartition", "the partition"));
    });
  }
  await produce(client, {
    identity,
    transactionalId: name,
    highestVersion: isV2 ? undefined : BEFORE_TRANSACTION_V2.Produce,
  });
  const request = { transactionalId: name, ...identity, committed: true };
  const highestVersion = isV2 ? undefined : BEFORE_TRANSACTION_V2.EndTxn;
  await client.persist(async () => client.call(await findCoordinator(), "EndTxn", request, { highestVersion }));
}

function initIdempotence(client: ImitatedClient): Promise<ProducerIdentity> {
  const findBroker = async (): Promise<BrokerNode> =>
    client.has("initsAtController") ? client.findController() : (await client.findPartitions())[0]!.leader;
  return initProducerId(client, findBroker, null);
}

function initProducerId(
  client: ImitatedClient,
  findBroker: () => Promise<BrokerNode>,
  transactionalId: string | null,
): Promise<ProducerIdentity> {
  const { idempotent, transactional } = client.profile.transactionTimeoutsMs;
  const request = { transactionalId, transactionTimeoutMs: transactionalId ? transactional : idempotent };
  return client.persist(async () => {
    const { body, lacks, oddlyLacks } = await client.call(await findBroker(), "InitProducerId", request);
    if (body.producerId < 0n) throw lacks("producerId", "a producer ID");
    if (body.producerEpoch < 0) throw oddlyLacks("producerEpoch", "a producer epoch");
    return { producerId: body.producerId, producerEpoch: body.producerEpoch };
  });
}

/** Writes one batch with acks=-1. By default, it has three records for partition 0, and no producer ID. */
export async function produce(
  client: ImitatedClient,
  { index = 0, values = ["0", "1", "2"], identity, transactionalId = null, highestVersion }: ProduceOptions = {},
): Promise<void> {
  chooseVersion(client.profile, client.stage.links.advertised, "Produce");
  const findHighest = (api: ApiName): number =>
    listSharedVersions(client.profile, client.stage.links.advertised, api)[0] ?? -1;
  for (const api of client.has("needsFetchForBatches") ? (["Produce", "Fetch"] as const) : (["Produce"] as const)) {
    const reason = `without ${api} v${FIRST_WITH_BATCHES[api]}, the client writes message sets, which kwire doesn't imitate`;
    if (findHighest(api) < FIRST_WITH_BATCHES[api])
      throw new UseProblem("unclear", reason, { api, symptom: { kind: "missing-api" } });
  }
  const usualVersion = Math.min(findHighest("Produce"), highestVersion ?? Infinity);
  const records = makeBatch(client, values, identity, transactionalId !== null);
  await client.persist(async () => {
    const partition = (await client.findPartitions(index + 1))[index];
    if (client.has("assumesTopicIds") && client.topicId === ZERO_UUID && needsTopicId("Produce", usualVersion))
      throw new UseProblem("unclear", `Metadata lacks the topic's ID, which Produce v${usualVersion} needs`, {
        ...partition!.leader.advertisedBy,
        symptom: { kind: "value", field: "topicId" },
      });
    const topicData = [{ name: client.name, topicId: client.topicId, partitionData: [{ index, records }] }];
    const request = { transactionalId, acks: -1, topicData };
    const { body, lacks } = await client.call(partition!.leader, "Produce", request, { highestVersion });
    const results: Body[] = body.responses.find(client.isOwnTopic)?.partitionResponses ?? [];
    if (!results.some((result) => result.index === index))
      client.stopOrGoOn(lacks("partitionResponses", "the partition"));
  });
}

function makeBatch(
  { profile }: ImitatedClient,
  values: readonly string[],
  identity: ProducerIdentity | undefined,
  transactional: boolean,
): Uint8Array {
  const { partitionLeaderEpoch = -1, producerEpoch = -1, baseSequence = -1 } = profile.batch;
  const records = values.map((value) => ({
    key: encodeUtf8("k"),
    value: encodeUtf8(value),
    timestamp: Date.now(),
  }));
  if (identity) return encodeBatch({ partitionLeaderEpoch, ...identity, baseSequence: 0, transactional, records });
  // The encoder refuses an epoch or a sequence without a producer ID, which some clients write.
  const batch = Buffer.from(encodeBatch({ partitionLeaderEpoch, records }));
  batch.writeInt16BE(producerEpoch, BATCH.producerEpoch.at);
  batch.writeInt32BE(baseSequence, BATCH.baseSequence.at);
  batch.writeUInt32BE(crc32c(batch.subarray(BATCH.attributes.at)), BATCH.crc.at);
  return batch;
}
