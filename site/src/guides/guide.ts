import type { Region } from "../../../src/inspect/render/index.ts";
import type { Exercise } from "./exercise/exercise.ts";
import type { Message } from "./message.ts";
import type { Recording } from "./recording.ts";

/**
 * A guide as data. Its texts have a little Markdown: `code`, **strong**, *emphasis* and [links](errors/), which lead from the
 * site's root or to an `#id` of the same guide. Names of errors become links by themselves.
 */
export interface Guide {
  /** Its page below `guides/`, as the list in `lib/guides.ts` has it. */
  slug: string;
  /** For tabs and search engines. */
  title: string;
  /** What the reader can do afterwards, a paragraph each. */
  lead: readonly string[];
  /** The two sides of the conversation, for parts that don't name theirs. */
  ends: Ends;
  /** The conversation as the list of contents. Without it, the chapters are the list. */
  diagram?: readonly Lane[];
  parts: readonly Part[];
  /** What the capture holds: connections, each with its messages in order. */
  connections?: readonly (readonly Message[])[];
  /** The real capture that its messages come from, instead of `connections`. */
  recording?: Recording;
}

/** The client and the server, as the guide calls them: `["You", "broker"]`. */
export type Ends = readonly [client: string, server: string];

/** A part of a diagram: who talks, then its lines. */
export interface Lane {
  ends: readonly [left: string, right: string];
  lines: readonly (readonly [id: string, text: string, way: "out" | "in"])[];
}

/** Explains the next fields of a message. Without fields, it is a note about something that people get wrong. */
export type Step = readonly [fields: number, title: string, value: string, text: string];

/** What a guide consists of, in order. */
export type Part = Chapter | Talk | Excerpt | Faults | Exercise | Block;

/** A heading with what is below it. */
export interface Chapter {
  kind: "chapter";
  id: string;
  title: string;
  /** Chapters have numbers, sections don't. */
  isNumbered: boolean;
  text: string;
  blocks: readonly Block[];
}

/** A message, and next to it a step for all of its fields. */
export interface Talk extends TalkOptions {
  kind: "talk";
  id: string;
  title: string;
  message: Message;
  steps: readonly Step[];
}

/** What a message can have besides its steps. */
export interface TalkOptions {
  ends?: Ends;
  /** A sentence below the steps. */
  after?: string;
  /** The position of a wrong byte. */
  wrong?: number;
  /** Rows that are closed at first: where they start and end, and what they hold. */
  folds?: readonly { start: number; end: number; title: string }[];
  /** Whether the reader has to open it: the solution of a question. */
  isHidden?: boolean;
}

/** A message of which only some fields matter. */
export interface Excerpt {
  kind: "excerpt";
  id: string;
  title: string;
  message: Message;
  /** Ends of the fields' paths: `fetchOffset`, `partitions[0].errorCode`. */
  fields: readonly string[];
  texts: readonly string[];
  ends?: Ends;
}

/** Mistakes, and how to notice and correct them. */
export interface Faults {
  kind: "faults";
  id: string;
  title: string;
  faults: readonly Fault[];
}

/** A mistake: what programs print, the bytes, what to do. */
export interface Fault {
  prints: readonly (readonly [program: string, text: string])[];
  bytes: readonly FaultBytes[];
  title: string;
  text: string;
}

/** Bytes of a mistake: `bad` is what was sent, `put` is what belongs there. */
export interface FaultBytes extends Chip {
  mark?: "bad" | "put";
  label: string;
}

/** A few bytes in the colour of their region. */
export interface Chip {
  bytes: Uint8Array;
  region: Region | "bad";
}

/** A cell of a table: text, bytes, or both. */
export type Cell = string | Chip | readonly (string | Chip)[];

/** What a chapter has below its text. */
export type Block =
  | { kind: "text"; text: string; isQuiet: boolean }
  /** Python is run by a test. */
  | { kind: "code"; language: "python" | "text"; text: string }
  | { kind: "table"; head: readonly string[] | undefined; rows: readonly (readonly Cell[])[] }
  /** Errors, or other things with a number: the number, the name, what to do. */
  | { kind: "codes"; rows: readonly CodeRow[]; title: string }
  /** Names and what they are. An `in` one belongs to the one before. */
  | { kind: "names"; rows: readonly (readonly [name: string, text: string, place?: "in"])[] }
  /** What several members do at the same time. */
  | { kind: "time"; label: string; rows: readonly TimeRow[] }
  /** A sequence diagram of three nodes. A text is an event between the messages. */
  | { kind: "sequence"; nodes: ThreeNodes; rows: readonly (Arrow | string)[] }
  /** Blocks where a message would be, with text next to them. */
  | { kind: "pair"; blocks: readonly Block[]; texts: readonly string[] };

type ThreeNodes = readonly [string, string, string];

/** A message in a sequence diagram, with the ID of the part that explains it. */
export type Arrow = readonly [from: 1 | 2 | 3, to: 1 | 2 | 3, id: string, text: string];

/** An error or something else with a number. */
export type CodeRow = readonly [code: string | number, name: string, text: string];

/** A member in a time line: who, then for how many columns it does what. */
export type TimeRow = readonly [
  who: string,
  ...spans: (readonly [columns: number, text: string, kind?: "reads" | "waits"])[],
];

/** A chapter, which has a number. */
export function chapter(id: string, title: string, text: string, ...blocks: Block[]): Chapter {
  return { kind: "chapter", id, title, isNumbered: true, text, blocks };
}

/** A chapter without a number. */
export function section(id: string, title: string, text: string, ...blocks: Block[]): Chapter {
  return { kind: "chapter", id, title, isNumbered: false, text, blocks };
}

/** A message whose fields are all explained. */
export function talk(
  id: string,
  title: string,
  message: Message,
  steps: readonly Step[],
  options: TalkOptions = {},
): Talk {
  return { kind: "talk", id, title, message, steps, ...options };
}

/** A message of which only some fields matter. */
export function excerpt(
  id: string,
  title: string,
  message: Message,
  fields: readonly string[],
  texts: readonly string[],
  ends?: Ends,
): Excerpt {
  return { kind: "excerpt", id, title, message, fields, texts, ...(ends ? { ends } : {}) };
}

/** A paragraph; a quiet one is a remark. */
export function text(words: string, isQuiet = false): Block {
  return { kind: "text", text: words, isQuiet };
}

/** A command, or what a file or a program contains. */
export function code(lines: string): Block {
  return { kind: "code", language: "text", text: lines };
}

/** Code in the language that most readers can read. `test/e2e/clients/python` runs it. */
export function python(lines: string): Block {
  return { kind: "code", language: "python", text: lines };
}

/** A table whose first column names the rows. */
export function table(head: readonly string[] | undefined, rows: readonly (readonly Cell[])[]): Block {
  return { kind: "table", head, rows };
}

/** Errors or other things with a number. */
export function codes(rows: readonly CodeRow[], title = ""): Block {
  return { kind: "codes", rows, title };
}

/** What members do at the same time. */
export function time(label: string, rows: readonly TimeRow[]): Block {
  return { kind: "time", label, rows };
}

/** A sequence diagram of three nodes. */
export function sequence(nodes: ThreeNodes, rows: readonly (Arrow | string)[]): Block {
  return { kind: "sequence", nodes, rows };
}

/** Names and what they are. */
export function names(rows: (Block & { kind: "names" })["rows"]): Block {
  return { kind: "names", rows };
}

/** Blocks, and next to them text. */
export function beside(blocks: readonly Block[], texts: readonly string[]): Block {
  return { kind: "pair", blocks, texts };
}
