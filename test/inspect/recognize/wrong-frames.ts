import { readFileSync } from "node:fs";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { applyFix, type Expected } from "../../../src/inspect/recognize/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";

/** A frame with the mistakes of a public implementation, and our own values. */
export interface WrongFrame {
  id: string;
  message: string;
  version: number;
  hex: string;
  corrected: string;
  /** A regular expression for the hex of each right fix. */
  pattern: string;
  /** The mistakes in words. */
  truth: string;
  /** Words that an answer must have. */
  names: string[];
  /** The content of its records field, if the mistakes are there. */
  batch?: string;
  correctedBatch?: string;
}

/** Reads a file in `data/`. */
export function readWrongFrames(file: string): WrongFrame[] {
  const lines = readFileSync(new URL(`data/${file}`, import.meta.url), "utf8")
    .trim()
    .split("\n");
  return lines.map((line) => JSON.parse(line));
}

/** Returns what `--as` would say about a frame. */
export function hintOf({ message, version }: WrongFrame): {
  name: string;
  version: number;
  direction: "request" | "response";
} {
  return {
    name: message.replace(/Re(?:quest|sponse)$/, ""),
    version,
    direction: message.endsWith("Request") ? "request" : "response",
  };
}

/** Returns the faults of the first verdict, and the hex that its fix gives. */
export function explainAndFix(hex: string, as?: Expected): { faults: readonly string[]; fixed: string | undefined } {
  const bytes = Buffer.from(hex, "hex");
  const { faults, fix } = explain(defaultCatalog(), bytes, { as }).verdicts[0]!;
  return { faults, fixed: fix && Buffer.from(applyFix(bytes, fix)).toString("hex") };
}
