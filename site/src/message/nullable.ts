import type { Node } from "../../../src/core/trace/index.ts";
import { isNullable } from "../../../src/inspect/render/index.ts";

/** Says whether a field can be null in its version. Empty for a node that isn't a schema's field. */
export function describeNullable({ of, index }: Node): string {
  if (of.kind !== "field" || index >= 0) return "";
  return isNullable(of.type) ? "can be null" : "never null";
}
