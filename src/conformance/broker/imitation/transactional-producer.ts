import type { ApiName } from "../../../core/messages/index.ts";
import type { Body } from "../model/check.ts";
import { describeAddedPartition } from "../model/request-frame.ts";
import type { CallResult, ImitatedClient } from "./imitated-client.ts";
import { initIdempotence, initProducerId, type ProduceOptions, type ProducerIdentity, produce } from "./produce.ts";

/** From the next versions on, a request belongs to a transaction of `transaction.version` 2 (KIP-890). */
export const BEFORE_TRANSACTION_V2 = { Produce: 11, TxnOffsetCommit: 4, EndTxn: 4 } as const;

/** Writes three records in a transaction, and commits it. */
export async function commitTransaction(client: ImitatedClient): Promise<void> {
  const producer = await ImitatedProducer.start(client);
  await producer.write({ index: 0, values: ["0", "1", "2"] });
  await producer.end("commit");
}

/** Runs transactions that each write one batch, all to the same partition. */
export class ImitatedProducer {
  /** Its InitProducerId. */
  readonly init: CallResult;
  readonly #client: ImitatedClient;
  readonly #isV2: boolean;
  readonly #highestVersions: Partial<Record<ApiName, number>>;
  #identity: ProducerIdentity;
  #baseSequence = 0;

  /** Takes over the client's transactional ID. */
  static async start(client: ImitatedClient): Promise<ImitatedProducer> {
    if (client.has("initsAtController")) await initIdempotence(client);
    else await client.persist(() => client.askMetadata([]));
    const init = await initProducerId(client, () => client.findCoordinator("transaction"), client.name);
    return new ImitatedProducer(client, init);
  }

  private constructor(client: ImitatedClient, init: CallResult) {
    const { producerId, producerEpoch } = init.body;
    this.init = init;
    this.#client = client;
    this.#identity = { producerId, producerEpoch };
    this.#isV2 = client.has("usesTransactionV2") && client.findFeatureLevel("transaction.version") >= 2;
    this.#highestVersions = this.#isV2 ? {} : BEFORE_TRANSACTION_V2;
  }

  /** Returns the offset of the batch. */
  async write(batch: Required<Pick<ProduceOptions, "index" | "values">>): Promise<bigint> {
    const client = this.#client;
    const { name } = client;
    if (!this.#isV2) {
      const request = describeAddedPartition({ transactionalId: name, ...this.#identity }, name, batch.index);
      const { body, lacks } = await this.#call("AddPartitionsToTxn", request);
      if (!body.resultsByTopicV3AndBelow.find(client.isOwnTopic)?.resultsByPartition.length)
        client.stopOrGoOn(lacks("resultsByPartition", "the partition"));
    }
    const identity = { ...this.#identity, baseSequence: this.#baseSequence };
    this.#baseSequence += batch.values.length;
    return produce(client, {
      ...batch,
      identity,
      transactionalId: name,
      highestVersion: this.#highestVersions.Produce,
    });
  }

  /** @param commit has the group, the member and the topics of TxnOffsetCommit */
  async sendOffsets(commit: Body): Promise<void> {
    if (!this.#isV2) await this.#call("AddOffsetsToTxn", commit);
    await this.#call("TxnOffsetCommit", commit);
  }

  async end(ending: "commit" | "abort"): Promise<CallResult> {
    const result = await this.#call("EndTxn", { committed: ending === "commit" });
    const { producerId = -1n, producerEpoch } = result.body;
    if (producerId < 0n) return result;
    this.#identity = { producerId, producerEpoch };
    this.#baseSequence = 0;
    return result;
  }

  #call(api: ApiName, fields: Body): Promise<CallResult> {
    const client = this.#client;
    const request = { transactionalId: client.name, ...this.#identity, ...fields };
    return client.persist(async () => {
      const coordinator = await client.findCoordinator(api === "TxnOffsetCommit" ? "group" : "transaction");
      return client.call(coordinator, api, request, { highestVersion: this.#highestVersions[api] });
    });
  }
}
