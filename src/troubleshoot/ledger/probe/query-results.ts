import { BoundedMap } from "../../../core/collections/index.ts";
import { type ApiName, errorCodes } from "../../../core/messages/index.ts";
import { bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";
import { type Sighting, sightingOf } from "../measures/occurrences.ts";
import { BROKER_RESOURCE } from "./asked-brokers.ts";

/** An API. If the probe has several uses for it, the use follows, except for the main one. */
export type Query =
  ApiName | `ListOffsets ${"stable" | "start"}` | `${"Metadata" | "DescribeConfigs"} broker` | "Metadata related";

/** How a request of the probe ended. */
export interface QueryResult extends Sighting, Pick<Exchange, "outcome" | "throttleMs"> {
  /** Whether a response came that kwire can read. */
  isAnswered: boolean;
  /** The first one in the response, or 0. */
  errorCode: number;
}

/** The error in the latest responses about a partition or a topic. */
export interface LastingError extends Sighting {
  code: number;
  since: number;
}

const MAX_ENTRIES = 60_000;
/** These say that a topic is missing or hidden. */
const TOPIC_ANSWERS: readonly number[] = [
  0,
  errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
  errorCodes.INVALID_TOPIC_EXCEPTION,
  errorCodes.TOPIC_AUTHORIZATION_FAILED,
];

/** How the latest request of each kind ended. It tells a fact that is absent from one that kwire didn't get. */
export class QueryResults {
  /** The highest version of each API key. Undefined without an ApiVersions response. */
  maxVersions: ReadonlyMap<number, number> | undefined;
  /** The APIs whose responses have bytes after their last field. */
  readonly withLeftover: Set<string> = new Set();
  /** The error codes that leave open how a topic is, from the latest Metadata. */
  readonly topicErrors: BoundedMap<string, number> = new BoundedMap(MAX_ENTRIES);
  readonly #results = new BoundedMap<string, QueryResult>(MAX_ENTRIES);
  readonly #partitionErrors = new BoundedMap<string, LastingError>(MAX_ENTRIES);

  /** Returns the latest result at a broker, or else at any broker. */
  find(query: Query, nodeId?: number): QueryResult | undefined {
    return this.#results.get(`${query} ${nodeId}`);
  }

  /** Returns the error of a partition in ListOffsets or Fetch. */
  findError(query: Query, partition: string): LastingError | undefined {
    return this.#partitionErrors.size > 0 ? this.#partitionErrors.get(`${query} ${partition}`) : undefined;
  }

  /** @param isRelated whether it asks for topics outside the scope */
  add(exchange: Exchange, nodeId: number | undefined, isRelated: boolean): void {
    const { outcome, throttleMs, received, errors, apiName } = exchange;
    const query = isRelated ? "Metadata related" : nameQuery(exchange);
    const isAnswered = received?.isComplete === true && !received.isTooLarge;
    const result = { ...sightingOf(exchange), outcome, throttleMs, isAnswered, errorCode: errors[0]?.code ?? 0 };
    for (const id of [nodeId, undefined])
      Object.assign(
        this.#results.at(`${query} ${id}`, () => ({ ...result })),
        result,
      );
    if (apiName && received?.leftoverBytes) this.withLeftover.add(apiName);
    const apis = bodiesOf(exchange, "ApiVersions").response?.apiKeys;
    if (apis && errors.length === 0) this.maxVersions ??= new Map(apis.map((api) => [api.apiKey, api.maxVersion]));
    for (const { name, errorCode } of bodiesOf(exchange, "Metadata").response?.topics ?? []) {
      this.topicErrors.delete(name ?? "");
      if (name && !TOPIC_ANSWERS.includes(errorCode)) this.topicErrors.at(name, () => errorCode);
    }
    if (errors.length > 0 || this.#partitionErrors.size > 0) this.#addPartitionErrors(exchange, query);
  }

  #addPartitionErrors(exchange: Exchange, query: Query): void {
    const sighting = sightingOf(exchange);
    const fetched = bodiesOf(exchange, "Fetch").response?.responses.map((entry) => ({ ...entry, name: entry.topic }));
    for (const { name, partitions } of fetched ?? bodiesOf(exchange, "ListOffsets").response?.topics ?? [])
      for (const { partitionIndex, errorCode: code } of partitions) {
        const key = `${query} ${name}-${partitionIndex}`;
        const since = this.#partitionErrors.get(key)?.since ?? sighting.time;
        this.#partitionErrors.delete(key);
        if (code !== 0) this.#partitionErrors.at(key, () => ({ ...sighting, code, since }));
      }
  }
}

function nameQuery(exchange: Exchange): Query {
  const offsets = bodiesOf(exchange, "ListOffsets").request;
  if (offsets?.isolationLevel === 1) return "ListOffsets stable";
  if (offsets?.topics[0]?.partitions[0]?.timestamp === -2n) return "ListOffsets start";
  if (bodiesOf(exchange, "Metadata").request?.topics?.length === 0) return "Metadata broker";
  const resource = bodiesOf(exchange, "DescribeConfigs").request?.resources[0];
  return resource?.resourceType === BROKER_RESOURCE ? "DescribeConfigs broker" : (exchange.apiName as ApiName);
}
