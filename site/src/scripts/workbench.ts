// The workbench: paste anything, see what it is, fix it and edit it.

import { defaultCatalog } from "kafka-wire/internal/catalog";
import { loadCodecs } from "kafka-wire/internal/compression";
import {
  type Doc,
  openDoc as decodeDoc,
  type Expected,
  MAX_LARGE_LINK_BYTES,
  MAX_LINK_BYTES,
  PRESETS,
  type Preset,
  readShare,
  repaired,
  type Shared,
  type Subject,
  shareFragment,
} from "kafka-wire/internal/edit";
import { KwireError } from "kafka-wire/internal/error";
import type { Fix } from "kafka-wire/internal/recognize";
import { foundText } from "kafka-wire/internal/render";
import { editedBytes } from "kafka-wire/internal/wire";
import { Editor } from "../workbench/editor.ts";
import { ExpectedFields } from "../workbench/expected-fields.ts";
import type { ListingView } from "../workbench/listing/listing-view.ts";
import type { ListingHost } from "../workbench/listing/open-listing.ts";
import { opinionVerdict } from "../workbench/opinion-verdict.ts";
import { type Pasted, pastedFile, summaryOf, textOf } from "../workbench/pasted.ts";
import type { Opinion, Recognized } from "../workbench/recognition.ts";
import { Recognizer } from "../workbench/recognizer.ts";
import { fetchServedFile } from "../workbench/served-file.ts";
import { isSameSubject, pageOf, titleOf } from "../workbench/subjects.ts";
import { toolsOf } from "../workbench/tools.ts";
import { loadFormats } from "../workbench/value-input.ts";
import { showVerdict, type VerdictText } from "../workbench/verdict.ts";
import { loadWords } from "../workbench/words.ts";

/** The message survives a reload of the tab. It never leaves the browser. */
const STORE = "workbench";
const MAX_KEPT_BYTES = 16 << 20;
/** Where other pages put what was pasted there. */
const PASTED = "pasted";
/** An answer that comes sooner doesn't need a "Decoding". */
const PATIENCE_MS = 200;
const VIEWS = ["begin", "bench", "listing"] as const;

/** The state of a list in the tab's history. */
interface Visit {
  listing: number;
  name: string;
}

