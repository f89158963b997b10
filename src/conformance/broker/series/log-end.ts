import { readBatches } from "../../../core/records/index.ts";
import { fetchFrom, LATEST, listOffsets, READ_COMMITTED } from "../checks/bodies.ts";
import { readableBodyOf } from "../connections/exchange.ts";
import { ignoreKwireError, type Links } from "../connections/links.ts";
import type { Body, Rows } from "../model/check.ts";
import { FIRST_VERSIONS, needsTopicId } from "../model/request-frame.ts";
import type { CheckAttempt } from "./attempt.ts";

const OWN_TOPIC = ['"<name>"', "<the topic's ID>"];
const ALL_ACKS = -1;
const FIRST_WITH_ISOLATION = 2;

/** Follows where the logs of a series end. Kafka's ends tell a wrong number in a Produce response from a wrong log. */
export class LogEnds {
  readonly #ends = new Map<number, number>();
  /** By partition, the offset after the last record that the tested broker has acknowledged. */
  readonly #acknowledgedEnds = new Map<number, number>();
  #lastWritten: number[] = [];

  /** Notes what Kafka stores of a Produce request in the series' topic. */
  noteWrite(attempt: CheckAttempt, kafkaRows: Rows): void {
    const sent = listOwnPartitions(attempt, attempt.body.topicData);
    this.#lastWritten = [];
    for (const row of Object.keys(kafkaRows).filter((key) => key.endsWith(".baseOffset"))) {
      const [topic, partition] = row.split(".");
      // Some recordings of a write to one partition only have its offset.
      const name = kafkaRows[`${topic}.name`] ?? kafkaRows[`${topic}.topicId`];
      if (name !== undefined && !OWN_TOPIC.includes(name)) continue;
      const index = Number(kafkaRows[`${topic}.${partition}.index`] ?? sent[0]?.index);
      const end = Number(kafkaRows[row]) + countRecords(sent, index);
      // A repeated batch has its old offset.
      this.#ends.set(index, Math.max(end, this.#ends.get(index) ?? 0));
      this.#lastWritten.push(index);
    }
  }

  /** Notes what the broker acknowledges in the series' topic, and forgets it once that may be deleted. */
  noteResponse(attempt: CheckAttempt): void {
    const { step, body, reply } = attempt;
    if (step.api === "DeleteTopics") this.#acknowledgedEnds.clear();
    // With fewer acks, the latest offset may wait for the followers.
    if (step.api !== "Produce" || body.acks !== ALL_ACKS) return;
    const sent = listOwnPartitions(attempt, body.topicData);
    for (const { index, errorCode, baseOffset } of listOwnPartitions(attempt, readableBodyOf(reply)?.responses)) {
      if (errorCode !== 0 || baseOffset < 0n) continue;
      const end = Number(baseOffset) + countRecords(sent, index);
      this.#acknowledgedEnds.set(index, Math.max(end, this.#acknowledgedEnds.get(index) ?? 0));
    }
  }

  /** Whether ListOffsets returns a latest offset that is at or below an acknowledged record. */
  hidesRecords(attempt: CheckAttempt): boolean {
    const { step, body, version, reply } = attempt;
    const isReadCommitted = version >= FIRST_WITH_ISOLATION && body.isolationLevel === READ_COMMITTED.isolationLevel;
    if (step.api !== "ListOffsets" || isReadCommitted) return false;
    const latest = listOwnPartitions(attempt, body.topics).filter(({ timestamp }) => timestamp === LATEST);
    const returned = listOwnPartitions(attempt, readableBodyOf(reply)?.topics);
    return latest.some(({ partitionIndex }) => {
      const entry = returned.find((candidate) => candidate.partitionIndex === partitionIndex);
      return entry?.errorCode === 0 && entry.offset < (this.#acknowledgedEnds.get(partitionIndex) ?? -Infinity);
    });
  }

  /** Asks how many more records than on Kafka the last write's partitions have. Undefined if the broker doesn't say. */
  async countSurplus(links: Links, attempt: CheckAttempt): Promise<number | undefined> {
    for (const index of this.#lastWritten) {
      const kafkaEnd = this.#ends.get(index)!;
      const ends = await askForEnds(links, attempt, index);
      if (ends.length === 0) return undefined;
      if (!ends.includes(kafkaEnd)) return ends[0]! - kafkaEnd;
    }
    return this.#lastWritten.length > 0 ? 0 : undefined;
  }
}

/** Returns the partitions of the series' topic, from a request or response of Produce or ListOffsets. */
function listOwnPartitions({ state }: CheckAttempt, topics: readonly Body[] = []): Body[] {
  const topic = topics.find(({ name, topicId }) => (name ? name === state.name : topicId === state.topicId));
  return topic?.partitionData ?? topic?.partitionResponses ?? topic?.partitions ?? [];
}

function countRecords(partitions: readonly Body[], index: number): number {
  const bytes = partitions.find((partition) => partition.index === index)?.records ?? new Uint8Array(0);
  return readBatches(bytes).batches.flatMap(({ records = [] }) => records).length;
}

/** It asks in two ways, because one may have a bug of its own. */
async function askForEnds(links: Links, { state, endpoint }: CheckAttempt, partition: number): Promise<number[]> {
  const ask = (api: "ListOffsets" | "Fetch", body: Body): Promise<Body | undefined> => {
    const fits = (version: number): boolean => version >= FIRST_VERSIONS[api]! && !needsTopicId(api, version);
    return links.ask(api, body, endpoint, links.versionsOf(api).filter(fits).reverse()).catch(ignoreKwireError);
  };
  const listed = (await ask("ListOffsets", listOffsets(state, LATEST, {}, partition)))?.topics[0]?.partitions[0];
  const fetched = (await ask("Fetch", fetchFrom(state, 0, {}, { partition })))?.responses[0]?.partitions[0];
  return [listed, fetched].flatMap((entry) =>
    entry?.errorCode === 0 ? Number(entry.offset ?? entry.highWatermark) : [],
  );
}
