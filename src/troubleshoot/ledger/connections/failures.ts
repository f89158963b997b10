import type { Catalog } from "../../../core/catalog/index.ts";
import { BoundedMap } from "../../../core/collections/index.ts";
import {
  type EntryError,
  type Exchange,
  type ExchangeRow,
  type TopicNames,
  type TrafficEvent,
  visitEntries,
} from "../../../traffic/dissect/index.ts";
import { isTooLate, Occurrences, startOf, timeOf } from "../measures/occurrences.ts";
import { quorumLeaderIn } from "../partitions/quorum.ts";
import type { SeenClient } from "./clients.ts";
import type { OpenConnection } from "./connections.ts";
import { messagesIn, transactionalIdIn } from "./error-context.ts";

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
  /** Of the first such request. */
  apiKey: number;
  apiVersion: number;
  requestBytes: number;
  requestTopic: string | undefined;
  hasAcks0: boolean;
  /** Whether the connection ended while that request was still being sent. */
  isInterrupted: boolean;
  /** Whether that request had an empty member ID. */
  lacksMemberId: boolean;
  /** The lifetime of the connection's login, if that had expired. */
  expiredSeconds: number | undefined;
  /** The broker's own words for it. */
  message: string | undefined;
  responses: Occurrences;
  /** How many of them the broker held for seconds, apart from the wait behind earlier requests. */
  delayed: number;
  /** How many of them say that the controller knows no leader of the quorum. */
  leaderless: number;
  /** The leader of the quorum in the latest one that has that field, or -1. */
  quorumLeader: number | undefined;
  /** How often it came after a success. */
  runs: number;
  /** The errors since the last success. Undefined if the last attempt succeeded. */
  run: { start: number; count: number } | undefined;
  /** The length of the longest run of at least three errors. */
  longestSeconds: number;
  /** Tells the last one that failed from another instance with its client ID: its member ID and its API version. */
  sender: string | undefined;
  /** The other senders whose requests succeed while those of this one keep failing. */
  twins: string[];
  /** The run that other senders' successes have ended. It goes on if this sender fails again. */
  endedByOthers: { run: NonNullable<ClientFailure["run"]>; others: string[] } | undefined;
}

/** What the failures of one exchange have in common. */
type Circumstances = Pick<
  ClientFailure,
  "client" | "transactionalId" | "mechanism" | "expiredSeconds" | "lacksMemberId" | "sender"
> & {
  messages: ReadonlyMap<number, string>;
  isDelayed: boolean;
  leaderId?: number | undefined;
};

