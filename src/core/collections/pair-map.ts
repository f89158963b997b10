/** A map with two keys that makes its values on demand, and takes no new keys when it is full. */
export class PairMap<First, Second, Value> {
  /** Whether a key was refused. */
  isFull = false;
  size = 0;
  readonly #maps = new Map<First, Map<Second, Value>>();
  readonly #limit: number;

  constructor(limit: number) {
    this.#limit = limit;
  }

  get(first: First, second: Second): Value | undefined {
    return this.#maps.get(first)?.get(second);
  }

  /** Returns the value of two keys. If the map is full, a new value is returned without being kept. */
  at(first: First, second: Second, make: (first: First, second: Second) => Value): Value {
    const known = this.get(first, second);
    if (known !== undefined) return known;
    const made = make(first, second);
    this.isFull ||= this.size === this.#limit;
    if (this.isFull) return made;
    this.size++;
    this.#maps.set(first, (this.#maps.get(first) ?? new Map<Second, Value>()).set(second, made));
    return made;
  }

  /** Returns the values that have a first key. */
  of(first: First): Value[] {
    return [...(this.#maps.get(first)?.values() ?? [])];
  }

  *values(): Generator<Value> {
    for (const map of this.#maps.values()) yield* map.values();
  }
}
