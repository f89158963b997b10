import type { Catalog } from "../../core/catalog/index.ts";
import { type Exchange, type ExchangeRow, followerIdOf, rowOf, type TopicNames } from "../dissect/index.ts";
import { packPlaces, placesOf, type TopicPlaces } from "./places.ts";
import { summaryOf } from "./row-summary.ts";

/** The row of an exchange, with what the workbench's list needs from its messages. */
export interface ListedRow extends ExchangeRow {
  /** What happened: `refunds-0, 2 records, offset 60`. */
  summary: string;
  places: readonly TopicPlaces[];
  /** Whether it is a Fetch with which a broker copies records. */
  isReplication: boolean;
  /** Whether it has only the first of its topics, groups or errors. */
  lacksNames?: boolean;
}

/** Limits a list's memory: its rows have at most this many places together. */
export const MAX_LISTED_PLACES = 10_000_000;

const NONE: readonly TopicPlaces[] = [];

/** Returns the row of an exchange for the workbench. Call it during the exchange's event. */
export function listedRowOf(catalog: Catalog, names: TopicNames, exchange: Exchange): ListedRow {
  return Object.assign(rowOf(exchange), {
    summary: summaryOf(exchange, names),
    places: exchange.topics.length === 0 ? NONE : packPlaces(placesOf(catalog, names, exchange)),
    isReplication: followerIdOf(exchange) >= 0,
  });
}
