import { amountOf, grouped } from "../../../../../src/core/text/index.ts";
import { make } from "../../dom.ts";

/** Some bytes, and the part of them to mark. */
export interface MarkedBytes {
  /** What they are: `value`. */
  name: string;
  bytes: Uint8Array;
  start: number;
  end: number;
}

const ROW_BYTES = 16;
/** Of longer bytes, only these rows are drawn. They begin a little before the mark. */
const MAX_ROWS = 64;
const ROWS_BEFORE = 8;

/** The bytes of a key, a value or a header, as hex and as text. */
export class HexDump {
  readonly #caption = make("figcaption", { ariaLive: "polite" });
  readonly #rows = make("pre", { tabIndex: 0, role: "group", ariaLabel: "Bytes" });
  readonly element: HTMLElement = make("figure", { className: "dump" }, this.#caption, this.#rows);

  /**
   * Shows bytes, and scrolls to their mark.
   * @param hint replaces the place of the mark
   */
  show(marked: MarkedBytes, hint?: string): void {
    const { name, bytes, start, end } = marked;
    const rowCount = Math.ceil(bytes.length / ROW_BYTES);
    const first = Math.max(Math.min(Math.floor(start / ROW_BYTES) - ROWS_BEFORE, rowCount - MAX_ROWS), 0);
    const last = Math.min(first + MAX_ROWS, rowCount);
    const place = `${amountOf(end - start, "byte")} at byte ${grouped(start)} of ${grouped(bytes.length)}`;
    this.#caption.replaceChildren(make("b", {}, `Bytes of the ${name}`), ` ${hint ?? place}`);
    this.#rows.replaceChildren(
      ...Array.from({ length: last - first }, (_, i) => rowOf(marked, (first + i) * ROW_BYTES)),
    );
    if (last < rowCount) this.#rows.append(`… ${amountOf(bytes.length - last * ROW_BYTES, "more byte")}`);
    const row = this.#rows.querySelector("mark")?.closest("div");
    this.#rows.scrollTop = row ? row.offsetTop - row.offsetHeight : 0;
  }
}

function rowOf({ bytes, start, end }: MarkedBytes, at: number): HTMLElement {
  const own = [...bytes.subarray(at, at + ROW_BYTES)];
  const [from, to] = [start, end].map((position) => Math.min(Math.max(position - at, 0), own.length));
  const column = (cells: string[], separator: string): HTMLElement => {
    const element = make("span");
    for (const [i, part] of [cells.slice(0, from), cells.slice(from, to), cells.slice(to)].entries()) {
      if (part.length > 0 && element.hasChildNodes()) element.append(separator);
      if (part.length > 0) element.append(i === 1 ? make("mark", {}, part.join(separator)) : part.join(separator));
    }
    return element;
  };
  const hex = own.map((byte) => byte.toString(16).padStart(2, "0"));
  const text = own.map((byte) => (byte >= 0x20 && byte < 0x7f ? String.fromCharCode(byte) : "."));
  return make("div", {}, make("i", {}, at.toString(16).padStart(4, "0")), column(hex, " "), column(text, ""));
}
