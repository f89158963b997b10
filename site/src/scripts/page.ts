// A reference page: the selected field in the address, keys.
import { addCopying } from "./copy.ts";
import { parseDeepLink, rangeLink } from "./deep-link.ts";
import { type MessageFields, messagesOf, rangeOf } from "./fields.ts";
import { isNewVisit } from "./kept-work.ts";
import { onKey } from "./shortcuts.ts";
import { revealSelected, startSplits } from "./split.ts";

const versionLinks = [...document.querySelectorAll<HTMLAnchorElement>(".ruler a")];
const messages = messagesOf(document, selected);
const missingNote = Object.assign(document.createElement("p"), { className: "note", role: "status" });
let active = messages[0]!;

addCopying();
startSplits(messages);
followLink(isNewVisit());
addEventListener("hashchange", () => followLink(true));

function selected(by: MessageFields, row: HTMLElement | undefined): void {
  active = by;
  const range = by.selected;
  const link = row?.id.includes(".") ? row.id : range && rangeLink(by.id, range.start, range.end);
  if (link) history.replaceState(null, "", `#${link}`);
  linkVersionsTo(link ?? "");
}

/** A field keeps its path in other versions, but not its bytes. */
function linkVersionsTo(link: string): void {
  for (const version of versionLinks) version.hash = link.includes(".") ? link : "";
}

/** Selects the field that the address points to, or says that the page lacks it. */
function followLink(mayScroll: boolean): void {
  missingNote.remove();
  // Stored links can have the made-up sample in their anchor.
  const page = document.querySelector("main")!.dataset;
  if (/^#(?:\w+-tree-)?realistic\b/.test(location.hash) && !document.getElementById(location.hash.slice(1)))
    return location.replace(
      `../v${page.version}-realistic/${location.hash.replace(/^#realistic$|(?<=#)realistic-/, "")}`,
    );
  const link = parseDeepLink(decoded(location.hash.slice(1)));
  if (!link) return;
  for (const message of messages) {
    if (link.id !== undefined && message.id !== link.id) continue;
    const row =
      "path" in link ? rowOf(message.id, link.path) : message.rowAt({ start: link.first, end: link.last + 1 });
    if (!row) continue;
    if (!isAbsent(row)) message.select("path" in link ? rangeOf(row) : { start: link.first, end: link.last + 1 });
    active = message;
    linkVersionsTo(row.id);
    if (!mayScroll) return;
    reveal(message, row);
    // The browser scrolls to the row itself until the page has loaded.
    if (document.readyState !== "complete")
      addEventListener("load", () => requestAnimationFrame(() => reveal(message, row)));
    return;
  }
  if (link.id === undefined || !("path" in link)) return;
  missingNote.textContent = `This v${page.version} ${link.id} has no field ${link.path}.`;
  document.querySelector(".title .facts")!.before(missingNote);
  linkVersionsTo(`${link.id}.${link.path}`);
}

function reveal(message: MessageFields, row: HTMLElement): void {
  if (isAbsent(row)) row.scrollIntoView({ block: "center" });
  else revealSelected(message, row);
}

/** Whether a row is for a field that has no bytes in the sample. */
function isAbsent(row: HTMLElement): boolean {
  return row.dataset.a === undefined;
}

function rowOf(id: string, path: string): HTMLElement | undefined {
  const wanted = `${id}.${path}`.toLowerCase();
  return [...document.querySelectorAll<HTMLElement>(".n[id]")].find((row) => row.id.toLowerCase() === wanted);
}

function decoded(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return "";
  }
}

onKey((key) => {
  switch (key) {
    case "[":
    case "]":
      versionLinks[versionLinks.findIndex((link) => link.ariaCurrent === "page") + (key === "]" ? 1 : -1)]?.click();
      return true;
    case "n":
    case "p":
      active.step(key === "n" ? 1 : -1);
      return true;
    case "r":
      active = messages[(messages.indexOf(active) + 1) % messages.length]!;
      document.getElementById(active.id)!.scrollIntoView();
      return true;
    default:
      return false;
  }
});
