// The only module of the workbench that touches the tab's history, its address and its storage.
//
// An entry only has an ID, and its visit is in the storage: when Back is reported, the entry that it left can't be changed.
import { OPEN_PAGE, takeText } from "../search/hand-over.ts";
import { ERROR_MS, showNotice } from "./notice.ts";
import { fromStoredText, toStoredText } from "./stored-text.ts";
import type { Visit } from "./visit.ts";

/** The page, as a function of a visit. */
export interface VisitPage {
  show(visit: Visit): void;
  /** Returns the visit with what the reader has done since it was shown. */
  read(shown: Visit): Visit;
  /** Returns what the address's fragment asks for, or the text from another page. */
  findAsked(fragment: string, text: string | null): Visit | undefined;
}

/** What the browser keeps for an entry. */
interface Entry {
  /** It's the key in the storage too. */
  id: string;
  files?: typeof chosenFiles;
}

const PREFIX = "visit ";
/** Has the ID of the last message, which a plain link to the workbench opens. `theme.js` reads this key too. */
const LAST = "workbench";
const REWRITE_MS = 300;
const LOSSES = {
  secrets: "kwire doesn't store secrets, so a reload loses this message.",
  all: "This input is too large for the tab's storage, so a reload loses it. Keep a copy before you leave.",
  undo: "The Undo steps are too large for the tab's storage. A reload only keeps the message as it is now.",
};
const STORAGE_FULL = "The tab's storage is full. After a reload, Back and Forward no longer show your largest inputs.";
const UNSTORED: Visit = { kind: "start", note: "This message had secrets, so kwire didn't store it." };
const LOST: Visit = { kind: "start", note: "This input was too large for the tab's storage. Paste or open it again." };

