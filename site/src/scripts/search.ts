// The search above the page. Its index is fetched when somebody first opens it.
import type { Entry } from "../search/entry.ts";
import type { Search } from "../search/results.ts";

let dialog: HTMLDialogElement | undefined;
let loaded: Promise<Search> | undefined;

/** Opens the search, with a text if there is one. */
export function showSearch(root: string, text = ""): void {
  dialog ??= createDialog(root);
  if (!dialog.open) dialog.showModal();
  const input = dialog.querySelector("input")!;
  if (text) input.value = text;
  else input.select();
  input.dispatchEvent(new Event("input"));
}

/** Sends long pastes straight to the workbench, because a field would join their lines. */
export function decodeLongPastes(root: string, input: HTMLInputElement): void {
  input.addEventListener("paste", (event) => {
    const text = event.clipboardData?.getData("text") ?? "";
    if (!text.trim().includes("\n") && text.length < 200) return;
    event.preventDefault();
    decodeText(root, text);
  });
}

function load(root: string): Promise<Search> {
  loaded ??= Promise.all([
    import("../search/results.ts"),
    fetch(`${root}search.json`).then((answer) => answer.json()),
  ]).then(([{ createSearch }, entries]) => createSearch(entries as Entry[]));
  return loaded;
}

function createDialog(root: string): HTMLDialogElement {
  const own = document.createElement("dialog");
  own.className = "search";
  own.setAttribute("aria-label", "Search");
  own.innerHTML = `<form role="search"><label class="sr" for="query">Search, or paste bytes</label>
<svg width="14" height="14" viewBox="0 0 14 14" aria-hidden="true"><circle cx="6" cy="6" r="4.3"/><path d="m9.3 9.3 3.4 3.4"/></svg>
<input id="query" type="text" autocomplete="off" spellcheck="false" role="combobox" aria-expanded="true" aria-controls="results" placeholder="Fetch v17, error 35, TopicId, or bytes">
<button class="button" type="button">Close</button></form>
<div class="results" id="results" role="listbox" aria-label="Results"></div>
<p class="keys"><span><kbd>↑</kbd> <kbd>↓</kbd> Move</span><span><kbd>Enter</kbd> Open</span><span><kbd>Esc</kbd> Close</span><output></output></p>`;
  const input = own.querySelector("input")!;
  const results = own.querySelector<HTMLElement>(".results")!;
  const said = own.querySelector("output")!;
  own.querySelector("button")!.addEventListener("click", () => own.close());
  own.addEventListener("click", (event) => event.target === own && own.close());

  const options = (): HTMLElement[] => [...results.querySelectorAll<HTMLElement>("[role=option]")];
  const select = (option: HTMLElement | undefined): void => {
    for (const other of options()) other.setAttribute("aria-selected", String(other === option));
    input.setAttribute("aria-activedescendant", option?.id ?? "");
    option?.scrollIntoView({ block: "nearest" });
  };
  const go = (option: HTMLElement | undefined): void => {
    if (!option) return;
    if (option.dataset.url === "") return decodeText(root, input.value);
    own.close();
    location.assign(root + option.dataset.url!);
  };

  input.addEventListener("input", async () => {
    const text = input.value;
    const search = await load(root);
    if (input.value !== text) return;
    const { groups, count } = search(text);
    results.replaceChildren(...groups);
    said.textContent = count;
    select(options()[0]);
  });
  decodeLongPastes(root, input);
  input.addEventListener("keydown", (event) => {
    const all = options();
    const at = all.findIndex((option) => option.ariaSelected === "true");
    if (event.key === "ArrowDown") select(all[(at + 1) % all.length]);
    else if (event.key === "ArrowUp") select(all.at(at - 1));
    else if (event.key === "Enter") go(all[at]);
    else return;
    event.preventDefault();
  });
  results.addEventListener("click", (event) =>
    go((event.target as HTMLElement).closest<HTMLElement>("[role=option]") ?? undefined),
  );
  own.querySelector("form")!.addEventListener("submit", (event) => event.preventDefault());
  document.body.append(own);
  return own;
}

/** The workbench reads the text from the tab's own store, because bytes don't belong in an address. */
function decodeText(root: string, text: string): void {
  sessionStorage.setItem("pasted", text);
  location.assign(`${root}workbench/`);
}
