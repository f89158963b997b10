import type { LengthKind, Mistake, SelfCount } from "./mistake.ts";
import { swapBytes } from "./swap-bytes.ts";

const LENGTHS: Readonly<Record<LengthKind, string>> = {
  frame: "size",
  string: "string length",
  bytes: "bytes length",
  records: "records length",
  batch: "batch length",
  message: "message size",
  record: "record length",
};
/** The bytes of a batch's offset and length. */
const OFFSET_AND_LENGTH = 12;
/** More versions are written as a range. */
const MAX_LISTED = 4;

/** Names a mistake in a few words, for a row: `wrong correlation ID 0`. */
export function mistakeLabel(mistake: Mistake): string {
  if (mistake.kind === "wrong-correlation-id") return `wrong correlation ID ${mistake.got}`;
  if (mistake.kind === "wrong-response-version") return `wrong response version (${versionsText(mistake.got)})`;
  return `${LENGTHS[mistake.of]} counts itself in the ${mistake.direction}`;
}

/** Describes a mistake in a sentence or two. */
export function mistakeText(mistake: Mistake): string {
  if (mistake.kind === "length-counts-itself") return selfCountText(mistake);
  const { expected, kind, got } = mistake;
  if (kind === "wrong-response-version")
    return `The request is v${expected}, but the response is ${versionsText(got)}.`;
  const order = got === swapBytes(expected) ? " Its bytes are in little-endian order." : "";
  return `Expected correlation ID ${expected}, as in the request, got ${got}.${order}`;
}

/** Describes a length that counts itself. */
function selfCountText({ of, at, expected, got }: SelfCount): string {
  const place = of === "frame" ? "" : ` at byte 0x${at.toString(16)}`;
  const more = got - expected === OFFSET_AND_LENGTH ? " and the offset before it" : "";
  return `The ${LENGTHS[of]}${place} counts itself${more}: expected ${expected}, got ${got}.`;
}

/** `v1`, `v1 or v2`, `one of v3 to v9`. */
export function versionsText(versions: readonly number[]): string {
  const names = versions.map((version) => `v${version}`);
  const isRun = versions.at(-1)! - versions[0]! === versions.length - 1;
  if (isRun && versions.length > MAX_LISTED) return `one of ${names[0]} to ${names.at(-1)}`;
  const last = names.pop()!;
  return names.length > 0 ? `${names.join(", ")} or ${last}` : last;
}
