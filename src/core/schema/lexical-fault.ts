import { quote } from "./java-text.ts";

/** Explains why no JSON token can start at this position. */
export function lexicalFault(text: string, offset: number): string {
  const before = text.slice(Math.max(0, offset - 6), offset);
  if (offset >= text.length) return "unexpected end of input in a string, comment or number";
  if (/\\(u[0-9a-fA-F]{0,3})?$/.test(before + text[offset]))
    return 'invalid escape in a string; write a backslash as "\\\\"';
  switch (text[offset]) {
    case "\ufeff":
      return "the file has a byte-order mark; save it as UTF-8 without one";
    case "#":
      return '"#" does not start a comment; use "//" or "/*"';
    case "'":
      return "single quotes are not allowed; use double quotes";
  }
  if (/(^|[^*/])\/$/.test(before)) return '"/" does not start a comment; use "//" or "/*"';
  const word = /^[\p{L}_$][\p{L}\p{N}_$]*/u.exec(text.slice(offset, offset + 80))?.[0];
  if (word) return `${quote(word)} isn't a JSON value; put text in double quotes`;
  if (/[-+.0-9]/.test(text[offset]!) || /\d(\.|[eE][+-]?)$/.test(before)) return "this isn't a valid JSON number";
  return `unexpected character ${quote(String.fromCodePoint(text.codePointAt(offset)!))}`;
}