const byId = <T extends HTMLElement>(id: string): T => document.getElementById(id) as T;
const ask = byId<HTMLTextAreaElement>("ask");
const file = byId<HTMLInputElement>("file");
const api = byId<HTMLSelectElement>("api");
const version = byId<HTMLSelectElement>("version");
const page = location.href.replace(/[?#].*$/, "");
const root = document.body.dataset.root ?? "";

const catalog = defaultCatalog();
const recognizer = new Recognizer();
const expecting = new ExpectedFields(catalog, byId("expected"), (expected) => decode(current(), expected));

let pasted: Pasted = { input: "" };
let recognized: Recognized | undefined;
/** The opinion that is open. */
let opinion: Opinion | undefined;
let editor: Editor | undefined;
/** The bytes that the opinion is about, and those that its fix makes. */
let opened: Uint8Array | undefined;
let fixed: Uint8Array | undefined;
/** The open capture or segment. */
let listing: ListingView | undefined;
let listed: File | undefined;
let listingId = 0;
let reading: AbortController | undefined;

const LISTING_HOST: Pick<ListingHost, "show" | "open" | "close"> = {
  show: () => showOnly("listing"),
  open: ({ subject, bytes }, selected) =>
    subject ? openDoc({ subject, bytes, locks: [] }, {}, selected) : decode({ input: bytes }),
  close: () => byId("new-input").click(),
};

byId("ask-form").addEventListener("submit", (event) => {
  event.preventDefault();
  if (ask.value.trim()) decode({ input: ask.value });
});
ask.addEventListener("keydown", (event) => {
  if (event.key === "Enter" && (event.ctrlKey || event.metaKey)) byId<HTMLFormElement>("ask-form").requestSubmit();
});
// Pasted text is decoded right away, wherever the cursor is.
document.addEventListener("paste", (event) => {
  const target = event.target as HTMLElement;
  const text = event.clipboardData?.getData("text") ?? "";
  const isTyping = target === ask ? ask.value.trim() !== "" : target.matches("input, textarea");
  if (!text.trim() || isTyping) return;
  event.preventDefault();
  decode({ input: text });
});
file.addEventListener("change", () => {
  if (file.files?.length) openOwnFiles(file.files);
  file.value = "";
});
byId("example-capture").addEventListener("click", () => openCapture("broker.pcap.gz"));
byId("back").addEventListener("click", () => history.back());
addEventListener("dragover", (event) => event.preventDefault());
addEventListener("drop", (event) => {
  event.preventDefault();
  const text = event.dataTransfer?.getData("text");
  if (event.dataTransfer?.files.length) openOwnFiles(event.dataTransfer.files);
  else if (text?.trim()) decode({ input: text });
});
for (const example of document.querySelectorAll<HTMLButtonElement>("[data-example]"))
  example.addEventListener("click", () => decode({ input: example.dataset.example! }));
api.addEventListener("change", fillVersions);
byId("start").addEventListener("submit", async (event) => {
  event.preventDefault();
  const direction = byId<HTMLSelectElement>("direction").value as "request" | "response";
  const subject: Subject = {
    kind: "frame",
    api: api.value,
    direction,
    version: Number(version.value),
    sizePrefix: true,
  };
  const { presetDoc } = await import("../workbench/later.ts");
  openDoc(presetDoc(catalog, subject, byId<HTMLSelectElement>("preset").value as Preset));
});
byId("edit-input").addEventListener("click", () => {
  ask.value = textOf(current()) ?? "";
  showStart();
});
byId("new-input").addEventListener("click", () => {
  ask.value = "";
  showStart();
});
addEventListener("popstate", () => location.hash === "#main" || restore());
for (const name of PRESETS) byId<HTMLSelectElement>("preset").add(new Option(name, name, false, name === "realistic"));
fillVersions();
restore();
document.documentElement.classList.remove("restores");
addEventListener("load", () => {
  recognizer.prepare();
  // These are needed later, maybe without a network.
  setTimeout(() => void Promise.all([loadCodecs(), loadFormats(), loadWords()]), 1500);
});

function fillVersions(): void {
  const versions = catalog.versions(catalog.api(api.value).request.name);
  version.replaceChildren(...versions.toReversed().map((number) => new Option(`v${number}`, String(number))));
}

/** Opens a served file, a tap, a capture of the site, a share link, what was pasted on another page, or the message that the tab had. */
function restore(): void {
  const given = sessionStorage.getItem(PASTED);
  sessionStorage.removeItem(PASTED);
  const visit = history.state as Visit | null;
  if (listing && visit?.listing === listingId) return showListing(listing);
  const token = /^#file=(\w*)$/.exec(location.hash)?.[1];
  if (token !== undefined) return void fetchServedFile(root, token).then(({ name, file }) => openFile(name, file));
  const tap = /^#tap=(.+)$/.exec(location.hash)?.[1];
  if (tap) return void openLive(tap);
  const guide = /^#guide=([a-z-]+)$/.exec(location.hash)?.[1];
  if (guide) return openCapture(`${guide}.pcap`, "guides/");
  const incident = /^#incident=([a-z-]+)$/.exec(location.hash)?.[1];
  if (incident) return openCapture(`${incident}.pcap.gz`, "troubleshoot/");
  try {
    const shared = readShare(location.hash, MAX_LARGE_LINK_BYTES);
    if (shared) return openShared(shared);
    if (given !== null) return decode({ input: given });
    if (visit) {
      showStart();
      byId("file-note").textContent = `Open ${visit.name} again. kwire doesn't store your files.`;
      return;
    }
    const stored = sessionStorage.getItem(STORE);
    const kept = stored === null ? undefined : readShare(stored, MAX_KEPT_BYTES);
    if (kept) openDoc(kept.doc, kept.expected, kept.select);
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    sessionStorage.removeItem(STORE);
    showOnly("bench");
    closeEditor();
    tell({ state: "wrong", title: "This link can't be read", sentences: [error.message] });
  }
}

/** Asks before it decodes a large message, because a short link can keep the tab busy for minutes. */
function openShared({ doc, expected, select }: Shared): void {
  const run = (): void => openDoc(doc, expected, select);
  if (doc.bytes.length <= MAX_LINK_BYTES) return run();
  stopDecoding();
  showOnly("bench");
  closeEditor();
  pasted = { input: doc.bytes };
  showInput(undefined);
  tell({
    state: "unsure",
    title: "This link has a large message",
    sentences: [`It has ${doc.bytes.length.toLocaleString("en")} bytes. This tab may not respond while it opens.`],
    action: { text: "Open anyway", isMain: true, run },
  });
}

function openOwnFiles([first, ...more]: FileList): void {
  history.replaceState(null, "", page);
  void openFile(first!.name, first!, more);
}

/** Opens a capture or a segment as a list, and any other file like a paste. A key log opens the list again with its keys. */
async function openFile(name: string, source: File | Promise<File>, more: File[] = []): Promise<void> {
  const previous = listing && listed;
  clear();
  reading = new AbortController();
  const { signal } = reading;
  const progress = (title: string): void => tell({ state: "busy", title, sentences: [] });
  showOnly("bench");
  byId("input-is").textContent = name;
  byId("input-text").textContent = "";
  progress("Reading the file");
  try {
    const [first, { brokerFileVerdict, KEY_LOG_VERDICT, openListing, takeKeyLogs }] = await Promise.all([
      source,
      import("../workbench/listing/open-listing.ts"),
    ]);
    const [given = previous, ...skipped] = await takeKeyLogs([first, ...more]);
    signal.throwIfAborted();
    if (!given) return tell(KEY_LOG_VERDICT);
    const other = brokerFileVerdict(given.name);
    if (other) return tell(other);
    listed = given;
    listing = await openListing(given, {
      ...LISTING_HOST,
      signal,
      skipped,
      progress,
      chooseFile: () => file.click(),
    });
    if (listing) return rememberListing(given.name);
    if (given.size === 0) return tell({ state: "unsure", title: "This file is empty", sentences: [] });
    const input = await pastedFile(given);
    if (!signal.aborted) decode(input);
  } catch (error) {
    if (!signal.aborted)
      tell({ state: "wrong", title: "This file can't be read", sentences: [(error as Error).message] });
  }
}

/** Opens the traffic of `kwire tap --ui`. */
async function openLive(token: string): Promise<void> {
  clear();
  listed = undefined;
  reading = new AbortController();
  showOnly("bench");
  try {
    const { openTap } = await import("../workbench/listing/open-tap.ts");
    listing = await openTap(decodeURIComponent(token), { ...LISTING_HOST, signal: reading.signal });
    rememberListing("the tap");
  } catch (error) {
    tell({ state: "wrong", title: "This tap can't be reached", sentences: [(error as Error).message] });
  }
}

/** Lets the browser's Back button return to the list. */
function rememberListing(name: string): void {
  byId("back").hidden = false;
  listingId = Date.now();
  history.replaceState({ listing: listingId, name } satisfies Visit, "");
}

/** Opens a capture that is part of the site. */
function openCapture(name: string, folder = ""): void {
  const download = fetch(root + folder + name).then(async (response) => {
    if (!response.ok) throw new Error(`The server responded with status ${response.status}.`);
    return new File([await response.blob()], name);
  });
  void openFile(name, download);
}

/** The input, or the message that it became. */
function current(): Pasted {
  if (!editor || editor.doc.bytes === opened) return pasted;
  return { input: editor.doc.bytes };
}

/** Says that it takes a while, unless the answer comes before. */
let waiting: ReturnType<typeof setTimeout> | undefined;

/** Recognizes an input and opens the likeliest message. The page stays usable meanwhile. */
function decode(given: Pasted, expected: Expected = {}): void {
  stopDecoding();
  pasted = given;
  showOnly("bench");
  showInput(undefined);
  waiting = setTimeout(() => {
    closeEditor();
    tell({ state: "busy", title: "Decoding", sentences: [] });
  }, PATIENCE_MS);
  recognizer.ask(given.input, expected, (answer) => {
    clearTimeout(waiting);
    if (pasted !== given) return;
    recognized = "recognized" in answer ? answer.recognized : undefined;
    showInput(recognized);
    if ("error" in answer) {
      closeEditor();
      return tell({ state: "wrong", title: "This can't be read", sentences: [answer.error] });
    }
    const { opinions, frames } = answer.recognized;
    openOpinion(frames[0]?.opinion.message && !opinions[0]?.message ? frames[0].opinion : opinions[0], expected);
    // The field or button that had the focus is gone.
    if (document.activeElement === document.body) editor?.focus();
  });
}

function openOpinion(chosen: Opinion | undefined, expected: Expected): void {
  opinion = chosen;
  const message = chosen?.message;
  if (message) {
    openEditor({ ...message, locks: [] }, undefined, chosen.fix);
    opened = editor!.doc.bytes;
    expecting.show(expected, message.subject);
  } else {
    closeEditor();
    if (recognized && recognized.byteCount > 0) expecting.show(expected, undefined);
  }
  showState();
  editor?.show();
}

/** Opens a message that is known. */
function openDoc(doc: Doc, expected: Expected = {}, selected?: string): void {
  stopDecoding();
  recognized = undefined;
  opinion = undefined;
  opened = undefined;
  pasted = { input: doc.bytes };
  showOnly("bench");
  openEditor(doc, selected);
  expecting.show(expected, doc.subject);
  showState();
  editor?.show();
}

function openEditor(doc: Doc, selected?: string, fix?: Fix): void {
  fixed = undefined;
  editor = new Editor(catalog, doc, { changed }, selected, fix);
  byId("editor").replaceChildren(editor.element);
  showTools();
  keep();
}

function closeEditor(): void {
  editor = undefined;
  opened = undefined;
  byId("editor").replaceChildren();
  byId("tools").replaceChildren();
  expecting.hide();
}

let shownSubject: Subject | undefined;
function showTools(): void {
  const own = editor!;
  shownSubject = own.doc.subject;
  const about = (): { expected: Expected | undefined; fixed: Doc | undefined } => {
    const fix = own.doc.bytes === opened ? opinion?.fix : undefined;
    return { expected: expecting.expected, fixed: fix && { ...own.doc, bytes: editedBytes(own.doc.bytes, fix.edits) } };
  };
  byId("tools").replaceChildren(...toolsOf(catalog, own, about));
}

let shownBytes: Uint8Array | undefined;
function changed(): void {
  if (!editor) return;
  if (editor.doc.subject !== shownSubject) showTools();
  if (editor.doc.bytes !== shownBytes) showState();
  keep();
}

/** Says what the message is and whether it fits. */
function showState(): void {
  shownBytes = editor?.doc.bytes;
  if (opinion && recognized && (!editor || shownBytes === opened)) return tellOpinion(opinion, recognized);
  if (!editor) return tell({ state: "unsure", title: "Nothing recognized", sentences: recognized?.notes ?? [] });
  showInput(undefined);
  const { doc, view } = editor;
  const [finding] = view.findings;
  const wrong = view.error?.message ?? (finding && foundText(finding));
  const verdict: VerdictText = {
    state: wrong ? "wrong" : "fits",
    title: titleOf(doc.subject),
    sentences: [wrong ?? `All ${doc.bytes.length.toLocaleString("en")} bytes fit.`],
    hasMessage: true,
  };
  if (doc.bytes === fixed) verdict.action = { text: "Undo", isMain: false, run: () => editor?.undo() };
  else if (wrong && doc.subject.kind === "frame") diagnose(editor, doc.subject, verdict);
  else if (wrong) verdict.action = repairOf(doc);
  tell(verdict);
}

/**
 * Finds out more about a message with a mistake.
 * @param verdict what is known already
 */
function diagnose(own: Editor, subject: Extract<Subject, { kind: "frame" }>, verdict: VerdictText): void {
  const { doc } = own;
  const { bytes } = doc;
  const { api, version, direction } = subject;
  recognizer.ask(bytes, expecting.expected ?? { name: api, version, direction }, (answer) => {
    if (editor !== own || own.doc.bytes !== bytes) return;
    const found = "recognized" in answer ? answer.recognized : undefined;
    const first = found?.opinions[0];
    if (!first?.message || !isSameSubject(first.message.subject, subject))
      return tell({ ...verdict, action: repairOf(doc) });
    recognized = found;
    opinion = first;
    opened = bytes;
    showState();
    if (first.fix) own.diagnose(first.fix);
  });
}

/** Says what an opinion means, with a button that corrects the message. */
function tellOpinion(own: Opinion, known: Recognized): void {
  const verdict = opinionVerdict(own, known, (other) => openOpinion(other, expecting.expected ?? {}));
  const { fix } = own;
  if (fix)
    verdict.action = {
      text: fix.text,
      isMain: true,
      run: () => {
        if (!editor) return;
        fixed = editedBytes(editor.doc.bytes, fix.edits);
        editor.replace({ ...editor.doc, bytes: fixed }, "fix", "");
      },
    };
  else if (verdict.state === "wrong" && editor) verdict.action = repairOf(editor.doc);
  tell(verdict);
}

/** Corrects sizes, lengths, counts and CRCs, if that is all that's wrong. */
function repairOf(doc: Doc): VerdictText["action"] {
  try {
    const better = repaired(catalog, doc);
    if (isBroken(better)) return undefined;
    return {
      text: "Correct lengths and CRCs",
      isMain: true,
      run: () => {
        fixed = better.bytes;
        editor?.replace(better, "repair", "");
      },
    };
  } catch (error) {
    if (!(error instanceof KwireError)) throw error;
    return undefined;
  }
}

function isBroken(doc: Doc): boolean {
  const { error, findings } = decodeDoc(catalog, doc);
  return error !== undefined || findings.length > 0;
}

function tell(verdict: Omit<VerdictText, "hasMessage"> & { hasMessage?: boolean }): void {
  const address = editor && pageOf(catalog, editor.doc.subject);
  const link = address === undefined ? undefined : { href: root + address, text: "Reference" };
  showVerdict(byId("verdict"), { hasMessage: editor !== undefined, page: link, ...verdict });
}

function showInput(known: Recognized | undefined): void {
  const own = current();
  const [what, start] = summaryOf(own, known);
  byId("input-is").textContent = what;
  byId("input-text").textContent = start;
  byId("edit-input").hidden = textOf(own) === undefined;
}

function showListing(view: ListingView): void {
  closeMessage();
  showOnly("listing");
  view.focus();
}

function showOnly(shown: (typeof VIEWS)[number]): HTMLElement {
  // The browser's Back button returns to the list.
  if (listing && shown === "bench" && history.state) history.pushState(null, "", page);
  for (const id of VIEWS) byId(id).hidden = id !== shown;
  return byId(shown);
}

/** Stops recognizing an input or reading a file. It doesn't close an open list. */
function stopDecoding(): void {
  clearTimeout(waiting);
  recognizer.stop();
  if (!listing) reading?.abort();
}

function closeMessage(): void {
  stopDecoding();
  pasted = { input: "" };
  closeEditor();
  // Otherwise the old verdict would show until the next one is ready.
  tell({ state: "busy", title: "Decoding", sentences: [] });
  sessionStorage.removeItem(STORE);
}

/** Closes the message and the file. */
function clear(): void {
  listing = undefined;
  byId("listing").replaceChildren();
  byId("back").hidden = true;
  closeMessage();
}

function showStart(): void {
  clear();
  history.replaceState(null, "", page);
  showOnly("begin");
  ask.focus();
}

let keeping: ReturnType<typeof setTimeout> | undefined;
/** Keeps the message for a reload of the tab. */
function keep(): void {
  clearTimeout(keeping);
  keeping = setTimeout(() => {
    if (!editor) return;
    let fragment = "";
    try {
      fragment = shareFragment(
        { doc: editor.doc, select: editor.selected, expected: expecting.expected },
        MAX_KEPT_BYTES,
      );
      sessionStorage.setItem(STORE, fragment);
    } catch {
      // The tab's storage is full or disabled. A reload then starts empty.
    }
    // The address of a share link is for the message that it brought.
    if (location.hash.includes("=") && `#${fragment}` !== location.hash) history.replaceState(null, "", page);
  }, 400);
}
