import type { Node } from "../../../src/core/trace/index.ts";
import { byteLayoutHtml } from "./byte-layout.ts";
import { gaugeHtml } from "./gauge.ts";
import type { Traced } from "./traced.ts";
import { type TreeOptions, treeHtml } from "./tree.ts";

/** The parts of a split view: the bytes, the selected field, and the tree. */
export interface SplitHtml {
  layout: string;
  gauge: string;
  tree: string;
}

/** Draws the parts of a split view, with one field selected. */
export function renderSplit(message: Traced, options: TreeOptions & { selected: Node }): SplitHtml {
  const { selected, catalog, isSample = false } = options;
  return {
    layout: byteLayoutHtml(message, { selected }),
    gauge: gaugeHtml(message, selected, catalog, isSample),
    tree: treeHtml(message, options),
  };
}
