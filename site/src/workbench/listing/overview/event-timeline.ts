import { duration } from "../../../../../src/core/text/index.ts";
import { eventText, type ShownEvent } from "../../../../../src/troubleshoot/diagnosis/index.ts";
import { button, make, withCode } from "../../dom.ts";

/** The looks of marks, with their labels in the legend. */
const LOOKS = {
  step: "Join, partitions or seek",
  leave: "Left or was removed",
  trouble: "Error or delay",
  quiet: "Pause or closed connection",
};

const LOOK_OF: Record<ShownEvent["kind"], keyof typeof LOOKS> = {
  join: "step",
  partitions: "step",
  seek: "step",
  leave: "leave",
  error: "trouble",
  delay: "trouble",
  close: "quiet",
  silence: "quiet",
};

/** Explains the marks that these events have. */
export function eventLegend(events: readonly ShownEvent[]): HTMLElement {
  const used = Object.entries(LOOKS).filter(([look]) => events.some(({ kind }) => LOOK_OF[kind] === look));
  const items = used.map(([look, label]) => make("li", { attributes: { "data-look": look } }, make("span", {}, label)));
  return make("ul", { className: "marks", ariaLabel: "Legend" }, ...items);
}

/**
 * Draws a row for each event, with a mark for each time. Tab goes from row to row, and the arrow keys along one.
 * @param seconds how long the traffic lasts
 */
export function eventTimeline(
  events: readonly ShownEvent[],
  seconds: number,
  showExchange: (number: number) => void,
): HTMLElement {
  const rows = events.map((event) =>
    make("li", {}, make("span", {}, ...withCode(eventText(event))), trackOf(event, seconds, showExchange)),
  );
  const ticks = [0, seconds / 2, seconds].map((time) => make("span", {}, duration(time)));
  const axis = make("li", { className: "axis", ariaHidden: "true" }, make("span"), make("div", {}, ...ticks));
  return make("ol", { className: "events" }, ...rows, axis);
}

function trackOf({ kind, text, marks }: ShownEvent, end: number, showExchange: (number: number) => void): HTMLElement {
  const buttons = marks.map(([time, , exchange], i) => {
    const title = `Exchange ${exchange} at ${duration(time)}`;
    const mark = button("", () => showExchange(exchange), { title, ariaLabel: title, tabIndex: i === 0 ? 0 : -1 });
    mark.style.left = `${(100 * time) / end || 0}%`;
    return mark;
  });
  const track = make("div", { role: "toolbar", ariaLabel: text.replaceAll("`", "") }, ...buttons);
  track.dataset.look = LOOK_OF[kind];
  track.addEventListener("keydown", (event) => {
    const at = buttons.indexOf(event.target as HTMLButtonElement);
    const to = { ArrowLeft: at - 1, ArrowRight: at + 1, Home: 0, End: buttons.length - 1 }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    buttons[to]?.focus();
  });
  track.addEventListener("focusin", ({ target }) => {
    for (const mark of buttons) mark.tabIndex = mark === target ? 0 : -1;
  });
  return track;
}
