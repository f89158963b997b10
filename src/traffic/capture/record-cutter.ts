const NOTHING: Uint8Array = new Uint8Array(0);

/** How a file is cut into records, each of which says how long it is. */
export interface RecordFormat {
  /** How many bytes {@link sizeAt} looks at. */
  readonly headSize: number;
  /** @throws KwireError if no record can have this size */
  sizeAt(view: DataView, at: number): number;
  /** Reads a record. The last one of a file may end before its own end. */
  read(bytes: Uint8Array, view: DataView, at: number, end: number): void;
}

/** Cuts the chunks of a file into records. Records inside a chunk are read where they are, others are put together first. */
export class RecordCutter {
  readonly #format: RecordFormat;
  /** Holds the beginning of a record. It grows with the bytes that are there, not with the size that the record names. */
  #rest: Uint8Array = NOTHING;
  #length = 0;
  /** Position in the file up to which all records are read. */
  byteOffset = 0;

  constructor(format: RecordFormat) {
    this.#format = format;
  }

  push(chunk: Uint8Array): void {
    const at = this.#length > 0 ? this.#complete(chunk) : 0;
    if (at < chunk.length) this.#readAll(chunk, at);
  }

  /** Reads what there is of the last record. @returns how many bytes it lacks; undefined if the file ends between records */
  end(): number | undefined {
    const length = this.#length;
    if (length === 0) return undefined;
    const { headSize } = this.#format;
    const view = viewOf(this.#rest);
    if (length < headSize) return headSize - length;
    const size = this.#format.sizeAt(view, 0);
    this.#format.read(this.#rest, view, 0, length);
    return size - length;
  }

  /** Adds bytes to the record that has begun, and reads it when it is complete. @returns how many bytes were added */
  #complete(chunk: Uint8Array): number {
    const { headSize } = this.#format;
    let at = 0;
    for (;;) {
      const hasHead = this.#length >= headSize;
      const size = hasHead ? this.#format.sizeAt(viewOf(this.#rest), 0) : headSize;
      const count = Math.min(size - this.#length, chunk.length - at);
      this.#keep(chunk.subarray(at, at + count), size);
      at += count;
      if (this.#length < size) return at;
      if (!hasHead) continue;
      this.#format.read(this.#rest, viewOf(this.#rest), 0, size);
      this.byteOffset += size;
      this.#length = 0;
      return at;
    }
  }

  #readAll(chunk: Uint8Array, start: number): void {
    const view = viewOf(chunk);
    let at = start;
    // The header of a file is longer than those of its packets.
    while (at + this.#format.headSize <= chunk.length) {
      const size = this.#format.sizeAt(view, at);
      if (at + size > chunk.length) break;
      this.#format.read(chunk, view, at, at + size);
      at += size;
      this.byteOffset += size;
    }
    if (at < chunk.length) this.#keep(chunk.subarray(at), chunk.length - at);
  }

  #keep(bytes: Uint8Array, expected: number): void {
    const length = this.#length + bytes.length;
    if (length > this.#rest.length) {
      const grown = new Uint8Array(Math.max(length, Math.min(2 * length, expected)));
      grown.set(this.#rest.subarray(0, this.#length));
      this.#rest = grown;
    }
    this.#rest.set(bytes, this.#length);
    this.#length = length;
  }
}

function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}
