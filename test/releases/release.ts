import { mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gunzipSync, gzipSync } from "node:zlib";

/** What a release offered, as the release itself reported it. */
export interface Release {
  /** The name that programs import. */
  packageName: string;
  /** By entry point, then by name. */
  exports: Record<string, Record<string, Export>>;
  /** By sub-command. A flag with a value ends with `=`. */
  flags: Record<string, string[]>;
  /** By command line: the keys of its JSON or the columns of its tables, with their types. */
  shapes: Record<string, string[]>;
  /** Files of `decode --json`, with the arguments of `encode` and the bytes that they came from. */
  messages: { encode: string; json: string; hex: string }[];
  links: { fragment: string; subject: object; hex: string; select: string }[];
  /** By path: examples, README programs and generated code. `NAME.out` has what `NAME.ts` printed. */
  programs: Record<string, string>;
  routes: string[];
}

/** An exported name. */
export interface Export {
  isType: boolean;
  /** Public members of an interface or a class without type parameters. */
  members: string[];
}

const DATA = join(import.meta.dirname, "data");
const ENDING = ".json.gz";

/** The files that the recorded commands read. They must never change. */
export const INPUTS: string = join(DATA, "inputs");

/** Reads all recordings, with their names. */
export function readReleases(): [string, Release][] {
  return readdirSync(DATA)
    .filter((file) => file.endsWith(ENDING))
    .map((file) => [file.slice(0, -ENDING.length), JSON.parse(gunzipSync(readFileSync(join(DATA, file))).toString())]);
}

/** Writes a recording. Fails if it exists, because a promise isn't rewritten. */
export function writeRelease(name: string, release: Release): void {
  writeFileSync(join(DATA, name + ENDING), gzipSync(JSON.stringify(release, null, 1), { level: 9 }), { flag: "wx" });
}

/** Writes a user's project: the files, and a package.json. */
export function writeProject(folder: string, files: Record<string, string>): void {
  for (const [path, text] of Object.entries({ "package.json": '{"type": "module"}', ...files })) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}
