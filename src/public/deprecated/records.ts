import * as today from "../../core/records/index.ts";
import { PlacedLazyRecord } from "../../core/records/lazy-record.ts";
import type { Node, NodeBudget } from "../../core/trace/index.ts";
import { nodeOf, type Span, spanOf, withLazy } from "./span.ts";

export type {
  /** @deprecated Write `LazyRecord`. The compiler needs this name for declarations, because it ignores an alias. */
  LazyRecord as LazyRecordType,
} from "../../core/records/index.ts";
export {
  /** @deprecated Internal, with no replacement. */
  type AttributeBit,
  /** @deprecated Internal, with no replacement. */
  attributeBits,
  /** @deprecated Internal, with no replacement. */
  BATCH_HEADER_SIZE,
  /** @deprecated Internal, with no replacement. */
  type ByteSlice,
  /** @deprecated Use `kwire decode --records --json`. */
  batchesJson,
  /** @deprecated Internal, with no replacement. */
  CONTROL_TYPES,
  /** @deprecated Internal, with no replacement. */
  type ControlRecord,
  /** @deprecated Internal, with no replacement. */
  emptyBatch,
  /** @deprecated Internal, with no replacement. */
  type RecordsJson,
  /** @deprecated Internal, with no replacement. */
  type TimestampType,
} from "../../core/records/index.ts";
export type {
  /** @deprecated Use the `offset`, `timestamp`, `key` and `value` of a record. */
  BatchFacts,
} from "../../core/records/lazy-types.ts";

/** A record of a batch. Its key, value and header values are views, not copies. */
export type LazyRecord = today.LazyRecord;
/** The class of such records, only for `instanceof`. */
export const LazyRecord: abstract new (...args: never[]) => LazyRecord = PlacedLazyRecord;

/** The batches in some bytes, with their trees. */
export interface Batches extends today.Batches {
  // Patterns let one program read these two, and another leave them out of a literal. Optional members allow only the second.
  /** @deprecated Use `nodes`. */
  [spans: `${string}spans`]: Span[];
  /** @deprecated Use `nodesLeft`. */
  [spansLeft: `${string}spansLeft`]: number;
}

/** What `readBatches` returns. */
type BatchesWithSpans = Batches & {
  /** @deprecated Use `nodes`. */
  spans: Span[];
  /** @deprecated Use `nodesLeft`. */
  spansLeft: number;
};

/** @deprecated Return `{ key, value }`, each a list of `Node` of `kafka-wire`. */
export type OpenedRecord = { [Key in "key" | "value"]?: readonly (Node | Span)[] | undefined };

type Opener<Key, More> = (key: Key, value: today.ByteSlice | null, budget: NodeBudget) => OpenedRecord & More;

/** Limits of `readBatches`, and functions that decode keys and values. */
export interface RecordsOptions extends Omit<today.RecordsOptions, "openRecord" | "openControl"> {
  openRecord?: ((...args: Parameters<Opener<today.ByteSlice | null, object>>) => OpenedRecord | undefined) | undefined;
  openControl?: Opener<today.ByteSlice, { control: today.ControlRecord }> | undefined;
  /** @deprecated Use `maxNodes`. */
  maxSpans?: number | undefined;
}

/** Reads record batches and message sets, with a tree of their bytes. For bad bytes, the result has an `error`. */
export function readBatches(
  bytes: Uint8Array,
  start?: number,
  end?: number,
  options: RecordsOptions = {},
): BatchesWithSpans {
  const [openRecord, openControl] = [options.openRecord, options.openControl].map(
    (open) =>
      open &&
      ((key: today.ByteSlice, value: today.ByteSlice | null, budget: NodeBudget) =>
        withNodes(open(key, value, budget))),
  );
  const own = { maxNodes: options.maxSpans, ...options, openRecord, openControl } as today.RecordsOptions;
  const batches = today.readBatches(bytes, start, end, own);
  const lazy = { spans: () => batches.nodes.map(spanOf), spansLeft: () => batches.nodesLeft };
  return withLazy(batches, lazy) as BatchesWithSpans;
}

function withNodes(opened: OpenedRecord | undefined): today.OpenedRecord | undefined {
  const asNode = (part: Node | Span): Node => ("of" in part ? part : nodeOf(part));
  return opened && { ...opened, key: opened.key?.map(asNode), value: opened.value?.map(asNode) };
}
