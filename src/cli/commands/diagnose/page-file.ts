import { statSync, writeFileSync } from "node:fs";
import { fileError } from "../../io/input.ts";
import type { Terminal } from "../../io/terminal.ts";

/** Whether `--html` may write to a path. */
export function mayReplace(path: string): boolean {
  if (path === "-") return false;
  try {
    return /\.html?$/i.test(path) || statSync(path).size === 0;
  } catch {
    return true;
  }
}

/** Writes the page of `--html`, and says so. */
export function writePage(terminal: Terminal, path: string, html: string): void {
  try {
    writeFileSync(path, html);
  } catch (error) {
    throw fileError(path, error as Error);
  }
  terminal.note(`${path} written.`);
}
