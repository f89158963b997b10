import { createRequire } from "node:module";
import type * as DotProperties from "dot-properties";
import { KwireError } from "../../../core/error/index.ts";
import { grouped } from "../../../core/text/index.ts";

const require = createRequire(import.meta.url);

/** Limits memory: each line becomes several objects. */
const MAX_LINES = 100_000;

/** One setting of a file. */
export interface Property {
  key: string;
  value: string;
  /** The line where it begins, from 1. */
  line: number;
  /** Its lines as they are written. Only Java's settings have them, because kcat has no continued lines. */
  written?: readonly string[] | undefined;
  /** Why the value can't be used. That only matters if kwire needs it. */
  problem?: string | undefined;
  /** The key as an application's file spells it. */
  name?: string;
  /** Its file. A profile or a login can have its own. */
  path?: string;
  /** Whether the value has several lines, so that it may have run into a password. */
  isComposed?: boolean;
  /** Whether `${…}` in the value is plain text. */
  isLiteral?: boolean;
  /** Whether a value of a `.env` file has a `#` and no quotes. */
  hasBareHash?: boolean;
  /** Whether one of Spring's resources has neither `file:` nor `classpath:`. */
  isBarePath?: boolean;
  /** Whether `name` is a block of JAAS options, and not one key. */
  isEntry?: boolean;
  /** The placeholders that are still in the value, and why. */
  failures?: { variable: string; reason: string }[];
}

/**
 * Splits a file at CRLF, LF and CR.
 * @throws KwireError `file`
 */
export function linesOf(text: string, location: string): string[] {
  const lines = text.split(/\r\n|\r|\n/, MAX_LINES + 1);
  if (lines.length <= MAX_LINES) return lines;
  throw new KwireError(`expected at most ${grouped(MAX_LINES)} lines`, { code: "file", location });
}

/**
 * Reads the format of Java's `Properties.load`. Continued lines are joined first, because dot-properties gets them wrong after
 * CR and inside an escape.
 */
export function parseJavaProperties(lines: readonly string[]): Property[] {
  const { parseLines }: typeof DotProperties = require("dot-properties");
  const properties: Property[] = [];
  let joined = "";
  let line = 0;
  for (const [index, indented] of lines.entries()) {
    const text = indented.replace(/^[ \t\f]+/, "");
    if (joined === "" && /^(?:[#!]|$)/.test(text)) continue;
    if (joined === "") line = index + 1;
    const continues = text.replaceAll("\\\\", "").endsWith("\\");
    joined += continues ? text.slice(0, -1) : text;
    if (continues && index < lines.length - 1) continue;
    const [pair] = parseLines(joined);
    const hasBadEscape = /\\u(?![\da-fA-F]{4})/.test(joined.replaceAll("\\\\", "/"));
    const problem = hasBadEscape ? "expected four hex digits after \\u. Write a backslash as \\\\" : undefined;
    const written = lines.slice(line - 1, index + 1);
    if (Array.isArray(pair)) properties.push({ key: pair[0]!, value: pair[1]!, line, written, problem });
    joined = "";
  }
  return properties;
}

/** Reads the format of `kcat -F`. It has no continued lines, and only drops backslashes before `:` and `=`. */
export function parseKcatProperties(lines: readonly string[]): Property[] {
  return lines.flatMap((text, index) => {
    const plain = text.replace(/(?<!\\)\\+(?=[:=])/g, "");
    const [start, key] = /^\s*([\w.-]+)(?:[ \t]*[=:]|[ \t]|$)/.exec(plain) ?? [];
    return start ? [{ key: key!, value: plain.slice(start.length), line: index + 1 }] : [];
  });
}
