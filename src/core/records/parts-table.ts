import { createParts, type RecordParts, readParts } from "./record-parts.ts";

const MAX_ROWS = 4096;

/**
 * The places of a batch's records. A damaged batch must give no record at all, so every record is read before the first one
 * is used. The table saves reading them twice, except those beyond its size.
 */
export class PartsTable {
  /** Each batch fills the same objects. */
  readonly rows: RecordParts[] = [];
  /** Number of rows in use. */
  length = 0;
  /** Number of records that come after the rows. */
  left = 0;
  #position = 0;
  #end = 0;
  readonly #ignored = createParts();

  /** Reads a batch's first records. Returns false unless the range has exactly `count` valid records. */
  open(bytes: Uint8Array, start: number, end: number, count: number): boolean {
    this.#position = start;
    this.#end = end;
    this.left = count;
    if (!this.fill(bytes)) return false;
    let at = this.#position;
    for (let left = this.left; left > 0; left--) {
      if (!readParts(bytes, at, end, this.#ignored)) return false;
      at = this.#ignored.end;
    }
    return at === end;
  }

  /** Replaces the rows with the next records. Returns false if one is malformed. */
  fill(bytes: Uint8Array): boolean {
    const { rows } = this;
    const length = Math.min(this.left, MAX_ROWS);
    while (rows.length < length) rows.push(createParts());
    const end = this.#end;
    let at = this.#position;
    for (let i = 0; i < length; i++) {
      const row = rows[i]!;
      if (!readParts(bytes, at, end, row)) return false;
      at = row.end;
    }
    this.#position = at;
    this.length = length;
    this.left -= length;
    return true;
  }

  clear(): void {
    this.length = 0;
    this.left = 0;
  }
}
