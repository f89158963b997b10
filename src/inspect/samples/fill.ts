import type { Catalog } from "../../core/catalog/index.ts";
import { frameSpecimen, messageSpecimen, recordsAsJson, type Specimen } from "../../core/protocol/index.ts";
import {
  type Doc,
  isRecordedPreset,
  type PagePreset,
  presetDoc,
  type RecordedPreset,
  type Subject,
} from "../edit/index.ts";
import { describeExchange, requireExchange } from "./recorded-exchanges.ts";

/**
 * Returns another sample of the same message as a smallest sample. Only the JSON of a recording has the records.
 * @throws KwireError `usage` if it wasn't recorded
 */
export function fillSpecimen(catalog: Catalog, smallest: Specimen, preset: PagePreset): Specimen {
  if (preset === "smallest") return smallest;
  const { api, direction, layout } = smallest;
  const bytes = isRecordedPreset(preset)
    ? requireExchange(catalog, layout, preset)[direction!]
    : presetDoc(catalog, subjectOf(smallest), preset).bytes;
  const records = isRecordedPreset(preset) ? recordsAsJson() : undefined;
  return api && direction
    ? frameSpecimen(catalog, api, direction, layout.version, bytes, records)
    : messageSpecimen(catalog, layout.name, layout.version, bytes);
}

/**
 * Returns a recorded frame for the workbench, and says what happened.
 * @throws KwireError `usage` if it wasn't recorded
 */
export function fillDoc(
  catalog: Catalog,
  { api, direction, version, sizePrefix }: Extract<Subject, { kind: "frame" }>,
  preset: RecordedPreset,
): { doc: Doc; about: string } {
  const exchange = requireExchange(catalog, catalog.bodyLayout(catalog.api(api), direction, version), preset);
  const subject: Subject = { kind: "frame", api, direction, version, sizePrefix };
  const doc = { subject, bytes: exchange[direction].slice(sizePrefix ? 0 : 4), locks: [] };
  return { doc, about: describeExchange(exchange) };
}

/** What the bytes of a specimen are, for the workbench. */
export function subjectOf({ api, direction, layout, root }: Specimen): Subject {
  const { name, version } = layout;
  if (api && direction) return { kind: "frame", api: api.name, direction, version, sizePrefix: true };
  return { kind: "message", name, version, stored: root.children[0]?.of.kind === "prefix" };
}
