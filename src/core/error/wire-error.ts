import { KwireError, type KwireErrorOptions } from "./kwire-error.ts";

/** The parts of an error in bytes or in a value, besides its message. */
export interface WireErrorOptions extends Omit<KwireErrorOptions, "location"> {
  /** Position in the bytes that you passed; undefined if the error is in a value. */
  byteOffset?: number | undefined;
  /** Path of the field, with the names of Kafka's JSON: `topics[0].partitions[2].records`. */
  path?: string | undefined;
  /** Message that was decoded or encoded: `Vote request v2`. */
  message?: string | undefined;
}

/**
 * Returns the error for bytes that are left after a message.
 * @param byteOffset position of the first such byte
 * @param message what was decoded: `Vote request v2`
 * @param where additional information about the place, in brackets
 */
export function leftoverError(count: number, byteOffset: number, message: string, where?: string): WireError {
  const place = where === undefined ? "" : ` (${where})`;
  const reason = `${count} ${count === 1 ? "byte is" : "bytes are"} left after the message${place}`;
  return new WireError(reason, { code: "leftover", byteOffset, message });
}

/** The error for bytes that can't be decoded, or a value that can't be encoded. */
export class WireError extends KwireError {
  override name = "WireError";
  readonly byteOffset: number | undefined;
  readonly path: string | undefined;
  /** The message and version that were decoded or encoded. */
  readonly subject: string | undefined;

  constructor(reason: string, options: WireErrorOptions) {
    const { byteOffset, path, message } = options;
    const place = [message, byteOffset === undefined ? undefined : `byte 0x${byteOffset.toString(16)}`, path];
    super(reason, { ...options, location: place.filter(Boolean).join(", ") || undefined });
    this.byteOffset = byteOffset;
    this.path = path;
    this.subject = message;
  }

  /** Returns the same error with more information about its place. It doesn't overwrite what is already known. */
  at(place: { byteOffset?: number | undefined; path?: string | undefined; message?: string | undefined }): WireError {
    const { code, hint, cause } = this;
    return new WireError(this.reason, {
      code,
      hint,
      cause,
      byteOffset: this.byteOffset ?? place.byteOffset,
      path: this.path ?? place.path,
      message: this.subject ?? place.message,
    });
  }
}
