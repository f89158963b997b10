// The search above the page. Its index is fetched when somebody first opens it.
import type { Update, UpdateOptions } from "../search/dialog.ts";
import type { Entry } from "../search/entry.ts";

const LONG_PASTE = 200;

let dialog: HTMLDialogElement | undefined;
let loaded: Promise<Update> | undefined;

/**
 * Opens the search, with a text if there is one.
 * @param pasted the whole text, if the field only shows its start
 */
export function showSearch(root: string, text = "", pasted?: string): void {
  dialog ??= createDialog(root);
  if (!dialog.open) dialog.showModal();
  const input = dialog.querySelector("input")!;
  if (text) input.value = text;
  else input.select();
  void showResults(root, { pasted });
}

/** Searches for long pastes as they are, because a field would join their lines. */
export function searchLongPastes(root: string, input: HTMLInputElement): void {
  input.addEventListener("paste", (event) => {
    const text = event.clipboardData?.getData("text") ?? "";
    if (!text.trim().includes("\n") && text.length < LONG_PASTE) return;
    event.preventDefault();
    showSearch(root, text.trim().slice(0, LONG_PASTE).replace(/\s+/g, " "), text);
  });
}

async function showResults(root: string, options: UpdateOptions = {}): Promise<void> {
  const load = (file: string): Promise<Entry[]> => fetch(root + file).then((response) => response.json());
  // The large index is requested last, so that it doesn't slow down the names.
  loaded ??= Promise.all([import("../search/dialog.ts"), load("search-names.json")]).then(
    ([{ connectDialog }, names]) => connectDialog(dialog!, root, names, () => load("search.json")),
  );
  await loaded.then(
    (update) => update(options),
    () => {
      loaded = undefined;
      dialog!.querySelector("output")!.textContent = "The search didn't load. Try again, or reload the page.";
    },
  );
}

function createDialog(root: string): HTMLDialogElement {
  const own = document.createElement("dialog");
  own.className = "search";
  own.setAttribute("aria-label", "Search");
  own.innerHTML = `<form role="search"><label class="sr" for="query">Search, or paste an error or bytes</label>
<svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true"><circle cx="6" cy="6" r="4.3"/><path d="m9.3 9.3 3.4 3.4"/></svg>
<input id="query" type="text" autocomplete="off" spellcheck="false" role="combobox" aria-expanded="true" aria-controls="search-results" placeholder="Search, or paste an error or bytes">
<button class="button" type="button">Close</button></form>
<div class="results" id="search-results" role="listbox" aria-label="Results"></div>
<p class="keys"><span><kbd>↑</kbd> <kbd>↓</kbd> Move</span><span><kbd>Enter</kbd> Open</span><span><kbd>Esc</kbd> Close</span><output></output></p>`;
  const input = own.querySelector("input")!;
  own.querySelector("button")!.addEventListener("click", () => own.close());
  own.addEventListener("click", (event) => event.target === own && own.close());
  input.addEventListener("input", () => showResults(root));
  searchLongPastes(root, input);
  own.querySelector("form")!.addEventListener("submit", (event) => {
    event.preventDefault();
    void showResults(root, { opensFirst: true });
  });
  document.body.append(own);
  return own;
}
