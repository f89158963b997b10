import type { Value } from "../core/layout/index.ts";

const WIDTH = 110;

/** Returns a docstring with wrapped paragraphs. Text that would end the comment is escaped. */
export function docComment(paragraphs: readonly (string | undefined)[], indent = ""): string {
  const lines = paragraphs.filter((text) => text !== undefined && text !== "").flatMap((text) => wrapped(text!));
  if (lines.length === 0) return "";
  if (lines.length === 1) return `${indent}/** ${lines[0]} */\n`;
  return `${indent}/**\n${lines.map((line) => `${indent} * ${line}\n`).join("")}${indent} */\n`;
}

/** Returns the paragraph that names a field's default. Arrays, bytes and structs have none, unless it's null. */
export function defaultTag(value: Value): string | undefined {
  if (typeof value === "object" && value !== null) return undefined;
  return `@default ${typeof value === "string" ? JSON.stringify(value) : value}`;
}

function wrapped(text: string): string[] {
  const lines: string[] = [];
  let line = "";
  for (const word of text.replaceAll("*/", "* /").split(/\s+/)) {
    if (line !== "" && line.length + word.length >= WIDTH) {
      lines.push(line);
      line = "";
    }
    line += line === "" ? word : ` ${word}`;
  }
  return line === "" ? lines : [...lines, line];
}
