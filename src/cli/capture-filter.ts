import type { Catalog } from "../catalog/index.ts";
import { type Exchange, hasFailed, topicsOf } from "../dissect/index.ts";

/** The options that choose exchanges. */
export interface FilterOptions {
  api?: string;
  clientId?: string;
  topic?: string;
  errors?: boolean;
  slow?: number;
}

/**
 * Makes a filter that lets an exchange through if all options match.
 * @throws KwireError `unknown-message` if there is no such API
 */
export function filterOf(catalog: Catalog, options: FilterOptions): (exchange: Exchange) => boolean {
  const { api, clientId, topic, errors, slow } = options;
  const apiKey = api === undefined ? undefined : catalog.api(api).apiKey;
  return (exchange) =>
    (apiKey === undefined || exchange.request.apiKey === apiKey) &&
    (clientId === undefined || exchange.clientId === clientId) &&
    (topic === undefined || topicsOf(exchange).has(topic)) &&
    (slow === undefined || (exchange.latencyMs ?? -1) >= slow) &&
    (!errors || hasFailed(exchange));
}
