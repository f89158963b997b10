import { defaultCatalog } from "../../../core/catalog/index.ts";
import { didYouMean } from "../../../core/error/index.ts";
import { type CommandFilter, FILTERS, parseFilter } from "../../../traffic/analysis/index.ts";
import type { RecentExchanges } from "../../../troubleshoot/tap/index.ts";
import { OutputBuffer } from "../../io/output-buffer.ts";
import { NdjsonOutput } from "../capture/capture-ndjson.ts";

const WORDS = FILTERS.map(({ word }) => word);

/**
 * Returns the JSON of the recent exchanges that match a query such as `api=Produce&topic=orders`. Each has the keys of
 * `--ndjson`. `dropped` counts the older ones that the tap no longer has.
 * @throws Error if the query is wrong
 */
export function exchangesJson(recent: RecentExchanges, query: URLSearchParams, showSecrets: boolean): Uint8Array {
  const catalog = defaultCatalog();
  const exchanges = recent.matching(filterOf(query));
  const parts: Uint8Array[] = [];
  const out = new OutputBuffer((bytes) => parts.push(Buffer.from(bytes)));
  const rows = new NdjsonOutput(out, catalog, { showSecrets }, () => {});
  let separator = "\n";
  out.ascii(`{"dropped":${recent.first - 1},"exchanges":[`);
  for (const exchange of exchanges) {
    out.ascii(separator);
    rows.add(exchange);
    separator = ",";
  }
  out.ascii("]}\n");
  out.flush();
  return Buffer.concat(parts);
}

function filterOf(query: URLSearchParams): CommandFilter {
  const { filter, rest } = parseFilter(Array.from(query, ([name, value]) => `${name}=${value}`));
  for (const text of rest) {
    const name = text.split("=", 1)[0]!;
    const kind = FILTERS.find(({ word }) => word === name);
    if (!kind)
      throw new Error(`unknown filter "${name}"${didYouMean(name, WORDS) || `; expected ${WORDS.join(", ")}`}`);
    if (kind.form !== "switch") throw new Error(`expected a time such as ${name}=500ms, got ${text}`);
    if (!/^[\w-]+=(?:true|false|)$/.test(text)) throw new Error(`expected ${name}=true, got ${text}`);
    Object.assign(filter, { [kind.key]: !text.endsWith("=false") });
  }
  return filter;
}
