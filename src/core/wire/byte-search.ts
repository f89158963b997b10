/** Whether two byte strings are equal. Null only equals null. */
export function isSameBytes(one: Uint8Array | null, other: Uint8Array | null): boolean {
  if (one === null || other === null) return one === other;
  return one.length === other.length && startsAt(one, other, 0);
}

/** Whether bytes contain others, which aren't empty. */
export function includesBytes(bytes: Uint8Array, part: Uint8Array): boolean {
  const first = part[0]!;
  for (let at = 0, last = bytes.length - part.length; at <= last; at++)
    if (bytes[at] === first && startsAt(bytes, part, at)) return true;
  return false;
}

/** Keys often begin alike, so it compares from the end. */
function startsAt(bytes: Uint8Array, part: Uint8Array, start: number): boolean {
  for (let i = part.length - 1; i >= 0; i--) if (bytes[start + i] !== part[i]) return false;
  return true;
}
