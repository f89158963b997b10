import { existsSync } from "node:fs";
import { normalize, sep } from "node:path";
import type { Command } from "commander";
import { findPackagePath } from "../../live/package/index.ts";
import type { Terminal } from "./terminal.ts";

/** The options that can read an example. An option that writes must never get a path in the package. */
const READING_OPTIONS = ["registry", "valueSchema"];

/** Makes a command read the package's file, for each path below `examples/` that the current folder doesn't have. */
export function usePackagedExamples(command: Command, terminal: Terminal): void {
  const replace = (value: unknown): unknown => {
    if (Array.isArray(value)) return value.map(replace);
    const packaged = typeof value === "string" && findPackagedExample(value);
    if (!packaged) return value;
    terminal.note(`Reading the example that comes with kwire, because this folder has no ${value}.`);
    return packaged;
  };
  const positions = command.registeredArguments.flatMap((argument, index) =>
    ["file", "path"].includes(argument.name()) ? index : [],
  );
  const paths = positions.flatMap((index) => command.processedArgs[index] ?? "-");
  for (const index of positions) command.processedArgs[index] = replace(command.processedArgs[index]);
  // The examples' schemas have common IDs, and would misread the user's own records.
  if (command.name() === "tap" || !paths.every(findPackagedExample)) return;
  for (const name of READING_OPTIONS) {
    const value: unknown = command.getOptionValue(name);
    if (value !== undefined) command.setOptionValue(name, replace(value));
  }
}

function findPackagedExample(path: string): string | undefined {
  if (!normalize(path).startsWith(`examples${sep}`) || existsSync(path)) return undefined;
  const packaged = findPackagePath(path);
  return existsSync(packaged) ? packaged : undefined;
}
