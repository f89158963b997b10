// Scrolls one half of a split view to what the other half shows.
import { type ByteRange, rangeOf } from "./fields.ts";

/** A stretch of the window, in pixels from its top. */
interface Area {
  top: number;
  bottom: number;
}

/** Returns the part of the window that the bars at its top don't cover. */
export function findVisibleArea(): Area {
  return { top: Number.parseFloat(getComputedStyle(document.documentElement).scrollPaddingTop), bottom: innerHeight };
}

export function isOnScreen(element: HTMLElement): boolean {
  return element.checkVisibility() && measureOverflow(element.getBoundingClientRect(), findVisibleArea()) === 0;
}

/** Whether a split view has its grid next to its tree. The stylesheet decides that. */
export function isSideBySide(split: HTMLElement): boolean {
  return getComputedStyle(split).display === "grid";
}

/** Scrolls a tall grid to a field's bytes, or to the first ones if they don't fit. The page stays where it is. */
export function scrollToBytes(split: HTMLElement, { start, end }: ByteRange): void {
  const layout = split.querySelector<HTMLElement>(".layout")!;
  const rows = [...layout.querySelectorAll<HTMLElement>("[data-a]")]
    .filter((bytes) => rangeOf(bytes).start < end && rangeOf(bytes).end > start)
    .map((bytes) => bytes.closest(".row")!);
  if (rows.length === 0) return;
  const visible = findVisibleArea();
  const area = {
    top: Math.max(visible.top, layout.querySelector(".heads")!.getBoundingClientRect().bottom),
    bottom: Math.min(visible.bottom, layout.getBoundingClientRect().bottom),
  };
  const field = { top: rows[0]!.getBoundingClientRect().top, bottom: rows.at(-1)!.getBoundingClientRect().bottom };
  layout.scrollTop += measureOverflow(field, area);
}

/**
 * Scrolls the page until a row of the tree is level with its bytes, as far as the grid stays in view.
 * @param mayMoveGrid false if the pointer is on the grid. Then the page only scrolls while the grid sticks to the top.
 */
export function scrollToRow(split: HTMLElement, row: HTMLElement, bytes: HTMLElement, mayMoveGrid: boolean): void {
  const grid = split.querySelector<HTMLElement>(".grid")!;
  const stickyTop = Number.parseFloat(getComputedStyle(grid).top);
  const { top, bottom } = split.getBoundingClientRect();
  const [least, most] = [top - stickyTop, bottom - grid.offsetHeight - stickyTop];
  const isSticking = least < 1 && most > -1;
  if (!isSticking && !mayMoveGrid) return;
  const level = Math.min(bytes.getBoundingClientRect().top, innerHeight - row.offsetHeight);
  scrollBy(0, Math.max(least, Math.min(row.getBoundingClientRect().top - level, most)));
}

/** How far to scroll down until a box is inside an area. If it is too tall, its top counts. */
function measureOverflow(box: Area, area: Area): number {
  return Math.min(box.top - area.top, Math.max(0, box.bottom - area.bottom));
}
