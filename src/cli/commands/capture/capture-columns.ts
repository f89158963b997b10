import { warningsOf } from "../../../traffic/analysis/index.ts";
import type { ExchangeRow } from "../../../traffic/dissect/index.ts";

/** The columns that JSON lines and Parquet tables share, besides the time and the messages. */
export type Columns = Pick<
  ExchangeRow,
  | "number"
  | "latencyMs"
  | "client"
  | "broker"
  | "apiKey"
  | "apiName"
  | "apiVersion"
  | "correlationId"
  | "clientId"
  | "clientSoftware"
  | "topics"
  | "requestBytes"
  | "responseBytes"
> &
  Record<"errors" | "warnings", readonly string[]>;

/** Returns the columns in the order of docs/output-formats.md. */
export function columnsOf(row: ExchangeRow): Columns {
  return {
    number: row.number,
    latencyMs: row.latencyMs,
    client: row.client,
    broker: row.broker,
    apiKey: row.apiKey,
    apiName: row.apiName,
    apiVersion: row.apiVersion,
    correlationId: row.correlationId,
    clientId: row.clientId,
    clientSoftware: row.clientSoftware,
    topics: row.topics,
    errors: row.errors.length === 0 ? [] : [...new Set(row.errors.map(({ name }) => name))],
    warnings: warningsOf(row),
    requestBytes: row.requestBytes,
    responseBytes: row.responseBytes,
  };
}
