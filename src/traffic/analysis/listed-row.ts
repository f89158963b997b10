import type { Catalog } from "../../core/catalog/index.ts";
import { type Exchange, type ExchangeRow, followerIdOf, rowOf, type TopicNames } from "../dissect/index.ts";
import { type ExchangePlace, placesOf, shortened } from "./places.ts";
import { summaryOf } from "./row-summary.ts";

/** The row of an exchange, with what the workbench's list needs from its messages. */
export interface ListedRow extends ExchangeRow {
  /** What happened: `refunds-0, 2 records, offset 60`. */
  summary: string;
  places: readonly ExchangePlace[];
  /** Whether it is a Fetch with which a broker copies records. */
  isReplication: boolean;
  /** Whether it has only the first of its topics, groups or errors. */
  lacksNames?: boolean;
}

/** A row keeps the details of this many partitions. With more, the filters `partition=` and `offset=` may match it by mistake. */
const MAX_PLACES = 24;
const NONE: readonly ExchangePlace[] = [];

/** Returns the row of an exchange for the workbench. Call it during the exchange's event. */
export function listedRowOf(catalog: Catalog, names: TopicNames, exchange: Exchange): ListedRow {
  return Object.assign(rowOf(exchange), {
    summary: summaryOf(exchange, names),
    places: exchange.topics.length === 0 ? NONE : shortened(placesOf(catalog, names, exchange), MAX_PLACES),
    isReplication: followerIdOf(exchange) >= 0,
  });
}
