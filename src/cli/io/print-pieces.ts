import { formatJson, type JsonValue } from "../../core/codec/index.ts";
import type { Node } from "../../core/trace/index.ts";
import { hexGridLines, type TreeOptions, treeTextLines } from "../../inspect/render/index.ts";
import { paintRegion } from "./style.ts";
import type { Terminal } from "./terminal.ts";

/** Lines are joined until they have this many characters. */
const PIECE_LENGTH = 1 << 15;

/** Prints a tree piece by piece. Its text can be 60 times as large as its bytes. */
export async function printTree(terminal: Terminal, root: Node, options: TreeOptions): Promise<void> {
  await printLines(terminal, treeTextLines(root, options));
}

/** Prints lines piece by piece. */
export async function printLines(terminal: Terminal, lines: Iterable<string>): Promise<void> {
  for (const piece of joined(lines)) await terminal.print(piece);
}

/** Writes texts piece by piece, and doesn't wrap them. */
export async function writeLines(terminal: Terminal, lines: Iterable<string>): Promise<void> {
  for (const piece of joined(lines)) await terminal.write(piece);
}

/** Prints rows of hex piece by piece, and an empty line. */
export async function printHex(
  terminal: Terminal,
  bytes: Uint8Array,
  root: Node,
  body: "request" | "response" | "body",
): Promise<void> {
  await writeLines(terminal, hexGridLines(bytes, root, body, paintRegion));
  await terminal.write("\n");
}

/** Prints JSON piece by piece, indented by two spaces. */
export async function printJson(terminal: Terminal, json: JsonValue): Promise<void> {
  await writeLines(terminal, jsonParts(json, ""));
  await terminal.write("\n");
}

function* jsonParts(json: JsonValue, indent: string): Generator<string> {
  if (typeof json !== "object" || json === null) return yield formatJson(json);
  const isList = Array.isArray(json);
  const inner = `${indent}  `;
  let isEmpty = true;
  yield isList ? "[" : "{";
  for (const [key, value] of isList ? json.entries() : Object.entries(json)) {
    if (value === undefined) continue;
    yield `${isEmpty ? "" : ","}\n${inner}${isList ? "" : `${JSON.stringify(key)}: `}`;
    yield* jsonParts(value, inner);
    isEmpty = false;
  }
  yield `${isEmpty ? "" : `\n${indent}`}${isList ? "]" : "}"}`;
}

function* joined(lines: Iterable<string>): Generator<string> {
  let piece = "";
  for (const line of lines) {
    piece += line;
    if (piece.length < PIECE_LENGTH) continue;
    yield piece;
    piece = "";
  }
  if (piece) yield piece;
}
