import { type OutputKind, recognizeByStart, writeOutput } from "../../io/output-file.ts";
import type { Terminal } from "../../io/terminal.ts";

/** The page of `--html`. */
export const PAGE: OutputKind = recognizeByStart("a report", /^<!doctype html>.*Written\s+by\s+kwire\s+diagnose\./is);

/** Writes the page of `--html`, and says so. */
export function writePage(terminal: Terminal, path: string, html: string): void {
  writeOutput(path, PAGE, html);
  terminal.note(`${path} written.`);
}
