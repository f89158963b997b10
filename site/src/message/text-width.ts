import type { FieldReading } from "../../../src/inspect/render/index.ts";
import widths from "./text-widths.json" with { type: "json" };

type Widths = Readonly<Record<string, number>>;

/** Width of characters that the site's font lacks, in thousandths of its size. */
const UNKNOWN = 600;
const SIZE = 12;

/** The width of a text in the font under the bytes, in pixels. */
export function textWidth(text: string, weight: 400 | 600): number {
  const own: Widths = widths[weight];
  let sum = 0;
  for (const char of text) sum += own[char] ?? UNKNOWN;
  return (sum * SIZE) / 1000;
}

/** The width of a name and its value. */
export function readingWidth([name, value]: FieldReading): number {
  return textWidth(`${name} `, 400) + textWidth(value, 600);
}
