import type { CompressionType } from "../compression/index.ts";
import { MAX_NODES, type Node, type NodeBudget } from "../trace/index.ts";
import type { ControlRecord } from "./batch.ts";
import type { crcMistake } from "./crc.ts";

/** A range of bytes: `[start, end)` of `bytes`. */
export interface ByteSlice {
  bytes: Uint8Array;
  start: number;
  end: number;
}

/** Nodes that describe a key or value and contain all its bytes. */
export interface OpenedRecord {
  key?: Node[] | undefined;
  value?: Node[] | undefined;
}

/** Options for reading records. Every limit has a safe default. */
export interface RecordsOptions {
  /**
   * Reads the content of a key and a value. If it omits one, that one stays a leaf. It isn't called for control
   * records. Its nodes count against the budget.
   */
  openRecord?: ((key: ByteSlice | null, value: ByteSlice | null, budget: NodeBudget) => OpenedRecord) | undefined;
  /** Reads a control record, because the schemas for these are in another layer. */
  openControl?:
    | ((key: ByteSlice, value: ByteSlice | null, budget: NodeBudget) => OpenedRecord & { control: ControlRecord })
    | undefined;
  /** Whether the batches are those of a Produce request. They can't have gaps between offsets. */
  isProduced?: boolean | undefined;
  /** Maximum decompressed size of all batches together: 64 MiB by default. */
  maxInflatedBytes?: number | undefined;
  /** @internal The part of `maxInflatedBytes` that earlier calls have used. */
  usedInflatedBytes?: number;
  /** Maximum number of nodes for all batches together: 2,000,000 by default. The rest isn't decoded. */
  maxNodes?: number | undefined;
}

/** Default maximum for the decompressed size of records. */
export const MAX_INFLATED_BYTES: number = 64 << 20;

/** Options for reading batches, and what is left of the limits. */
export class RecordsContext {
  readonly options: RecordsOptions;
  readonly budget: NodeBudget;
  readonly maxInflatedBytes: number;
  inflatedBytes: number;
  /** Compression types in the data that aren't loaded. */
  readonly missing: Set<CompressionType> = new Set<CompressionType>();

  /** Finds the reason for a wrong CRC. The iterators never show it, so their bundles don't need that code. */
  readonly explainCrc: typeof crcMistake | undefined;

  constructor(options: RecordsOptions, explainCrc?: typeof crcMistake) {
    this.explainCrc = explainCrc;
    this.options = options;
    this.budget = { left: options.maxNodes ?? MAX_NODES };
    this.maxInflatedBytes = options.maxInflatedBytes ?? MAX_INFLATED_BYTES;
    this.inflatedBytes = this.maxInflatedBytes - (options.usedInflatedBytes ?? 0);
  }
}
