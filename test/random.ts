/** The seed of random tests. `KWIRE_FUZZ_SEED` sets another. */
export const SEED = Number(process.env.KWIRE_FUZZ_SEED ?? 20_261_201);

/** A small generator of numbers, so that a seed gives the same run again. */
export function randomOf(seed: number): () => number {
  let state = seed | 1;
  return () => {
    state ^= state << 13;
    state ^= state >>> 17;
    state ^= state << 5;
    return (state >>> 0) / 2 ** 32;
  };
}

/** Damages bytes: truncates them, flips some, writes huge lengths or repeats a piece. Rarely changes nothing. */
export function damaged(bytes: Uint8Array, random: () => number): Uint8Array {
  const copy = bytes.slice();
  const way = random();
  if (copy.length === 0 || way < 0.02) return copy;
  if (way < 0.2) return copy.subarray(0, Math.floor(random() * copy.length));
  if (way < 0.3) {
    const from = Math.floor(random() * copy.length);
    const piece = copy.subarray(from, from + 1 + Math.floor(random() * 40));
    const longer = new Uint8Array(copy.length + piece.length);
    longer.set(copy);
    longer.set(piece, copy.length);
    return longer;
  }
  for (let flips = 1 + Math.floor(random() * 4); flips > 0; flips--) {
    const at = Math.floor(random() * copy.length);
    const kind = random();
    if (kind < 0.25) copy.fill(0xff, at, at + 5);
    else if (kind < 0.45) copy.set([0x7f, 0xff, 0xff, 0xff].slice(0, copy.length - at), at);
    else if (kind < 0.6) copy[at] = copy[at]! ^ (1 << Math.floor(random() * 8));
    else copy[at] = random() * 256;
  }
  return copy;
}
