import { readBatches } from "../../../core/records/index.ts";
import { fetchFrom, LATEST, listOffsets } from "../checks/bodies.ts";
import { ignoreKwireError, type Links } from "../connections/links.ts";
import type { Body, Rows } from "../model/check.ts";
import { FIRST_VERSIONS, needsTopicId } from "../model/request-frame.ts";
import type { CheckAttempt } from "./attempt.ts";

const OWN_TOPIC = ['"<name>"', "<the topic's ID>"];

/** Follows where Kafka's logs of a series end. That tells a wrong number in a Produce response from a wrong log. */
export class LogEnds {
  readonly #ends = new Map<number, number>();
  #lastWritten: number[] = [];

  /** Notes what Kafka stores of a Produce request in the series' topic. */
  noteWrite({ body, state }: CheckAttempt, kafkaRows: Rows): void {
    const sent: Body[] = body.topicData.find(({ name }: Body) => name === state.name)?.partitionData ?? [];
    this.#lastWritten = [];
    for (const row of Object.keys(kafkaRows).filter((key) => key.endsWith(".baseOffset"))) {
      const [topic, partition] = row.split(".");
      // Some recordings of a write to one partition only have its offset.
      const name = kafkaRows[`${topic}.name`] ?? kafkaRows[`${topic}.topicId`];
      if (name !== undefined && !OWN_TOPIC.includes(name)) continue;
      const index = Number(kafkaRows[`${topic}.${partition}.index`] ?? sent[0]?.index);
      const { batches } = readBatches(sent.find((entry) => entry.index === index)?.records ?? new Uint8Array(0));
      const end = Number(kafkaRows[row]) + batches.flatMap(({ records = [] }) => records).length;
      // A repeated batch has its old offset.
      this.#ends.set(index, Math.max(end, this.#ends.get(index) ?? 0));
      this.#lastWritten.push(index);
    }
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
