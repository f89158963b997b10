import { existsSync } from "node:fs";
import { sep } from "node:path";
import type { Command } from "commander";
import { KwireError } from "../../core/error/index.ts";
import { compileWildcard } from "../../core/text/index.ts";
import { listFolder } from "../../live/folders/index.ts";

const AFTER_SEPARATOR = sep === "/" ? /(?<=\/)/ : /(?<=[/\\])/;

const hasOneArgument = ({ args }: Command): boolean => args.length === 1;

/** When a command also takes files in place of names or text. */
const TAKES_FILES: Readonly<Record<string, (command: Command) => boolean>> = {
  decode: hasOneArgument,
  encode: hasOneArgument,
  explain: hasOneArgument,
  diff: (command) => command.opts().bytes === true,
};

/**
 * Expands `*` in the paths that a command reads, because Windows shells don't. A path is an argument or an option's value
 * that the help calls `file` or `path`.
 * @throws KwireError `usage` if several files match where the command reads one
 */
export function expandStars(command: Command): void {
  const names = command.registeredArguments.map((argument) => argument.name());
  const mayBeFile = TAKES_FILES[command.name()]?.(command);
  command.processedArgs = command.processedArgs.map((value: unknown, i) => {
    const isPath = names[i] === "file" || names[i] === "path";
    if (!isPath && !mayBeFile) return value;
    if (Array.isArray(value)) return isPath ? value.flatMap(matchingPaths) : value.map(onlyPath);
    return typeof value === "string" ? onlyPath(value) : value;
  });
  for (const option of command.options) {
    const value: unknown = command.getOptionValue(option.attributeName());
    if (typeof value === "string" && /<(file|path)>/.test(option.flags) && option.long !== "--out")
      command.setOptionValue(option.attributeName(), onlyPath(value));
  }
}

function onlyPath(pattern: string): string {
  const paths = matchingPaths(pattern);
  if (paths.length === 1) return paths[0]!;
  const reason = `expected one file, got ${paths.length}. Name one, such as ${paths[0]}`;
  throw new KwireError(reason, { code: "usage", location: pattern });
}

/** Returns the paths that match, sorted, or else the pattern itself. Only `*` is special. */
export function matchingPaths(pattern: string): string[] {
  if (!pattern.includes("*") || existsSync(pattern)) return [pattern];
  let paths = [""];
  for (const part of pattern.split(AFTER_SEPARATOR)) {
    const end = ["/", sep].find((separator) => part.endsWith(separator)) ?? "";
    const wanted = part.slice(0, part.length - end.length);
    paths = paths.flatMap((folder) => namesIn(folder, wanted).map((name) => folder + name + end));
  }
  const found = paths.filter((path) => existsSync(path));
  return found.length > 0 ? found.sort() : [pattern];
}

function namesIn(folder: string, pattern: string): string[] {
  if (!pattern.includes("*")) return [pattern];
  const fold = (name: string): string => (process.platform === "win32" ? name.toLowerCase() : name);
  const isMatch = compileWildcard(fold(pattern));
  const isHidden = (name: string): boolean => name.startsWith(".") && !pattern.startsWith(".");
  try {
    return listFolder(folder || ".").filter((name) => isMatch(fold(name)) && !isHidden(name));
  } catch {
    // As in a shell, nothing matches in a folder that can't be listed.
    return [];
  }
}
