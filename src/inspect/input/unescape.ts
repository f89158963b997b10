import { encodeUtf8, Writer } from "../../core/wire/index.ts";
import { slip } from "./position.ts";
import type { Spelled } from "./reading.ts";

/** How the characters of a string stand for bytes. */
export interface StringSyntax {
  /** A character beyond ASCII, and a `\u00e9`, is one byte; else it is its UTF-8. */
  isLatin?: boolean;
  /** Outside of quotes a line ends by wrapping, and no byte stands for that. */
  isWrapped?: boolean;
  /** `\0` is one byte whatever follows, as Rust has it; else up to three octal digits are one. */
  isShortZero?: boolean;
}

const SIMPLE: Readonly<Record<string, number>> = { a: 7, b: 8, t: 9, n: 10, v: 11, f: 12, r: 13, e: 27, s: 32 };
/** An escape for a byte in hex or octal, for code points, a line that continues, another escape, or plain text. */
const PIECE =
  /\\x(\p{AHex}{1,2}|\{\p{AHex}{1,2}\})|\\([0-3]?[0-7]{1,2})|(\\[xu]\{\p{AHex}{1,6}\}|\\U\p{AHex}{8}|(?:\\u[dD][89abAB]\p{AHex}{2})?\\u\p{AHex}{4})|\\\n[ \t]*|\\(.?)|([^\\]{1,1000})/gu;

/** Counts the escapes in a text for bytes that can't be typed. */
export function binaryEscapes(text: string): number {
  return text.match(/\\(?:x\{?[0-9a-f]|[0-7]|u00[01789a-f][0-9a-f]|u\{[0-9a-f]{1,2}\})/gi)?.length ?? 0;
}

/** Returns the bytes of a string's inside, which is a part of the whole text. */
export function unescaped(
  whole: string,
  from: number,
  length: number,
  rules: StringSyntax = {},
): Pick<Spelled, "bytes" | "error"> {
  const sink = new Writer(16);
  const write = (text: string): void => {
    for (const char of text) {
      if (char <= (rules.isLatin ? "\xff" : "\x7f")) sink.int8(char.charCodeAt(0));
      else sink.raw(encodeUtf8(char));
    }
  };
  for (const match of whole.slice(from, from + length).matchAll(PIECE)) {
    const [, hex, octal, points, other, plain] = match;
    if (plain) write(rules.isWrapped ? plain.replaceAll("\n", "") : plain);
    else if (hex) sink.int8(Number.parseInt(hex.replace("{", ""), 16));
    else if (octal?.startsWith("0") && rules.isShortZero) write(`\0${octal.slice(1)}`);
    else if (octal) sink.int8(Number.parseInt(octal, 8));
    else if (points)
      write(
        points.replace(/\\.\{?(\w+)\}?/g, (_, hex) =>
          String.fromCodePoint(Math.min(Number.parseInt(hex, 16), 0x10ffff)),
        ),
      );
    else if (other && other in SIMPLE) sink.int8(SIMPLE[other]!);
    else if (other && /[\W_]/.test(other)) write(other);
    else if (other !== undefined) {
      const at = from + match.index;
      const reason = other ? `unknown escape ${whole.slice(at, at + 4)}` : "the string ends within an escape";
      return { bytes: sink.finish(), error: slip(whole, at, reason) };
    }
  }
  return { bytes: sink.finish() };
}
