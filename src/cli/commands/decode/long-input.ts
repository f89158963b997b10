// Tells from the start of a long input that `kwire decode` can't succeed.
import { KwireError } from "../../../core/error/index.ts";
import { Reader } from "../../../core/wire/index.ts";
import { MAX_TEXT_LENGTH, textOfBytes } from "../../../inspect/input/index.ts";
import type { Framing, MessageReader } from "./message-reader.ts";

/** A correlation ID, or an API key and version. */
const SMALLEST_SIZE = 4;

/** @throws KwireError `limit` for text */
export function expectBinary(start: Uint8Array): void {
  if (textOfBytes(start) === undefined) return;
  throw new KwireError(`expected at most ${MAX_TEXT_LENGTH} characters of text, got more`, {
    code: "limit",
    hint: "pass the bytes as binary. To read a log, run kwire explain",
  });
}

/** @throws KwireError if the first message has an error that more bytes can't repair */
export function expectMessage(start: Uint8Array, reader: MessageReader, { sizePrefix, body }: Framing): void {
  const { frame, message } = reader.read(start);
  const { error } = frame ?? message;
  const mayHaveSize = sizePrefix && !body;
  if (!error || (mayHaveSize && new Reader(start).int32() >= SMALLEST_SIZE)) return;
  const endsAtItsSize = frame !== undefined && mayHaveSize;
  if (error.code === "truncated" && !endsAtItsSize) return;
  const { reason, code, location } = error;
  throw new KwireError(reason, { code, location, hint: "kwire only decoded the start of this long input" });
}
