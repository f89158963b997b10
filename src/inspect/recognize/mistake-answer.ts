import type { Catalog } from "../../core/catalog/index.ts";
import type { Reading, Verdict } from "../explanation/index.ts";
import { decodeReading, decodingFaults } from "./decode-reading.ts";
import { countMistakes, numberFaults } from "./fault-lines.ts";
import { applyFix } from "./fix.ts";

const MAX_NODES = 500_000;

/** What a command says about malformed bytes. Only `fix` has values of the message. */
export interface MistakeAnswer {
  /** `Produce response v8: 2 likely mistakes`. */
  headline: string;
  /** The numbered mistakes, with other versions that fit, and ties. */
  lines: string[];
  /** It has the corrected bytes, and what is still wrong in them. All of it may be secret. */
  fix: { text: string; bytes: Uint8Array; faults: string[] } | undefined;
}

/** Splits the result of a search into what any command can print, and what may be secret. */
export function toMistakeAnswer(
  catalog: Catalog,
  reading: Reading,
  bytes: Uint8Array,
  report: Pick<Verdict, "faults" | "mistakes" | "fix">,
): MistakeAnswer {
  const headline = [nameReading(reading), countMistakes(report)].filter(Boolean).join(": ");
  const lines = numberFaults(report);
  if (!report.fix) return { headline, lines, fix: undefined };
  const corrected = decodeReading(catalog, reading, applyFix(bytes, report.fix), { left: MAX_NODES });
  const faults = decodingFaults({ ...corrected, error: undefined });
  return {
    headline,
    lines: lines.filter((line) => !faults.includes(line)),
    fix: { text: report.fix.text, bytes: corrected.bytes, faults },
  };
}

function nameReading(reading: Reading): string {
  if (reading.kind === "records") return "Records";
  return `${reading.kind === "frame" ? `${reading.api} ${reading.direction}` : reading.name} v${reading.version}`;
}
