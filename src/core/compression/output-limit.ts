import { WireError } from "../error/index.ts";

/** The error for decompressed data that exceeds its limit. */
export class OutputLimitError extends WireError {
  constructor(maxBytes: number) {
    super(`the decompressed data exceeds the limit of ${maxBytes} bytes`, { code: "limit" });
  }
}
