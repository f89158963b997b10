const CHUNK_LENGTH = 1024;

/** A list in chunks, such as typed arrays. It grows without copying, and can forget its start. */
export class Column<Value> {
  /** The index of the next value. */
  end = 0;
  readonly #Chunk: new (
    length: number,
  ) => Record<number, Value>;
  readonly #chunks: Record<number, Value>[] = [];
  /** The index at which the first chunk begins. */
  #start = 0;

  constructor(Chunk: new (length: number) => Record<number, Value>) {
    this.#Chunk = Chunk;
  }

  push(value: Value): void {
    if (this.end % CHUNK_LENGTH === 0) this.#chunks.push(new this.#Chunk(CHUNK_LENGTH));
    this.set(this.end++, value);
  }

  at(index: number): Value {
    const place = index - this.#start;
    return this.#chunks[(place / CHUNK_LENGTH) | 0]![place % CHUNK_LENGTH]!;
  }

  set(index: number, value: Value): void {
    const place = index - this.#start;
    this.#chunks[(place / CHUNK_LENGTH) | 0]![place % CHUNK_LENGTH] = value;
  }

  /** The other values keep their indexes. */
  forgetBefore(index: number): void {
    const count = Math.floor((index - this.#start) / CHUNK_LENGTH);
    this.#chunks.splice(0, count);
    this.#start += count * CHUNK_LENGTH;
  }
}

/** Returns the first index below `end` whose number is at least the wanted one, or else `end`. The numbers must ascend. */
export function firstAtLeast(numbers: { at(index: number): number | undefined }, end: number, wanted: number): number {
  let [low, high] = [0, end];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (numbers.at(middle)! >= wanted) high = middle;
    else low = middle + 1;
  }
  return low;
}
