// Bytes in the input of a value that aren't one line of hex or text.
import { toHex } from "../../../src/core/wire/index.ts";
import { isShortened, readInput } from "../../../src/inspect/input/index.ts";
import { quote, type readBytes, type TypedField } from "./typed-field.ts";

/** Reads base64, a list or a dump, if it's one whole value. Returns undefined for text without bytes. */
export function readOtherFormat(typed: string): ReturnType<typeof readBytes> | undefined {
  const read = readInput(typed);
  if (read.kind !== "bytes") return undefined;
  if (typed.startsWith("0x") && read.format.startsWith("base64")) return { wrong: "expected hex digits after 0x" };
  if (read.error) return { wrong: read.error.message };
  if (isShortened(read)) return { wrong: "expected all bytes of the value, got a truncated text" };
  if (read.more.length > 0) return { wrong: `expected the bytes of one value, got ${read.more.length + 1} pieces` };
  return { value: read.bytes, format: read.format };
}

/** An input turns line breaks into spaces. So a value with pasted lines becomes hex, or text with escapes. */
export function pasteLines(event: ClipboardEvent, read: TypedField["read"]): void {
  const input = event.target as HTMLInputElement;
  // Like the browser, this drops the line breaks at the end.
  const lines = (event.clipboardData?.getData("text") ?? "").replace(/(?<![\r\n])[\r\n]+$/, "");
  if (!lines.includes("\n")) return;
  event.preventDefault();
  const typed = read(input.value.slice(0, input.selectionStart!) + lines + input.value.slice(input.selectionEnd!));
  if ("wrong" in typed) {
    input.setCustomValidity(typed.wrong);
    input.reportValidity();
    return;
  }
  input.select();
  // Unlike a new `value`, this counts as typing: leaving the input applies it, and the browser can undo it.
  document.execCommand("insertText", false, toLine(typed.value, typed.format));
}

function toLine(value: string | Uint8Array, format: string | undefined): string {
  if (typeof value === "string") return quote(value);
  return format === "text" ? quote(new TextDecoder().decode(value)) : `0x${toHex(value)}`;
}
