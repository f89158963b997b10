import type { Catalog } from "../../../core/catalog/index.ts";
import { inTopic, type PayloadSchemas, type RecordContent } from "../../../core/payload/index.ts";
import { METADATA_TOPIC } from "../../../core/protocol/index.ts";
import { grouped } from "../../../core/text/index.ts";
import { formatTime, type PlaceFilter, type PlaceMatcher, placeMatcher } from "../../../traffic/analysis/index.ts";
import { type Exchange, followerIdOf, type TopicNames } from "../../../traffic/dissect/index.ts";
import {
  type CarriedRecords,
  carriedRecordsOf,
  type ListedRecord,
  listRecords,
  type MetadataView,
  takenIn,
  topicOf,
} from "../../../troubleshoot/story/index.ts";
import { fill } from "../../io/fill.ts";
import type { OutputBuffer } from "../../io/output-buffer.ts";
import { oneLine, style } from "../../io/style.ts";
import type { Terminal } from "../../io/terminal.ts";
import { recordText } from "../payloads/record-text.ts";
import type { CaptureOutput, OnDamage } from "./capture-output.ts";

/** What a list of records needs. */
export interface RecordListOptions {
  catalog: Catalog;
  names: TopicNames;
  schemas: PayloadSchemas;
  metadata: MetadataView;
  onDamage: OnDamage;
  /** An exchange can have records of other topics, partitions and offsets too. */
  filter: PlaceFilter;
  matches?: ((record: RecordContent) => boolean) | undefined;
}

/** Prints each record that is produced or fetched, as soon as its exchange is complete. */
export class RecordsOutput implements CaptureOutput {
  readonly needsBytes = true;
  readonly #terminal: Terminal;
  readonly #out: OutputBuffer;
  readonly #options: RecordListOptions;
  readonly #places: PlaceMatcher;
  #exchangeCount = 0;
  #recordCount = 0;

  constructor(terminal: Terminal, options: RecordListOptions) {
    this.#terminal = terminal;
    this.#out = terminal.buffered();
    this.#options = options;
    this.#places = placeMatcher(options.filter);
  }

  add(exchange: Exchange): void {
    const { catalog, names, filter, matches, metadata, schemas, onDamage } = this.#options;
    const { topic: topics } = filter;
    const { columns } = this.#terminal;
    this.#exchangeCount++;
    metadata.noteSnapshot(exchange);
    for (const carried of carriedRecordsOf(exchange) ?? []) {
      const topic = topicOf(carried, names);
      if (topics && !topics.includes(topic) && !topics.includes(carried.topic.topicId!)) continue;
      if (!this.#places.hasPartition(carried.partition)) continue;
      const isTaken = takenIn(carried, exchange);
      const error = listRecords(catalog, carried, (listed) => {
        const isMarker = listed.record.control && topic !== METADATA_TOPIC;
        if (isMarker || !this.#places.hasOffset(listed.offset)) return;
        const record = inTopic(metadata.show(listed.record, topic), topic);
        if (matches?.(record) === false) return;
        this.#recordCount++;
        const title = titleOf(exchange, carried, topic, listed);
        if (listed.offset !== undefined && !isTaken(listed.offset)) title.push(style("yellow", "not asked for"));
        const content = recordText(record, schemas, "  ", columns);
        this.#out.text(`${fill(title, columns || Number.POSITIVE_INFINITY, 4)}\n${content}`);
      });
      if (error) onDamage(exchange, error.reason);
    }
  }

  flush(): void {
    this.#out.flush();
  }

  end(): void {
    this.flush();
    if (this.#recordCount === 0 && this.#exchangeCount > 0)
      this.#terminal.note(
        (this.#options.matches ?? this.#options.filter.offset)
          ? "No record matches."
          : "These exchanges have no records.",
      );
  }
}

/** `refunds-0 offset 60, produced by support at 11:31:47.120 (exchange 82)`, as phrases. */
function titleOf(
  exchange: Exchange,
  carried: CarriedRecords,
  topic: string,
  { offset, isAborted }: ListedRecord,
): string[] {
  const { clientId, client, time, latencyMs, number, errors, outcome } = exchange;
  const { isSent } = carried;
  const place = oneLine(`${topic}-${carried.partition}`) + (offset === undefined ? "" : ` offset ${grouped(offset)}`);
  const phrases = [`${style("bold", place)},`, `${verbOf(exchange, carried)} by ${oneLine(clientId || client)}`];
  if (!Number.isNaN(time)) phrases.push(`at ${formatTime(time / 1000 + (isSent ? 0 : (latencyMs ?? 0))).slice(11)}`);
  phrases.push(style("gray", `(exchange ${number})`));
  const error = errors.find(({ code }) => code === carried.result?.errorCode);
  if (error) phrases.push(style("red", error.name));
  else if (isSent && !carried.result) phrases.push(style("yellow", outcome === "acks-0" ? "acks=0" : "no response"));
  if (isAborted) phrases.push(style("yellow", "aborted"));
  return phrases;
}

function verbOf(exchange: Exchange, { isSent, result }: CarriedRecords): string {
  if (isSent) return result?.errorCode === 0 ? "produced" : "sent";
  return followerIdOf(exchange) < 0 ? "fetched" : "copied";
}
