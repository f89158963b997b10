/** Recognizes the responses that Kafka gives if a broker's setting isn't the default. @module */

import { errorCodes } from "../../../core/messages/index.ts";
import { readBatches } from "../../../core/records/index.ts";
import { MAX_TIMESTAMP } from "../checks/bodies.ts";
import type { BrokerSettings } from "../connections/broker-settings.ts";
import { readableBodyOf } from "../connections/exchange.ts";
import type { Body } from "../model/check.ts";
import { isErrorIn } from "../model/error-names.ts";
import type { Observation } from "../model/observe.ts";
import { type Difference, nameError, nameField, OUTCOME, SILENT } from "../results/judge.ts";
import type { CheckAttempt } from "./attempt.ts";

const COMPRESSION = "compression.type";
const APPEND_TIME = "log.message.timestamp.type=LogAppendTime";
/** These checks depend on the size of a batch as its producer sent it. */
const NEEDS_SMALL_BATCH = "behaviour/batch-size/fits-compressed";
const NEEDS_LARGE_BATCH = "behaviour/waking/at-min-bytes";
/** How far a broker's clock may be from kwire's. */
const CLOCK_SKEW_MS = 3_600_000;
/** The fields in which one of the settings shows. kwire only asks for the settings if one of them differs. */
const AFFECTED_FIELDS =
  /^(?:logAppendTimeMs|timestamp|timestampDelta|lastTimestamp|attributes|compression|offset|errorCode|\(.*)$/;

/** A partition in a request or response. */
interface PartitionEntry {
  /** Names its topic and its index. */
  key: string;
  path: string;
  value: Body;
}

/** Follows the writes of a series, to tell what Kafka would respond with the broker's settings. */
export class SettingEffects {
  /** For each partition, the append time of each batch, by its first offset. */
  readonly #appendTimes = new Map<string, Map<bigint, bigint>>();

  /** Notes the append times in a Produce response. A topic that takes the name of a deleted one has new times. */
  noteResponse(attempt: CheckAttempt): void {
    const api = attempt.reply.frame?.api.name;
    if (api === "DeleteTopics") this.#appendTimes.clear();
    if (api !== "Produce") return;
    for (const { key, value } of listPartitions(attempt, readableBodyOf(attempt.reply))) {
      if (value.errorCode || !isRecent(value.logAppendTimeMs)) continue;
      const times = this.#appendTimes.getOrInsert(key, new Map());
      if (!times.has(value.baseOffset)) times.set(value.baseOffset, value.logAppendTimeMs);
    }
  }

  /** Whether a setting could explain a difference at all. */
  static mayExplain({ step }: CheckAttempt, { row = "", fault, relation }: Difference): boolean {
    const isAboutRecords = ["Produce", "Fetch", "ListOffsets", "DescribeProducers"].includes(step.api);
    return (
      isAboutRecords && !fault && (AFFECTED_FIELDS.test(nameField(row)) || relation?.ruleId === "records-not-null")
    );
  }

  /** Returns the setting with which Kafka has this difference too, as `name=value`. */
  findSetting(
    { values }: BrokerSettings,
    attempt: CheckAttempt,
    seen: Observation,
    difference: Difference,
  ): string | undefined {
    const { row = "", relation, differingRows = [] } = difference;
    // A difference stands for all rows of its field.
    const rows = relation ? [row] : differingRows.filter((other) => nameField(other) === nameField(row));
    const compression = values.get(COMPRESSION) ?? "producer";
    const isRecompressed = (wrongRow: string): boolean => followsCompression(attempt, seen, wrongRow, compression);
    if (compression !== "producer" && rows.every(isRecompressed)) return `${COMPRESSION}=${compression}`;
    const hasAppendTime = values.get("log.message.timestamp.type") === "LogAppendTime";
    const hasOwnSetting = attempt.series.settings?.["message.timestamp.type"] !== undefined;
    if (!hasAppendTime || hasOwnSetting) return undefined;
    // The batch's attributes also have its compression, and its transactional bit.
    if (!relation && ["compression", "transactional"].includes(nameField(row))) return undefined;
    const paths = this.#listAppendTimePaths(attempt);
    return rows.every((wrongRow) => paths.has(seen.paths.get(wrongRow) ?? wrongRow)) ? APPEND_TIME : undefined;
  }

  /** Returns the fields of a response that have the value which LogAppendTime gives them. */
  #listAppendTimePaths(attempt: CheckAttempt): Set<string> {
    const partitions = listPartitions(attempt, readableBodyOf(attempt.reply));
    switch (attempt.step.api) {
      case "Produce":
        return new Set(
          partitions.flatMap(({ path, value }) => (isRecent(value.logAppendTimeMs) ? `${path}.logAppendTimeMs` : [])),
        );
      case "Fetch":
        return new Set(partitions.flatMap((partition) => this.#listFetchedPaths(partition)));
      case "ListOffsets":
        return new Set(partitions.flatMap((partition) => this.#listLookupPaths(attempt, partition)));
      default:
        return new Set(partitions.flatMap((partition) => this.#listProducerPaths(partition)));
    }
  }

  #listFetchedPaths({ key, path, value }: PartitionEntry): string[] {
    const { batches } = readBatches(value.records ?? new Uint8Array(0));
    const paths = batches.map(({ baseOffset, timestampType, control, records = [] }, batchIndex) => {
      // A write with acks=0 returns no time.
      const appendTime = this.#appendTimes.get(key)?.get(baseOffset!) ?? records[0]?.timestamp;
      const hasAppendTime = records.every(
        ({ timestamp }) => isRecent(timestamp) && Number(timestamp) === Number(appendTime),
      );
      if (control || timestampType !== "LogAppendTime" || !hasAppendTime) return [];
      const batchPath = `${path}.records[${batchIndex}]`;
      return [`${batchPath}.attributes`, ...records.map((_, index) => `${batchPath}.records[${index}].timestampDelta`)];
    });
    const isEveryBatch = paths.length > 0 && paths.every(({ length }) => length > 0);
    return [...paths.flat(), ...(isEveryBatch ? ["(days from the start)"] : [])];
  }

  /** A time finds the first record of the first batch that isn't earlier. */
  #listLookupPaths(attempt: CheckAttempt, { key, path, value }: PartitionEntry): string[] {
    const asked = listPartitions(attempt, attempt.body).find((partition) => partition.key === key)?.value.timestamp;
    const batches = [...(this.#appendTimes.get(key) ?? [])];
    const latestTime = batches.reduce((latest, [, appendTime]) => Math.max(latest, Number(appendTime)), -1);
    const time = asked === MAX_TIMESTAMP ? latestTime : asked;
    const found = time >= 0 && batches.find(([, appendTime]) => appendTime >= time);
    if (!found || value.errorCode) return [];
    // The start of the log can be inside a batch.
    const returned = batches.findLast(([baseOffset]) => baseOffset <= value.offset);
    return [
      ...(value.offset === found[0] ? [`${path}.offset`] : []),
      ...(value.timestamp === returned?.[1] ? [`${path}.timestamp`] : []),
    ];
  }

  #listProducerPaths({ key, path, value }: PartitionEntry): string[] {
    const times = [...(this.#appendTimes.get(key)?.values() ?? [])];
    return value.activeProducers.flatMap(({ lastTimestamp }: Body, index: number) =>
      times.includes(lastTimestamp) ? `${path}.activeProducers[${index}].lastTimestamp` : [],
    );
  }
}

/** Whether a row has the value that Kafka gives it if it compresses every batch again. */
function followsCompression(
  { id, step, version }: CheckAttempt,
  { rows }: Observation,
  row: string,
  type: string,
): boolean {
  const errorRow = row.replace(/\.records$/, ".errorCode");
  const hasError = (code: number): boolean => isErrorIn(nameError(rows[errorRow] ?? ""), [code]);
  if (nameField(row) === "compression") return rows[row] === JSON.stringify(type === "uncompressed" ? "none" : type);
  // Kafka 3 refuses a consumer that may not know zstd, and sends null records with that error.
  if (step.api === "Fetch" && version < 10 && type === "zstd") return hasError(errorCodes.UNSUPPORTED_COMPRESSION_TYPE);
  if (type === "uncompressed") return id === NEEDS_SMALL_BATCH && hasError(errorCodes.MESSAGE_TOO_LARGE);
  return id === NEEDS_LARGE_BATCH && row === OUTCOME && rows[row] === SILENT;
}

function isRecent(time: bigint | number | undefined): boolean {
  return Math.abs(Number(time) - Date.now()) < CLOCK_SKEW_MS;
}

/** Returns the partitions in a message of Produce, Fetch, ListOffsets or DescribeProducers. */
function listPartitions({ state }: CheckAttempt, message: Body | undefined): PartitionEntry[] {
  const topicsKey = message?.responses ? "responses" : "topics";
  const topics: Body[] = message?.[topicsKey] ?? [];
  return topics.flatMap((topic, topicIndex) => {
    const name =
      topic.name || topic.topic || [state, state.secondTopic].find((own) => own?.topicId === topic.topicId)?.name;
    const partitionsKey = topic.partitionResponses ? "partitionResponses" : "partitions";
    return topic[partitionsKey].map((value: Body, index: number) => ({
      key: `${name} ${value.index ?? value.partitionIndex}`,
      path: `${topicsKey}[${topicIndex}].${partitionsKey}[${index}]`,
      value,
    }));
  });
}
