import type { Catalog } from "../../../core/catalog/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { findInput, MIN_BYTES_TEXT, readBytesArgument, readHexDigits } from "../../io/input.ts";
import { spellNameOrFile, usage } from "../arguments.ts";

/**
 * Interprets `[name] [version] [file]`. If bytes take the place of the file, `typed` has them.
 * @throws KwireError if the arguments don't fit together, or hex has an odd number of digits
 */
export function readArguments(
  catalog: Catalog,
  typedArgs: readonly string[],
): ReturnType<typeof findInput> & { typed?: Uint8Array } {
  const args = spellNameOrFile(catalog, typedArgs);
  const last = args.at(-1) ?? "";
  const bytes = readBytesArgument(last);
  const isAfterVersion = args.length === 3;
  const digits = isAfterVersion || last.length >= MIN_BYTES_TEXT ? (readHexDigits(last) ?? "") : "";
  if (args[0] === "-" || (!bytes && !digits)) return findInput(catalog, "decode", args);
  const input = findInput(catalog, "decode", args.slice(0, -1));
  if (input.file !== "-") throw usage("decode", "expected a file or bytes, got both");
  if (bytes) return { ...input, typed: bytes };
  if (digits.length % 2 === 0) return { ...input, typed: Uint8Array.fromHex(digits) };
  throw new KwireError(`expected two hex digits for each byte, got an odd number of digits: ${digits.length}`, {
    // Any wrong argument in the place of the version is wrong usage.
    code: args.length === 2 ? "usage" : "syntax",
    hint: "Look for a missing or extra digit.",
  });
}
