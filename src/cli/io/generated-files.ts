import { existsSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { KwireError } from "../../core/error/index.ts";
import { counted } from "../../core/text/index.ts";
import { fileError } from "./input.ts";

/** Matches the comment that starts a generated module, even if a formatter changed it or a license comes first. */
const BANNER = /^[ \t\ufeff/*!]*@generated[\s/*]+by[\s/*]+kwire(?:;|[\s/*]+from\b)/m;
/** Each release has written both for each version. */
const CODEC_PARTS = [/\bfunction write\w+V\d+\(\s*w: FastWriter\b/, /\bmake\w*Codec<\w+>\(\s*["']\w+ v\d+["']/];
const COMMENTS = /\/\*.*?\*\/|\/\/[^\n]*/gs;
const REEXPORTS = /export \* from ["']\.\/([\w-]+)\.[jt]s["'];?/g;

/** Whether a file is from `generate ts`. Some tools put a license in the place of the first comment, so the code counts too. */
export function isGeneratedTs(text: string, path: string): boolean {
  if (BANNER.test(text) || hasLostBanner(text)) return true;
  const code = text.replace(COMMENTS, "");
  if (code.replace(REEXPORTS, "").trim() !== "") return false;
  // Such a tool has changed the modules along with their index.
  const paths = Array.from(code.matchAll(REEXPORTS), ([, name]) => join(dirname(path), `${name}.ts`));
  const modules = paths.filter((module) => existsSync(module)).map(readIfPresent);
  return modules.length > 0 && modules.every(hasLostBanner);
}

function hasLostBanner(module: string): boolean {
  return !BANNER.test(module) && CODEC_PARTS.every((part) => part.test(module));
}

/**
 * Checks that kwire may replace these files. It may replace an empty one.
 * @param expected names what kwire writes there
 * @throws KwireError `file` for the first one with other content
 */
export function refuseOtherFiles(
  paths: readonly string[],
  expected: string,
  isGenerated: (text: string, path: string) => boolean,
): void {
  const [path, ...others] = paths.filter((candidate) => {
    const text = readIfPresent(candidate);
    return text.trim() !== "" && !isGenerated(text, candidate);
  });
  if (path === undefined) return;
  const rest = others.length > 0 ? ` The same goes for ${counted(others.length, "more file")}.` : "";
  const reason = `expected ${expected}, got other content.${rest} Nothing was written.`;
  throw new KwireError(reason, { code: "file", location: path, hint: "Move the file, or choose another folder." });
}

function readIfPresent(path: string): string {
  try {
    return existsSync(path) ? readFileSync(path, "utf8") : "";
  } catch (error) {
    throw fileError(path, error as Error);
  }
}
