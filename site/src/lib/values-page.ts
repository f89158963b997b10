import { namesOf } from "../../../src/core/protocol/index.ts";
import { kindOf, type Node } from "../../../src/core/trace/index.ts";
import { catalog } from "./catalog.ts";

/** The page with the names of a node's values, from the site's root; undefined if they have none. */
export function valuesPage(node: Node): string | undefined {
  const set = kindOf(node) === "value" ? namesOf(catalog, node) : undefined;
  if (!set) return undefined;
  if (set.name === "ErrorCode") return "errors/";
  return set.name === "ApiKey" ? "api-keys/" : `values/#${set.name}`;
}
