import { widthOf } from "./wrap.ts";

/** Joins phrases with spaces. One that doesn't fit into the width begins an indented line. */
export function fill([first = "", ...phrases]: readonly string[], width: number, indent: number): string {
  let text = first;
  let used = widthOf(first);
  for (const phrase of phrases) {
    const length = widthOf(phrase);
    const fits = used + 1 + length <= width;
    text += fits ? ` ${phrase}` : `\n${" ".repeat(indent)}${phrase}`;
    used = (fits ? used + 1 : indent) + length;
  }
  return text;
}
