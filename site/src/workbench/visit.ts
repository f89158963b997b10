import type { Doc, ExpectedMessage } from "../../../src/inspect/edit/index.ts";
import type { EditorWork } from "./editor.ts";
import type { TabName } from "./listing/capture-tabs.ts";
import type { ListPlace } from "./listing/listing-view.ts";
import type { Pasted } from "./pasted.ts";
import type { VerdictText } from "./verdict.ts";
import type { ViewOptions } from "./view-options.ts";

/** Everything that one entry of the tab's history shows, with the reader's work. It has only JSON and bytes. */
export type Visit = StartVisit | BenchVisit | ListVisit;

/** The visits that show a verdict. */
export type BenchVisit = InputVisit | MessageVisit | RefusalVisit;

interface AnyVisit {
  options?: ViewOptions;
  /** A key log is never stored, so after a reload the page asks for it first. */
  needsKeyLog?: boolean;
  /** Whether its bytes have secrets that the reader has revealed. It's then only kept in memory. */
  hasSecrets?: boolean | undefined;
  /** How many entries back its list is. */
  stepsFromList?: number | undefined;
}

/** The first view. */
export interface StartVisit extends AnyVisit {
  kind: "start";
  text?: string;
  /** Whether the text began as the input of the entry before. */
  canCancel?: boolean;
  /** The values of "Start from a message". Without them, the form stays as it is. */
  preset?: string[];
  /** Says what is missing. */
  note?: string;
}

/** A text or a file that has to be recognized. It can have several messages or readings. */
export interface InputVisit extends AnyVisit {
  kind: "input";
  pasted: Pasted;
  /** The served file, if any. A reload checks whether it has changed. */
  source?: ListSource | undefined;
  expected?: ExpectedMessage;
  /** The index of the message or reading that the reader chose. Without it, the likeliest one opens. */
  chosen?: number | undefined;
  /** The work on each of them, by that index. */
  works?: Record<number, EditorWork> | undefined;
}

/** A message that is known. */
export interface MessageVisit extends AnyVisit {
  kind: "message";
  doc: Doc;
  expected?: ExpectedMessage | undefined;
  work?: EditorWork | undefined;
  /** A short link can have a message that keeps the tab busy for minutes. */
  asksFirst?: boolean;
}

/** Why a link or a file has nothing to show. */
export interface RefusalVisit extends AnyVisit, Pick<VerdictText, "state" | "title" | "sentences"> {
  kind: "refusal";
  /** The name of the file. */
  name?: string;
}

/** A capture, a segment or a tap. */
export interface ListVisit extends AnyVisit {
  kind: "list";
  source: ListSource;
  /** The name of its file, once that is known. */
  name?: string | undefined;
  /** Whether secrets are shown. The reader may then search for one, so searches aren't stored. */
  showsSecrets?: boolean;
  /** Without it, the source is read afresh. */
  place?: ListPlace;
}

/** Where a list comes from. */
export interface ListSource {
  kind: "chosen" | "served" | "tap" | "site";
  /** A random ID for the reader's files, the token of a link, or a path from the site's root. */
  id: string;
  firstTab?: TabName;
}

/** Whether the reader has edited one of an input's messages. */
export function hasEdits({ works = {} }: InputVisit): boolean {
  return Object.values(works).some(({ undo }) => undo);
}
