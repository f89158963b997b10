// Filters the rows of a table by words, by a copied name and by kind.
import { createNameResolver, type KnownName } from "../../../src/core/names/index.ts";
import { keepWork } from "./kept-work.ts";

const form = document.querySelector<HTMLFormElement>("#filter")!;
const rows = [...document.querySelectorAll<HTMLElement>("tr[data-kind]")];
const words = form.elements.namedItem("q") as HTMLInputElement;
const kinds = form.elements.namedItem("kind") as RadioNodeList | null;
const printedNote = Object.assign(document.createElement("p"), { className: "note" });
const resolve = createNameResolver(
  rows.flatMap((row) => (row.dataset.names ? { ...(JSON.parse(row.dataset.names) as KnownName), row } : [])),
);

/** A number means a code or key alone; words can be anywhere in the row. */
function matches(row: HTMLElement, word: string): boolean {
  if (/^-?\d+$/.test(word)) return row.dataset.code === word;
  return toPlain(`${row.textContent} ${row.dataset.words ?? ""}`).includes(toPlain(word));
}

function toPlain(text: string): string {
  return text.toLowerCase().replace(/[_-]/g, "");
}

function update(): void {
  const wanted = words.value.split(/\s+/).filter(Boolean);
  const namedRows = resolve(words.value).map(({ known }) => known.row);
  const kind = kinds?.value ?? "all";
  for (const row of rows) {
    const isKind = kind === "all" || row.dataset.kind!.split(" ").includes(kind);
    row.hidden = !isKind || !(namedRows.includes(row) || wanted.every((word) => matches(row, word)));
  }
  for (const group of new Set(rows.map((row) => row.parentElement!)))
    group.hidden = !group.querySelector("tr[data-kind]:not([hidden])");
  const count = rows.filter((row) => !row.hidden).length;
  document.getElementById("count")!.textContent = `${count} ${form.dataset.noun}${count === 1 ? "" : "s"}`;
  document.getElementById("none")!.hidden = count > 0;
}

/** Clears the filter if it hides the row that a link leads to. */
function revealTarget(): void {
  const row = rows.find(({ id }) => `#${id}` === location.hash);
  if (!row?.hidden) return;
  form.reset();
  update();
  row.scrollIntoView();
}

/** The form isn't printed, so the paper has to say that rows are missing. */
function addPrintedNote(): void {
  const count = rows.filter((row) => !row.hidden).length;
  if (count === rows.length) return;
  const kind = form.querySelector(':checked:not([value="all"])')?.parentElement?.textContent;
  const filters = [words.value.trim(), kind].filter(Boolean).map((text) => `"${text}"`);
  printedNote.textContent = `Filtered by ${filters.join(" and ")}: ${count} of ${rows.length} ${form.dataset.noun}s.`;
  form.after(printedNote);
}

const kept = keepWork("filter", () => ({ words: words.value, kind: kinds?.value }));
if (kept) words.value = kept.words;
if (kinds && kept?.kind) kinds.value = kept.kind;
// Unlike "hashchange", this also follows a link to the current address.
addEventListener("popstate", revealTarget);
// The Back button restores the form after this script has run.
addEventListener("pageshow", update);
addEventListener("beforeprint", addPrintedNote);
addEventListener("afterprint", () => printedNote.remove());
form.addEventListener("input", update);
form.addEventListener("submit", (event) => event.preventDefault());
update();
