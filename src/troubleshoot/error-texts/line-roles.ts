import { withoutEscapes } from "../../inspect/explanation/index.ts";

/**
 * What a line is in the entry of a log.
 * - `head`: it starts an entry.
 * - `exception`: it starts with the qualified name of a class, as the exception after a log line does.
 * - `cause`: it has the cause of the exception before it.
 * - `chain`: Python says that the next exception followed from the one before.
 * - `traceback`, `frame`: the start and the places of a stack trace.
 * - `more`: it goes on with the line before it, or marks lines that somebody has left out.
 */
export type LineRole = "head" | "exception" | "cause" | "chain" | "traceback" | "frame" | "more";

/** A level in any case. */
export const LEVEL_WORD: RegExp = /\b(?:trace|debug|info|warn|warning|error|fatal|severe)\b/i;

const STAMP = /^\s{0,8}(?:\[?\d{2,4}[-/:]\d|%\d\||\{"|\[?(?:TRACE|DEBUG|INFO|WARN|WARNING|ERROR|FATAL)\b)/;
const EXCEPTION = String.raw`[a-z]\w{0,40}(?:\.[\w$]{1,80}){1,12}(?:Exception|Error)\b`;
/** Where Spring or a paste has joined a chain of causes. */
const JOINT = /(?<=\S) {1,8}(?=Caused by: |nested exception is |---> )/;
/** Line breaks in JSON and syslog, the end of a JSON field, and the start of one that has a trace. */
const BREAK = new RegExp(
  String.raw`(?:\\{1,4}r)?\\{1,4}n|#012|${JOINT.source}|(?<!\\)"(?=, ?"[\w@. -]{1,40}":|\}{1,9}$)|(?<=": ?")(?=${EXCEPTION}|Traceback \()`,
);

/** A function in the stack of a goroutine. Its arguments are addresses. */
export const GO_FRAME: RegExp =
  /^([a-z][\w./%-]{0,200}(?:\(\*?[\w[\].]{1,80}\)[\w.]{1,120})?)\((?:\{?0x[^()]{0,400}|\.{3})?\)$/;

const ROLES: readonly (readonly [LineRole, RegExp])[] = [
  ["head", STAMP],
  ["frame", /^\s{0,40}(?:at \S|File "|\.{3} \d)/],
  ["cause", /^\s{0,40}(?:Caused by|nested exception is|\[cause\]: (?!undefined)|originalError: (?!undefined)|---> )/],
  ["traceback", /^\s{0,8}Traceback \(most recent/],
  ["chain", /^\s{0,8}(?:During handling of the above|The above exception was the direct)/],
  ["frame", GO_FRAME],
  ["more", /^(?:\s|[}\])]|$|goroutine \d|\[signal |created by |[(<[]?(?:\.{3,9}|…|snip)[)>\]]?\s{0,8}$)/],
  ["exception", new RegExp(`^${EXCEPTION}`)],
];

/** Returns the parts of a line as a program wrote them, with escapes undone. */
export function partsOf(line: string): string[] {
  if (line.includes("\\") || line.includes("#012"))
    return line
      .split(BREAK)
      .map((part) => (part.includes("\\") ? withoutEscapes(part.replace(/\\{1,4}[rt]/g, " ")) : part));
  // Searches are fastest if they start with a rare character.
  const isJoined = line.includes("Caused by: ", 1) || line.includes("xception is ") || line.includes("-> ");
  return isJoined ? line.split(JOINT) : [line];
}

/** Whether a line starts with a time or a level, or is JSON. Such a line starts an entry. */
export function isStamped(line: string): boolean {
  return STAMP.test(line);
}

/** Tells what a part of a line is. */
export function roleOf(part: string): LineRole {
  for (const [role, pattern] of ROLES) if (pattern.test(part)) return role;
  return "head";
}
