import type { Catalog } from "../../../../src/core/catalog/index.ts";
import type { PayloadOptions } from "../../../../src/core/protocol/index.ts";
import type { Doc } from "../../../../src/inspect/edit/index.ts";
import type { Opinion } from "../recognition.ts";
import { type Correction, toCorrection } from "./correction.ts";
import { type CorrectedView, openCorrected } from "./open-corrected.ts";
import { PlaceMarks } from "./place-marks.ts";

/** A correction with the code that shows it. The editor can't import that, because the page's first load has no room. */
export interface KnownMistakes extends Correction {
  marks: PlaceMarks;
  open(catalog: Catalog, doc: Doc, options: PayloadOptions): CorrectedView;
}

/** Returns undefined if the opinion has no fix. */
export function toKnownMistakes(bytes: Uint8Array, opinion: Opinion): KnownMistakes | undefined {
  const correction = toCorrection(bytes, opinion);
  if (!correction) return undefined;
  return {
    ...correction,
    marks: new PlaceMarks(correction),
    open: (catalog, doc, options) => openCorrected(catalog, doc, correction, options),
  };
}
