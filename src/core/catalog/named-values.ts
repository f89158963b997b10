/** Names for values: an enumeration, special values of a number, or the bits of a bit field. */
export interface NamedValues {
  /** Name of the enumeration: `ConfigResourceType`. */
  name: string;
  /** Purpose, in a sentence. */
  about: string;
  /** Whether each value is the number of a bit. A number then has the names of all its bits that are set. */
  isBits: boolean;
  /** The values, in ascending order. */
  values: readonly NamedValue[];
}

/** A value and its name in Kafka's code. */
export interface NamedValue {
  /**
   * `16`, `true`, or a UUID in base64url. In a bit field, the number of a bit, or a negative number that is a whole
   * value.
   */
  value: string;
  /** `BROKER_LOGGER`. */
  name: string;
  /** Meaning, in a sentence. */
  about: string;
}

const known = new WeakMap<NamedValues, ReadonlyMap<string, string>>();

/** Returns the name of a value, or for a bit field the names of its set bits; undefined if there is no name. */
export function nameOfValue(set: NamedValues, value: boolean | number | bigint | string): string | undefined {
  const names = known.get(set) ?? new Map(set.values.map(({ value, name }) => [value, name]));
  known.set(set, names);
  if (!set.isBits || typeof value !== "number" || value < 0) return names.get(String(value));
  const bits = bitsOf(value).map((bit) => names.get(String(bit)) ?? `bit ${bit}`);
  return bits.length === 0 ? undefined : bits.join(" | ");
}

function bitsOf(value: number): number[] {
  return Array.from({ length: 32 }, (_, bit) => bit).filter((bit) => Math.floor(value / 2 ** bit) % 2 === 1);
}
