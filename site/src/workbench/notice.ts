import { NOT_LOADED } from "../scripts/not-loaded.ts";
import { byId } from "./page.ts";
import { withStatus } from "./status.ts";

/** How long a notice stays. */
export const NOTICE_MS = 8000;
/** How long an error stays. */
export const ERROR_MS = 32_000;

let hiding: ReturnType<typeof setTimeout> | undefined;

/** Shows a sentence for a while, or until it's clicked. */
export function showNotice(text: string, ms: number): void {
  const notice = byId("notice");
  const hide = (): void => notice.replaceChildren();
  notice.textContent = text;
  notice.onclick = hide;
  clearTimeout(hiding);
  hiding = setTimeout(hide, ms);
}

/** Shows a status while a module loads and does its work. If it doesn't load, a notice says so. */
export function whenLoaded<Module>(text: string, loading: Promise<Module>, work: (module: Module) => unknown): void {
  const done = loading.then(work, () => showNotice(NOT_LOADED, ERROR_MS));
  void withStatus(text, done);
}
