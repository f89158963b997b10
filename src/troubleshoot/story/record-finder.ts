import type { Catalog } from "../../core/catalog/index.ts";
import type { PayloadSchemas } from "../../core/payload/index.ts";
import { METADATA_TOPIC, METADATA_TOPIC_ID } from "../../core/protocol/index.ts";
import {
  type CommandFilter,
  createBatchScreen,
  matcherOf,
  type PlaceMatcher,
  placeMatcher,
  type RecordSearch,
  recordMatcher,
} from "../../traffic/analysis/index.ts";
import {
  type Exchange,
  type ExchangeRow,
  followerIdOf,
  type TopicNames,
  type TrafficEvent,
} from "../../traffic/dissect/index.ts";
import { Ledger, type Partition } from "../ledger/index.ts";
import { BatchScanner } from "./batch-scanner.ts";
import { carriedRecordsOf } from "./carried-records.ts";
import { CommitLog } from "./commit-log.ts";
import { FetchWatcher } from "./fetch-watcher.ts";
import { MetadataView } from "./metadata-view.ts";
import { addSends, type Watch } from "./produce-watcher.ts";
import { ReadTeller } from "./read-steps.ts";
import { SearchLimits, type Unsearched } from "./search-limits.ts";
import { Sightings } from "./sightings.ts";
import { inCaptureOrder, type RecordStory } from "./story.ts";
import { storyOf } from "./tell.ts";
import { trailsOf } from "./trails.ts";

/**
 * Chooses records. `topic`, `partition` and `offset` choose where they are, and `group` who reads them. For the other filters,
 * one exchange that has the record must pass. Its story still has all steps.
 */
export interface RecordQuery extends RecordSearch, CommandFilter {
  /** Leaves out the records that only followers get, such as those of Kafka's own topics. */
  hidesReplication?: boolean | undefined;
  /** More filters, which must match too. */
  scope?: Pick<CommandFilter, "clientId" | "topic" | "partition" | "group" | "address"> | undefined;
}

/** Options for finding records. */
export interface FinderOptions {
  /** Lets the search look into decoded keys and values. */
  payloads?: PayloadSchemas | undefined;
  /** How many records to follow: 10,000 by default. */
  limit?: number | undefined;
  /** About how much memory they may take: 32 MiB by default. */
  maxBytes?: number | undefined;
  /** Whether to show and search the secrets in the metadata log too. */
  showSecrets?: boolean | undefined;
}

/** Follows the records that match a query through the events of a capture. They need their bytes. Call `loadCodecs` first. */
export class RecordFinder {
  /** Whether keys or values name a schema, but only their bytes could be searched. */
  hasUndecoded = false;
  readonly #query: RecordQuery;
  /** The query and its scope. */
  readonly #filters: readonly CommandFilter[];
  readonly #metadata: MetadataView;
  readonly #isWanted: (row: ExchangeRow) => boolean;
  readonly #places: PlaceMatcher;
  readonly #scopePlaces: PlaceMatcher;
  readonly #watch: Watch;
  readonly #fetched: FetchWatcher;
  readonly #limits: SearchLimits;
  #unreadMessages = 0;
  /** Whether records of the metadata log were left out with the rest of the replication. */
  #skipsMetadata = false;

