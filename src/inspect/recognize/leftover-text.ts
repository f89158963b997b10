// Text is something that an author meant to write. So a fix must not remove it from the end of a message.
import { counted } from "../../core/text/index.ts";
import { decodeUtf8, joinBytes, toHex } from "../../core/wire/index.ts";
import type { DecodedBytes, Fix, Verdict } from "../explanation/index.ts";
import { type ByteChange, listMistakes } from "./encoder/change.ts";
import type { FieldsAnswer } from "./encoder/explain-fields.ts";

/** Three letters or digits, two letters beyond ASCII, four visible characters, or a short name after its length. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: they are lengths
const TEXT = /[\p{L}\p{N}]{3}|[^\P{L}A-Za-z]{2}|[ -~]{4}|[\x01-\x03]\p{L}/u;
const TAG_BUFFER_SIZE = 1;

/** A fix that removes text, or changes what a request means. It competes with other readings as any fix does, but only its `faults` may be shown. */
interface HarmfulFix extends Fix {
  faults: string[];
}

/** Whether some bytes contain a name or other text. */
function hasText(bytes: Uint8Array): boolean {
  return TEXT.test(decodeUtf8(bytes).text);
}

/** Sets `dropsText` in the changes that remove leftover bytes, if those contain text. */
export function markDroppedText(changes: ByteChange[], { bytes, error }: DecodedBytes): ByteChange[] {
  const leftoverAt = error?.code === "leftover" ? error.byteOffset! : bytes.length;
  // After another mistake, the decoder doesn't get to the leftover bytes. The last removals are those then.
  let start = Math.min(leftoverAt, bytes.length - TAG_BUFFER_SIZE);
  for (const { at, remove } of changes.toReversed()) if (at + remove >= start) start = Math.min(start, at);
  const readRemoved = ({ at, remove }: ByteChange): Uint8Array => bytes.subarray(at, at + remove);
  // With three strings for two fields, the search can as well take the first one for the leftover.
  const endsWithText = hasText(bytes.subarray(leftoverAt));
  const isLeftover = ({ at, isUnexplained = false }: ByteChange): boolean =>
    at >= start || (endsWithText && isUnexplained);
  const removals = changes.filter((change) => isLeftover(change) && change.remove > 0 && change.insert.length === 0);
  const insertions = new Set(changes.map(({ insert }) => toHex(insert)));
  const drops = new Set(removals.filter((removal) => !insertions.has(toHex(readRemoved(removal)))));
  if (!hasText(joinBytes(Array.from(drops, readRemoved)))) return changes;
  return changes.map((change) => (drops.has(change) ? { ...change, dropsText: true } : change));
}

/** Marks a fix for {@link withholdHarmfulFix}, if its changes drop text. */
export function markHarmfulFix(
  fix: Fix,
  { changes, lead, ties }: FieldsAnswer,
  { bytes, error }: DecodedBytes,
): Fix | HarmfulFix {
  const drops = changes.filter(({ dropsText }) => dropsText);
  if (drops.length === 0) return fix;
  const droppedCount = drops.reduce((sum, { remove }) => sum + remove, 0);
  const texts = listMistakes(changes).map(({ text }) => text);
  const refusal = `kwire gives no fix, because that would remove ${counted(droppedCount, "byte")} with text.`;
  // Another version explains the text, so no length is in doubt.
  if (lead.length > 0) return { ...fix, faults: [...lead, ...texts, refusal] };
  // The search may remove an earlier text, but the reader looks at the end.
  const leftover = error?.code === "leftover" ? bytes.subarray(error.byteOffset) : undefined;
  const amount = counted(leftover && hasText(leftover) ? leftover.length : droppedCount, "byte");
  const doubt = `${amount} with text are left over. A length or a count before them may be missing or too small.`;
  return { ...fix, faults: [doubt, ...ties, `Or, if you didn't mean to write that text: ${texts.join(" ")}`] };
}

/** Takes a harmful fix out of an answer, with its mistakes. */
export function withholdHarmfulFix<Answer extends Pick<Verdict, "faults" | "mistakes" | "fix">>(
  answer: Answer,
): Answer {
  const { faults } = (answer.fix ?? {}) as Partial<HarmfulFix>;
  return faults ? { ...answer, faults, mistakes: undefined, fix: undefined } : answer;
}
