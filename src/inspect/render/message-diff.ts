import type { Catalog, VersionReleases } from "../../core/catalog/index.ts";
import type { Specimen } from "../../core/protocol/index.ts";
import { toHex } from "../../core/wire/index.ts";
import { type ByteRow, type DiffLeaf, diffBytes } from "./byte-diff.ts";
import { findReleases } from "./first-releases.ts";
import { diffLayouts, type LayoutDiff } from "./layout-diff.ts";
import { counted, typeOf, valueText } from "./words/index.ts";

/** The differences between two samples of a message: fields and bytes. */
export interface MessageDiff {
  older: Specimen;
  newer: Specimen;
  changes: LayoutDiff;
  bytes: ByteRow[];
}

/** Compares the samples of a message at two versions, or at one version of two releases. */
export function diffMessages(older: Specimen, newer: Specimen): MessageDiff {
  const changes = diffLayouts(older.layout, newer.layout);
  return { older, newer, changes, bytes: diffBytes(older, newer, changes.fields) };
}

/** Returns the sizes of both samples as text: `83 bytes, then 85: 2 more`. */
export function sizeChange({ older, newer }: MessageDiff): string {
  const from = older.bytes.length;
  const to = newer.bytes.length;
  if (from === to) return `${counted(to, "byte")} in both`;
  return `${counted(from, "byte")} → ${counted(to, "byte")}, ${Math.abs(to - from)} ${to > from ? "more" : "fewer"}`;
}

/** A diff as plain data, for the command's `--json`. */
export interface MessageDiffJson extends LayoutDiff {
  message: string;
  older: SideJson;
  newer: SideJson;
  bytes: { kind: ByteRow["kind"]; older: LeafJson | undefined; newer: LeafJson | undefined }[];
}

/** One of the two samples. */
export interface SideJson {
  version: number;
  flexible: boolean;
  headerVersion: number | undefined;
  /** Size in bytes. */
  size: number;
  /** The releases that have this version; undefined if they aren't known. */
  releases: VersionReleases | undefined;
}

/** A range of bytes in one of the samples. `end` is after the last one. */
export interface LeafJson {
  name: string;
  type: string;
  /** Value as in the tree. */
  value: string | undefined;
  start: number;
  end: number;
  hex: string;
}

/** Converts a diff to plain data. */
export function messageDiffJson(catalog: Catalog, { older, newer, changes, bytes }: MessageDiff): MessageDiffJson {
  const leaf = (side: DiffLeaf | undefined): LeafJson | undefined => side && leafJson(catalog, side);
  return {
    message: newer.layout.name,
    older: sideJson(catalog, older),
    newer: sideJson(catalog, newer),
    flexible: changes.flexible,
    header: changes.header,
    fields: changes.fields,
    bytes: bytes.map((row) => ({ kind: row.kind, older: leaf(row.older), newer: leaf(row.newer) })),
  };
}

function sideJson(catalog: Catalog, { layout, headerVersion, bytes }: Specimen): SideJson {
  const { name, version, flexible } = layout;
  return { version, flexible, headerVersion, size: bytes.length, releases: findReleases(catalog, name, version) };
}

function leafJson(catalog: Catalog, { node, parent, name, bytes }: DiffLeaf): LeafJson {
  const { start, end } = node;
  return { name, type: typeOf(node), value: valueText(node, parent, catalog), start, end, hex: toHex(bytes) };
}
