/// <reference lib="dom" />
// A walk through the workbench. It knows no expected texts, only rules that compare one view with another.
import { readFileSync } from "node:fs";
import { basename } from "node:path";
import { expect } from "vitest";
import { randomOf } from "../../../random.ts";
import { ACTIONS, type Action, drop, FILES, KEY_LOG, type Links } from "./actions.ts";
import { run, type Tab } from "./tab.ts";
import { differences, type Seen, settle, type View } from "./view.ts";

/** Returns the next step as `action:number`, or undefined at the end. */
type NextStep = (view: View, moves: string[]) => string | undefined;

/** How far each of the browser's buttons goes in the history. */
const MOVES: Record<string, number> = { reload: 0, back: -1, forward: 1 };
const MOVE_WEIGHT = 4;
/** Key logs and schemas change each entry that needs them. */
const FOR_THE_TAB = ["keyLog", "withKeyLog", "schemas"];
const SECRET = /\w+(?=\s*$)/.exec(readFileSync(KEY_LOG, "utf8"))![0];

/** Takes these steps. Each of them must be possible. */
export function fixedSteps(text: string): NextStep {
  const steps = text.split(" ");
  return () => steps.shift();
}

/** Takes a number of steps by chance. */
export function randomSteps(seed: number, count: number): NextStep {
  const random = randomOf(Math.imul(seed, 0x9e3779b1) << 1);
  return (view, moves) => {
    if (count-- === 0) return undefined;
    const possible = Object.entries(ACTIONS).filter(([, { applies }]) => applies(view));
    const weights = [...possible.map(([name, { weight }]) => [name, weight] as const)];
    weights.push(...moves.map((name) => [name, MOVE_WEIGHT] as const));
    let rest = random() * weights.reduce((sum, [, weight]) => sum + weight, 0);
    const [chosen] = weights.find(([, weight]) => {
      rest -= weight;
      return rest < 0;
    })!;
    return `${chosen}:${Math.floor(random() * 12)}`;
  };
}

/**
 * Walks until a rule fails. The error then has the steps that repeat it.
 * @returns the steps that the page had a control for, and its last view
 */
export async function walk(tab: Tab, links: Links, next: NextStep): Promise<{ steps: string[]; view: View }> {
  const steps: string[] = [];
  await tab.goto(links.served.replace(/#.*/, ""));
  const history = new TabHistory(tab, await settle(tab));
  const nextStep = () => next(history.now.view, history.moves);
  try {
    for (let step = nextStep(); step; step = nextStep()) {
      const [name, n = 0] = step.split(":") as [string, string?];
      steps.push(step);
      if (name in MOVES) await history.move(MOVES[name]!);
      else if ((await ACTIONS[name]!.run(tab, Number(n), links)) === false) steps.pop();
      else await history.follow(name, ACTIONS[name]!);
      expectSoundPage(tab, history.now);
    }
  } catch (error) {
    (error as Error).message += `\nTo repeat it, set KWIRE_WALK='${steps.join(" ")}'`;
    throw error;
  }
  return { steps, view: history.now.view };
}

/** What each entry of a tab's history showed last. */
class TabHistory {
  readonly #tab: Tab;
  readonly #entries: Seen[];
  /** The lists that a key log or a schema may have changed since they were shown. */
  #changed = new Set<Seen>();
  /** The entries that the tab had before the walk. */
  readonly #earlierCount: number;
  #index = 0;

  constructor(tab: Tab, first: Seen) {
    this.#tab = tab;
    this.#entries = [first];
    this.#earlierCount = first.entryCount - 1;
  }

  get now(): Seen {
    return this.#entries[this.#index]!;
  }

  get moves(): string[] {
    return Object.keys(MOVES).filter((name) => this.#entries[this.#index + MOVES[name]!]);
  }

  /** Reloads, or goes back or forward. */
  async move(distance: number): Promise<void> {
    const { entry } = this.#entries[this.#index + distance]!;
    await run(
      this.#tab,
      (distance) => {
        if (distance === 0) Object.assign(window, { isLeaving: true });
        setTimeout(() => (distance === 0 ? location.reload() : history.go(distance)));
      },
      distance,
    );
    await this.#expectEarlierView(this.#index + distance, await settle(this.#tab, (seen) => seen.entry === entry));
  }

  /** Checks the result of an action. */
  async follow(name: string, { effect }: Action): Promise<void> {
    const before = this.now;
    const goesBack = name === "cancel" || name === "toList";
    const seen = await settle(this.#tab, ({ entry }) => !goesBack || entry !== before.entry);
    if (FOR_THE_TAB.includes(name))
      this.#changed = new Set(this.#entries.filter(({ view }) => view.part === "listing"));
    if (goesBack) {
      if (name === "toList") expect(this.#entries.find(({ entry }) => entry === seen.entry)?.view.part).toBe("listing");
      return this.#expectEarlierView(
        this.#entries.findLastIndex(({ entry }) => entry === seen.entry),
        seen,
      );
    }
    const isNewEntry = seen.entry !== before.entry;
    if (isNewEntry) this.#entries.length = ++this.#index;
    this.#entries[this.#index] = seen;
    expect(seen.entryCount - this.#earlierCount, "entries in the history").toBe(this.#entries.length);
    const changes = differences(before.view, seen.view);
    const hadUndo = before.view.controls.some((control) => control === "Undo" || control === "Redo");
    const isReplaced = (effect === "replaces" || (name === "expect" && hadUndo)) && changes.length > 0;
    if (isReplaced) expect(isNewEntry, `a new entry, after changes of ${changes}`).toBe(true);
    if (effect !== "edits" && name !== "choose") return;
    if (/\d+ messages/.test(before.view.headings)) expect(seen.view.headings).toMatch(/\d+ messages/);
    if (effect !== "edits") return;
    expect(isNewEntry, "a new entry for an edit").toBe(false);
    if (changes.includes("bytes")) expect(seen.view.controls).toContain("Undo");
    if (name === "convert") expect(seen.hasFocus, "the focus on the menu").toBe(true);
  }

  /** The page may first ask for a file or a key log. */
  async #expectEarlierView(index: number, seen: Seen): Promise<void> {
    const earlier = this.#entries[index]!;
    const note = seen.view.note === earlier.view.note ? "" : seen.view.note;
    const file = FILES.find((path) => note.startsWith(`Open ${basename(path)}`));
    if (file && basename(file) === earlier.view.title) await drop(this.#tab, file);
    if (note.includes("key log")) {
      await settle(this.#tab);
      await this.#tab.chooseFiles([KEY_LOG]);
    }
    const now = note ? await settle(this.#tab) : seen;
    expect(now.entry).toBe(earlier.entry);
    if (this.#changed.has(earlier)) expect(now.view.title).toBe(earlier.view.title);
    else expect(now.view).toEqual(earlier.view);
    this.#index = index;
    this.#entries[index] = now;
  }
}

function expectSoundPage(tab: Tab, { view, address, stored }: Seen): void {
  expect(tab.errors).toEqual([]);
  if (view.version && /v\d/.test(view.title)) expect(view.title).toMatch(new RegExp(`v${view.version}\\b`));
  expect(address + stored, "a key in the address or the storage").not.toContain(SECRET);
  if (view.part === "bench" && view.controls.includes("Undo")) expect(address, "an outdated link").not.toContain("#m=");
}
