import type { Reading } from "../explanation/index.ts";
import { countMistakes, numberFaults } from "./fault-lines.ts";
import type { MistakeReport } from "./find-mistakes.ts";
import { applyFix } from "./fix.ts";
import { withholdHarmfulFix } from "./leftover-text.ts";

/** What a command says about malformed bytes. Only `fix` has values of the message. */
export interface MistakeAnswer {
  /** `Produce response v8: 2 likely mistakes`. */
  headline: string;
  /** The numbered mistakes, with other versions that fit, and ties. */
  lines: string[];
  /** It has the corrected bytes, and what is still wrong in them. All of it may be secret. */
  fix: { text: string; bytes: Uint8Array; faults: string[] } | undefined;
  /** Whether the only fix would remove text, or change what a request means. */
  isFixWithheld?: true;
}

/** Splits the result of a search into what any command can print, and what may be secret. */
export function toMistakeAnswer(reading: Reading, bytes: Uint8Array, found: MistakeReport): MistakeAnswer {
  const report = withholdHarmfulFix(found);
  const headline = [nameReading(reading), countMistakes(report)].filter(Boolean).join(": ");
  const { faults, remaining, fix } = report;
  const lines = numberFaults(report).slice(0, fix ? faults.length - remaining.length : undefined);
  const correction = fix && { text: fix.text, bytes: applyFix(bytes, fix), faults: remaining };
  return { headline, lines, fix: correction, ...(fix !== found.fix && { isFixWithheld: true }) };
}

function nameReading(reading: Reading): string {
  if (reading.kind === "records") return "Records";
  return `${reading.kind === "frame" ? `${reading.api} ${reading.direction}` : reading.name} v${reading.version}`;
}
