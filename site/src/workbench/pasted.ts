import { spacedHex } from "../../../src/core/wire/index.ts";
import { bytesCount } from "../../../src/inspect/render/index.ts";
import type { Recognized } from "./recognition.ts";

/** Larger files are cut here, which keeps the page fast. */
const MAX_FILE = 16 << 20;
/** Text of more characters isn't put back into the field for text. */
const MAX_TEXT = 1 << 20;

/** What the reader pasted or opened. */
export interface Pasted {
  input: string | Uint8Array;
  /** The name of a file. */
  name?: string | undefined;
  /** Whether the file is longer than what was read of it. */
  isCut?: boolean | undefined;
}

/** Reads a file, up to 16 MB of it. */
export async function pastedFile(file: File): Promise<Pasted> {
  const input = new Uint8Array(await file.slice(0, MAX_FILE).arrayBuffer());
  return { input, name: file.name, isCut: file.size > MAX_FILE };
}

/** The input in a line: what it is, and how it starts. */
export function summaryOf({ input, name, isCut }: Pasted, recognized: Recognized | undefined): [string, string] {
  const byteCount = recognized?.byteCount || (typeof input === "string" ? 0 : input.length);
  const size = bytesCount(byteCount);
  const start =
    typeof input === "string" ? input.slice(0, 400).replace(/\s+/g, " ") : spacedHex(input.subarray(0, 120));
  if (name !== undefined) return [`${name}, ${isCut ? "the first " : ""}${size}`, start];
  if (byteCount === 0) return [recognized ? "Text" : "", start];
  return [`${size}${recognized?.format ? ` of ${recognized.format}` : ""}`, start];
}

/** The input as text to edit; undefined if it's too long for that. */
export function textOf({ input }: Pasted): string | undefined {
  if (input.length > (typeof input === "string" ? MAX_TEXT : MAX_TEXT / 3)) return undefined;
  return typeof input === "string" ? input : spacedHex(input);
}
