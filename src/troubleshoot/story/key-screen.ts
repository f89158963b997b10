import type { PayloadSchemas } from "../../core/payload/index.ts";
import type { RecordParts } from "../../core/records/index.ts";
import { keyForms, type RecordSearch, startsText } from "../../traffic/analysis/index.ts";

/** Returns false if a record can't match. It only needs the record's place in its batch. */
export type RecordScreen = (batch: DataView, record: RecordParts) => boolean;

/** Returns a quick test that all matches of `recordMatcher` pass. Undefined if the search has no key. */
export function screenKeys({ key: texts = [] }: RecordSearch, payloads?: PayloadSchemas): RecordScreen | undefined {
  if (texts.length === 0) return undefined;
  const forms = texts.flatMap(keyForms);
  return (batch, { key, keySize, value, valueSize }) => {
    if (keySize < 0) return false;
    for (const form of forms) if (form.length === keySize && hasBytesAt(batch, key, form)) return true;
    if (!payloads && keySize > 0 && startsText(batch.getUint8(key))) return false;
    // A prefix or a header can name a schema, and the decoded key can match.
    return batch.getUint8(key) === 0 || batch.getUint8(value + Math.max(valueSize, 0)) !== 0;
  };
}

function hasBytesAt(view: DataView, start: number, bytes: Uint8Array): boolean {
  for (let i = bytes.length - 1; i >= 0; i--) if (view.getUint8(start + i) !== bytes[i]) return false;
  return true;
}
