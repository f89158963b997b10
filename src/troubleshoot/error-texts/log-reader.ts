import type { Catalog } from "../../core/catalog/index.ts";
import type { Verdict } from "../../inspect/explanation/index.ts";
import { logFactsOf } from "./command-target.ts";
import { Entry } from "./entry.ts";
import { isStamped, type LineRole, partsOf, roleOf } from "./line-roles.ts";
import { LineSearcher } from "./line-searcher.ts";
import { matchEntry } from "./match-entry.ts";
import { matchVerdict } from "./match-verdict.ts";
import type { LogLine } from "./saved/log-line.ts";
import { ReversedLines } from "./saved/reversed.ts";
import { SavedLog } from "./saved/saved-log.ts";
import { Tallies } from "./tallies.ts";
import { unknownNote, unknownVerdict } from "./unknown-text.ts";

/** This many of the first entries are kept, and as many unknown errors. They show the library and its settings. */
const MAX_KEPT = 30;
const ERROR_LEVEL = /\b(?:ERROR|FATAL|SEVERE)\b|%[0-3]\||level"?[=:] ?"?(?:error|fatal)|^Exception in /;
const LEVEL = /\b(?:WARN|WARNING|ERROR|FATAL|SEVERE)\b|%[0-4]\||level"?[=:] ?"?(?:warn|error|fatal)|^Exception in /;
/** A field that a program has logged itself, next to its message. */
const OWN_FIELD = /"(?:broker|topic|group_?[iI]d|logger\w{0,9})": ?"|\\n\S/;
/** Entries of this many programs can be interleaved. */
const MAX_SOURCES = 64;

/** What a log tells of. */
export interface LogResult {
  /** The likely root first. Empty if nothing is known. An unknown error comes first if all that is known is harmless. */
  verdicts: Verdict[];
  notes: string[];
  /** What to say if nothing is known. */
  unknown: Verdict;
  /** Whether it has a warning, an error or a stack trace that matches nothing. */
  hasUnknown: boolean;
}

const searchers = new WeakMap<Catalog, LineSearcher>();

/** Finds the situations in a log or a pasted error. It takes linear time and bounded memory. */
export class LogReader {
  readonly #catalog: Catalog;
  readonly #searcher: LineSearcher;
  readonly #tallies: Tallies;
  readonly #saved = new SavedLog((lines, isLast) => this.#readLines(lines, isLast));
  readonly #order = new ReversedLines();
  /** The entry that each program is writing. */
  readonly #open = new Map<string, Entry>();
  #lastEntry: Entry | undefined;
  readonly #firstEntries: Entry[] = [];
  #lineCount = 0;
  /** The first warnings and errors that match nothing, in the order of the file. */
  readonly #unknown: Entry[] = [];
  #unknownCount = 0;

  constructor(catalog: Catalog) {
    this.#catalog = catalog;
    this.#tallies = new Tallies(catalog);
    if (!searchers.has(catalog)) searchers.set(catalog, new LineSearcher(catalog));
    this.#searcher = searchers.get(catalog)!;
  }

  /** Reads the next piece of the text. It can end anywhere. */
  push(piece: string): void {
    this.#saved.push(piece);
  }

  /** Ends the text, and says what it tells of. */
  end(): LogResult {
    this.#saved.end();
    for (const entry of this.#open.values()) this.#count(entry);
    const errors = this.#unknown;
    const all = this.#tallies.sorted(this.#order.isReversed);
    // Everyday words aren't worth a guess next to an error that may be the real one.
    const hasOnlyGuesses = all.every(({ match }) => match.certainty === "possible");
    const tallies = hasOnlyGuesses && errors.length > 0 ? [] : all;
    const entries = [...tallies.map(({ entry }) => entry), ...errors, ...this.#firstEntries];
    const facts = logFactsOf(entries.map(({ text }) => text));
    const verdicts: Verdict[] = tallies.map(({ match, entry, seen }) => ({
      ...matchVerdict(this.#catalog, match, entry, facts),
      seen,
    }));
    const failures = errors.filter((entry) => entry.root || hasLevel(entry, ERROR_LEVEL));
    const isHarmless = verdicts.length > 0 && verdicts.every(({ situation }) => situation?.harmless === "yes");
    if (isHarmless && failures.length > 0) verdicts.unshift(unknownVerdict(failures, [], facts));
    return {
      verdicts,
      notes: errors[0] ? [unknownNote(this.#unknownCount, errors[0])] : [],
      unknown: unknownVerdict(errors, this.#firstEntries, facts),
      hasUnknown: errors.length > 0,
    };
  }

  #readLines(block: LogLine[], isLast: boolean): void {
    const lines = this.#order.read(block, isLast);
    const { isReversed } = this.#order;
    for (let i = 0; i < lines.length; i++)
      this.#readLine(lines[i]!, this.#lineCount + (isReversed ? lines.length - 1 - i : i));
    this.#lineCount += lines.length;
  }

  #readLine(line: LogLine, place: number): void {
    const parts = partsOf(line.text);
    const role = roleOf(parts[0]!);
    const entry = this.#entryBefore(line, role) ?? this.#startEntry(line, place);
    this.#lastEntry = entry;
    for (let i = 0; i < parts.length; i++) entry.add(parts[i]!, i === 0 ? role : roleOf(parts[i]!));
    if (role !== "frame" && this.#saysSomething(line.wrapping))
      for (const part of partsOf(line.wrapping)) entry.add(part, roleOf(part));
  }

  /** Returns the entry that a line goes on with, if there is one. */
  #entryBefore({ source, text }: LogLine, role: LineRole): Entry | undefined {
    // A prefix can have an ID that is new in each line.
    const entry = this.#open.get(source) ?? (isStamped(text) ? undefined : this.#lastEntry);
    return entry?.takes(role) ? entry : undefined;
  }

  #startEntry(line: LogLine, place: number): Entry {
    const isFull = this.#open.size >= MAX_SOURCES && !this.#open.has(line.source);
    const ending = isFull ? this.#open.keys().next().value! : line.source;
    const ended = this.#open.get(ending);
    if (ended) this.#count(ended);
    if (this.#open.size > 1) this.#open.delete(ending);
    const entry = new Entry(line, place, this.#searcher);
    this.#open.set(line.source, entry);
    if (this.#firstEntries.length < MAX_KEPT) this.#firstEntries.push(entry);
    return entry;
  }

  /** Whether the wrapping of a line is more than a collector's data. That has names and addresses which would mislead. */
  #saysSomething(wrapping: string): boolean {
    if (wrapping === "") return false;
    const { phrases, mentions } = this.#searcher.search(wrapping);
    return phrases.length + mentions.length > 0 || OWN_FIELD.test(wrapping);
  }

  #count(entry: Entry): void {
    const matches = matchEntry(this.#catalog, entry);
    for (const match of matches) this.#tallies.add(match, entry);
    if (matches.length > 0 || !(entry.root || entry.rootFrames.length > 0 || hasLevel(entry, LEVEL))) return;
    this.#unknownCount++;
    const unknown = this.#unknown;
    unknown.splice(unknown.findLastIndex(({ place }) => place < entry.place) + 1, 0, entry);
    if (unknown.length > MAX_KEPT) unknown.pop();
  }
}

function hasLevel({ head }: Entry, level: RegExp): boolean {
  return level.test(head.text) || level.test(head.wrapping);
}
