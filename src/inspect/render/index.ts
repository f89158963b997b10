/** Text for people: trees, hex grids, facts, and changes between versions. @module */

export { type AbsentField, listAbsentFields } from "./absent-fields.ts";
export { guideFacts, limitsText } from "./api-guide.ts";
export { groupByNode } from "./api-nodes.ts";
export { type ByteRow, type DiffLeaf, diffBytes, foldRows, foldText, type TracedBytes } from "./byte-diff.ts";
export { apiErrorObject, catalogObject } from "./catalog-json.ts";
export { byteDiffLines, renderByteDiff, renderChanges } from "./diff-listing.ts";
export { type ChangeLine, changeLines, changeNotes, type DiffMark } from "./diff-words.ts";
export { type ErrorCodes, errorCodesOf, errorCodesText } from "./error-codes.ts";
export {
  apiFacts,
  caption,
  currentVersions,
  describeReleases,
  type Fact,
  messageFacts,
  openingParagraph,
  renameOfApi,
  renameText,
} from "./facts.ts";
export { describeDefault, type FieldFacts, isNullable } from "./field-facts.ts";
export { type FieldHistory, groupVersions, linkFields, listFieldHistories } from "./field-history.ts";
export {
  describeField,
  describeMessage,
  FIELD_LIST_NOTE,
  type FieldValue,
  FLEXIBLE_NOTE,
  listVersionFields,
  renderFieldLists,
  type VersionField,
} from "./field-list.ts";
export { listFieldValues, renderFieldValues } from "./field-values.ts";
export { gridTitle, hexGridLines, renderHexGrid } from "./hex-grid.ts";
export { diffLayouts, type FieldChange, type LayoutDiff } from "./layout-diff.ts";
export { fieldsOf } from "./layout-fields.ts";
export { LITERALS } from "./literals.ts";
export { diffMessages, type MessageDiff, messageDiffJson, sizeChange } from "./message-diff.ts";
export { describeGuessedServer, type ServerWords, type UnusedApis, unusedApis } from "./negotiation.ts";
export { bytesCount, type FieldReading, readingOf, summaryOf } from "./reading.ts";
export { REGIONS, type Region, type RegionLeaf, regionInside, regionLeaves, regionOf } from "./regions.ts";
export { describeGuesses, type GuessText } from "./release-guess.ts";
export { renderSchemaJson, schemaObject } from "./schema-json.ts";
export { schemaLines } from "./schema-lines.ts";
export {
  eachLine,
  formatOffset,
  linesOf,
  offsetDigits,
  renderTree,
  type TreeLine,
  type TreeOptions,
  treeTextLines,
  wordsOf,
} from "./tree.ts";
export { valuePaths } from "./value-paths.ts";
export { kipText, stepLines, type VersionStep, versionSteps } from "./version-steps.ts";
export {
  counted,
  describe,
  explainNode,
  findingText,
  foundText,
  labelText,
  nameOf,
  typeOf,
  valueText,
} from "./words/index.ts";
