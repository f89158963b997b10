/** Number of bytes after its end that a copy can read and overwrite. */
export const SLACK = 16;
/** From this size on, the platform's own copy is faster, including the call. */
const LONG = 64;

/**
 * Copies bytes from one array to another, eight at a time if there are few, because a call would take longer. The
 * target needs room for {@link SLACK} more bytes after the copy.
 */
export function copyFrom(
  source: Uint8Array,
  sourceView: DataView,
  at: number,
  target: Uint8Array,
  targetView: DataView,
  to: number,
  length: number,
): void {
  if (length > LONG || at + length + SLACK > source.length) {
    target.set(source.subarray(at, at + length), to);
    return;
  }
  for (let i = 0; i < length; i += 8) {
    targetView.setInt32(to + i, sourceView.getInt32(at + i, true), true);
    targetView.setInt32(to + i + 4, sourceView.getInt32(at + i + 4, true), true);
  }
}

/**
 * Repeats `length` bytes that start `distance` before `at`. They can overlap the bytes that are written. There must be
 * room for {@link SLACK} more bytes.
 */
export function copyBack(bytes: Uint8Array, view: DataView, at: number, distance: number, length: number): void {
  const end = at + length;
  let from = at - distance;
  if (length > 2 * LONG && distance >= LONG) {
    // The next copy can read what was just written.
    for (let to = at; to < end; to += distance) bytes.copyWithin(to, from, from + Math.min(distance, end - to));
    return;
  }
  if (distance < 8) {
    for (let to = at; to < end; to++, from++) bytes[to] = bytes[from]!;
    return;
  }
  for (let to = at; to < end; to += 8, from += 8) {
    const low = view.getInt32(from, true);
    const high = view.getInt32(from + 4, true);
    view.setInt32(to, low, true);
    view.setInt32(to + 4, high, true);
  }
}