const NO_RESPONSE: EntryError = { code: 0, name: CLOSED, topic: undefined, partition: undefined, group: undefined };
/** A coordinator waits 5 s for the replicas of a write, and a leader as long as the request says. */
const DELAYED_SECONDS = 0.9;
/** A member ID ends with a UUID. */
const MEMBER_ID_END = 36;
const MAX_TWINS = 32;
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

  add(exchange: Exchange, client: SeenClient, connection: OpenConnection): void {
    const { errors, outcome, received } = exchange;
    if (received?.isComplete && this.#lasting.get(client.key)?.size) this.#recover(exchange, client);
    // A connection counts once. If the capture lost its responses, many requests end with it.
    const isCutOff = outcome === "closed-by-broker" && !connection.isCutOff && !isTooLate(exchange);
    if (errors.length === 0 && !isCutOff) return;
    const circumstances = {
      client,
      transactionalId: transactionalIdIn(exchange),
      sender: identifySender(exchange),
      lacksMemberId: exchange.sent.value.memberId === "",
      mechanism: connection.mechanism,
      expiredSeconds: expiredSecondsOf(connection, exchange),
      messages: messagesIn(this.#catalog, exchange),
      isDelayed: timeOf(exchange) - Math.max(startOf(exchange), connection.lastEnded) >= DELAYED_SECONDS,
      leaderId: quorumLeaderIn(exchange),
    };
    for (const error of errors) this.#fail(exchange, error, circumstances);
    connection.isCutOff ||= isCutOff;
    const { foreign, missingBytes } = exchange.connection;
    // A client only goes on after the response to ApiVersions. If the capture lost that, the connection shows no gap.
    const hasGoneOn = exchange.apiName === "ApiVersions" && (connection.hasResponse || connection.waiting > 1);
    if (isCutOff && foreign.broker === foreign.client && missingBytes === 0 && !hasGoneOn)
      this.#fail(exchange, NO_RESPONSE, circumstances);
  }

  /** With acks=0, a broker closes the connection instead of sending an error. */
  closed({ by, time }: TrafficEvent & { kind: "closed" }, connection: OpenConnection): void {
    const { client, mechanism, acks0 } = connection;
    if (by !== "broker") client.lastClose = Math.max(client.lastClose, by ? time / 1e6 || 0 : Number.POSITIVE_INFINITY);
    if (by !== "broker" || !acks0 || !(time - acks0.time < 1e6)) return;
    const circumstances = {
      client,
      mechanism,
      expiredSeconds: expiredSecondsOf(connection, acks0),
      transactionalId: undefined,
      sender: undefined,
      lacksMemberId: false,
      messages: new Map(),
      isDelayed: false,
    };
    this.#fail(acks0, { ...NO_RESPONSE, topic: acks0.topics[0] }, circumstances);
  }

  #fail(
    exchange: ExchangeRow,
    error: EntryError,
    { messages, isDelayed, leaderId, ...circumstances }: Circumstances,
  ): void {
    const { client } = circumstances;
    const api = exchange.apiName ?? `API ${exchange.apiKey}`;
    const time = timeOf(exchange);
    const place = placeOf(api, error);
    const message = messages.get(error.code);
    // The same code can have several causes, which only the message tells apart.
    const key = `${client.key} ${error.name} ${place} ${message?.slice(0, 20).replace(/\d/g, "")}`;
    const failure = this.all.at(key, () => ({
      ...error,
      ...circumstances,
      api,
      broker: exchange.broker,
      isWhole: exchange.flaws.length === 0,
      apiKey: exchange.apiKey,
      apiVersion: exchange.apiVersion,
      requestTopic: exchange.topics[0],
      hasAcks0: exchange.outcome === "acks-0",
      requestBytes: exchange.requestBytes,
      isInterrupted: exchange.flaws.some(({ kind, direction }) => kind === "cut-off" && direction === "request"),
      message,
      responses: new Occurrences(),
      delayed: 0,
      leaderless: 0,
      quorumLeader: undefined,
      runs: 0,
      run: undefined,
      longestSeconds: 0,
      twins: [],
      endedByOthers: undefined,
    }));
    if (!this.all.has(key)) return;
    resumeRun(failure, circumstances.sender);
    if (!failure.run) failure.runs++;
    if (isDelayed) failure.delayed++;
    if (leaderId === -1) failure.leaderless++;
    failure.quorumLeader = leaderId ?? failure.quorumLeader;
    if (!failure.run || time - failure.responses.last > MAX_PAUSE_SECONDS) failure.run = { start: time, count: 0 };
    if (++failure.run.count >= 3) failure.longestSeconds = Math.max(failure.longestSeconds, time - failure.run.start);
    failure.responses.add(exchange);
    const lasting = this.#lasting.get(client.key) ?? new Map<string, Set<ClientFailure>>();
    this.#lasting.set(client.key, lasting.set(place, (lasting.get(place) ?? new Set()).add(failure)));
  }

  /** Ends the runs of all places that a response has without an error. */
  #recover(exchange: Exchange, client: SeenClient): void {
    const { apiName, errors, groups, received } = exchange;
    const lasting = this.#lasting.get(client.key)!;
    const failed = new Set(errors.map((error) => placeOf(apiName, error)));
    const succeed = (entry: Partial<EntryError>): void => {
      const place = placeOf(apiName, entry);
      if (failed.has(place)) return;
      const failures = lasting.get(place) ?? new Set();
      for (const failure of failures) if (endRun(failure, exchange)) failures.delete(failure);
      if (failures.size === 0) lasting.delete(place);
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

/** Returns undefined for a request with an empty member ID, which any instance sends at its start. */
function identifySender({ sent, apiVersion }: Exchange): string | undefined {
  const { memberId } = sent.value;
  return memberId === "" ? undefined : `${String(memberId ?? "").slice(-MEMBER_ID_END)} v${apiVersion}`;
}

/** Takes a success. Returns whether the run is over for good. */
function endRun(failure: ClientFailure, success: Exchange): boolean {
  const { run, sender, twins, responses } = failure;
  const other = identifySender(success);
  const isOver = !sender || !other || other === sender || timeOf(success) - responses.last > MAX_PAUSE_SECONDS;
  if (!isOver && twins.includes(other)) return false;
  failure.run = undefined;
  if (isOver) failure.endedByOthers = undefined;
  else if (run) failure.endedByOthers = { run, others: [other] };
  else if (failure.endedByOthers) failure.endedByOthers.others = mergeSenders(failure.endedByOthers.others, [other]);
  return isOver;
}

/** If a sender fails again after another one's success, that wasn't its successor. */
function resumeRun(failure: ClientFailure, sender: string | undefined): void {
  const { endedByOthers } = failure;
  if (endedByOthers && sender === failure.sender) {
    failure.run = endedByOthers.run;
    failure.twins = mergeSenders(failure.twins, endedByOthers.others);
  }
  failure.endedByOthers = undefined;
  failure.sender = sender;
}

function mergeSenders(older: readonly string[], newer: readonly string[]): string[] {
  return [...new Set([...older, ...newer])].slice(-MAX_TWINS);
}

function expiredSecondsOf({ session }: OpenConnection, request: ExchangeRow): number | undefined {
  return session && startOf(request) > session.end ? session.seconds : undefined;
}

function placeOf(api: string | null, { topic, partition, group }: Partial<EntryError>): string {
  return topic === undefined ? `${api} group ${group}` : `${api} ${partition} ${topic}`;
}
