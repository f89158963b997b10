import { readFileSync } from "node:fs";
import { join, parse } from "node:path";
import { listFolder } from "../../../live/folders/index.ts";
import { findPackagePath } from "../../../live/package/index.ts";
import type { Terminal } from "../../io/terminal.ts";
import { wrongUsage } from "./flags.ts";

/** The packages' names, where they differ from their files. */
const ALIASES: ReadonlyMap<string, string> = new Map([
  ["confluent-kafka", "librdkafka"],
  ["@platformatic/kafka", "platformatic"],
]);

/** Returns the path of each shipped adapter, by its library. */
export function listAdapterFiles(kind: "client" | "codec"): Map<string, string> {
  const folder = findPackagePath(`adapters/${kind}`);
  return new Map(
    listFolder(folder)
      .sort()
      .map((file) => [parse(file).name, join(folder, file)]),
  );
}

/** Returns the path of a library's adapter, if kwire has one. */
export function findAdapterFile(kind: "client" | "codec", library: string): string | undefined {
  return listAdapterFiles(kind).get(ALIASES.get(library) ?? library.toLowerCase());
}

/** Prints a shipped adapter, or the names of all. */
export function printAdapter(terminal: Terminal, kind: "client" | "codec", library: string | true): Promise<void> {
  const files = listAdapterFiles(kind);
  if (library === true) return terminal.write(`${[...files.keys()].join("\n")}\n`);
  const file = findAdapterFile(kind, library);
  if (file) return terminal.write(readFileSync(file));
  throw wrongUsage(`--print-adapter: expected one of ${[...files.keys()].join(", ")}, got ${JSON.stringify(library)}`);
}
