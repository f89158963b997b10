/** Whether two byte strings are equal. Null only equals null. */
export function isSameBytes(one: Uint8Array | null, other: Uint8Array | null): boolean {
  if (one === null || other === null) return one === other;
  return one.length === other.length && startsAt(one, other, 0);
}

/** Whether bytes contain others, which aren't empty. */
export function includesBytes(bytes: Uint8Array, part: Uint8Array): boolean {
  return part.length > 0 && indexOfBytes(bytes, part) >= 0;
}

/** Returns the first position from `start` on at which bytes contain others, or -1. */
export function indexOfBytes(bytes: Uint8Array, part: Uint8Array, start = 0): number {
  if (part.length === 0) return start;
  const first = part[0]!;
  for (let at = start, last = bytes.length - part.length; at <= last; at++)
    if (bytes[at] === first && startsAt(bytes, part, at)) return at;
  return -1;
}

/** Keys often begin alike, so it compares from the end. */
function startsAt(bytes: Uint8Array, part: Uint8Array, start: number): boolean {
  for (let i = part.length - 1; i >= 0; i--) if (bytes[start + i] !== part[i]) return false;
  return true;
}
