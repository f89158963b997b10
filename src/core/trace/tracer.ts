import { type KwireError, WireError } from "../error/index.ts";
import { createNode, keyOf, type Node, notesOf, type Part } from "./node.ts";
import { UNDECODED } from "./part.ts";
import { joinPath } from "./path.ts";

/** Default for the maximum number of nodes in a trace. They take about 300 MB. */
export const MAX_NODES = 2_000_000;

/** The remaining number of nodes. Traces that belong together share it. */
export interface NodeBudget {
  left: number;
}

/** Builds a trace while bytes are read: nodes are opened and closed like brackets. */
export class Tracer {
  readonly #budget: NodeBudget;
  readonly #keeps: boolean;
  /** Nodes that are being read, the outermost first, and where the children of each start in `#finished`. */
  readonly #open: Node[] = [];
  readonly #childrenFrom: number[] = [];
  /** Finished nodes whose parents are still open. Lists of children are cut from it, so each is as long as it needs to be. */
  readonly #finished: Node[] = [];
  #count = 0;

  /** @param keeps whether nodes are kept; if not, only the path of what is being read is known */
  constructor(budget: NodeBudget, keeps = true) {
    this.#budget = budget;
    this.#keeps = keeps;
  }

  /**
   * Opens a node inside the open one.
   * @throws WireError `limit`
   */
  open(of: Part, start: number, index = -1): Node {
    if (this.#keeps && this.#budget.left-- <= 0)
      throw new WireError("the message has more fields than the limit allows", { code: "limit", byteOffset: start });
    const node = createNode(of, start, start, undefined, index);
    this.#open.push(node);
    this.#childrenFrom.push(this.#count);
    return node;
  }

  /** Closes the node that was opened last. */
  close(end: number): void {
    const node = this.#open.pop()!;
    const from = this.#childrenFrom.pop()!;
    node.end = end;
    if (!this.#keeps) return;
    if (this.#count > from) node.children = this.#finished.slice(from, this.#count);
    this.#finished[from] = node;
    this.#count = from + 1;
  }

  /** Puts finished nodes inside the open one. */
  adopt(nodes: readonly Node[]): void {
    if (this.#keeps) for (const node of nodes) this.#finished[this.#count++] = node;
  }

  /** Returns the path of what is being read. */
  path(): string {
    return this.#open.reduce((path, node) => joinPath(path, keyOf(node)), "");
  }

  /**
   * Ends the trace where reading failed. The innermost open node gets the error, and the bytes up to `limit` as an undecoded
   * leaf. The nodes around it end there too.
   * @param outermost the last node that is closed; all by default
   */
  abandon(limit: number, error: KwireError, outermost?: Node): void {
    const innermost = this.#open.at(-1);
    if (!innermost) return;
    notesOf(innermost).error = error;
    const hasChildren = this.#count > this.#childrenFrom.at(-1)!;
    const from = hasChildren ? this.#finished[this.#count - 1]!.end : innermost.start;
    if (from < limit) this.adopt([createNode(UNDECODED, from, limit)]);
    const last = outermost ? this.#open.indexOf(outermost) : 0;
    while (this.#open.length > Math.max(last, 0)) this.close(limit);
  }
}
