import { readFileSync, statSync } from "node:fs";
import { delimiter, join, parse } from "node:path";
import { listFolder } from "../../../live/folders/index.ts";
import { findPackagePath } from "../../../live/package/index.ts";

/** An adapter of `--print-adapter`. */
interface ShippedAdapter {
  /** The versions that its first comment names. */
  versions: string[];
  /** The commands that print it, install its library and build it. */
  setup: string[];
  /** The command that starts it. */
  command: string;
}

const COMPILED = [".go", ".java"];
/** The indented lines of an adapter's first comment. The last one runs the checks. */
const COMMANDS = /(?<=^(?:#|\/\/)(?:\t| {3})).+/gm;

/** Finds the shipped adapter that a command runs unchanged. A compiled one needs its source next to it. */
export function findShippedAdapter(command: readonly string[]): ShippedAdapter | undefined {
  const folder = findPackagePath("adapters/client");
  const paths = command.flatMap((word) => word.split(delimiter));
  for (const file of listFolder(folder)) {
    const { ext } = parse(file);
    const source = readFileSync(join(folder, file), "utf8");
    const sourcePaths = paths.flatMap((path) => [path, ...(COMPILED.includes(ext) ? listSources(path, ext) : [])]);
    if (sourcePaths.some((path) => isCopyOf(path, source))) return describeShippedAdapter(file, source);
  }
  return undefined;
}

/** Reads the first comment of a file in `adapters/client`. */
export function describeShippedAdapter(file: string, source: string): ShippedAdapter {
  const { name, ext } = parse(file);
  const commands = source.match(COMMANDS)!;
  const print = `kwire test client --print-adapter ${name} > adapter${ext}`;
  const versions = source.split(/^(?:import|package) /m)[0]!.match(/v?\d{1,9}\.\d{1,9}\.\d{1,9}/g) ?? [];
  return { versions, setup: [print, ...commands.slice(0, -1)], command: commands.at(-1)!.split(" -- ")[1]! };
}

/** Returns where the source of a program, a jar or a folder of classes would be. */
function listSources(path: string, extension: string): string[] {
  const { dir, name } = parse(path);
  return [join(dir, name + extension), join(path, `adapter${extension}`)];
}

function isCopyOf(path: string, source: string): boolean {
  try {
    const stats = statSync(path);
    if (!stats.isFile() || stats.size !== Buffer.byteLength(source)) return false;
    return readFileSync(path, "utf8") === source;
  } catch {
    // Most words of a command aren't files.
    return false;
  }
}
