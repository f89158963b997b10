/** A run on Kafka stays far below this limit. After it, no check passes. */
const MAX_SIGHTINGS = 100_000;

/** A value, and where the run saw it. */
export interface ValueSighting {
  text: string;
  /** The message, the byte and the field. */
  place: string;
}

/** The values that a run has seen, by their subject, such as `the port of node 1`. */
export class ValueSightings {
  readonly #bySubject = new Map<string, Map<string, ValueSighting>>();
  #count = 0;

  /** Whether a value had to be dropped. */
  get isFull(): boolean {
    return this.#count > MAX_SIGHTINGS;
  }

  /** Returns each value of a subject once, the oldest first. */
  list(subject: string): ValueSighting[] {
    return this.isFull ? [] : [...(this.#bySubject.get(subject)?.values() ?? [])];
  }

  has(subject: string, text: string): boolean {
    return this.#bySubject.get(subject)?.has(text) ?? false;
  }

  add(subject: string, sighting: ValueSighting): void {
    if (++this.#count > MAX_SIGHTINGS) return;
    this.#bySubject.set(subject, (this.#bySubject.get(subject) ?? new Map()).set(sighting.text, sighting));
  }

  forget(subject: string): void {
    this.#bySubject.delete(subject);
  }
}
