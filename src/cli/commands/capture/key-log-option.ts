import { Option } from "commander";
import { KwireError } from "../../../core/error/index.ts";
import { MAX_KEY_LOG_BYTES } from "../../../traffic/tls/index.ts";
import { readBounded } from "../../io/read-bounded.ts";

/** `--keylog`, for commands that read captures. */
export const KEY_LOG_OPTION: Option = new Option("--keylog <file>", "decrypt TLS with the secrets in this key log");

/** Reads the file of `--keylog`, if there is one. */
export function readKeyLog(path: string | undefined): Uint8Array | undefined {
  try {
    return path === undefined ? undefined : readBounded(path, MAX_KEY_LOG_BYTES);
  } catch (error) {
    if (error instanceof KwireError) throw error;
    throw new KwireError(`can't read the key log (${(error as NodeJS.ErrnoException).code})`, {
      code: "file",
      location: path,
      cause: error,
    });
  }
}
