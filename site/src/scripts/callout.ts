// Explains a field next to its bytes.
import { createNullNote } from "./fields.ts";
import { findVisibleArea } from "./follow.ts";

/** The distance between the bytes and the callout, in pixels. */
const GAP = 8;

const callout = document.createElement("div");
// Screen readers get the same text from the gauge.
callout.ariaHidden = "true";

for (const type of ["pointerdown", "focusin"])
  document.addEventListener(type, ({ target }) => callout.contains(target as Node) || closeCallout());
document.addEventListener("keydown", ({ key }) => key === "Escape" && closeCallout());
for (const type of ["hashchange", "resize"]) addEventListener(type, closeCallout);

/** Where a callout goes, and how long it stays. */
export interface CalloutOptions {
  /** Whether it goes to the right of the grid, where it covers no bytes. */
  isAside: boolean;
  /** Whether it stays when the pointer leaves the bytes. */
  isKept: boolean;
}

/** Shows what a row of the tree says, next to its bytes. */
export function openCallout(row: HTMLElement, bytes: HTMLElement, { isAside, isKept }: CalloutOptions): void {
  const grid = bytes.closest<HTMLElement>(".grid")!;
  callout.className = "callout";
  callout.classList.toggle("aside", isAside);
  callout.classList.toggle("kept", isKept);
  fillCallout(row);
  grid.append(callout);
  (isAside ? placeAside : placeAboveOrBelow)(grid.getBoundingClientRect(), bytes.getBoundingClientRect());
}

export function closeCallout(): void {
  callout.remove();
}

/** Closes a callout that only the pointer opened. */
export function closePreview(): void {
  if (!callout.matches(".kept")) closeCallout();
}

function fillCallout(row: HTMLElement): void {
  const parentRow = row.closest("li")!.parentElement!.closest("li")?.firstElementChild;
  // The row of an array says what its length and its elements are for.
  const isPartOfParent = !row.querySelector(".d") || (row.dataset.null !== undefined && !row.id.includes("."));
  const descriptions = [row, isPartOfParent ? parentRow : undefined].flatMap(
    (source) => source?.querySelector(".d") ?? [],
  );
  const place = document.createElement("small");
  const parentName = parentRow?.querySelector(".k b")?.textContent;
  place.append(row.querySelector(".p")!.textContent!, parentName ? ` in ${parentName}` : "");
  const parts = [...row.querySelectorAll(".k, .v"), ...descriptions];
  callout.replaceChildren(...parts.map((part) => part.cloneNode(true)), place, createNullNote(row));
}

function placeAside(grid: DOMRect, bytes: DOMRect): void {
  callout.style.left = `${grid.width + GAP}px`;
  const { height } = callout.getBoundingClientRect();
  const area = findVisibleArea();
  const top = Math.max(area.top, Math.min(bytes.top - GAP / 2, area.bottom - height));
  callout.style.top = `${top - grid.top}px`;
  callout.style.setProperty("--tip", `${Math.min(bytes.top + bytes.height / 2 - top, height - GAP)}px`);
}

/** The callout goes above the bytes if it fits there, so that the next fields stay visible. */
function placeAboveOrBelow(grid: DOMRect, bytes: DOMRect): void {
  callout.style.left = "0";
  const { width, height } = callout.getBoundingClientRect();
  const area = findVisibleArea();
  const roomAbove = bytes.top - area.top;
  const isAbove = roomAbove >= height + GAP || roomAbove > area.bottom - bytes.bottom;
  const middle = bytes.left + bytes.width / 2 - grid.left;
  const left = Math.max(0, Math.min(middle - width / 2, grid.width - width));
  callout.classList.toggle("below", !isAbove);
  callout.style.left = `${left}px`;
  callout.style.top = `${(isAbove ? bytes.top - height - GAP : bytes.bottom + GAP) - grid.top}px`;
  callout.style.setProperty("--tip", `${middle - left}px`);
}