/** The workbench's address, without a fragment. */
const PAGE_ADDRESS = location.href.replace(/[?#].*$/, "");

/** The reader's files, by the ID of their source. Each entry refers to them, so a reload can keep them without a copy. */
const chosenFiles = new Map<string, readonly File[]>();

/** Only newer browsers have it. */
const { navigation } = window as Partial<Pick<Window, "navigation">>;
const visits = new Map<string, Visit>();
/** The entries that this page has added, in the order of the history. */
let added: string[] = [];
let page: VisitPage;
let id = "";
let fragment = "";
/** The entry and the loss that the last notice was about. */
let warned = "";

/** Shows the current entry, and from now on each one that the reader goes to. */
export function followHistory(own: VisitPage): void {
  page = own;
  addEventListener("popstate", () => {
    keep();
    // A link to the same address replaces the entry.
    if (!readEntry() && location.hash === fragment) write("replaceState", fragment);
    else arrive(visits.get(id));
  });
  // A link to the page's own address would replace the current entry.
  const openHere = (event: Event, address: string | undefined): void => {
    if (address === undefined || new URL(address, PAGE_ADDRESS).href !== PAGE_ADDRESS) return;
    event.preventDefault();
    go(page.findAsked("", takeText()) ?? { kind: "start" });
  };
  addEventListener(OPEN_PAGE, (event) => openHere(event, (event as CustomEvent<string>).detail));
  addEventListener("click", (event) => {
    const isPlain = !(event.defaultPrevented || event.ctrlKey || event.metaKey || event.shiftKey);
    if (isPlain) openHere(event, (event.target as Element).closest("a")?.href);
  });
  addEventListener("beforeunload", (event) => keep() === "all" && event.preventDefault());
  addEventListener("pagehide", keep);
  // A phone may unload a hidden page without another event.
  document.addEventListener("visibilitychange", keep);
  arrive(findVisit(sessionStorage.getItem(LAST)));
}

/** Returns what is shown, with the reader's work. */
export function currentVisit(): Visit {
  return page.read(visits.get(id)!);
}

/** Shows something else. Back returns to what is shown now. */
export function go(visit: Visit, address = ""): void {
  push(address);
  show(visit);
}

/** Like {@link go}, for a caller that moves within the list. Call it before the move. */
export function addEntry(): void {
  push(fragment);
}

/** Shows something else in the current entry, or the same again. The entry's work must be in that visit. */
export function show(visit: Visit): void {
  // Whatever the reader makes from a message can have its secrets.
  const isDerived = visit.kind === "start" ? visit.text : visit.kind !== "list";
  visits.set(id, isDerived && visits.get(id)?.hasSecrets ? { hasSecrets: true, ...visit } : visit);
  page.show(visit);
  keepAndWarn();
}

/** Stores a change, such as an edit. It removes the address's fragment, which no longer leads to what is shown. */
export function keepChange(): void {
  if (fragment !== "") write("replaceState", "");
  keepAndWarn();
}

/** Does what the browser's Back button does. */
export function goBack(steps = 1): void {
  history.go(-steps);
}

/** Notes the files of a source, or that the browser can't read them any more. */
export function keepFiles(source: string, files: readonly File[]): void {
  chosenFiles.set(source, files);
  write("replaceState", fragment);
}

/** Returns the files of {@link keepFiles}. After a reload, the browser may have lost them. */
export function filesOf(source: string): readonly File[] {
  return chosenFiles.get(source) ?? [];
}

/** Stores a value for the whole tab, if there is room for it. Returns whether there was. */
export function remember(key: "tap" | "schemas", value: unknown): boolean {
  return store(key, toStoredText(value));
}

/** Returns the value of {@link remember}. */
export function recall<Value>(key: string): Value | undefined {
  const text = sessionStorage.getItem(key);
  return text === null ? undefined : fromStoredText(text);
}

/** @param previous is shown in a new entry whose address asks for nothing */
function arrive(previous: Visit | undefined): void {
  const entry = readEntry();
  for (const [source, files] of entry?.files ?? []) if (!chosenFiles.has(source)) chosenFiles.set(source, files);
  const known = findVisit(entry?.id);
  id = entry?.id ?? createId();
  fragment = location.hash;
  if (!entry) write("replaceState", fragment);
  // Chromium has dropped the files, which a reload needs. Writing them at once would disturb a second press of Back.
  else if (!history.state) setTimeout(() => id === entry.id && write("replaceState", fragment), REWRITE_MS);
  if (known) return show(known);
  const fallback: Visit = entry ? LOST : { ...(previous ?? { kind: "start" }), stepsFromList: undefined };
  show(page.findAsked(fragment, takeText()) ?? fallback);
}

function push(address: string): void {
  keep();
  // The browser drops the entries after this one.
  for (const later of added.filter((other) => other > id)) {
    visits.delete(later);
    sessionStorage.removeItem(later);
  }
  added = added.filter((other) => visits.has(other));
  const visit = visits.get(id)!;
  id = createId();
  added.push(id);
  visits.set(id, visit);
  write("pushState", address);
}

function write(method: "pushState" | "replaceState", address: string): void {
  fragment = address;
  history[method]({ id, files: chosenFiles } satisfies Entry, "", PAGE_ADDRESS + address);
  // If Chromium can't restore a file, it drops the whole state. This one stays, but a link to a fragment inherits it.
  if (navigation?.currentEntry) navigation.updateCurrentEntry({ state: [navigation.currentEntry.id, id] });
}

function readEntry(): Entry | undefined {
  const [owner, ownId] = (navigation?.currentEntry?.getState() ?? []) as [string?, string?];
  return history.state ?? (ownId && owner === navigation!.currentEntry!.id ? { id: ownId } : undefined);
}

function createId(): string {
  return PREFIX + Math.max(Date.now(), Number(id.slice(PREFIX.length)) + 1);
}

function findVisit(wanted: string | null | undefined): Visit | undefined {
  return wanted ? (visits.get(wanted) ?? recall(wanted)) : undefined;
}

function keepAndWarn(): void {
  const loss = keep();
  if (loss && warned !== id + loss) showNotice(LOSSES[loss], ERROR_MS);
  if (loss) warned = id + loss;
}

/** Stores the current visit, and returns what a reload would lose. */
function keep(): keyof typeof LOSSES | undefined {
  const visit = currentVisit();
  visits.set(id, visit);
  store(LAST, visit.kind === "input" || visit.kind === "message" ? id : "");
  if (visit.hasSecrets) {
    store(id, toStoredText(UNSTORED));
    return "secrets";
  }
  if (store(id, toStoredText(visit))) return undefined;
  const text = toStoredText(visit, "without Undo");
  if (store(id, text)) return "undo";
  return makeRoom(text) ? keep() : "all";
}

/** Removes other visits, the largest first, until a text fits. If it never does, they all stay. */
function makeRoom(text: string): boolean {
  const others = Object.entries<string>(sessionStorage).filter(([key]) => key.startsWith(PREFIX));
  for (const [key] of others.sort((a, b) => b[1].length - a[1].length)) {
    sessionStorage.removeItem(key);
    if (!store(id, text)) continue;
    showNotice(STORAGE_FULL, ERROR_MS);
    return true;
  }
  for (const [key, stored] of others) store(key, stored);
  return false;
}

function store(key: string, text: string): boolean {
  sessionStorage.removeItem(key);
  try {
    sessionStorage.setItem(key, text);
    return true;
  } catch {
    return false;
  }
}
