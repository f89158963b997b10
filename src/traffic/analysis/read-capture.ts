import { type Catalog, defaultCatalog } from "../../core/catalog/index.ts";
import { KwireError } from "../../core/error/index.ts";
import type { ApiName } from "../../core/messages/index.ts";
import {
  type Bodies,
  bodiesOf,
  type Exchange,
  type ExchangeFacts,
  type FactFinder,
  rowOf,
  type TopicPartition,
} from "../dissect/index.ts";
import type { Blindspot } from "./blindspot.ts";
import { CoveredFiles } from "./covered-files.ts";
import { matcherOf } from "./filter.ts";
import type { Filter } from "./filter-kinds.ts";
import { warningsOf } from "./row-text.ts";
import { openSource, type Source } from "./source.ts";

/** A request with its response. It stays valid after the loop has moved on. */
export interface CapturedExchange extends ExchangeFacts {
  /** The partitions in both messages. */
  readonly partitions: TopicPartition[];
  /** Problems without an error code, such as `malformed request`. */
  warnings: readonly string[];
  /** Whether it has this API. The compiler then knows the fields of `decode()`. */
  is<Api extends ApiName>(api: Api): this is { apiName: Api };
  /** Returns the values of both messages. Nothing in them is hidden, so they can have passwords. */
  decode<Api extends string | null>(this: { apiName: Api }): [Api] extends [ApiName]
    ? Bodies<Api>
    : Record<"request" | "response", object | undefined>;
}

/** Options for reading a capture. */
export interface CaptureOptions {
  /** Only exchanges that match. */
  filter?: Filter | undefined;
  /** The content of a TLS key log. */
  keylog?: string | Uint8Array | undefined;
  /** The messages of a newer Kafka or a fork. */
  catalog?: Catalog | undefined;
}

/** The exchanges of a capture. */
export interface Capture extends AsyncIterable<CapturedExchange> {
  /** After the loop: what couldn't be read, such as lost packets and TLS without keys. */
  readonly notRead: readonly Blindspot[];
}

/**
 * Reads the Kafka traffic in pcap or pcapng files, also in gzip or zstd. Memory doesn't grow with their size. Several
 * files are read in the order of their first packets.
 * @throws KwireError in the loop if a file is damaged or isn't a capture, after all exchanges that can be read
 */
export function readCapture(sources: Source | readonly Source[], options: CaptureOptions = {}): Capture {
  const { filter = {}, catalog = defaultCatalog() } = options;
  const isWanted = matcherOf(filter, catalog);
  const capture = {
    notRead: [] as Blindspot[],
    async *[Symbol.asyncIterator](): AsyncGenerator<CapturedExchange> {
      const ready: Exchange[] = [];
      const errors: KwireError[] = [];
      const traffic = new CoveredFiles(await Promise.all([sources].flat().map(openSource)), {
        catalog,
        keylog: options.keylog,
        bytes: "owned",
        findsNames: true,
        onError: (error, { name }) => errors.push(inFile(error, name)),
        onEvent(event) {
          if (event.kind === "exchange" && isWanted(event.exchange)) ready.push(event.exchange);
        },
      });
      for await (const _ of traffic.read())
        for (const exchange of ready.splice(0)) yield publish(exchange, traffic.dissection.dissector.facts);
      capture.notRead = traffic.blindspots({ address: filter.address });
      if (errors.length > 0) throw errors[0];
    },
  };
  return capture;
}

/** Puts the name of a file in front of its error. */
export function inFile(error: KwireError, name: string): KwireError {
  if (error.location === name) return error;
  return new KwireError(`${name}, ${error.message}`, { code: error.code, hint: error.hint, cause: error });
}

/** Keeps only what programs can rely on. */
export function publish(exchange: Exchange, facts: FactFinder): CapturedExchange {
  const { sessionTopics, unnamedTopics, maxWaitMs, queuedMs, flaws, mistakes, injected, ...promised } = rowOf(exchange);
  return {
    ...promised,
    get partitions() {
      return facts.partitionsOf(exchange);
    },
    warnings: [...warningsOf(exchange)],
    is: (api: ApiName) => api === exchange.apiName,
    decode: () => bodiesOf(exchange, exchange.apiName as ApiName),
  } as object as CapturedExchange;
}
