import { type Node, payloadFactsOf } from "../../core/trace/index.ts";
import { linesOf, type TreeOptions } from "../../inspect/render/index.ts";
import { style } from "./style.ts";

/**
 * Returns a trace as text with colours, line by line.
 * @param options `isBare` leaves out descriptions, except on lines with a problem
 */
export function* colouredTreeLines(root: Node, options: TreeOptions & { isBare?: boolean }): Generator<string> {
  for (const { node, branch, range, name, type, value, remarks } of linesOf(root, options)) {
    const { error, isGuess, lacksSchema } = payloadFactsOf(node) ?? {};
    const words = options.isBare && !(node.notes || error || isGuess || lacksSchema) ? "" : remarks.replaceAll("`", "");
    const parts = [
      style("bold", name),
      type && style("gray", type),
      value === undefined ? "" : `= ${style("cyan", value)}`,
    ];
    const remark = words && (node.notes?.error ? style("red", words) : words);
    yield `${style("gray", branch)}${[...parts, style("gray", range), remark].filter(Boolean).join(" ")}\n`;
  }
}
