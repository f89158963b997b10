import type { Mention } from "./error-texts.ts";
import type { LineRole } from "./line-roles.ts";
import type { LineSearcher } from "./line-searcher.ts";
import type { KnownMessage, Phrase } from "./phrases.ts";
import type { LogLine } from "./saved/log-line.ts";

/** An entry keeps this much text for its facts, such as an address. */
const MAX_KEPT_LINES = 24;
const MAX_KEPT_LENGTH = 2_000;
const MAX_FRAMES = 40;
const MAX_SIZES = 10;
/** A large number after a word that says that it's a size. Timestamps and offsets often look like text, too. */
const SIZE =
  /(?:receive|size|len|frame|larger|exceeds|too (?:large|long|big)|read)[^\n\d]{0,30}?(?:\d+: )?(?<![\w.-])(-\d{5,10}|\d{8,10})\b(?!\.\d)|\b(\d{8,10}) bytes/gi;
const SHORTEST_SIZE = 5;
const CODE = /(?:err(?:or)?[_ ]?code\W{1,8}?(?:int\()?|\[error |Exception: \[)(-?[1-9]\d{0,4})\b/gi;
const MAX_CODES = 50;
const MAX_STATEMENTS = 100;
const PYTHON_FRAME = /^\s{0,40}File "/;

/** Where in an entry something is. The deeper, the closer to the root cause. */
export type Depth = number;
/** The depth of what only a stack frame has. That can be the context of a message, but not a message. */
export const IN_FRAME: Depth = Number.NEGATIVE_INFINITY;

/** A known message in an entry. */
export interface FoundMessage {
  message: KnownMessage;
  depth: Depth;
  /** Whether a statement is the message of an exception. A class after the statement is only a value in it. */
  isThrown?: boolean;
}

/** One event of a log: a line, with its stack trace and its chain of causes. It takes bounded memory. */
export class Entry {
  readonly phrases: Map<Phrase, Depth> = new Map();
  /** The statements from the programs' sources that its lines have. */
  readonly statements: FoundMessage[] = [];
  /** `isNumber` says that the entry has only the number of the error code. Most entries have no code, and no map. */
  codes: Map<number, Mention & { depth: Depth; isNumber: boolean }> | undefined;
  /** Numbers that are called a size, and may be the first bytes of another protocol. */
  sizes: Map<number, Depth> | undefined;
  /** The innermost exception. */
  root: { text: string; depth: Depth } | undefined;
  /** The frames nearest to where the root was thrown, the innermost first. Python's have their lines of code before them. */
  rootFrames: string[] = [];
  /** Its first line. */
  readonly head: LogLine;
  /** Grows from the top of the file to its bottom, also within one line. */
  readonly place: number;
  readonly #searcher: LineSearcher;
  readonly #kept: string[] = [];
  #depth: Depth = 0;
  /** Whether Python's traceback hasn't reached its exception yet. */
  #isInTraceback = false;
  /** The last frames of the traceback that is being read. */
  #traceback: string[] = [];
  /** Whether the next frames are the root's. */
  #isBelowRoot = true;
  #text: string | undefined;

  constructor(head: LogLine, place: number, searcher: LineSearcher) {
    this.head = head;
    this.place = place;
    this.#searcher = searcher;
  }

  get lineNumber(): number {
    return this.head.number;
  }

  /** Its lines that matter, and the start of its stack trace. */
  get text(): string {
    const { root } = this;
    this.#text ??= (root && !this.#kept.includes(root.text) ? [...this.#kept, root.text] : this.#kept).join("\n");
    return this.#text;
  }

  /** Whether a line of this role belongs to the entry. */
  takes(role: LineRole): boolean {
    if (role === "head" || role === "traceback") return this.#isInTraceback;
    return role !== "exception" || this.#isInTraceback || this.root === undefined;
  }

  /** Adds a line, or a part of one. */
  add(text: string, role: LineRole): void {
    const isFirst = this.#kept.length === 0;
    const endsTraceback = this.#isInTraceback && (role === "head" || role === "exception");
    const isException = endsTraceback || role === "cause" || role === "exception";
    // Python prints the root first, and Java last.
    if (role === "chain") this.#depth--;
    else if (isException && !endsTraceback && !isFirst) this.#depth++;
    const isFrame = role === "frame" || (role === "more" && this.#isInTraceback);
    // People often paste a traceback without its first line.
    const isPythonFrame = role === "frame" && this.root === undefined && PYTHON_FRAME.test(text);
    if (role === "traceback" || role === "chain" || isPythonFrame) this.#isInTraceback = true;
    else if (endsTraceback) this.#isInTraceback = false;

    const kept = text.slice(0, MAX_KEPT_LENGTH);
    this.#text = undefined;
    if (isFrame) this.#keepFrame(kept);
    else if (isException) this.#addException(kept, endsTraceback);
    const hasPhrases = this.#search(text, isFrame ? IN_FRAME : this.#depth);
    const room = hasPhrases || isException ? MAX_KEPT_LINES : MAX_KEPT_LINES / 2;
    if (this.#kept.length < room) this.#kept.push(kept);
  }

  #addException(text: string, endsTraceback: boolean): void {
    const isRoot = this.root === undefined || this.#depth > this.root.depth;
    this.#isBelowRoot = isRoot && !endsTraceback;
    if (!isRoot) return;
    this.root = { text, depth: this.#depth };
    this.rootFrames = this.#traceback.reverse();
    this.#traceback = [];
  }

  #keepFrame(text: string): void {
    if (!this.#isInTraceback) {
      if (this.#isBelowRoot && this.rootFrames.length < MAX_FRAMES) this.rootFrames.push(text);
    } else if (/\w/.test(text) && this.#traceback.push(text) > MAX_FRAMES) this.#traceback.shift();
  }

  /** Notes what a line has. Returns whether it has a phrase of a situation's message. */
  #search(text: string, depth: Depth): boolean {
    const { phrases, statements, mentions } = this.#searcher.search(text);
    const { words } = this.#searcher;
    for (const phrase of phrases) this.phrases.set(phrase, Math.max(depth, this.phrases.get(phrase) ?? IN_FRAME));
    if (depth === IN_FRAME) return phrases.length > 0;
    for (const { message, isThrown } of statements) this.#addStatement(message, depth, isThrown);
    for (const mention of mentions) this.#addCode(mention, depth, false);
    if (words.longestNumber > 0 && text.search(CODE) >= 0)
      for (const [, code] of text.matchAll(CODE))
        this.#addCode(
          { code: Number(code), isSentence: false, isName: false, isClass: false, isForeign: false },
          depth,
          true,
        );
    if (words.longestNumber >= SHORTEST_SIZE && text.search(SIZE) >= 0)
      for (const [, a, b] of text.matchAll(SIZE)) {
        this.sizes ??= new Map();
        if (this.sizes.size < MAX_SIZES) this.sizes.set(Number(a ?? b), depth);
      }
    return phrases.length > 0;
  }

  #addStatement(message: KnownMessage, depth: Depth, isThrown: boolean): void {
    const earlier = this.statements.find((found) => found.message === message);
    if (earlier && isThrown) earlier.isThrown = true;
    if (earlier) earlier.depth = Math.max(earlier.depth, depth);
    else if (this.statements.length < MAX_STATEMENTS) this.statements.push({ message, depth, isThrown });
  }

  #addCode({ code, isSentence, isName, isClass, isForeign }: Mention, depth: Depth, isNumber: boolean): void {
    this.codes ??= new Map();
    const earlier = this.codes.get(code);
    if (!earlier && this.codes.size >= MAX_CODES) return;
    this.codes.set(code, {
      code,
      depth: Math.max(depth, earlier?.depth ?? depth),
      isSentence: isSentence || earlier?.isSentence === true,
      isName: isName || earlier?.isName === true,
      isClass: isClass && earlier?.isClass !== false,
      isForeign: isForeign && earlier?.isForeign !== false,
      isNumber: isNumber && earlier?.isNumber !== false,
    });
  }
}
