import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { gunzipSync } from "node:zlib";
import { parquetMetadata, parquetReadObjects } from "hyparquet";
import { split } from "shlex";
import { INPUTS } from "./release.ts";

/** Runs `kwire`. */
export type Run = (args: string[], input: string) => Promise<{ code: number | null; stdout: string }>;

/** What a program can read from a run. */
export interface Result {
  code: number | null;
  output: unknown;
}

/** The lines below a key or value that has its content on its own line. Like keys in JSON, they were only added. */
const INSIDE_VALUE = /^(([ |]*)\+-- (?:key|value) bytes = .*\(varint len=\d+\) .*\n)(?:\2[ |] {3}[ |]*\+-- .*\n)+/gm;

/** The last step of a line can say which part of a text for people is a result. */
const VIEWS: Record<string, (text: string) => unknown> = {
  exit: () => null,
  /** The first column of a table. */
  rows: (text) => text.match(/^ *\d+(?= )/gm)?.map(Number) ?? [],
  /** The names, values and places in a tree, without the descriptions. */
  tree: (text) => text.replace(INSIDE_VALUE, "$1").match(/^.*\[0x\w+, \d+B\]/gm),
};

/**
 * Runs a pipeline of sub-commands.
 * @param line may start with `echo TEXT` or `hex FILE`, and end with a view. `IN/` is the folder of the inputs. With `OUT`,
 * an empty folder, the output is the tables in it.
 */
export async function resultOf(run: Run, line: string): Promise<Result> {
  const out = mkdtempSync(join(tmpdir(), "kwire-tables-"));
  const steps = line.split(" | ");
  const view = Object.hasOwn(VIEWS, steps.at(-1)!) ? VIEWS[steps.pop()!]! : valuesIn;
  try {
    let last: Awaited<ReturnType<Run>> = { code: 0, stdout: "" };
    for (const step of steps) {
      const args = split(step).map((word) => (word === "OUT" ? out : word.replace(/^IN(?=\/)/, () => INPUTS)));
      if (args[0] === "echo") last.stdout = `${args[1]}\n`;
      else if (args[0] === "hex") last.stdout = readFileSync(args[1]!, "hex");
      else last = await run(args, last.stdout);
    }
    const text = last.stdout.replaceAll(JSON.stringify(INPUTS).slice(1, -1), "IN");
    return { code: last.code, output: line.includes("OUT") ? await tablesIn(out) : view(text) };
  } finally {
    rmSync(out, { recursive: true });
  }
}

/** Returns the documents of JSON, or else the text. An int64 stays exact as a string. */
export function valuesIn(text: string): unknown {
  if (!/^[{[]/.test(text)) return text;
  const exact = (_: string, value: unknown, context?: { source: string }): unknown =>
    Number.isInteger(value) && !Number.isSafeInteger(value) ? `${context!.source}n` : value;
  // Stories are one document with a line for each record.
  return text.split(/(?<![[,])\n(?=[{[])/).map((document) => JSON.parse(document, exact));
}

async function tablesIn(folder: string): Promise<unknown> {
  const tables: unknown[] = [];
  const plainName = (name: string): string => name.replace(/^table-/, "");
  for (const name of readdirSync(folder).sort((a, b) => (plainName(a) < plainName(b) ? -1 : 1))) {
    const file = new Uint8Array(readFileSync(join(folder, name))).buffer;
    const time = parquetMetadata(file).schema.find(({ converted_type }) => converted_type === "TIMESTAMP_MICROS");
    const rows = await parquetReadObjects({
      file,
      compressors: { GZIP: (page) => gunzipSync(page) },
      parsers: { timestampFromMicroseconds: (microseconds: bigint) => microseconds } as never,
    });
    const text = JSON.stringify(rows, (key, value) => {
      if (typeof value === "bigint") return `${value}n`;
      return (key === "request" || key === "response") && typeof value === "string" ? valuesIn(value) : value;
    });
    tables.push({ name, hasZone: time?.logical_type !== undefined, rows: JSON.parse(text) });
  }
  return tables;
}
