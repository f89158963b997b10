/** Up to this many entries, comparing all keys is faster than a `Map`. */
const SHORT = 8;

/**
 * A map for a few entries that come and go. A `Map` makes a new table whenever it gets empty, and V8 keeps the old
 * tables and their values until its next full garbage collection.
 */
export class ShortMap<Key, Value> {
  readonly #keys: (Key | undefined)[] = [undefined];
  readonly #values: (Value | undefined)[] = [undefined];
  /** How many places of the arrays are in use. Making them shorter would free their memory each time. */
  #length = 0;
  /** Further entries. All of them are newer than those in the arrays. */
  #more: Map<Key, Value> | undefined;

  get size(): number {
    return this.#length + (this.#more?.size ?? 0);
  }

  /** The value that was added first. */
  get first(): Value | undefined {
    return this.#length > 0 ? this.#values[0] : this.#more?.values().next().value;
  }

  get(key: Key): Value | undefined {
    const index = this.#indexOf(key);
    return index < 0 ? this.#more?.get(key) : this.#values[index];
  }

  /** Adds an entry whose key isn't in the map. */
  add(key: Key, value: Value): void {
    if (this.#length === SHORT) this.#more ??= new Map();
    if (this.#more) this.#more.set(key, value);
    else this.#put(this.#length++, key, value);
  }

  delete(key: Key): void {
    const index = this.#indexOf(key);
    if (index >= 0) {
      for (let i = index + 1; i < this.#length; i++) this.#put(i - 1, this.#keys[i], this.#values[i]);
      this.#put(--this.#length, undefined, undefined);
    } else if (this.#more?.delete(key) && this.#more.size === 0) this.#more = undefined;
  }

  clear(): void {
    while (this.#length > 0) this.#put(--this.#length, undefined, undefined);
    this.#more = undefined;
  }

  /** Lists the entries, the oldest first. You can delete the current one. */
  *entries(): Generator<[Key, Value]> {
    yield* this.#keys.slice(0, this.#length).map((key, i): [Key, Value] => [key!, this.#values[i]!]);
    if (this.#more) yield* this.#more;
  }

  #indexOf(key: Key): number {
    for (let i = 0; i < this.#length; i++) if (this.#keys[i] === key) return i;
    return -1;
  }

  #put(index: number, key: Key | undefined, value: Value | undefined): void {
    this.#keys[index] = key;
    this.#values[index] = value;
  }
}
