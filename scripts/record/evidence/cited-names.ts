import { getProtections, listRules } from "../../../src/core/rules/index.ts";
import { type FormatPage, listFormats } from "../../../src/inspect/formats/index.ts";

/** Returns the rules of all areas and formats. */
export function listAllRules(): FormatPage["rules"] {
  return [...listRules(), ...listFormats().flatMap(({ rules }) => rules)];
}

/** Returns the names in Kafka's code that the rules cite, sorted. */
export function listCitedNames(): string[] {
  const dependents = Object.values(getProtections()).flatMap(({ source }) => source ?? []);
  const sources = new Set([...listAllRules().flatMap((rule) => rule.sources), ...dependents]);
  return [...sources].filter((source) => !/^(?:KIP-|RFC )\d+$|@/.test(source)).sort();
}
