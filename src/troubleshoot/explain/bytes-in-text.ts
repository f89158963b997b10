import {
  HIDDEN,
  hasMarkedSecret,
  type Verdict,
  withoutMarkedSecrets,
  withoutSecrets,
} from "../../inspect/explanation/index.ts";
import { type BytesReading, type InputReading, readInput } from "../../inspect/input/index.ts";
import { hasStamps, type LogResult, mentionsKafka } from "../error-texts/index.ts";

/** An escape for a byte that can't be typed. A text with it is a program's literal for bytes, whatever words it has. */
const BINARY_ESCAPE = /\\(?:x[01][\da-f]|[0-3]|u000[0-8])/i;

/** The smallest request header. An address in memory has that many bytes too. */
const HEADER_SIZE = 8;
/** A frame of Python, and the code that it shows. */
const SOURCE_LINE = /(File "[^"\n]{1,300}", line \d{1,9}[^\n]{0,200}\n)[^\n]{0,100} {4}(?!File ")[^\n]{0,2000}/g;
/** A line with a literal, a list of bytes, hex or base64. */
const BYTES_LINE =
  /\\x[\da-f]{2}|\\\d{3}|\\u00|\bb['"]|\d{1,3}(?:,? -?\d{1,3}){4}|[\da-f]{2}(?:[ :][\da-f]{2}){4}|[\w+/]{16}|<<\d/i;
const MESSAGE_WORD = /request|response|\bframe|\brecord|\bbatch|\bbytes\b/i;
const MAX_LINE = 2_000;

/** Removes the code that a Python traceback shows. Its literals are from a program's source, and not from the wire. */
export function withoutSourceLines(text: string): string {
  return text.includes('File "') ? text.replace(SOURCE_LINE, "$1") : text;
}

/** Reads a text again without its secrets. Passwords and keys look like base64 or hex, and must not be shown as bytes. */
export function withoutSecretBytes(reading: InputReading): InputReading {
  if (reading.kind !== "bytes" || reading.text === undefined) return reading;
  const { text, bytes, more } = reading;
  const isLiteral = BINARY_ESCAPE.test(text) && !/hex|base64/.test(reading.format);
  if (isLiteral || [bytes, ...more].every(startsWithSize) || !hasMarkedSecret(text)) return reading;
  return readInput(withoutMarkedSecrets(text));
}

/** Whether the bytes in a log or an error are only an ID, a key or a string. Logs are full of those, and any of them may be a secret. */
export function isOnlyNoise({ bytes, format, text = "" }: BytesReading, best: Verdict, log: LogResult): boolean {
  const isMessage = best.decoded !== undefined && best.certainty !== "possible" && best.faults.length === 0;
  const isEncoded = /^(?:hex|base64)/.test(format);
  const isId = !isMessage && best.kind !== "foreign" && !startsWithSize(bytes) && isEncoded;
  const isText = isId || best.identity === "plain-text";
  // A string with escapes is the text itself, so its bytes would show what its quote hides.
  if (isText && !isEncoded && withoutSecrets(text).includes(HIDDEN)) return true;
  const isLog = log.verdicts.length > 0 || log.notes.length > 0 || hasStamps(text);
  if (!isLog || isText) return isLog;
  // A few bytes can't be a message. But a known error can quote them, and then stays the first answer.
  if (bytes.length <= HEADER_SIZE) return log.verdicts.length === 0 || !saysKafka(text);
  return !isMessage && !startsWithSize(bytes) && !/dump|output/.test(format) && !saysKafka(text);
}

/** Whether a line with bytes says that they are Kafka's. */
function saysKafka(text: string): boolean {
  const lines = text.split("\n").map((line) => line.slice(0, MAX_LINE));
  return lines.some((line) => (MESSAGE_WORD.test(line) || mentionsKafka(line)) && BYTES_LINE.test(line));
}

/** The size of a frame starts with zeros, and so do most messages. Secrets don't. */
function startsWithSize(bytes: Uint8Array): boolean {
  return bytes[0] === 0 && bytes[1] === 0;
}
