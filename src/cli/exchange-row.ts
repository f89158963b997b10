import type { Catalog } from "../catalog/index.ts";
import { type Exchange, topicsOf, warningsOf } from "../dissect/index.ts";

/** The columns of an exchange besides its time and its messages. */
export interface ExchangeRow {
  number: number;
  latencyMs: number | null;
  client: string;
  broker: string;
  apiKey: number;
  apiName: string | null;
  apiVersion: number;
  correlationId: number;
  clientId: string | null;
  clientSoftware: string | null;
  topics: string[];
  errors: string[];
  warnings: string[];
  requestBytes: number;
  responseBytes: number | null;
}

/** Writes an exchange as a row. */
export function rowOf(catalog: Catalog, exchange: Exchange): ExchangeRow {
  const { request, connection, latencyMs = null, clientId, requestBytes, responseBytes = null, received } = exchange;
  const { client, broker, software } = connection;
  return {
    number: exchange.number,
    latencyMs,
    client: client.text,
    broker: broker.text,
    apiKey: request.apiKey,
    apiName: catalog.findApi(request.apiKey)?.name ?? null,
    apiVersion: request.apiVersion,
    correlationId: request.correlationId,
    clientId,
    clientSoftware: software || null,
    topics: [...topicsOf(exchange)],
    errors: received?.errors.size
      ? Array.from(received.errors.keys(), (code) => catalog.findError(code)?.name ?? String(code))
      : [],
    warnings: warningsOf(exchange),
    requestBytes,
    responseBytes,
  };
}
