// The search above the page. Its index is fetched when somebody first opens it.
import type { Entry, Kind } from "../search/entry.ts";
import type { Find } from "../search/find.ts";

const SHOWN = 10;
/** Of one kind, so that other kinds are seen too. */
const SHOWN_ALIKE = 4;

let dialog: HTMLDialogElement | undefined;
let loaded: Promise<{ find: Find; isToDecode: (text: string) => boolean }> | undefined;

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

function load(root: string): NonNullable<typeof loaded> {
  loaded ??= Promise.all([
    import("../search/find.ts"),
    fetch(`${root}search.json`).then((answer) => answer.json()),
  ]).then(([{ createFind, isToDecode }, entries]) => ({ find: createFind(entries as Entry[]), isToDecode }));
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
    const { find, isToDecode } = await load(root);
    if (input.value !== text) return;
    const decodes = isToDecode(text);
    const found = decodes ? [] : find(text);
    results.replaceChildren(...groupsOf(varied(found), text));
    if (decodes || (found.length === 0 && text.trim() !== "")) results.append(decodeOption(decodes, text));
    said.textContent = text.trim() === "" || decodes ? "" : countText(found.length);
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

function varied(found: readonly Entry[]): Entry[] {
  const counts = new Map<Kind, number>();
  const shown = found.filter(({ kind }) => {
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
    return counts.get(kind)! <= SHOWN_ALIKE;
  });
  return shown.slice(0, SHOWN);
}

function countText(count: number): string {
  return `${count} ${count === 1 ? "result" : "results"}`;
}

/** Results by kind. The kind of the best one comes first. */
function groupsOf(found: readonly Entry[], text: string): HTMLElement[] {
  const groups = new Map<Kind, Entry[]>();
  for (const entry of found) groups.set(entry.kind, [...(groups.get(entry.kind) ?? []), entry]);
  let id = 0;
  return [...groups].map(([kind, entries]) => {
    const list = document.createElement("ul");
    list.role = "presentation";
    list.append(...entries.map((entry) => optionOf(entry, text, `result-${id++}`)));
    return group(kind, list);
  });
}

function group(name: string, list: HTMLElement): HTMLElement {
  const box = document.createElement("div");
  box.role = "group";
  box.ariaLabel = name;
  const title = document.createElement("div");
  title.textContent = name;
  title.ariaHidden = "true";
  box.append(title, list);
  return box;
}

function optionOf({ title, about, fact, url, kind }: Entry, text: string, id: string): HTMLElement {
  const option = document.createElement("li");
  option.role = "option";
  option.id = id;
  option.dataset.url = url;
  const name = document.createElement("b");
  if (!title.includes(" ") && kind !== "Guides") name.className = "mono";
  name.append(...marked(title, text));
  const [words, small] = [document.createElement("span"), document.createElement("small")];
  words.textContent = about;
  small.textContent = fact;
  option.append(name, words, small);
  return option;
}

/** A title with the words that were searched for marked. */
function marked(title: string, text: string): (string | HTMLElement)[] {
  const words = text.split(/[^\p{L}\p{N}]+/u).filter((word) => word.length > 1);
  if (words.length === 0) return [title];
  return title.split(new RegExp(`(${words.join("|")})`, "i")).map((part, i) => {
    if (i % 2 === 0) return part;
    const mark = document.createElement("mark");
    mark.textContent = part;
    return mark;
  });
}

function decodeOption(isSure: boolean, text: string): HTMLElement {
  const list = document.createElement("ul");
  list.role = "presentation";
  const entry: Entry = {
    kind: "Types",
    title: isSure ? "Decode this" : "Decode this text",
    about: text.length > 60 ? `${text.slice(0, 60)}…` : text,
    fact: "",
    url: "",
  };
  list.append(optionOf(entry, "", "result-decode"));
  return group(isSure ? "Workbench" : `No results`, list);
}

/** The workbench reads the text from the tab's own store, because bytes don't belong in an address. */
function decodeText(root: string, text: string): void {
  sessionStorage.setItem("pasted", text);
  location.assign(`${root}workbench/`);
}
