// The tab's storage only takes text.
import { deflateSync, inflateSync } from "fflate";
import { fromBase64, toBase64 } from "../../../src/core/wire/index.ts";
import type { EditorWork } from "./editor.ts";
import type { ListVisit } from "./visit.ts";

/** Bytes never change, and each edit stores all of them again. */
const texts = new WeakMap<Uint8Array, string>();

/** A pasted text can have a TLS secret. */
const KEY_LOG_LINE = /(RANDOM|SECRET(?:_\d+)?)\s+[\da-f]{64}\s+[\da-f]+/gi;

/** Writes a value that has only JSON and bytes. It leaves out the secrets of a key log. */
export function toStoredText(value: unknown, undo: "with Undo" | "without Undo" = "with Undo"): string {
  const { showsSecrets } = value as Partial<ListVisit>;
  return JSON.stringify(value, (key, part) => {
    if (key === "query" && showsSecrets) return "";
    if (key === "undo" && part && undo === "without Undo") return withoutUndo(part);
    if (typeof part === "string") return part.replace(KEY_LOG_LINE, "$1 [not stored]");
    if (!(part instanceof Uint8Array)) return part;
    if (!texts.has(part)) texts.set(part, toBase64(deflateSync(part, { level: 1 })));
    return { deflated: texts.get(part) };
  });
}

/** Reads the result of {@link toStoredText}. */
export function fromStoredText<Value>(text: string): Value {
  return JSON.parse(text, (_, part) => {
    if (part?.deflated === undefined) return part;
    const bytes = inflateSync(fromBase64(part.deflated)!);
    texts.set(bytes, part.deflated);
    return bytes;
  });
}

function withoutUndo({ states, applied }: NonNullable<EditorWork["undo"]>): EditorWork["undo"] {
  return applied === 0 ? undefined : { states: [states[applied - 1]!], applied: 1 };
}
