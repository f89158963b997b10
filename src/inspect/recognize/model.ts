import { type Catalog, defaultCatalog } from "../../core/catalog/index.ts";
import { makePatterns, type Patterns } from "./make-patterns.ts";
import { patternData, trafficData } from "./pattern-data.ts";
import { Prices } from "./prices.ts";

/** The patterns of a catalogue and the prices of what they read. */
export interface PriceModel extends Patterns {
  prices: Prices;
}

const known = new WeakMap<Catalog, PriceModel>();

/** Returns the model of a catalogue. The default catalogue's patterns are made at build time. */
export function modelOf(catalog: Catalog): PriceModel {
  if (!known.has(catalog)) {
    const traffic = JSON.parse(trafficData);
    const patterns: Patterns = catalog === defaultCatalog() ? JSON.parse(patternData) : makePatterns(catalog, traffic);
    known.set(catalog, { ...patterns, prices: new Prices(traffic, patterns.steps) });
  }
  return known.get(catalog)!;
}
