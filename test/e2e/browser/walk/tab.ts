/// <reference lib="dom" />
import type { Page } from "playwright-core";
import type { Engine } from "../other-engines.ts";

/** A browser's tab. Its actions are for the element that `aim` has chosen. */
export interface Tab extends Engine {
  click(): Promise<unknown>;
  /** Replaces the text of an input, and presses Enter if asked to. */
  fill(text: string, key?: "Enter"): Promise<unknown>;
  /** Messages of the errors that the page has thrown. */
  errors: string[];
}

const AIMED = "[data-aimed]";

/** Runs a function in the page. Its arguments and its result must be JSON. */
export async function run<Args extends unknown[], Result>(
  tab: Engine,
  work: (...args: Args) => Result,
  ...args: Args
): Promise<Result> {
  return JSON.parse(await tab.evaluate(`JSON.stringify((${work})(...${JSON.stringify(args)}) ?? null)`));
}

/** Marks the nth visible match of `selector` whose text starts with `start`. Returns false if nothing matches. */
export function aim(tab: Engine, selector: string, start = "", n = 0): Promise<boolean> {
  return run(
    tab,
    (selector, start, n) => {
      document.querySelector("[data-aimed]")?.removeAttribute("data-aimed");
      const found = [...document.querySelectorAll(selector)].filter(
        (element) => element.checkVisibility() && (element.closest("label") ?? element).textContent.startsWith(start),
      );
      found[n % found.length]?.setAttribute("data-aimed", "");
      return found.length > 0;
    },
    selector,
    start,
    n,
  );
}

/** Chromium gets real input. */
export function chromiumTab(page: Page): Tab {
  const errors: string[] = [];
  page.setDefaultTimeout(20_000);
  page.on("pageerror", (error) => errors.push(error.message));
  return {
    errors,
    goto: (url) => page.goto(url),
    evaluate: (expression) => page.evaluate(expression),
    chooseFiles: (paths) => page.setInputFiles("#file", paths),
    click: () => page.click(AIMED),
    async fill(text, key) {
      await page.fill(AIMED, text);
      if (key) await page.keyboard.press(key);
    },
  };
}

/** The other engines get events from a script. */
export function scriptedTab(engine: Engine): Tab {
  return {
    ...engine,
    errors: [],
    click: () =>
      run(engine, () => {
        const element = document.querySelector<HTMLElement>("[data-aimed]")!;
        element.focus();
        element.dispatchEvent(new MouseEvent("mousedown", { bubbles: true }));
        element.click();
      }),
    fill: (text, key) =>
      run(
        engine,
        (text, key) => {
          const input = document.querySelector<HTMLInputElement>("[data-aimed]")!;
          input.focus();
          input.value = text;
          input.dispatchEvent(new Event("input", { bubbles: true }));
          if (key) input.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
        },
        text,
        key,
      ),
  };
}
