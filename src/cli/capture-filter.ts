import type { Catalog } from "../catalog/index.ts";
import { type Exchange, hasFailed, topicsOf } from "../dissect/index.ts";

/** The options that choose exchanges. */
export interface FilterOptions {
  api?: string[];
  clientId?: string[];
  topic?: string[];
  errors?: boolean;
  slow?: number;
}

/**
 * Makes a filter that lets an exchange through if all options match. A list matches if one of its values does.
 * @throws KwireError `unknown-message` if there is no such API
 */
export function filterOf(catalog: Catalog, options: FilterOptions): (exchange: Exchange) => boolean {
  const { api, clientId, topic, errors, slow } = options;
  const apiKeys = api?.map((name) => catalog.api(name).apiKey);
  return (exchange) =>
    (!apiKeys || apiKeys.includes(exchange.request.apiKey)) &&
    (!clientId || clientId.some((id) => id === exchange.clientId)) &&
    (!topic || topic.some((name) => topicsOf(exchange).has(name))) &&
    (slow === undefined || (exchange.latencyMs ?? -1) >= slow) &&
    (!errors || hasFailed(exchange));
}
