import { type BytesReading, type InputReading, readInput } from "../../input/index.ts";
import type { Verdict } from "../explanation.ts";
import { hasStamps } from "./explain-log.ts";
import type { LogResult } from "./log-reader.ts";
import { HIDDEN, hasMarkedSecret, withoutMarkedSecrets, withoutSecrets } from "./secrets.ts";

/** An escape for a byte that can't be typed. A text with it is a program's literal for bytes, whatever words it has. */
const BINARY_ESCAPE = /\\(?:x[01][\da-f]|[0-3]|u000[0-8])/i;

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
  if (!isId && best.title !== "Plain text") return false;
  // A string with escapes is the text itself, so its bytes would show what its quote hides.
  if (!isEncoded && withoutSecrets(text).includes(HIDDEN)) return true;
  return log.verdicts.length > 0 || log.notes.length > 0 || hasStamps(text);
}

/** The size of a frame starts with zeros, and so do most messages. Secrets don't. */
function startsWithSize(bytes: Uint8Array): boolean {
  return bytes[0] === 0 && bytes[1] === 0;
}
