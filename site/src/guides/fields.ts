import type { RegionLeaf } from "../../../src/inspect/render/index.ts";
import type { Traced } from "../message/traced.ts";

/**
 * The first field whose path ends with these keys: `errorCode`, `[0].errorCode`.
 * @throws Error if the message has none
 */
export function fieldAt({ leaves }: Traced, keys: string): RegionLeaf {
  const end = keys.startsWith("[") ? keys : `.${keys}`;
  const leaf = leaves.find(({ path }) => `.${path}`.endsWith(end));
  if (!leaf) throw new Error(`expected a field ${keys}, got ${leaves.map(({ path }) => path).join(" ")}`);
  return leaf;
}
