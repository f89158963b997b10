import { isSameBytes } from "../../../../src/core/wire/index.ts";
import type { Bench } from "../bench.ts";
// With only parts of the editor's code, the bundler splits the editor's files, which enlarges the first load.
import "../editor.ts";
import { NOTICE_MS, showNotice } from "../notice.ts";
import { byId, showOnly } from "../page.ts";
import { pastedFile } from "../pasted.ts";
import { areSecretsShown } from "../shown-secrets.ts";
import type { StartView } from "../start-view.ts";
import { Status } from "../status.ts";
import { currentVisit, go, remember, show } from "../tab-history.ts";
import { hasEdits, type InputVisit, type ListVisit } from "../visit.ts";
import { ChosenFiles, findRefusal } from "./chosen-files.ts";
import { allKeys } from "./key-logs.ts";
import { fetchLinkedFile, findName } from "./linked-file.ts";
import type { ListingView } from "./listing-view.ts";
import type { ListingHost } from "./open-listing.ts";

/** The one list that is read or open. It stays open while the page shows something else, so that Back is quick. */
interface OpenList {
  source: ListVisit["source"];
  name: string | undefined;
  closing: AbortController;
  /** Undefined while the source is read. */
  view?: ListingView;
}

/** Shows the visits of the kind `list`. */
export class Lists {
  readonly chosen: ChosenFiles = new ChosenFiles(() => this.#closeFile());
  readonly #bench: Bench;
  readonly #start: StartView;
  #list: OpenList | undefined;

  constructor(bench: Bench, start: StartView) {
    this.#bench = bench;
    this.#start = start;
  }

  get hasKeyLog(): boolean {
    return allKeys() !== undefined;
  }

  /** Shows a list at its place, or asks for the files that it needs. */
  async show(visit: ListVisit): Promise<void> {
    const { source, name = findName(source), place } = visit;
    const view = this.#viewOf(visit);
    if (view && place) {
      showOnly("listing");
      return view.returnTo(place);
    }
    this.#close();
    const list: OpenList = { source, name, closing: new AbortController() };
    const { signal } = list.closing;
    const status = new Status();
    const progress = (share?: number): void =>
      status.show(source.kind === "tap" ? "Connecting to the tap" : `Opening ${list.name ?? "the file"}`, share);
    this.#list = list;
    this.#bench.showOpening(name);
    signal.addEventListener("abort", () => status.hide());
    progress();
    try {
      await this.#open(visit, list, { ...HOST, signal, progress, firstTab: source.firstTab, skipped: [] });
      if (place) list.view?.returnTo(place);
    } catch (error) {
      const title = source.kind === "tap" ? "This tap can't be reached" : "This file can't be read";
      if (!signal.aborted) this.#bench.tell({ state: "wrong", title, sentences: [(error as Error).message] });
    } finally {
      status.hide();
    }
  }

  /** Returns a visit with the reader's place in its list. */
  read(visit: ListVisit): ListVisit {
    const view = this.#viewOf(visit);
    if (!view) return visit;
    const { place, usesKeyLog } = view;
    return { ...visit, name: this.#list!.name, place, needsKeyLog: usesKeyLog, showsSecrets: areSecretsShown() };
  }

  /** Opens a served message again if its file has changed, unless the reader has edited it or gone on. */
  async reopenIfChanged({ source, pasted }: InputVisit): Promise<void> {
    const { input } = await pastedFile(await (await fetchLinkedFile(source!)).file);
    const visit = currentVisit();
    if (visit.kind !== "input" || visit.pasted !== pasted || hasEdits(visit)) return;
    if (!isSameBytes(input as Uint8Array, pasted.input as Uint8Array)) show({ kind: "list", source: source! });
  }

  /** Stops reading a source. An open list stays open. */
  leave(): void {
    if (!this.#list?.view) this.#close();
  }

  /** Decodes the records again, with other schemas. */
  refresh(): void {
    this.#list?.view?.refresh();
  }

  #viewOf({ source }: ListVisit): ListingView | undefined {
    return this.#list?.source.id === source.id ? this.#list.view : undefined;
  }

  async #open(visit: ListVisit, list: OpenList, host: ListingHost): Promise<void> {
    const { source } = visit;
    if (source.kind === "tap") {
      const { openTap } = await import("./open-tap.ts");
      list.view = await openTap(decodeURIComponent(source.id), host);
      remember("tap", source.id);
      return;
    }
    const [files, { openListing }] = await Promise.all([this.#filesOf(list, host), import("./open-listing.ts")]);
    host.signal.throwIfAborted();
    const lacksKeyLog = visit.needsKeyLog === true && !this.hasKeyLog;
    if (files.length === 0 || lacksKeyLog)
      return this.#start.show({ note: askFor(list.name!, files.length === 0, lacksKeyLog) });
    const refusal = source.kind === "served" ? await findRefusal(files[0]!) : undefined;
    host.signal.throwIfAborted();
    if (refusal) return this.#bench.tell(refusal);
    for (const [i, file] of files.entries()) {
      const view = await openListing(file, { ...host, skipped: files.slice(i + 1) });
      if (view) return void Object.assign(list, { view, name: file.name });
    }
    const pasted = await pastedFile(files[0]!);
    host.signal.throwIfAborted();
    const { stepsFromList } = visit;
    show({ kind: "input", pasted, stepsFromList, source: source.kind === "served" ? source : undefined });
  }

  async #filesOf(list: OpenList, { signal, progress }: ListingHost): Promise<readonly File[]> {
    if (list.source.kind === "chosen") return this.chosen.find(list.source.id);
    const { name, file } = await fetchLinkedFile(list.source, signal);
    list.name = name;
    this.#bench.showOpening(name);
    progress();
    return [await file];
  }

  /** Lets a capture be read again. Returns whether one was open. */
  #closeFile(): boolean {
    const isFile = this.#list !== undefined && this.#list.source.kind !== "tap";
    if (isFile) this.#close();
    return isFile;
  }

  #close(): void {
    this.#list?.closing.abort();
    this.#list = undefined;
    byId("listing").replaceChildren();
  }
}

const HOST: Pick<ListingHost, "show" | "open" | "close" | "chooseFile"> = {
  show: () => showOnly("listing"),
  open({ subject, bytes, secrets }, work) {
    const origin = { stepsFromList: 1, hasSecrets: secrets === "shown" };
    if (subject) go({ kind: "message", doc: { subject, bytes, locks: [] }, work, ...origin });
    else go({ kind: "input", pasted: { input: bytes }, ...origin });
    if (secrets && secrets !== "shown") showNotice("Values that may be secrets were overwritten with x.", NOTICE_MS);
  },
  close: () => go({ kind: "start" }),
  chooseFile: () => byId("file").click(),
};

function askFor(name: string, lacksFile: boolean, lacksKeyLog: boolean): string {
  if (!lacksKeyLog) return `Open ${name} again. kwire doesn't store your files.`;
  return `Open ${lacksFile ? `${name} and its key log` : `the key log of ${name}`} again. kwire never stores key logs.`;
}
