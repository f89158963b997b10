// Tells from the start of a long input that `kwire decode` can't succeed.
import { KwireError } from "../../../core/error/index.ts";
import { MAX_TEXT_LENGTH, textOfBytes } from "../../../inspect/input/index.ts";
import { type Framing, type MessageReader, sizeAt } from "./message-reader.ts";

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
  // An error in one frame doesn't hide the next.
  if (sizePrefix && !body && sizeAt(start, 0) !== undefined) return;
  const error = findError(reader, start);
  // An error that is due to the missing bytes changes with their number.
  const errorInHalf = findError(reader, start.subarray(0, start.length / 2));
  if (!error || (error.code !== "leftover" && error.message !== errorInHalf?.message)) return;
  const { reason, code, location } = error;
  throw new KwireError(reason, { code, location, hint: "kwire only decoded the start of this long input" });
}

function findError(reader: MessageReader, bytes: Uint8Array): KwireError | undefined {
  try {
    const { frame, message } = reader.read(bytes);
    return (frame ?? message).error;
  } catch (error) {
    if (error instanceof KwireError) return error;
    throw error;
  }
}
