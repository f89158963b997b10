import type { Opinion } from "../workbench/recognition.ts";
import { Recognizer } from "../workbench/recognizer.ts";
import type { Entry } from "./entry.ts";
import { openPage } from "./hand-over.ts";
import { describeNoRoom, openTabWithText, passText } from "./pass-text.ts";
import { createNameSearch, createSearch } from "./results.ts";

/** The recognizer waits for a pause in typing, since each new text restarts a busy worker. */
const PAUSE_MS = 120;
/** Hex and numbers have no such letter, so they can't be an error message. */
const HAS_WORDS = /[g-wyz]/i;
/** Four words or more may be an error message, whose answer comes after the other results. */
const MIN_ERROR_WORDS = 4;
const MIDDLE_BUTTON = 1;

/** Shows the results for the text in the field. */
export type Update = (options: UpdateOptions) => void;

/** How a text got into the field, and what to do with its results. */
export interface UpdateOptions {
  /** The whole of a long paste, whose start is in the field. */
  pasted?: string | undefined;
  /** Whether you pressed Enter before there was a result. The first one then opens when it arrives. */
  opensFirst?: boolean;
}

/**
 * Makes the search dialog show results, and open them.
 * @param names what it finds until all entries are loaded and indexed
 * @param loadEntries is called again by the next search if it fails
 */
export function connectDialog(
  dialog: HTMLDialogElement,
  root: string,
  names: readonly Entry[],
  loadEntries: () => Promise<readonly Entry[]>,
): Update {
  const input = dialog.querySelector("input")!;
  const results = dialog.querySelector<HTMLElement>(".results")!;
  const status = dialog.querySelector("output")!;
  let search = createNameSearch(names, "Loading more results…");
  let hasAllEntries = false;
  let hasFailed = false;
  let isWaitingToOpen = false;
  const recognizer = new Recognizer();
  let long: { start: string; text: string } | undefined;
  /** The address of the result that you moved to. It stays selected when more results arrive. */
  let chosenUrl: string | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const query = (): string => (long?.start === input.value ? long.text : input.value);
  const options = (): HTMLAnchorElement[] => [...results.querySelectorAll("a")];
  const select = (option: HTMLElement | undefined): void => {
    for (const other of options()) other.setAttribute("aria-selected", String(other === option));
    input.setAttribute("aria-activedescendant", option?.id ?? "");
    option?.scrollIntoView({ block: "nearest" });
  };
  const go = (option: HTMLAnchorElement | undefined, isForTab = false): void => {
    if (!option) return;
    const { takesText } = option.dataset;
    if (takesText && !passText(query())) {
      status.textContent = describeNoRoom(option.href);
      return;
    }
    if (isForTab) return takesText ? openTabWithText(option.href) : void open(option.href);
    dialog.close();
    openPage(option.href);
  };
  const show = (text: string, opinions?: readonly Opinion[]): void => {
    const { groups, count } = search(text, opinions);
    results.replaceChildren(...groups);
    for (const option of options()) option.href = root + (option.dataset.answerUrl ?? option.dataset.url!);
    status.textContent = count;
    select(options().find(({ dataset }) => dataset.url === chosenUrl) ?? options()[0]);
  };

  input.addEventListener("keydown", (event) => {
    const all = options();
    const at = all.findIndex((option) => option.ariaSelected === "true");
    if (event.key === "ArrowDown") select(all[(at + 1) % all.length]);
    else if (event.key === "ArrowUp") select(all.at(at - 1));
    else if (event.key === "Enter" && all[at]) go(all[at], event.ctrlKey || event.metaKey);
    else return;
    chosenUrl = all.find((option) => option.ariaSelected === "true")?.dataset.url;
    event.preventDefault();
  });
  const onClick = (event: MouseEvent): void => {
    const option = (event.target as HTMLElement).closest("a");
    if (!option || event.button > MIDDLE_BUTTON) return;
    const isForTab = event.ctrlKey || event.metaKey || event.shiftKey || event.button === MIDDLE_BUTTON;
    if (isForTab) input.focus();
    if (isForTab && !option.dataset.takesText) return;
    event.preventDefault();
    go(option, isForTab);
  };
  results.addEventListener("click", onClick);
  results.addEventListener("auxclick", onClick);

  const refresh = (isPasted: boolean): void => {
    const text = query();
    const answered = (opinions: readonly Opinion[]): void => {
      if (query() !== text || !dialog.open) return;
      results.ariaBusy = null;
      const isKnown = opinions.some(({ situation, lead }) => situation ?? (lead && lead.kind !== "nothing"));
      const hasMessage = opinions[0]?.message !== undefined;
      if (hasMessage || isKnown) show(text, opinions);
      const [first] = options();
      if (isWaitingToOpen || (isPasted && (hasMessage || !isKnown) && first?.dataset.takesText)) go(first);
    };
    const ask = (): void =>
      recognizer.ask(text, {}, (answer) => answered("recognized" in answer ? answer.recognized.opinions : []));
    clearTimeout(timer);
    show(text);
    const mayBeError = HAS_WORDS.test(text) && text.trim().split(/\s+/, MIN_ERROR_WORDS).length === MIN_ERROR_WORDS;
    results.ariaBusy = mayBeError && !hasFailed ? "true" : null;
    if (isWaitingToOpen && dialog.open && !results.ariaBusy) go(options()[0]);
    // The recognizer is large, and its opinions need the entries.
    if (!hasAllEntries) return;
    if (HAS_WORDS.test(text)) timer = setTimeout(ask, isPasted ? 0 : PAUSE_MS);
    else answered([]);
  };

  const loadIndex = async (): Promise<void> => {
    hasFailed = false;
    try {
      search = await createSearch(await loadEntries());
      hasAllEntries = true;
    } catch {
      search = createNameSearch(names, "Only names could be loaded. Search again to load the rest.");
      hasFailed = true;
    }
    refresh(long?.start === input.value);
  };
  void loadIndex();

  return ({ pasted, opensFirst = false }) => {
    if (hasFailed) void loadIndex();
    if (pasted !== undefined) long = { start: input.value, text: pasted };
    chosenUrl = undefined;
    isWaitingToOpen = opensFirst;
    refresh(pasted !== undefined);
  };
}
