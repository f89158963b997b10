import { parse, stringify } from "lossless-json";
import { KwireError } from "../error/index.ts";
import type { JsonValue } from "./json.ts";

/**
 * Parses JSON and keeps all digits: an integer beyond 2^53 becomes a bigint.
 * @throws KwireError `syntax` with line and column; `limit` if it is nested too deeply
 */
export function parseJson(text: string): JsonValue {
  return parseJsonAt(text, 1);
}

/** Like {@link parseJson}, for a part of a file that begins in the given line. */
export function parseJsonAt(text: string, firstLine: number): JsonValue {
  try {
    return parse(text, undefined, parseNumber) as JsonValue;
  } catch (error) {
    if (error instanceof RangeError)
      throw new KwireError("the JSON is nested too deeply", { code: "limit", cause: error });
    if (!(error instanceof SyntaxError)) throw error;
    const position = Number(/at position (\d+)/.exec(error.message)?.[1] ?? text.length);
    const before = text.slice(0, position).split("\n");
    throw new KwireError(`invalid JSON: ${error.message.replace(/ at position \d+$/, "")}`, {
      code: "syntax",
      location: `line ${firstLine + before.length - 1}, column ${before.at(-1)!.length + 1}`,
      cause: error,
    });
  }
}

function parseNumber(text: string): number | bigint {
  const number = Number(text);
  return /^-?\d+$/.test(text) && !Number.isSafeInteger(number) ? BigInt(text) : number;
}

/**
 * Doubles that plain JSON would change: negative zero would become 0, and a large one would look like an exact integer.
 */
const DOUBLES = [
  { test: (value: unknown): boolean => Object.is(value, -0), stringify: (): string => "-0.0" },
  {
    test: (value: unknown): boolean => typeof value === "number" && Math.abs(value) > Number.MAX_SAFE_INTEGER,
    stringify: (value: unknown): string => (value as number).toExponential(),
  },
];

/**
 * Writes JSON, with all digits of a bigint. A negative zero is `-0.0`, as in Java. A double beyond 2^53 has an
 * exponent, so that it doesn't look like an exact integer.
 * @param indent spaces for each level; by default, everything is on one line
 */
export function formatJson(value: unknown, indent?: number): string {
  return stringify(value, undefined, indent, DOUBLES) ?? "null";
}
