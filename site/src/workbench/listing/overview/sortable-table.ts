import { grouped } from "../../../../../src/core/text/index.ts";
import { button, make } from "../../dom.ts";
import { followOptions, optionOf, setOption } from "../../view-options.ts";
import { nextSorting, type Sorting, type SortKey, sortedBy } from "../sorting.ts";

/** A column of a table. */
export interface TableColumn<Row> {
  title: string;
  keyOf(row: Row): SortKey;
  cellOf(row: Row): Node | string;
  /** Amounts are on the right of their cell, and the highest comes first. */
  isAmount?: boolean;
  /** Whether a bar shows the amount. */
  hasBar?: boolean;
}

const FIRST_ROWS = 12;
const MORE_ROWS = 200;

/** A table with a heading. A click on the title of a column sorts it. */
export class SortableTable<Row> {
  readonly element: HTMLElement;
  readonly #columns: readonly TableColumn<Row>[];
  readonly #head = make("tr");
  readonly #body = make("tbody");
  readonly #more = button("", () => this.#showMore(), { className: "link" });
  readonly #title: string;
  readonly #firstSorting: Sorting;
  #rows: readonly Row[] = [];

  /** @param sortedTitle the column with amounts that it's sorted by at first */
  constructor(title: string, columns: readonly TableColumn<Row>[], sortedTitle: string) {
    this.#columns = columns;
    this.#title = title;
    this.#firstSorting = { column: columns.findIndex(({ title }) => title === sortedTitle), direction: "descending" };
    for (const [i, { title, isAmount }] of columns.entries()) {
      const sort = button(title, () => this.#sortBy(i));
      this.#head.append(make("th", { scope: "col", className: isAmount ? "amount" : "" }, sort));
    }
    const table = make("table", { ariaLabel: title }, make("thead", {}, this.#head), this.#body);
    const className = `figures ${title.toLowerCase()}`;
    this.element = make("div", { className, hidden: true }, make("h2", {}, title), make("div", {}, table), this.#more);
    followOptions(this.element, () => this.show(this.#rows));
  }

  get #sorting(): Sorting {
    return optionOf(`order of ${this.#title}`, this.#firstSorting);
  }

  get #rowCount(): number {
    return optionOf(`rows of ${this.#title}`, FIRST_ROWS);
  }

  show(rows: readonly Row[]): void {
    const columns = this.#columns;
    const { column, direction } = this.#sorting;
    const shown = sortedBy(rows, columns[column]!.keyOf, this.#sorting).slice(0, this.#rowCount);
    const highest = columns.map(({ keyOf, hasBar }) =>
      hasBar ? rows.reduce((most, row) => Math.max(most, Number(keyOf(row) ?? 0)), 1) : 0,
    );
    this.#rows = rows;
    this.element.hidden = rows.length === 0;
    for (const [i, title] of [...this.#head.children].entries()) title.ariaSort = i === column ? direction : null;
    this.#body.replaceChildren(
      ...shown.map((row) => make("tr", {}, ...columns.map((own, i) => cellOf(own, row, highest[i]!)))),
    );
    this.#more.hidden = shown.length === rows.length;
    this.#more.textContent = `Show more (${grouped(rows.length - shown.length)} left)`;
  }

  #sortBy(column: number): void {
    setOption(`order of ${this.#title}`, nextSorting(this.#sorting, column, this.#columns[column]!.isAmount ?? false));
    this.show(this.#rows);
  }

  #showMore(): void {
    const first = this.#rowCount;
    setOption(`rows of ${this.#title}`, first + MORE_ROWS);
    this.show(this.#rows);
    this.#body.children[first]!.querySelector("button")?.focus();
  }
}

function cellOf<Row>(column: TableColumn<Row>, row: Row, highest: number): HTMLElement {
  const cell = make("td", { className: column.isAmount ? "amount" : "" }, column.cellOf(row));
  if (column.hasBar)
    cell.appendChild(make("i")).style.setProperty("--share", String(Number(column.keyOf(row) ?? 0) / highest));
  return cell;
}
