import { KwireError } from "../../core/error/index.ts";

/** Describes a mistake in a text, with its place. */
export function slip(text: string, index: number, reason: string): KwireError {
  const lines = text.slice(0, index).split("\n");
  return new KwireError(reason, {
    code: "syntax",
    location: `line ${lines.length}, column ${lines.at(-1)!.length + 1}`,
  });
}
