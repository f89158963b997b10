import type { Catalog } from "../../../core/catalog/index.ts";
import { BoundedMap } from "../../analysis/index.ts";
import { type EntryError, type Exchange, type TopicNames, visitEntries } from "../../dissect/index.ts";
import type { SeenClient } from "./clients.ts";
import type { OpenConnection } from "./connections.ts";
import { Occurrences, timeOf } from "./occurrences.ts";

/** Counts as an error: the broker closed the connection instead of responding. */
export const CLOSED = "a closed connection";

/** An error that one client got from one API, for one topic, partition or group. */
export interface ClientFailure extends EntryError {
  client: SeenClient;
  api: string;
  broker: string;
  transactionalId: string | undefined;
  mechanism: string | undefined;
  /** Whether the capture has all bytes of the first such exchange. */
  isWhole: boolean;
  responses: Occurrences;
  /** The errors since the last success. Undefined if the last attempt succeeded. */
  run: { start: number; count: number } | undefined;
  /** The length of the longest run of at least three errors. */
  longestSeconds: number;
}

/** Failures with the same cause. */
export type Failed = [ClientFailure, ...ClientFailure[]];

const MAX_FAILURES = 10_000;
/** Clients retry sooner. After a longer pause, the client may have succeeded at a broker that isn't in the capture. */
const MAX_PAUSE_SECONDS = 60;

/** The errors of each client, and whether they went away. */
export class Failures {
  readonly all: BoundedMap<string, ClientFailure> = new BoundedMap(MAX_FAILURES);
  /** For each client, the failures that still last, by API and place. */
  readonly #lasting = new Map<string, Map<string, Set<ClientFailure>>>();
  readonly #catalog: Catalog;
  readonly #names: TopicNames;

  constructor(catalog: Catalog, names: TopicNames) {
    this.#catalog = catalog;
    this.#names = names;
  }

  /** Returns the failures whose error has a matching name. */
  named(pattern: RegExp): ClientFailure[] {
    return [...this.all.values()].filter(({ name }) => pattern.test(name));
  }

  add(exchange: Exchange, client: SeenClient, connection: OpenConnection): void {
    if (exchange.received?.isComplete && this.#lasting.get(client.key)?.size) this.#recover(exchange, client);
    for (const error of exchange.errors) this.#fail(exchange, client, connection, error);
    if (exchange.outcome !== "closed-by-broker" || connection.isCutOff) return;
    // A connection counts once. If the capture lost its responses, many requests end with it.
    connection.isCutOff = true;
    const { foreign, missingBytes } = exchange.connection;
    if (foreign.broker === foreign.client && missingBytes === 0)
      this.#fail(exchange, client, connection, {
        code: 0,
        name: CLOSED,
        topic: undefined,
        partition: undefined,
        group: undefined,
      });
  }

  #fail(exchange: Exchange, client: SeenClient, { mechanism }: OpenConnection, error: EntryError): void {
    const api = exchange.apiName ?? `API ${exchange.apiKey}`;
    const time = timeOf(exchange);
    const place = placeOf(api, error);
    const key = `${client.key} ${error.name} ${place}`;
    const transactionalId =
      (exchange.flaws.length === 0 && (exchange.sent.value.transactionalId as string | null)) || undefined;
    const failure = this.all.at(key, () => ({
      ...error,
      client,
      api,
      broker: exchange.broker,
      transactionalId,
      mechanism,
      isWhole: exchange.flaws.length === 0,
      responses: new Occurrences(),
      run: undefined,
      longestSeconds: 0,
    }));
    if (!this.all.has(key)) return;
    if (!failure.run || time - failure.responses.last > MAX_PAUSE_SECONDS) failure.run = { start: time, count: 0 };
    if (++failure.run.count >= 3) failure.longestSeconds = Math.max(failure.longestSeconds, time - failure.run.start);
    failure.responses.add(exchange);
    const lasting = this.#lasting.get(client.key) ?? new Map<string, Set<ClientFailure>>();
    this.#lasting.set(client.key, lasting.set(place, (lasting.get(place) ?? new Set()).add(failure)));
  }

  /** Ends the runs of all places that a response has without an error. */
  #recover({ apiName, errors, groups, received }: Exchange, client: SeenClient): void {
    const lasting = this.#lasting.get(client.key)!;
    const failed = new Set(errors.map((error) => placeOf(apiName, error)));
    const succeed = (entry: Partial<EntryError>): void => {
      const place = placeOf(apiName, entry);
      if (failed.has(place)) return;
      for (const failure of lasting.get(place) ?? []) failure.run = undefined;
      lasting.delete(place);
    };
    succeed({});
    for (const group of groups) succeed({ group });
    visitEntries(this.#catalog, received!.layout!.struct, received!.value, {
      topic: (name, id) => {
        const topic = name ?? this.#names.find(id!) ?? id;
        succeed({ topic });
        return topic;
      },
      partition: (topic, partition) => succeed({ topic, partition }),
    });
  }
}

function placeOf(api: string | null, { topic, partition, group }: Partial<EntryError>): string {
  return topic === undefined ? `${api} group ${group}` : `${api} ${partition} ${topic}`;
}
