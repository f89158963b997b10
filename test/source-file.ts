import { readFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parseSync, Visitor } from "oxc-parser";
import { listFilesBelow } from "../src/live/folders/index.ts";

const ROOT = fileURLToPath(new URL("..", import.meta.url));

/** The source files that are made by a program, and so kept to no rule of style. */
const GENERATED = [
  "src/core/catalog/catalog-data.ts",
  "src/core/catalog/catalog-facts.ts",
  "src/core/catalog/catalog-words.ts",
  "src/core/catalog/client-name-data.ts",
  "src/generate/wireshark/lua-code.ts",
  "src/core/messages/api-keys.ts",
  "src/core/messages/error-codes.ts",
  "src/core/messages/message-types.ts",
  "src/core/messages/retriable-codes.ts",
  "src/troubleshoot/known-problems/advice-data.ts",
  "src/troubleshoot/known-problems/library-data.ts",
  "src/troubleshoot/situations/finding-data.ts",
  "src/troubleshoot/situations/situation-data.ts",
  "src/core/rules/evidence-data.ts",
  "src/core/rules/protection-data.ts",
  "src/core/rules/rule-data.ts",
  "src/inspect/formats/format-data.ts",
  "src/inspect/samples/exchange-data.ts",
  "src/inspect/specification/releases/note-data.ts",
  "src/inspect/recognize/pattern-data.ts",
  "src/troubleshoot/error-texts/statement-data.ts",
];

/** Lists the files below a folder, as paths from the root of the checkout, in order. */
export function filesBelow(folder: string, ending: RegExp): string[] {
  const paths = listFilesBelow(ROOT + folder).map((path) => `${folder}/${path}`);
  return paths
    .filter((path) => ending.test(path) && !GENERATED.includes(path) && !path.includes("/node_modules/"))
    .sort();
}

/** Reads a file of the checkout as text. */
export function readText(path: string): string {
  return readFileSync(ROOT + path, "utf8");
}

/** Parses TypeScript. */
export function parseSource(path: string, text: string): ReturnType<typeof parseSync> {
  const parsed = parseSync(path, text);
  if (parsed.errors.length > 0) throw new Error(`${path}: ${parsed.errors[0]!.message}`);
  return parsed;
}

/** A module that a file names. */
export interface ModuleRequest {
  module: string;
  /** Whether the compiler drops it. */
  typeOnly: boolean;
}

/** What a file asks of the world: modules, and the globals it uses. */
export interface Requests {
  modules: ModuleRequest[];
  identifiers: Set<string>;
}

/** Finds every `import`, `export … from`, `import()` and `import("…").Type` of a file. */
export function requestsOf(path: string): Requests {
  const text = readText(path);
  const modules: ModuleRequest[] = [];
  const identifiers = new Set<string>();
  const add = (literal: { start: number; end: number }, typeOnly = false): void => {
    modules.push({ module: text.slice(literal.start + 1, literal.end - 1), typeOnly });
  };
  new Visitor({
    ImportDeclaration: ({ source, importKind }) => add(source, importKind === "type"),
    ExportNamedDeclaration: ({ source, exportKind }) => source && add(source, exportKind === "type"),
    ExportAllDeclaration: ({ source, exportKind }) => add(source, exportKind === "type"),
    ImportExpression: ({ source }) => add(source),
    TSImportType: ({ source }) => add(source, true),
    Identifier: ({ name }) => identifiers.add(name),
  }).visit(parseSource(path, text).program);
  return { modules, identifiers };
}
