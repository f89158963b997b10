import type { JobRecord, JobRound } from "../../../../src/conformance/client/job-records.ts";
import { defaultCatalog } from "../../../../src/core/catalog/index.ts";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../../src/core/records/index.ts";
import type { Library } from "./library.ts";
import { changeRecord } from "./record-quirks.ts";

const MAX_TRIES = 20;

const toBytes = (hex: string | null) => (hex === null ? null : Buffer.from(hex, "hex"));

/** Does a producer's job, with one batch for each partition of a round. */
export class Producer {
  readonly #library: Library;
  readonly #sequences = new Map<string, number>();
  #identity = { producerId: -1n, producerEpoch: -1 };

  constructor(library: Library) {
    this.#library = library;
  }

  async run(): Promise<void> {
    const library = this.#library;
    await library.refreshMetadata();
    if (library.job.idempotent) await this.#takeIdentity();
    for (const [number, round] of library.job.rounds.entries()) {
      await library.pause(round.pauseMs);
      let hasFailed = false;
      for (const [name, records] of Map.groupBy(round.records, ({ topic, partition }) => `${topic}-${partition ?? 0}`))
        hasFailed = !(await this.#write(name, records)) || hasFailed;
      if (library.job.transactionalId) await this.#endTransaction(number, round, hasFailed);
      if (hasFailed && library.job.idempotent) await this.#takeIdentity();
      if (round.end === "close") library.print({ event: "closed" });
    }
  }

  async #takeIdentity(): Promise<void> {
    const { transactionalId } = this.#library.job;
    const { producerId, producerEpoch } = await this.#library.callCoordinator("InitProducerId", { transactionalId });
    this.#identity = { producerId: producerId!, producerEpoch: producerEpoch! };
    this.#sequences.clear();
  }

  /** Returns whether the batch is confirmed. */
  async #write(name: string, records: JobRecord[]): Promise<boolean> {
    const library = this.#library;
    const { idempotent, transactionalId, compression } = library.job;
    const [topic, index] = [records[0]!.topic, records[0]!.partition ?? 0];
    if (transactionalId && library.chooseVersion("Produce") < 12)
      await library.callCoordinator("AddPartitionsToTxn", {
        v3AndBelowTransactionalId: transactionalId,
        v3AndBelowProducerId: this.#identity.producerId,
        v3AndBelowProducerEpoch: this.#identity.producerEpoch,
        v3AndBelowTopics: [{ name: topic, partitions: [index] }],
      });
    const sequence = this.#sequences.get(name) ?? 0;
    this.#sequences.set(name, sequence + records.length);
    const batch = encodeBatch({
      ...this.#identity,
      baseSequence: idempotent ? sequence : -1,
      transactional: transactionalId !== null,
      compression,
      records: records
        .map((record) => changeRecord(library, record))
        .map(({ timestamp, key, value, headers }) => ({
          timestamp,
          key: toBytes(key),
          value: toBytes(value),
          headers: headers.map((header) => ({ ...header, value: toBytes(header.value) })),
        })),
    });
    const { errorCode = 0, baseOffset = -1n } = await this.#sendBatch(topic, index, batch);
    const isConfirmed = !errorCode || library.has("confirms-errors");
    const first = baseOffset + BigInt(library.has("high-offsets"));
    for (const [position, { id }] of records.entries()) {
      if (!isConfirmed) library.print({ event: "failed", id, message: `error ${errorCode}` });
      else library.print({ event: "confirmed", id, offset: errorCode ? null : `${first + BigInt(position)}` });
    }
    return isConfirmed;
  }

  async #sendBatch(name: string, index: number, records: Uint8Array) {
    const library = this.#library;
    const { transactionalId } = library.job;
    const request = { acks: -1, transactionalId, topicData: [{ name, partitionData: [{ index, records }] }] };
    const maxTries = library.has("gives-up") || library.has("confirms-errors") ? 1 : MAX_TRIES;
    for (let tryCount = 1; ; tryCount++) {
      const response = await library.ask("Produce", request, library.leaders.get(`${name}-${index}`) ?? -1);
      const result = response?.responses?.[0]?.partitionResponses?.[0] ?? { errorCode: errorCodes.NETWORK_EXCEPTION };
      if (!defaultCatalog().findError(result.errorCode!)?.retriable) return { baseOffset: -1n, ...result };
      await library.pause();
      await library.refreshMetadata();
      if (tryCount === maxTries) return { baseOffset: -1n, ...result };
    }
  }

  async #endTransaction(round: number, { end }: JobRound, hasFailed: boolean): Promise<void> {
    const library = this.#library;
    const committed = end !== "abort" && !hasFailed;
    const { errorCode, producerEpoch } = await library.callCoordinator("EndTxn", { ...this.#identity, committed });
    library.print({ event: "transaction", round, committed: committed && !errorCode });
    if (errorCode) return this.#takeIdentity();
    if (producerEpoch === undefined) return;
    this.#identity.producerEpoch = producerEpoch;
    this.#sequences.clear();
  }
}
