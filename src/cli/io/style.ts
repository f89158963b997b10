import { inspect } from "node:util";
import { escapeCharacter, HIDDEN_CHARACTER } from "../../core/text/index.ts";
import type { DiffMark, Region } from "../../inspect/render/index.ts";

/** The styles that kwire's output uses. */
type Style = "bold" | "dim" | "inverse" | "gray" | "red" | "green" | "yellow" | "blue" | "magenta" | "cyan";

const REGION_STYLES: Record<Region, Style> = {
  frame: "gray",
  header: "blue",
  request: "green",
  response: "cyan",
  body: "green",
  batch: "yellow",
  record: "magenta",
  tagged: "red",
  undecoded: "inverse",
};

/** Marks kwire's own colours. It is random, so input can't contain it and add colours. */
const MARK = `\u001b${Math.random().toString(36).slice(2)}`;

/** Marks where a paragraph begins. As a style, it selects the default font, so it is never visible. */
export const PROSE: string = `${MARK}[10m`;

/** Marks a line that is never wrapped, such as a command. It is as invisible as {@link PROSE}. */
export const UNBROKEN: string = `${MARK}[010m`;

/** Marks text with a style. {@link toPrintable} makes it a colour, or drops it. */
export function style(format: Style, text: string): string {
  const [on, off] = inspect.colors[format]!;
  return `${MARK}[${on}m${text}${MARK}[${off}m`;
}

/** Colours text by what its bytes belong to. */
export function paintRegion(text: string, region: Region | undefined): string {
  return region === undefined ? text : style(REGION_STYLES[region], text);
}

const MARK_STYLES: Record<DiffMark | " ", Style> = { "-": "red", "+": "green", "~": "yellow", " ": "gray" };

/** Colours a line of a diff by its mark. */
export function paintMark(text: string, mark: DiffMark | " "): string {
  return style(MARK_STYLES[mark], text);
}

const MARKED_OR_HIDDEN = new RegExp(`${MARK}(\\[\\d+m)|(?!\\r\\n)${HIDDEN_CHARACTER}`, "g");
const HAS_HIDDEN = new RegExp(HIDDEN_CHARACTER);

/** Makes text safe to print. Styles become colours or are dropped, hidden characters become escapes like `\u001b`. */
export function toPrintable(text: string, colours: boolean): string {
  if (!HAS_HIDDEN.test(text)) return text;
  return text.replace(MARKED_OR_HIDDEN, (character, code: string | undefined) => {
    if (code !== undefined) return colours ? `\u001b${code}` : "";
    return escapeCharacter(character);
  });
}

/** Escapes line ends and tabs in a name from the input, so that it can't add rows to a table. */
export function oneLine(name: string): string {
  return name.replace(/[\t\n\r]/g, (character) => JSON.stringify(character).slice(1, -1));
}
