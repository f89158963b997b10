import { duration, listed, named } from "../../core/text/index.ts";
import { type CommandFilter, clientNameOf, formatTime, type PlaceMatcher } from "../../traffic/analysis/index.ts";
import type { ExchangeRow } from "../../traffic/dissect/index.ts";
import { type Ledger, leadersOf, seenBrokersOf } from "../ledger/index.ts";

/** Where a search for records couldn't look. It is plain data. */
export interface Unsearched {
  /** The brokers that it covered, such as `broker 2`. Undefined unless the capture lacks others. */
  place: string | undefined;
  /** Sentences such as "The capture lacks brokers 1 and 3." Empty if it has all that the query is about. */
  reasons: string[];
  /** A sentence with the start and the length of the traffic. Undefined if it has no times. */
  span: string | undefined;
}

/** Finds out whether a capture has the brokers and the names that a query is about. */
export class SearchLimits {
  readonly #topics: readonly string[];
  readonly #places: PlaceMatcher;
  /** The names in the query that no exchange has had so far. */
  readonly #unmet: Record<"topic" | "group" | "client", Set<string>>;

  constructor({ topic = [], group, clientId }: CommandFilter, places: PlaceMatcher) {
    this.#topics = topic;
    this.#places = places;
    this.#unmet = { topic: new Set(topic), group: new Set(group), client: new Set(clientId) };
  }

  add(row: ExchangeRow): void {
    const { topics, groups, clientId } = row;
    const { topic, group, client } = this.#unmet;
    if (topic.size > 0) for (const name of topics) topic.delete(name);
    if (group.size > 0) for (const name of groups) group.delete(name);
    if (client.size > 0) for (const name of [clientId ?? "", clientNameOf(row)]) client.delete(name);
  }

  unsearchedIn(ledger: Ledger): Unsearched {
    const { all } = ledger.partitions;
    for (const { topic, topicId } of all) for (const name of [topic, topicId]) this.#unmet.topic.delete(name);
    const { seen, unseen, lacking, isLone } = seenBrokersOf(ledger);
    const names = this.#topics.map((name) => all.find(({ topicId }) => topicId === name)?.topic ?? name);
    const hasLeaders = names.length > 0 && names.every((name) => ledger.cluster.topics.has(name));
    const leaders = leadersOf(ledger, names, (index) => this.#places.hasPartition(index));
    const absent = hasLeaders ? unseen.filter((id) => leaders.has(id)) : lacking;
    // A topic whose ID is known can't be one of those without a name.
    const mayBeUnnamed =
      names.some((name) => !all.some(({ topic, topicId }) => topic === name && topicId !== "")) &&
      all.some(({ hasName, followers }) => !hasName && !followers);
    // A client's host has all brokers that the client needs. Several hosts and one broker are a capture on that broker.
    const hosts = new Set(Array.from(ledger.clients.all.values(), ({ host }) => host));
    const reasons = [
      hosts.size > 1 && isLone && "The capture has one broker, and doesn't show whether there are others.",
      absent.length > 0 && `The capture lacks ${brokersText(absent)}.`,
      ...Object.entries(this.#unmet).map(([kind, own]) => own.size > 0 && `No exchange has ${named(kind, [...own])}.`),
      mayBeUnnamed && "Some topics have only an ID in the capture, so they weren't searched.",
    ];
    return {
      place: absent.length > 0 ? brokersText(seen) : undefined,
      reasons: reasons.filter((reason) => reason !== false),
      span: ledger.start > 0 && ledger.exchanges > 0 ? spanText(ledger) : undefined,
    };
  }
}

function spanText({ start, end }: Ledger): string {
  const time = formatTime(start * 1000)
    .slice(0, 19)
    .replace("T", " ");
  return `The capture has ${duration(end - start)} of traffic, from ${time} UTC.`;
}

function brokersText(ids: readonly number[]): string {
  return `${ids.length === 1 ? "broker" : "brokers"} ${listed(ids)}`;
}
