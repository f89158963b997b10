// Says what the workbench is doing, if that takes a while.
//
// A CSS animation reveals the status after a delay, and this module keeps rewinding it while there is no work.
// The browser runs the animation outside the page's thread. So the status also appears if a script blocks that thread.

/** Has to be well below the delay of `.status` in workbench-status.css. */
const UPDATE_MS = 200;
/** The animation takes some power, so it pauses this long after the last input or work. */
const WATCH_MS = 30_000;
const UNNAMED_WORK = "Working";

/** The work in progress, the newest last. */
const running = new Map<Status, { text: string; share: number | undefined }>();
/** Only the workbench has a status. Other pages that use its parts show none. */
let onChange: (() => void) | undefined;

/** The status of one piece of work. If several are shown, the newest wins. */
export class Status {
  /** @param share how much is done, between 0 and 1 */
  show(text: string, share?: number): void {
    running.set(this, { text, share });
    onChange?.();
  }

  hide(): void {
    if (running.delete(this)) onChange?.();
  }
}

/** Shows a status until a promise settles. */
export function withStatus<Result>(text: string, work: Promise<Result>): Promise<Result> {
  const status = new Status();
  status.show(text);
  return work.finally(() => status.hide());
}

/**
 * Starts to show statuses.
 * @param box has the animation, and is only for the eyes
 * @param announcer is the live region for screen readers
 */
export function watchStatus(box: HTMLElement, announcer: HTMLElement): void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  let lastActivity = 0;
  const update = (): void => {
    const work = [...running.values()].at(-1);
    // A hidden page has slow timers, which would look like a blocked thread.
    const isWatching = work !== undefined || (!document.hidden && performance.now() - lastActivity < WATCH_MS);
    const [reveal] = box.getAnimations();
    box.classList.toggle("paused", !isWatching);
    if (reveal && !work) reveal.currentTime = 0;
    const percent = work?.share === undefined ? "…" : `: ${Math.floor(work.share * 100)} %`;
    setText(box, (work?.text ?? UNNAMED_WORK) + percent);
    setText(announcer, work && reveal?.playState === "finished" ? work.text : "");
    timer = isWatching ? setTimeout(update, UPDATE_MS) : undefined;
  };
  const wake = (): void => {
    lastActivity = performance.now();
    // The timer lets one piece of work follow another without a gap.
    timer ??= setTimeout(update);
  };
  onChange = () => {
    clearTimeout(timer);
    timer = undefined;
    wake();
  };
  for (const type of ["pointermove", "pointerdown", "keydown"]) addEventListener(type, wake, true);
  document.addEventListener("visibilitychange", onChange);
  wake();
}

/** Setting the same text again would announce it again. */
function setText(element: HTMLElement, text: string): void {
  if (element.textContent !== text) element.textContent = text;
}
