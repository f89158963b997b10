/** Names come from the wire, and one can have 32 KB. A key counts once for each this many characters. */
const KEY_CHARACTERS = 128;

/** A map that makes its values on demand, and takes no new keys when it is full. */
export class BoundedMap<Key, Value> extends Map<Key, Value> {
  /** Whether a key was refused. */
  isFull = false;
  #room: number;

  constructor(limit: number) {
    super();
    this.#room = limit;
  }

  /** Returns the value of a key. If the map is full, a new value is returned without being kept. */
  at(key: Key, make: (key: Key) => Value): Value {
    const known = this.get(key);
    if (known !== undefined) return known;
    const made = make(key);
    this.isFull ||= this.#room <= 0;
    if (this.#room <= 0) return made;
    this.#room -= costOf(key);
    this.set(key, made);
    return made;
  }

  override delete(key: Key): boolean {
    if (this.has(key)) this.#room += costOf(key);
    return super.delete(key);
  }
}

function costOf(key: unknown): number {
  return typeof key === "string" ? 1 + Math.floor(key.length / KEY_CHARACTERS) : 1;
}
