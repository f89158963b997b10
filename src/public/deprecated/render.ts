import { type Catalog, defaultCatalog, type VersionReleases } from "../../core/catalog/index.ts";
import type { Node } from "../../core/trace/index.ts";
import * as gotchas from "../../inspect/gotchas/index.ts";
import * as today from "../../inspect/render/index.ts";
import { type Negotiated, reworded } from "./catalog.ts";
import type { Specimen } from "./protocol.ts";
import { nodeOf, type Span, spanOf } from "./span.ts";

export {
  /** @deprecated Internal, with no replacement. */
  GOTCHA_GROUPS,
  /** @deprecated Internal, with no replacement. */
  type GotchaExample,
  /** @deprecated Internal, with no replacement. */
  type GotchaGroup,
} from "../../inspect/gotchas/index.ts";
export {
  /** @deprecated Internal, with no replacement. */
  apiFacts,
  /** @deprecated Internal, with no replacement. */
  type ChangeLine,
  /** @deprecated Internal, with no replacement. */
  caption,
  /** @deprecated Internal, with no replacement. */
  catalogObject,
  /** @deprecated Use `kwire diff`. */
  changeLines,
  /** @deprecated Internal, with no replacement. */
  changeNotes,
  /** @deprecated Internal, with no replacement. */
  counted,
  /** @deprecated Internal, with no replacement. */
  type DiffMark,
  /** @deprecated Use `kwire compat --response FILE`. */
  describeGuesses,
  /** @deprecated Use `kwire diff`. */
  diffLayouts,
  /** @deprecated Internal, with no replacement. */
  type Fact,
  /** @deprecated Internal, with no replacement. */
  type FieldChange,
  /** @deprecated Internal, with no replacement. */
  type FieldFacts,
  /** @deprecated Internal, with no replacement. */
  fieldFacts,
  /** @deprecated Internal, with no replacement. */
  fieldFactsText,
  /** @deprecated Internal, with no replacement. */
  fieldsOf,
  /** @deprecated Internal, with no replacement. */
  foldText,
  /** @deprecated Internal, with no replacement. */
  formatOffset,
  /** @deprecated Internal, with no replacement. */
  type GuessText,
  /** @deprecated Internal, with no replacement. */
  gridTitle,
  /** @deprecated Internal, with no replacement. */
  type LayoutDiff,
  /** @deprecated Internal, with no replacement. */
  LITERALS,
  /** @deprecated Internal, with no replacement. */
  messageFacts,
  /** @deprecated Internal, with no replacement. */
  offsetDigits,
  /** @deprecated Internal, with no replacement. */
  type PaintDiff,
  /** @deprecated Internal, with no replacement. */
  REGIONS,
  /** @deprecated Internal, with no replacement. */
  type Region,
  /** @deprecated Internal, with no replacement. */
  type RenderSchemaJsonOptions,
  /** @deprecated Use `kwire diff`. */
  renderChanges,
  /** @deprecated Use `kwire decode --hex`. */
  renderHexGrid,
  /** @deprecated Use `kwire show --schema`. */
  renderSchemaJson,
  /** @deprecated Internal, with no replacement. */
  type SchemaLine,
  /** @deprecated Internal, with no replacement. */
  type ServerWords,
  /** @deprecated Internal, with no replacement. */
  schemaLines,
  /** @deprecated Internal, with no replacement. */
  schemaObject,
  /** @deprecated Internal, with no replacement. */
  sizeChange,
  /** @deprecated Internal, with no replacement. */
  type UnusedApis,
} from "../../inspect/render/index.ts";
export {
  /** @deprecated Import it from `kafka-wire`. */
  renderTree,
  spanHead,
  type TreeLine,
  treeLines,
  /** @deprecated Import it from `kafka-wire`. */
  valueText,
} from "./tree-text.ts";

/** @deprecated Internal, with no replacement. */
export type RegionLeaf = today.RegionLeaf & { span: Span };
/** @deprecated Internal, with no replacement. */
export type GridRun = Omit<today.GridRun, "leaf"> & { leaf: RegionLeaf | undefined };
/** @deprecated Internal, with no replacement. */
export type GridRow = { label: string; runs: readonly GridRun[] };
/** @deprecated Internal, with no replacement. */
export type TracedBytes = { bytes: Uint8Array; span: Span };
/** @deprecated Internal, with no replacement. */
export type DiffLeaf = today.DiffLeaf & { span: Span };
/** @deprecated Internal, with no replacement. */
export type ByteRow = Pick<today.ByteRow, "kind"> & Record<"older" | "newer", DiffLeaf | undefined>;
/** @deprecated Internal, with no replacement. */
export type FoldedRows = { kind: "fold"; rows: readonly ByteRow[] };
/** @deprecated Internal, with no replacement. */
export type MessageDiff = { older: Specimen; newer: Specimen; changes: today.LayoutDiff; bytes: ByteRow[] };
/** @deprecated Internal, with no replacement. */
export type VersionStep = Omit<today.VersionStep, "kips"> & { kips: number[] };
/** @deprecated Use `kwire gotchas --json`. `more` is empty, because `text` has everything. */
export type Gotcha = gotchas.Gotcha & { more: string };

