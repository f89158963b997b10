/**
 * Edits encoded messages: values, bytes, elements and tags. Sizes, counts and CRCs are updated. Also undo, secrets and
 * share links, and what kwire sends for a user's request.
 * @module
 */

export type { Affected } from "./affected.ts";
export { type Anatomy, anatomyOf } from "./anatomy.ts";
export { applyEdit } from "./apply.ts";
export { atVersion } from "./at-version.ts";
export type { UnsetField } from "./complete-request.ts";
export { type Doc, openDoc, type Subject, type View } from "./doc.ts";
export { formatDocJson } from "./doc-json.ts";
export { DroppedValueError, encodeWithNames } from "./dropped-values.ts";
export { type Editing, editingOf, ghostsOf } from "./editing.ts";
export type { Edit } from "./edits.ts";
export { excuseHiddenRecords, FILLER, restoreFaults } from "./hidden-records.ts";
export { hideCredentials, hideSecrets, hideUnknownVersion, isMetadataResponse } from "./hide-secrets.ts";
export { History } from "./history.ts";
export { openBroken } from "./open-broken.ts";
export { bytesAt, hasRecordBatch, idOf, type Place, partsOf, placeAt, placeOf, placesIn, rootOf } from "./place.ts";
export { type FrameDraft, type PreparedRequest, prepareRequest, type RequestFacts } from "./prepare-request.ts";
export {
  isRecordedPreset,
  PAGE_PRESETS,
  type PagePreset,
  PRESETS,
  type Preset,
  RECORDED_PRESETS,
  type RecordedPreset,
} from "./preset.ts";
export { presetDoc } from "./preset-doc.ts";
export { presetValue } from "./presets.ts";
export { repaired } from "./repair.ts";
export { type Blanked, blankSecrets, findBlankedField } from "./secrets.ts";
export {
  type ExpectedMessage,
  MAX_LARGE_LINK_BYTES,
  MAX_LINK_BYTES,
  readShare,
  type Shared,
  shareFragment,
} from "./share.ts";
export type { Change } from "./splice.ts";
