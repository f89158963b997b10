import { grouped } from "../../../../src/core/text/index.ts";
import type { ValueLine } from "../../../../src/inspect/values/index.ts";
import { make } from "../dom.ts";
import { optionOf, setOption } from "../view-options.ts";

/** What a tree of values tells its owner. */
export interface ValueTreeEvents<Target> {
  select(target: Target): void;
  /** The reader pressed Enter on a line, or clicked it twice. */
  activate?(target: Target): void;
}

interface Drawn<Target> {
  level: number;
  /** The tree's key, and then the index of each line on the way to this one. */
  path?: string;
  line?: ValueLine<Target>;
  /** Makes the rows that replace a row which says "Show more". */
  more?: () => HTMLElement[];
}

/** Parts are drawn in pages of this size. */
const PAGE = 200;
/** Lines open by themselves until the tree has drawn this many. */
const OPEN_LINES = 400;

/** Names and values, without types and lengths. It only makes the lines that are open. */
export class ValueTree<Target> {
  readonly element: HTMLElement = make("div", { className: "values", role: "tree" });
  readonly #events: ValueTreeEvents<Target>;
  readonly #drawn = new WeakMap<Element, Drawn<Target>>();
  readonly #key: string;
  #budget = OPEN_LINES;
  #current: HTMLElement | undefined;

