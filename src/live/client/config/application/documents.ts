import { decodeLeniently } from "../../../../core/text/index.ts";
import { decodeJavaProperties } from "../../small-files.ts";
import { linesOf, type Property, parseJavaProperties } from "../properties.ts";
import { parseYaml } from "./yaml.ts";

/** How an application's file is written. */
export type FileSyntax = "yaml" | "env" | "properties";

const VARIABLE = /^[ \t]*(?:export +)?(\w+) *=(?: *"((?:\\[\s\S]|[^"\\])*)"| *'([^']*)'|(.*))/gm;

/** Tells the syntax from the content, so that the file can be a pipe. */
export function detectSyntax(text: string, path: string): FileSyntax {
  if (/\.ya?ml$/i.test(path)) return "yaml";
  if (path.endsWith(".properties")) return "properties";
  const first = /^[ \t]*[^\s#!].*/m.exec(text)?.[0].trim() ?? "";
  if (/^(?:---|\{)/.test(first) || (/^[\w.-]+:/.test(first) && /^[\w.-]+: *[\r\n]+ +\S/m.test(text))) return "yaml";
  return /^(?:export +)?[A-Z][A-Z\d]*_\w+ *=/m.test(text) ? "env" : "properties";
}

/** Reads the documents of a file, with the keys as they are written. */
export function parseDocuments(bytes: Uint8Array, path: string): Property[][] {
  const text = decodeLeniently(bytes);
  const parse = {
    yaml: () => parseYaml(text, path),
    env: () => [parseVariables(text)],
    properties: () => splitProperties(linesOf(decodeJavaProperties(bytes), path)),
  }[detectSyntax(text, path)];
  return parse().map((document) => document.map((property) => ({ ...property, path })));
}

/** Drops what differs between the spellings of a name: `group-id`, `groupId`, `GROUP_ID`. */
export function squashName(name: string): string {
  return name.toLowerCase().replace(/[^a-z\d]/g, "");
}

function splitProperties(lines: readonly string[]): Property[][] {
  const documents: Property[][] = [[]];
  let previous = 0;
  for (const property of parseJavaProperties(lines)) {
    if (lines.slice(previous, property.line).some((line) => /^[#!]--- *$/.test(line))) documents.push([]);
    previous = property.line;
    const document = documents.at(-1)!;
    const key = property.key.replace(/\[\d+\]$/, "");
    const last = document.at(-1);
    if (key !== property.key && last?.key === key) last.value += `,${property.value}`;
    else document.push({ ...property, key });
  }
  return documents;
}

/** Node's `parseEnv` gives no line numbers, and ends a JAAS entry at its first escaped quote. */
export function parseVariables(text: string): Property[] {
  let line = 1;
  let offset = 0;
  return Array.from(text.matchAll(VARIABLE), ({ 1: key, 2: quoted, 3: literal, 4: bare, index }) => {
    for (; offset < index; offset++) if (text[offset] === "\n") line++;
    const unescaped = quoted?.replace(/\\(["\\$n])/g, (_, escaped) => (escaped === "n" ? "\n" : escaped));
    const value = literal ?? (unescaped ?? bare!.split(" #")[0]!.trim()).replace(/^\$([A-Z]+_[A-Z\d_]+)$/, "$${$1}");
    // Spring replaces placeholders in its own variables, whatever the quotes were.
    const isLiteral = literal !== undefined && !key!.startsWith("SPRING_");
    const hasBareHash = bare !== undefined && value.includes("#");
    return { key: key!, value, line, isLiteral, hasBareHash, isComposed: value.includes("\n") };
  });
}