  /** @throws KwireError if a filter can't be read */
  constructor(catalog: Catalog, names: TopicNames, query: RecordQuery, options: FinderOptions = {}) {
    const { payloads, limit = 10_000, maxBytes = 32 << 20, showSecrets } = options;
    const ledger = new Ledger(catalog, names, { skipsActivities: true, skipsDamage: true });
    const commits = new CommitLog();
    ledger.commits.onAccept = (entry, client) => commits.add(entry, client);
    this.#query = query;
    this.#metadata = new MetadataView(catalog, showSecrets);
    this.#filters = query.scope ? [query, query.scope] : [query];
    const rowTests = this.#filters.map((own) => matcherOf({ ...own, topic: undefined, group: undefined }, catalog));
    this.#isWanted = (row) => rowTests.every((test) => test(row));
    this.#places = placeMatcher(query);
    this.#scopePlaces = placeMatcher(query.scope ?? {});
    const narrowest = { ...query.scope, ...query };
    this.#limits = new SearchLimits(narrowest, placeMatcher(narrowest));
    const matches = recordMatcher(query, payloads, () => {
      this.hasUndecoded = true;
    });
    const scanner = new BatchScanner(catalog, this.#metadata, matches, createBatchScreen(query, payloads));
    this.#watch = { ledger, commits, scanner, sightings: new Sightings(limit, maxBytes, this.#places.hasOffset) };
    this.#fetched = new FetchWatcher(this.#watch);
  }

  /** About how many records it has found so far. */
  get matchCount(): number {
    return this.#watch.sightings.count;
  }

  /** Whether more records match than it follows. */
  get isFull(): boolean {
    return this.#watch.sightings.isFull;
  }

  /** How many messages and batches couldn't be searched, because they are truncated or damaged. */
  get unreadCount(): number {
    return this.#unreadMessages + this.#watch.scanner.unreadCount;
  }

  /** Whether a batch couldn't be searched, although the capture has all of its message. */
  get hasUnreadBatch(): boolean {
    return this.#watch.scanner.unreadCount > 0;
  }

  /** The brokers and the names of the query that the traffic lacks so far. */
  get unsearched(): Unsearched {
    return this.#limits.unsearchedIn(this.#watch.ledger);
  }

  /** Sentences about the parts of the metadata log that may have the query's text, but weren't searched. */
  get metadataGaps(): string[] {
    const { contains, key } = this.#query;
    if (!contains?.length && !key?.length) return [];
    // Only its control records have keys.
    return this.#skipsMetadata && contains?.length
      ? ["The metadata log is left out. To search it, show replication."]
      : this.#metadata.describeGaps(this.#query);
  }

  add(event: TrafficEvent): void {
    this.#watch.ledger.add(event);
    if (event.kind === "exchange") this.#addExchange(event.exchange);
  }

  /** Tells the stories so far, in the order in which the capture has their records. */
  stories(): RecordStory[] {
    return [...this.eachStory()].sort(inCaptureOrder);
  }

  /** Tells the stories one at a time and unsorted, so that you can pause between them. */
  *eachStory(): Generator<RecordStory> {
    const { ledger, commits, sightings } = this.#watch;
    const reads = new ReadTeller(ledger, commits);
    for (const twins of sightings.selected)
      for (const trail of trailsOf(twins, ledger.twins)) {
        const { sends, places } = trail;
        if (!sends.some((own) => own.isSelected) && !places.some((own) => own.isSelected)) continue;
        if (![...sends, ...places].some(({ offset }) => this.#places.hasOffset(offset))) continue;
        const story = storyOf(twins.content, trail, ledger, reads);
        const isRead = (name: string): boolean => story.steps.some(({ group }) => group === name);
        if (this.#filters.every(({ group }) => !group?.length || group.some(isRead))) yield story;
      }
  }

  #addExchange(exchange: Exchange): void {
    this.#limits.add(exchange);
    if (this.#has({ topic: METADATA_TOPIC, topicId: METADATA_TOPIC_ID, index: 0 }))
      this.#metadata.noteSnapshot(exchange);
    const all = carriedRecordsOf(exchange);
    // Nobody got the records of a response that a peer hung up on.
    const isHangUp = exchange.apiName !== "Produce" && exchange.outcome.startsWith("closed-by-");
    if (!all && !isHangUp) this.#unreadMessages++;
    this.#fetched.addAcknowledgements(exchange);
    if (!all?.length) return;
    const isHidden = this.#query.hidesReplication === true && followerIdOf(exchange) >= 0;
    const isSelected = this.#isWanted(exchange) && !isHidden;
    const { partitions, producers } = this.#watch.ledger;
    for (const [i, carried] of all.entries()) {
      // The ledger has a try for each of the records of a request, in the same order.
      const write = carried.isSent && producers.lastEnded[i];
      const partition = write?.partition ?? partitions.at(carried.topic, carried.partition);
      if (!this.#has(partition)) continue;
      this.#skipsMetadata ||= isHidden && partition.topic === METADATA_TOPIC;
      if (write) addSends(this.#watch, write, carried.bytes, isSelected);
      else if (carried.isSent) this.#unreadMessages++;
      else this.#fetched.add(carried, partition, exchange, isSelected);
    }
  }

  #has({ topic, topicId, index }: Pick<Partition, "topic" | "topicId" | "index">): boolean {
    if (!this.#places.hasPartition(index) || !this.#scopePlaces.hasPartition(index)) return false;
    return this.#filters.every(
      ({ topic: names }) => !names?.length || names.includes(topic) || names.includes(topicId),
    );
  }
}
