import type { Output } from "../output.ts";
import type { FseTable } from "./fse.ts";
import type { HuffmanTable } from "./huffman.ts";
import type { ZstdInput } from "./input.ts";

/** State that the blocks of a frame share. */
export interface FrameState {
  input: ZstdInput;
  output: Output;
  /** Start of the frame's content in the output. Copies can't go further back. */
  start: number;
  /** Maximum size of a block, before and after decompression. */
  maxBlock: number;
  /** The table of the last literals that had one. */
  huffman: HuffmanTable;
  /** Room for the tables that blocks describe. */
  described: readonly FseTable[];
  /** The last tables for literal lengths, offsets and match lengths. Empty before the first sequence. */
  tables: FseTable[];
  /** The offsets of the last three copies, the latest first. */
  offsets: [number, number, number];
}
