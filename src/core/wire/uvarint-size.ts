/** Returns the size of the shortest UNSIGNED_VARINT for a value, which can't be negative. */
export function uvarintSize(value: number): number {
  if (value < 0x80) return 1;
  return value < 0x4000 ? 2 : value < 0x20_0000 ? 3 : value < 0x1000_0000 ? 4 : 5;
}
