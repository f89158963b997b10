import type { Catalog } from "../../core/catalog/index.ts";
import { type Node, pathOf, walk } from "../../core/trace/index.ts";
import { counted } from "./words/index.ts";

/** The error codes of a response that aren't 0: the first one, and how many there are. */
export interface ErrorCodes {
  code: number;
  node: Node;
  path: string;
  count: number;
}

/** Finds the error codes in the trace of a response. Returns undefined if all are 0. */
export function errorCodesOf(root: Node): ErrorCodes | undefined {
  let found: ErrorCodes | undefined;
  walk(root, (node, above) => {
    if (!isError(node)) return;
    found ??= { code: Number(node.value), node, path: pathOf(above, node), count: 0 };
    found.count++;
  });
  return found;
}

/** Whether a node is an error code that isn't 0. */
export function isError({ of, value }: Node): boolean {
  return of.kind === "field" && of.name.endsWith("ErrorCode") && typeof value === "number" && value !== 0;
}

/** `INVALID_TOPIC_EXCEPTION (17) in topics[0].errorCode, and 2 more errors`. */
export function errorCodesText(catalog: Catalog, { code, path, count }: ErrorCodes): string {
  const name = catalog.findError(code)?.name ?? "unknown error";
  const more = count > 1 ? `, and ${counted(count - 1, "more error")}` : "";
  return `${name} (${code}) in ${path}${more}`;
}