/** @deprecated Use `describe` of `kafka-wire`. */
export function explainSpan(span: Span, parent?: Span): string {
  return today.explainNode(nodeOf(span), parent && nodeOf(parent));
}

/** @deprecated Use `pathOf` of `kafka-wire`. */
export function valuePaths(root: Span): Map<Span, string> {
  return new Map(Array.from(today.valuePaths(nodeOf(root)), ([node, path]) => [spanOf(node), path]));
}

/** @deprecated Use `walk` of `kafka-wire`. */
export function regionLeaves(root: Span, body: "request" | "response" | "body"): RegionLeaf[] {
  return today.regionLeaves(nodeOf(root), body).map(withSpan);
}

/** @deprecated Use `kwire decode --hex`. */
export function gridRows(bytes: Uint8Array, leaves: readonly RegionLeaf[], width?: number): GridRow[] {
  return today.gridRows(bytes, leaves, width) as GridRow[];
}

function withSpan<T extends { node: Node }>(leaf: T): T & { span: Span } {
  return { ...leaf, span: spanOf(leaf.node) };
}

function rowOf({ kind, older, newer }: today.ByteRow): ByteRow {
  return { kind, older: older && withSpan(older), newer: newer && withSpan(newer) };
}

/** @deprecated Use `kwire diff`. */
export function diffBytes(older: TracedBytes, newer: TracedBytes, changes?: today.LayoutDiff["fields"]): ByteRow[] {
  const withRoot = ({ bytes, span }: TracedBytes): today.TracedBytes => ({ bytes, root: nodeOf(span) });
  return today.diffBytes(withRoot(older), withRoot(newer), changes).map(rowOf);
}

/** @deprecated Use `kwire diff`. */
export function foldRows(rows: readonly ByteRow[]): (ByteRow | FoldedRows)[] {
  return today.foldRows(rows) as (ByteRow | FoldedRows)[];
}

/** @deprecated Use `kwire diff`. */
export function diffMessages(older: Specimen, newer: Specimen): MessageDiff {
  const { changes, bytes } = today.diffMessages(older, newer);
  return { older, newer, changes, bytes: bytes.map(rowOf) };
}

/** @deprecated Use `kwire diff`. */
export function renderByteDiff(
  rows: readonly ByteRow[],
  labels: readonly [string, string],
  paint?: today.PaintDiff,
): string {
  return today.renderByteDiff(rows, labels, defaultCatalog(), paint);
}

/** @deprecated Use `kwire diff --json`. */
export function messageDiffJson(diff: MessageDiff): ReturnType<typeof today.messageDiffJson> {
  return today.messageDiffJson(defaultCatalog(), diff);
}

/** @deprecated Use `catalog.kipsOf` and `catalog.versionNote`. */
export function versionSteps(catalog: Catalog, names: readonly string[]): VersionStep[] {
  return today.versionSteps(catalog, names).map((step) => ({ ...step, kips: step.kips.map(({ number }) => number) }));
}

/** @deprecated Use `catalog.kip`. */
export function kipsText(kips: readonly number[]): string {
  return kips.map((kip) => `KIP-${kip}`).join(", ");
}

/** @deprecated Use `kwire gotchas --json`. */
export function allGotchas(): Gotcha[] {
  return gotchas.allGotchas().map((gotcha) => ({ ...gotcha, more: "" }));
}

/** @deprecated Use `kwire show --gotchas`. */
export function gotchasOf(specimens: readonly Specimen[]): Gotcha[] {
  return gotchas.gotchasOf(specimens).map((gotcha) => ({ ...gotcha, more: "" }));
}

/** @deprecated Use `kwire compat`. */
export function unusedApis(rows: readonly Negotiated[], words: today.ServerWords): today.UnusedApis[] {
  return today.unusedApis(reworded(rows), words);
}

/** @deprecated Internal, with no replacement. */
export function openingParagraph(flexible: boolean, version: number, framed: boolean, isRealistic = false): string {
  return today.openingParagraph(flexible, version, framed, isRealistic ? "realistic" : "smallest");
}

/** @deprecated Internal, with no replacement. */
export function formatReleases(releases: VersionReleases): string;
/** @deprecated Internal, with no replacement. */
export function formatReleases(releases: VersionReleases, format?: (release: string) => string): string;
export function formatReleases(releases: VersionReleases, format?: unknown): string {
  // As a callback of `map`, it gets an index here.
  return today.formatReleases(releases, typeof format === "function" ? (release) => format(release) : String);
}
