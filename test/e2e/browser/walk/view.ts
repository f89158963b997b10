/// <reference lib="dom" />
import { setTimeout as sleep } from "node:timers/promises";
import type { Tab } from "./tab.ts";

export type View = NonNullable<ReturnType<typeof readPage>>["view"];
export type Seen = NonNullable<ReturnType<typeof readPage>>;

/** Five walks run at once, and each may read a capture. */
const SETTLE_LIMIT_MS = 120_000;

/** Runs in the page. Returns what a reader sees, apart from notices and scroll positions, or null while the page works. */
function readPage() {
  const status = document.getElementById("status")?.textContent ?? "Working…";
  const isBusy = status !== "Working…" || document.querySelector("[aria-busy=true]") !== null;
  const lacksEntry = document.getElementById("begin") !== null && history.state === null;
  if (isBusy || lacksEntry || "isLeaving" in window || document.readyState !== "complete") return null;
  // The tap's state and the results of the last action belong to no entry.
  const passing = "#tap-offer, .tap-verdict, .changes p, .tools output";
  const all = (selector: string) =>
    [...document.querySelectorAll<HTMLInputElement>(`.bench :is(${selector})`)].filter(
      (element) => element.checkVisibility() && !element.closest(passing),
    );
  const texts = (selector: string) => all(selector).map((element) => element.textContent.trim());
  const text = (selector: string) => texts(selector).join(" | ");
  const states = (selector: string, name: string) => all(selector).map((element) => element.getAttribute(name));
  const menus = all("select").filter((menu) => !menu.parentElement!.textContent.startsWith("Fill with"));
  return {
    entry: String(history.state?.id ?? location.pathname),
    entryCount: history.length,
    address: location.href,
    stored: JSON.stringify([history.state, { ...sessionStorage }, { ...localStorage }]),
    hasFocus: document.activeElement !== document.body && document.activeElement!.checkVisibility(),
    view: {
      part: all("#begin, #bench, #listing")[0]?.id ?? "other page",
      title: text("h1").replace(/^[!?]/, ""),
      note: text("#file-note"),
      input: text("#input-is, #input-text"),
      bytes: text(".layout .half .f").replace(/\s/g, ""),
      tab: all("[role=tab][aria-selected=true]")[0]?.id ?? "",
      headings: text("h2, legend, .filters output, .warnings"),
      controls: [...new Set(texts("button:not([role=tab], .filters button), .schema-note"))].sort(),
      typed: all("textarea, input[type=search], input[type=text]").map(({ value }) => value),
      menus: menus.map(({ value }) => value),
      version: menus.find((menu) => menu.parentElement!.textContent.startsWith("Convert"))?.value ?? "",
      checked: text("label:has(:checked)"),
      selected: text("[aria-selected=true]:not([role=tab]), [aria-pressed=true]"),
      folds: `${states("details", "open")} ${states("[role=treeitem][aria-expanded]", "aria-expanded")}`,
      order: `${text("[aria-sort]")} ${states("[aria-sort]", "aria-sort")}`,
      values: text(".values"),
    },
  };
}

/** Lists the parts in which two views differ. */
export function differences(a: View, b: View): (keyof View)[] {
  return (Object.keys(a) as (keyof View)[]).filter((key) => String(a[key]) !== String(b[key]));
}

/** Waits until the page has no work, and two looks at it agree. */
export async function settle(tab: Tab, isReady: (seen: Seen) => boolean = () => true): Promise<Seen> {
  let last = "";
  for (const end = Date.now() + SETTLE_LIMIT_MS; Date.now() < end; await sleep(110)) {
    const text = await tab.evaluate(`JSON.stringify((${readPage})())`).catch(() => "null");
    const seen: Seen | null = JSON.parse(text ?? "null");
    if (seen && text === last && isReady(seen)) return seen;
    last = text;
  }
  throw new Error(`the page doesn't settle: ${last.slice(0, 300)}`);
}
