import { listFolder } from "../../src/live/folders/index.ts";
import { locateStored, readStored } from "./stored-files.ts";

/** The commits whose output of `kwire generate ts` is stored. */
export const GENERATING_COMMITS: readonly string[] = ["e8d0598", "639189f5", "24dddce6"];

/** Returns the modules that a commit generated, by file name. */
export function readGeneratedCode(commit: string): Record<string, string> {
  const names = listFolder(locateStored(`generated/${commit}`));
  return Object.fromEntries(names.map((name) => [name, readStored(`generated/${commit}/${name}`)]));
}
