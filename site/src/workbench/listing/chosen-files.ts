import { isAddedByMacos } from "../../../../src/core/text/index.ts";
import { takeDroppedFiles } from "../../scripts/dropped-files.ts";
import { ERROR_MS, NOTICE_MS, showNotice } from "../notice.ts";
import { otherFileVerdict, preferredFiles } from "../other-file.ts";
import { byId } from "../page.ts";
import { takeSchemas } from "../schemas/take-schemas.ts";
import { withStatus } from "../status.ts";
import { currentVisit, filesOf, go, keepChange, keepFiles, show } from "../tab-history.ts";
import type { RefusalVisit, Visit } from "../visit.ts";
import { takeKeyLogs } from "./key-logs.ts";

type Refusal = Omit<RefusalVisit, "kind">;
/** Shows a visit in a new entry of the history, or in the current one. */
type Enter = (visit: Visit) => void;

/** What the page says about a key log that comes before its capture. */
const KEY_LOG: Refusal = {
  state: "fits",
  title: "TLS key log",
  sentences: ["Now drop the capture on this page, or choose New to open it."],
  needsKeyLog: true,
};

/** The files that the reader opens or drops. It decides what each one is for. */
export class ChosenFiles {
  readonly #closeFile: () => boolean;

  /** @param closeFile closes the list of a file, and returns whether one was open */
  constructor(closeFile: () => boolean) {
    this.#closeFile = closeFile;
  }

  /** Opens files. Schemas and key logs apply to what is open. */
  async take(given: readonly File[], kind: "any" | "schemas"): Promise<void> {
    await this.#open(given, kind, go);
  }

  /** Opens the files that were dropped on another page, or asks for them again. */
  async takeFromOtherPage(): Promise<void> {
    keepChange();
    const files = await takeDroppedFiles();
    if (files.length > 0) await this.#open(files, "any", show);
    else showNotice("Your browser couldn't pass the file to this page. Open or drop it here.", ERROR_MS);
  }

  /** Returns the files of a source, or none if the browser can't read them any more. */
  async find(sourceId: string): Promise<readonly File[]> {
    const files = filesOf(sourceId);
    try {
      await files[0]?.slice(0, 1).arrayBuffer();
      return files;
    } catch {
      keepFiles(sourceId, []);
      return [];
    }
  }

  async #open(given: readonly File[], kind: "any" | "schemas", enter: Enter): Promise<void> {
    // To open a folder, people select all its files.
    const own = given.filter(({ name }) => !isAddedByMacos(name));
    const files = own.length > 0 ? own : given;
    const { name } = files[0]!;
    const open = async (): Promise<void> => {
      const withoutSchemas = await takeSchemas(files, kind === "schemas");
      const others = await takeKeyLogs(withoutSchemas);
      const preferred = preferredFiles(others);
      const verdicts = await Promise.all(preferred.map(otherFileVerdict));
      const readable = preferred.filter((_, i) => !verdicts[i]);
      // The list opens the first file that it can, and names the later ones.
      if (readable.length > 0) this.#list([...new Set([...readable, ...others])], enter);
      else if (others.length > 0) refuse(preferred[0]!.name, verdicts[0]!, enter);
      else if (withoutSchemas.length > 0) this.#useKeyLog(name, enter);
    };
    await withStatus(files.length === 1 ? `Opening ${name}` : "Opening the files", open()).catch((error: Error) =>
      refuse(name, { state: "wrong", title: "This file can't be read", sentences: [error.message] }, enter),
    );
  }

  /** Returns to the entry that asks for one of these files, or else adds one. */
  #list(files: readonly File[], enter: Enter): void {
    const visit = currentVisit();
    const isAsking = visit.kind === "list" && visit.source.kind === "chosen" && filesOf(visit.source.id).length === 0;
    if (isAsking && files.some(({ name }) => name === visit.name)) {
      keepFiles(visit.source.id, files);
      return show(visit);
    }
    const id = String(Math.random());
    keepFiles(id, files);
    const stepsFromList = byId("listing").hidden ? undefined : 1;
    enter({ kind: "list", source: { kind: "chosen", id }, name: files[0]!.name, stepsFromList });
  }

  #useKeyLog(name: string, enter: Enter): void {
    const visit = currentVisit();
    const wasOpen = this.#closeFile();
    if (visit.needsKeyLog || (wasOpen && visit.kind === "list")) show(visit);
    else if (visit.stepsFromList) showNotice(`kwire will use ${name} when you go back to the list.`, NOTICE_MS);
    else refuse(name, KEY_LOG, enter);
  }
}

/** Returns why a served file can't be shown, or undefined. A key log's keys are kept in memory. */
export async function findRefusal(file: File): Promise<Refusal | undefined> {
  const [other] = await takeKeyLogs([file]);
  return other ? otherFileVerdict(other) : KEY_LOG;
}

/** Says why a file has nothing to show. A message or a list stays open. */
function refuse(name: string, { state, title, sentences, needsKeyLog = false }: Refusal, enter: Enter): void {
  const hasContent = byId("editor").hasChildNodes() || !byId("listing").hidden;
  if (hasContent) showNotice([`${name}: ${title}.`, ...sentences].join(" ").replaceAll("`", '"'), ERROR_MS);
  else enter({ kind: "refusal", state, title, sentences, needsKeyLog, name });
}
