import type { Catalog } from "../../../src/core/catalog/index.ts";
import type { Node } from "../../../src/core/trace/index.ts";
import { type Place, rootOf, type View } from "../../../src/inspect/edit/index.ts";
import { INNER, liveTreeHtml } from "../message/live-tree.ts";
import { make } from "./dom.ts";
import { onLostClick } from "./editing-dom.ts";

/** What the tree tells its owner. */
export interface TreeEvents {
  /** The reader pointed at a row, or at none. */
  point(place: Place | undefined): void;
  select(place: Place): void;
  /** A value is to be edited where it is. */
  edit(): void;
}

/** What the tree shows. */
export interface TreeState {
  view: View;
  body: "request" | "response" | "body";
  selected: Place;
  /** The faults of nodes. */
  wrong: ReadonlyMap<Node, string>;
}

const PAGE = 12;
/** Pixels between the edge and a row that was scrolled to. */
const REVEAL_MARGIN = 60;

/** The object tree. Rows open and close, and one is selected. */
export class TreePane {
  readonly element: HTMLElement = make("div", { className: "scrolls" });
  /** The rows that were opened or closed. */
  opened: Map<string, boolean> = new Map();
  readonly #catalog: Catalog;
  readonly #events: TreeEvents;
  #state: TreeState | undefined;

