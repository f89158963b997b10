import { toHex } from "../../core/wire/index.ts";
import type { MistakeAnswer } from "../../inspect/malformed/index.ts";
import { oneLine, style, UNBROKEN } from "./style.ts";
import { prose } from "./wrap.ts";

/** The hex of a longer message would push the mistakes off the screen. */
const MAX_CORRECTED_BYTES = 256;

/** Returns the mistakes of an encoder as lines for `wrap`. They have no values of the message. */
export function formatMistakes({ headline, lines }: Pick<MistakeAnswer, "headline" | "lines">, indent = ""): string {
  const paragraphs = lines.map((line) => indent + formatFaultLine(line));
  return [indent + style("bold", oneLine(headline)), ...paragraphs].join("\n");
}

/** Like {@link formatMistakes}, with the fix and the corrected bytes. Don't use it where secrets are hidden. */
export function formatMistakesWithFix(answer: MistakeAnswer): string {
  if (!answer.fix) return formatMistakes(answer);
  const { text, bytes, faults } = answer.fix;
  return [formatMistakes({ ...answer, lines: [...answer.lines, ...faults] }), ...formatFix(text, bytes)].join("\n");
}

/** Indents a line of an answer. It continues to the right of its number. */
export function formatFaultLine(line: string): string {
  const [number] = /^(?:\d+\. )?/.exec(line)!;
  return `  ${number}${prose(oneLine(line.slice(number.length)))}`;
}

/**
 * Returns the lines of a fix, with the corrected bytes.
 * @param ifLong takes the place of too many bytes
 */
export function formatFix(text: string, corrected: Uint8Array, ifLong = ""): string[] {
  const fix = `  ${prose(`${style("green", "Fix:")} ${text}.`)}`;
  if (corrected.length > MAX_CORRECTED_BYTES) return [`${fix} ${ifLong}`.trimEnd()];
  return [fix, `${UNBROKEN}  Corrected: ${toHex(corrected)}`];
}