  /** @param key identifies this tree in the view's options */
  constructor(label: string, key: string, lines: readonly ValueLine<Target>[], events: ValueTreeEvents<Target>) {
    const { element } = this;
    this.#events = events;
    this.#key = key;
    element.ariaLabel = label;
    element.append(...this.#rowsOf(lines, key, 1, 0));
    this.#current ??= (element.firstElementChild as HTMLElement | null) ?? undefined;
    if (this.#current) this.#current.tabIndex = 0;
    element.addEventListener("click", (event) => this.#clicked(rowUnder(event)));
    element.addEventListener("dblclick", (event) => this.#activate(rowUnder(event)));
    element.addEventListener("keydown", (event) => this.#press(event));
  }

  /** Scrolls to the selected line. */
  reveal(): void {
    const { element } = this;
    const row = element.querySelector<HTMLElement>("[aria-selected=true]");
    if (row && row.offsetTop + row.offsetHeight > element.clientHeight)
      element.scrollTop = row.offsetTop - element.clientHeight / 2;
  }

  /** Selects the line that the reader chose last, without taking the focus. */
  selectAgain(): void {
    const path = optionOf(`selected in ${this.#key}`, "");
    const row = [...this.element.children].find((other) => this.#drawn.get(other)!.path === path);
    if (row) this.#mark(row as HTMLElement);
  }

  #rowsOf(
    lines: readonly ValueLine<Target>[],
    path: string,
    level: number,
    from: number,
    to = lines.length,
  ): HTMLElement[] {
    const selected = lines.findIndex(({ leadsToSelected }) => leadsToSelected);
    const start = selected >= from + PAGE && selected < to ? selected - PAGE / 2 : from;
    const end = Math.min(start + PAGE, to);
    const moreRow = (first: number, last: number): HTMLElement[] => {
      if (first === last) return [];
      const row = this.#rowOf({ level, more: () => this.#rowsOf(lines, path, level, first, last) });
      row.append(make("u", {}, `Show more (${grouped(last - first)} left)`));
      return [row];
    };
    const rows = lines.slice(start, end).flatMap((line, i) => this.#linesOf(line, `${path}.${start + i}`, level));
    return [...moreRow(from, start), ...rows, ...moreRow(end, to)];
  }

  /** A line that the reader has opened or closed must not change which of the later ones open by themselves. */
  #linesOf(line: ValueLine<Target>, path: string, level: number): HTMLElement[] {
    if (optionOf(path, undefined) === undefined) return this.#drawLine(line, path, level);
    this.#spendBudget(line);
    const left = this.#budget;
    this.#budget = OPEN_LINES + 1;
    const rows = this.#drawLine(line, path, level);
    this.#budget = left;
    return rows;
  }

  #spendBudget({ isClosedAtFirst, parts }: ValueLine<Target>): void {
    if (--this.#budget > 0 && !isClosedAtFirst)
      for (const part of parts?.().slice(0, PAGE) ?? []) this.#spendBudget(part);
  }

  #drawLine(line: ValueLine<Target>, path: string, level: number): HTMLElement[] {
    const row = this.#rowOf({ level, path, line });
    const isWanted = line.leadsToSelected === true && !this.#current;
    const isOpen = optionOf(path, (--this.#budget > 0 && !line.isClosedAtFirst) || isWanted);
    const parts = isOpen || isWanted ? line.parts?.() : undefined;
    // A line such as "batch header" has no field of its own, so choosing it selects its first part.
    const isChosen =
      line.isClosedAtFirst && parts?.[0]?.leadsToSelected && optionOf(`selected in ${this.#key}`, "") === path;
    const hasSelected = isWanted && !isChosen && parts?.some(({ leadsToSelected }) => leadsToSelected) === true;
    if (isWanted && !hasSelected) {
      this.#current = row;
      row.ariaSelected = "true";
    }
    const shown = isOpen || hasSelected ? parts : undefined;
    fill(row, line, shown !== undefined);
    return shown ? [row, ...this.#rowsOf(shown, path, level + 1, 0)] : [row];
  }

  #rowOf(drawn: Drawn<Target>): HTMLElement {
    const row = make("div", { role: "treeitem", ariaLevel: String(drawn.level), ariaSelected: "false", tabIndex: -1 });
    row.style.setProperty("--depth", String(drawn.level - 1 + (drawn.line?.indent ?? 0)));
    this.#drawn.set(row, drawn);
    return row;
  }

  #clicked(row: HTMLElement | null): void {
    if (!row) return;
    if (this.#drawn.get(row)!.more) return this.#showMore(row);
    this.#select(row);
    if (row.ariaExpanded !== null) this.#toggle(row);
  }

  #activate(row: HTMLElement | null): void {
    const line = row && this.#drawn.get(row)!.line;
    if (line && !line.parts) this.#events.activate?.(line.target);
  }

  #showMore(row: HTMLElement): void {
    this.#budget = OPEN_LINES;
    const rows = this.#drawn.get(row)!.more!();
    row.replaceWith(fragmentOf(rows));
    this.#select(rows[0]!);
  }

  #mark(row: HTMLElement): void {
    if (this.#current) Object.assign(this.#current, { ariaSelected: "false", tabIndex: -1 });
    this.#current = Object.assign(row, { ariaSelected: "true", tabIndex: 0 });
    const { line } = this.#drawn.get(row)!;
    if (line) this.#events.select(line.target);
  }

  #select(row: HTMLElement): void {
    this.#mark(row);
    setOption(`selected in ${this.#key}`, this.#drawn.get(row)!.path);
    row.focus({ preventScroll: true });
    row.scrollIntoView({ block: "nearest" });
  }

  #toggle(row: HTMLElement): void {
    const { level, path, line } = this.#drawn.get(row)!;
    const opens = row.ariaExpanded === "false";
    this.#budget = OPEN_LINES;
    setOption(path!, opens);
    fill(row, line!, opens);
    if (opens) row.after(fragmentOf(this.#rowsOf(line!.parts!(), path!, level + 1, 0)));
    else while (levelOf(row.nextElementSibling) > level) row.nextElementSibling!.remove();
  }

  #press(event: KeyboardEvent): void {
    const row = rowUnder(event);
    if (!row || event.ctrlKey || event.metaKey || event.altKey) return;
    const { key } = event;
    const rows = [...this.element.children] as HTMLElement[];
    const at = rows.indexOf(row);
    const moves: Record<string, number> = {
      ArrowDown: at + 1,
      ArrowUp: at - 1,
      ArrowRight: row.ariaExpanded === "true" ? at + 1 : at,
      ArrowLeft: rows.findLastIndex((other, i) => i < at && levelOf(other) < levelOf(row)),
      Home: 0,
      End: rows.length - 1,
    };
    if (key === (row.ariaExpanded === "true" ? "ArrowLeft" : row.ariaExpanded && "ArrowRight")) this.#toggle(row);
    else if (key in moves) this.#select(rows[moves[key]!] ?? row);
    else if (key === "Enter") {
      this.#clicked(row);
      this.#activate(row);
    } else return;
    event.preventDefault();
  }
}

function fill<Target>(row: HTMLElement, line: ValueLine<Target>, isOpen: boolean): void {
  const { name, text, remark, closedText, isWrong, parts } = line;
  const closed = parts && !isOpen ? closedText?.() : undefined;
  row.className = isWrong ? "no" : "";
  row.ariaExpanded = parts ? String(isOpen) : null;
  row.replaceChildren(...(name === undefined ? [] : [make("i", {}, name), " "]), make("span", {}, closed || text));
  if (remark) row.append(" ", make("em", {}, remark));
}

function rowUnder({ target }: Event): HTMLElement | null {
  return (target as HTMLElement).closest<HTMLElement>("[role=treeitem]");
}

function levelOf(row: Element | null): number {
  return Number(row?.ariaLevel ?? 0);
}

function fragmentOf(rows: readonly HTMLElement[]): DocumentFragment {
  const fragment = new DocumentFragment();
  for (const row of rows) fragment.append(row);
  return fragment;
}