  constructor(catalog: Catalog, events: TreeEvents) {
    this.#catalog = catalog;
    this.#events = events;
    this.element.addEventListener("pointerover", (event) => events.point(this.#placeAt(rowUnder(event))));
    this.element.addEventListener("pointerleave", () => events.point(undefined));
    this.element.addEventListener("click", (event) => this.#clicked(event));
    onLostClick(this.element, rowUnder, (row) => {
      const place = this.#placeAt(row);
      if (place) events.select(place);
    });
    this.element.addEventListener("dblclick", (event) => {
      if (!isInput(event) && this.#placeAt(rowUnder(event))) events.edit();
    });
    this.element.addEventListener("keydown", (event) => this.#key(event));
    // A verdict that arrives later takes some of the tree's height.
    new ResizeObserver(() => this.reveal()).observe(this.element);
  }

  /** Draws a message. */
  show(state: TreeState): void {
    this.#state = state;
    this.#draw(true);
    this.reveal();
  }

  /** Selects a row of the same message. */
  select(place: Place): void {
    this.#state!.selected = place;
    const row = this.element.querySelector<HTMLElement>(`[data-k="${keyOf(place)}"]`);
    const previous = this.selectedRow;
    if (!row) this.#draw(true);
    else if (row !== previous) {
      if (previous) mark(previous, false);
      mark(row, true);
    }
    this.reveal();
  }

  /** The element of the selected row. */
  get selectedRow(): HTMLElement | undefined {
    return this.element.querySelector<HTMLElement>(".lit") ?? undefined;
  }

  /** @param reveals whether to open what is around the selected row */
  #draw(reveals: boolean): void {
    const { view, body, selected, wrong } = this.#state!;
    const hadFocus = this.element.contains(document.activeElement);
    this.element.innerHTML = liveTreeHtml(view.root, {
      catalog: this.#catalog,
      body,
      isOpen: ({ key, isOpenAtFirst, hasSelected }) => {
        // It stays open when something else is selected.
        if (hasSelected && reveals) this.opened.set(key, true);
        return this.opened.get(key) ?? isOpenAtFirst;
      },
      selected: keyOf(selected),
      wrong: (node) => wrong.get(node),
    });
    if (hadFocus) this.selectedRow?.focus({ preventScroll: true });
  }

  #placeAt(row: HTMLElement | undefined): Place | undefined {
    return row && placeOfKey(this.#state!.view, row.dataset.k!);
  }

  #clicked(event: MouseEvent): void {
    const row = rowUnder(event);
    if (!row || isInput(event)) return;
    const place = this.#placeAt(row);
    const isOpen = row.ariaExpanded === "true";
    // A closed row opens anywhere. An open one closes by its name, so that it can be selected too.
    const toggles = row.ariaExpanded === "false" || (isOpen && (!place || row === this.selectedRow));
    if (place) this.#events.select(place);
    if (toggles) this.#toggle(row, !isOpen);
    if (place) this.selectedRow?.focus({ preventScroll: true });
  }

  #toggle(row: HTMLElement, open: boolean): void {
    const key = row.dataset.k!;
    this.opened.set(key, open);
    this.#draw(false);
    this.element.querySelector<HTMLElement>(`[data-k="${key}"]`)?.focus({ preventScroll: true });
  }

  #key(event: KeyboardEvent): void {
    const row = rowUnder(event);
    if (!row || isInput(event) || event.ctrlKey || event.metaKey || event.altKey) return;
    const rows = [...this.element.querySelectorAll<HTMLElement>("[data-k]")];
    const at = rows.indexOf(row);
    const go = (to: number): void => {
      const next = rows[Math.min(Math.max(to, 0), rows.length - 1)]!;
      const place = this.#placeAt(next);
      if (place) this.#events.select(place);
      this.element.querySelector<HTMLElement>(`[data-k="${next.dataset.k}"]`)?.focus({ preventScroll: !!place });
    };
    const moves: Record<string, number> = {
      ArrowDown: at + 1,
      ArrowUp: at - 1,
      PageDown: at + PAGE,
      PageUp: at - PAGE,
      Home: 0,
      End: rows.length - 1,
    };
    const to = moves[event.key];
    if (to !== undefined) go(to);
    else if (event.key === "ArrowRight" && row.ariaExpanded === "false") this.#toggle(row, true);
    else if (event.key === "ArrowRight") go(at + 1);
    else if (event.key === "ArrowLeft" && row.ariaExpanded === "true") this.#toggle(row, false);
    else if (event.key === "ArrowLeft")
      go(rows.findLastIndex((other, i) => i < at && Number(other.ariaLevel) < Number(row.ariaLevel)));
    else if (event.key === "Enter" || event.key === "F2") {
      if (this.#placeAt(row)) this.#events.edit();
      else this.#toggle(row, row.ariaExpanded !== "true");
    } else return;
    event.preventDefault();
    event.stopPropagation();
  }

  /** Scrolls to the selected row. */
  reveal(): void {
    const row = this.selectedRow;
    if (!row) return;
    const [own, box] = [row.getBoundingClientRect(), this.element.getBoundingClientRect()];
    // A row that is partly visible must stay under the pointer, for the second click of a double click.
    const margin = row.matches(":hover") ? 0 : REVEAL_MARGIN;
    if (own.top < box.top) this.element.scrollTop += own.top - box.top - margin;
    else if (own.bottom > box.bottom) this.element.scrollTop += own.bottom - box.bottom + margin;
  }
}

function mark(row: HTMLElement, isSelected: boolean): void {
  row.classList.toggle("lit", isSelected);
  row.ariaSelected = String(isSelected);
  row.tabIndex = isSelected ? 0 : -1;
}

function rowUnder({ target }: Event): HTMLElement | undefined {
  return (target as HTMLElement).closest<HTMLElement>("[data-k]") ?? undefined;
}

function isInput({ target }: Event): boolean {
  return target instanceof HTMLInputElement;
}

/** The key of a place's row, see `TreeRow`. */
function keyOf({ node, parent, inside }: Place): string {
  if (parent) return `${keyOf(parent)}.${parent.node.children.indexOf(node)}`;
  return inside ? `${keyOf(inside)}.${INNER}` : "0";
}

/** The place that a row shows; undefined for a group of elements. */
function placeOfKey(view: View, key: string): Place | undefined {
  let place = rootOf(view);
  for (const step of key.split(".").slice(1)) {
    const { node, inside } = place;
    const inner = node.notes?.inner?.root;
    if (step === INNER && inner) place = { node: inner, parent: undefined, inside: place };
    else {
      const child = /^\d+$/.test(step) ? node.children[Number(step)] : undefined;
      if (!child) return undefined;
      place = { node: child, parent: place, inside };
    }
  }
  return place;
}
