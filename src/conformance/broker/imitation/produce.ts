import type { ApiName } from "../../../core/messages/index.ts";
import { BATCH, encodeBatch } from "../../../core/records/index.ts";
import { crc32c, encodeUtf8, ZERO_UUID } from "../../../core/wire/index.ts";
import type { Body } from "../model/check.ts";
import { needsTopicId } from "../model/request-frame.ts";
import type { BrokerNode, CallResult, ImitatedClient } from "./imitated-client.ts";
import { UseProblem } from "./problem.ts";
import { chooseVersion, listSharedVersions } from "./versions.ts";

const FIRST_WITH_BATCHES = { Produce: 3, Fetch: 4 };

/** What InitProducerId gives a producer. */
export interface ProducerIdentity {
  producerId: bigint;
  producerEpoch: number;
}

/** One batch for a client's topic. */
export interface ProduceOptions {
  /** The partition's number. */
  index?: number;
  /** The whole batch. By default, kwire makes one of `values`. */
  batch?: Uint8Array;
  values?: readonly string[];
  /** How old each record's timestamp is. By default, all have the current time. */
  agesMs?: readonly number[];
  identity?: ProducerIdentity & { baseSequence?: number };
  transactionalId?: string | null;
  highestVersion?: number | undefined;
}

/** Gets a producer ID, and writes three records with it. Only a client that `dropsIdempotence` may lack the API. */
export async function writeIdempotently(client: ImitatedClient): Promise<void> {
  if (client.shares("InitProducerId")) return void (await produce(client, { identity: await initIdempotence(client) }));
  const reason = "without InitProducerId, the client writes, but not idempotently";
  client.doubt = new UseProblem("unclear", reason, { api: "InitProducerId", symptom: { kind: "missing-api" } });
  await produce(client);
}

/** Gets a producer ID without a transactional ID. */
export async function initIdempotence(client: ImitatedClient): Promise<ProducerIdentity> {
  const findBroker = async (): Promise<BrokerNode> =>
    client.has("initsAtController") ? client.findController() : (await client.findPartitions())[0]!.leader;
  const { producerId, producerEpoch } = (await initProducerId(client, findBroker, null)).body;
  return { producerId, producerEpoch };
}

/** Gets a producer ID from the broker that `findBroker` returns. */
export function initProducerId(
  client: ImitatedClient,
  findBroker: () => Promise<BrokerNode>,
  transactionalId: string | null,
): Promise<CallResult> {
  const { idempotent, transactional } = client.profile.transactionTimeoutsMs;
  const request = { transactionalId, transactionTimeoutMs: transactionalId ? transactional : idempotent };
  return client.persist(async () => {
    const result = await client.call(await findBroker(), "InitProducerId", request);
    const { body, lacks, oddlyLacks } = result;
    if (body.producerId < 0n) throw lacks("producerId", "a producer ID");
    if (body.producerEpoch < 0) throw oddlyLacks("producerEpoch", "a producer epoch");
    return result;
  });
}

/** Writes one batch with acks=-1, and returns its offset or -1. By default, it has three records for partition 0, and no producer ID. */
export async function produce(client: ImitatedClient, options: ProduceOptions = {}): Promise<bigint> {
  const { index = 0, transactionalId = null, highestVersion } = options;
  chooseVersion(client.profile, client.stage.links.advertised, "Produce");
  const findHighest = (api: ApiName): number =>
    listSharedVersions(client.profile, client.stage.links.advertised, api)[0] ?? -1;
  for (const api of client.has("needsFetchForBatches") ? (["Produce", "Fetch"] as const) : (["Produce"] as const)) {
    const reason = `without ${api} v${FIRST_WITH_BATCHES[api]}, the client writes message sets, which kwire doesn't imitate`;
    if (findHighest(api) < FIRST_WITH_BATCHES[api])
      throw new UseProblem("unclear", reason, { api, symptom: { kind: "missing-api" } });
  }
  const usualVersion = Math.min(findHighest("Produce"), highestVersion ?? Infinity);
  const records = options.batch ?? makeBatch(client, options);
  return client.persist(async () => {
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
    const written = results.find((result) => result.index === index);
    if (!written) client.stopOrGoOn(lacks("partitionResponses", "the partition"));
    return written?.baseOffset ?? -1n;
  });
}

function makeBatch(
  { profile }: ImitatedClient,
  { values = ["0", "1", "2"], agesMs = [], identity, transactionalId }: ProduceOptions,
): Uint8Array {
  const { partitionLeaderEpoch = -1, producerEpoch = -1, baseSequence = -1 } = profile.batch;
  const records = values.map((value, place) => ({
    key: encodeUtf8("k"),
    value: encodeUtf8(value),
    timestamp: Date.now() - (agesMs[place] ?? 0),
  }));
  if (identity)
    return encodeBatch({
      partitionLeaderEpoch,
      baseSequence: 0,
      ...identity,
      transactional: Boolean(transactionalId),
      records,
    });
  // The encoder refuses an epoch or a sequence without a producer ID, which some clients write.
  const batch = Buffer.from(encodeBatch({ partitionLeaderEpoch, records }));
  batch.writeInt16BE(producerEpoch, BATCH.producerEpoch.at);
  batch.writeInt32BE(baseSequence, BATCH.baseSequence.at);
  batch.writeUInt32BE(crc32c(batch.subarray(BATCH.attributes.at)), BATCH.crc.at);
  return batch;
}
