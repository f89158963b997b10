import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { parquetMetadata, parquetSchema, type SchemaTree } from "hyparquet";
import { INPUTS } from "./release.ts";

/** Runs `kwire`, and returns its standard output. */
export type Command = (args: string[], input: string) => Promise<string>;

/**
 * Runs a pipeline of sub-commands, and lists the keys of its JSON or the columns of its tables.
 * @param line may start with `echo TEXT` or `hex FILE`; `IN/` is the folder of the inputs, and `OUT` an empty folder
 */
export async function shapeOf(kwire: Command, line: string): Promise<string[]> {
  const out = mkdtempSync(join(tmpdir(), "kwire-tables-"));
  try {
    let text = "";
    for (const step of line.split(" | ")) {
      const args = step.split(" ").map((word) => (word === "OUT" ? out : word.replace(/^IN(?=\/)/, () => INPUTS)));
      if (args[0] === "echo") text = `${args.slice(1).join(" ")}\n`;
      else text = args[0] === "hex" ? readFileSync(args[1]!, "hex") : await kwire(args, text);
    }
    const shape = line.includes("OUT") ? tablesIn(out) : documentsIn(text).flatMap((json) => keysOf(json, ""));
    return [...new Set(shape)].sort();
  } finally {
    rmSync(out, { recursive: true });
  }
}

function documentsIn(text: string): unknown[] {
  return text.split(/\n(?=[{[])/).map((document) => JSON.parse(document));
}

/** A key is listed apart from its type, so that a null may get a value later. */
export function keysOf(json: unknown, path: string): string[] {
  if (json === null) return [];
  if (Array.isArray(json)) return json.flatMap((element) => keysOf(element, `${path}[]`));
  if (typeof json !== "object") return [`${path}: ${typeof json}`];
  return Object.entries(json).flatMap(([key, value]) => [`${path}.${key}`, ...keysOf(value, `${path}.${key}`)]);
}

function tablesIn(folder: string): string[] {
  const files = readdirSync(folder, { recursive: true, encoding: "utf8" }).filter((file) => file.endsWith(".parquet"));
  return files.flatMap((file) => {
    const { children } = parquetSchema(parquetMetadata(new Uint8Array(readFileSync(join(folder, file))).buffer));
    // docs/upgrading.md explains the prefix.
    const table = file.replaceAll("\\", "/").replace(/^table-(?=_)/, "");
    return children.flatMap(columnsOf).map((column) => `${table} ${column}`);
  });
}

function columnsOf({ path, element, children }: SchemaTree): string[] {
  const column = `${path.join(".")}: ${[element.type, element.converted_type].filter(Boolean).join(" ")}`;
  const logical = element.logical_type ? [`${column} ${JSON.stringify(element.logical_type)}`] : [];
  return [column, ...logical, ...children.flatMap(columnsOf)];
}
