// Joins the halves of a split view: a byte leads to its field, and a field to its bytes. Nothing moves under the pointer.
import { closeCallout, closePreview, openCallout } from "./callout.ts";
import { type MessageFields, rangeOf, unfold } from "./fields.ts";
import { findVisibleArea, isOnScreen, isSideBySide, scrollToBytes, scrollToRow } from "./follow.ts";

const STEPS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1, Enter: 0 };

/** Starts the split view of each message. */
export function startSplits(messages: readonly MessageFields[]): void {
  for (const message of messages) {
    const split = findSplit(message);
    listenToGrid(split, message);
    listenToTree(split);
  }
  ignoreRestingPointer();
}

/** If a key scrolls the page, other fields pass under the pointer. They mustn't take the key's field away. */
function ignoreRestingPointer(): void {
  const locate = ({ clientX, clientY }: PointerEvent): string => `${clientX} ${clientY}`;
  let position = "";
  let restingPosition = "";
  addEventListener("pointermove", (event) => {
    position = locate(event);
  });
  for (const type of ["keydown", "wheel"])
    addEventListener(type, () => {
      restingPosition = type === "keydown" ? position : "";
    });
  addEventListener("pointerover", (event) => locate(event) === restingPosition && event.stopPropagation(), true);
}

/** Scrolls to a message's selected field, so that its bytes and their explanation are on the screen. */
export function revealSelected(message: MessageFields, row: HTMLElement): void {
  const split = findSplit(message);
  const bytes = split.querySelector<HTMLElement>(".layout :is(.lit, .in)");
  if (isSideBySide(split)) {
    row.scrollIntoView({ block: "center" });
    if (bytes) scrollToRow(split, row, row, true);
    scrollToBytes(split, message.selected!);
    return;
  }
  // The gauge is sticky, so its own position depends on the scrolling.
  const gaugeBottom = split.querySelector(".outline")!.getBoundingClientRect().top;
  const room = innerHeight - findVisibleArea().top;
  if (bytes && gaugeBottom - bytes.getBoundingClientRect().top <= room) scrollBy(0, gaugeBottom - innerHeight);
  else row.scrollIntoView({ block: "center" });
}

function findSplit({ id }: MessageFields): HTMLElement {
  return document.querySelector<HTMLElement>(`.split[data-m="${id}"]`)!;
}

function findField({ target }: Event): HTMLElement | null {
  return (target as HTMLElement).closest<HTMLElement>("[data-a]");
}

/** With a keyboard, the grid is one stop, and arrows move in it. */
function listenToGrid(split: HTMLElement, message: MessageFields): void {
  const layout = split.querySelector<HTMLElement>(".layout")!;
  layout.tabIndex = 0;
  layout.role = "group";
  layout.ariaLabel = "Bytes. The left and right arrows go from field to field.";

  /** The field's row explains it if that is on the screen next to the grid. Otherwise a callout does. */
  const explain = (event: MouseEvent, isKept: boolean): void => {
    const bytes = findField(event);
    const row = bytes && message.rowAt(rangeOf(bytes));
    if (!row) return;
    if (isKept) unfold(row);
    const isAside = isSideBySide(split);
    const isByKeyboard = event.detail === 0;
    if (isAside && isKept && !isOnScreen(row)) scrollToRow(split, row, bytes, isByKeyboard);
    if (isAside && isOnScreen(row)) closeCallout();
    else openCallout(row, bytes, { isAside, isKept });
  };
  layout.addEventListener("click", (event) => explain(event, true));
  layout.addEventListener("pointerover", (event) => {
    if (event.pointerType === "mouse" && isSideBySide(split)) explain(event, false);
  });
  layout.addEventListener("pointerleave", closePreview);
  layout.addEventListener("keydown", (event) => {
    const step = STEPS[event.key];
    if (step === undefined || event.target !== layout || event.altKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    moveSelection(split, message, step);
  });
  layout.addEventListener("keyup", ({ key, target }) => {
    if (key === "Tab" && target === layout) moveSelection(split, message, 0);
  });
}

function moveSelection(split: HTMLElement, { selected }: MessageFields, step: number): void {
  // A field has an element in each half of a row that it touches.
  const fields = [...split.querySelectorAll<HTMLElement>(".layout [data-a]")].filter(
    (bytes, i, all) => bytes.dataset.a !== all[i - 1]?.dataset.a,
  );
  const current = fields.findLastIndex((bytes) => rangeOf(bytes).start <= (selected?.start ?? 0));
  const next = fields[current + step];
  if (!next) return;
  if (!isOnScreen(next) || !isSideBySide(split)) next.scrollIntoView({ block: "nearest" });
  next.click();
  scrollToBytes(split, rangeOf(next));
}

function listenToTree(split: HTMLElement): void {
  const tree = split.querySelector<HTMLElement>(".tree")!;
  const follow = (event: Event): void => {
    const row = findField(event);
    if (!row || !isSideBySide(split)) return;
    closeCallout();
    // The browser would only scroll to a focused row after this event.
    if (event.type === "focusin" && row.matches(":focus-visible")) row.scrollIntoView({ block: "nearest" });
    scrollToBytes(split, rangeOf(row));
  };
  tree.addEventListener("pointerover", follow);
  tree.addEventListener("focusin", follow);
}
