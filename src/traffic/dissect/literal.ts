/** Printable ASCII that is written again and again. It is stored so that eight bytes can be copied at once. */
export interface Literal {
  readonly size: number;
  /** The bytes as little-endian float64. Printable characters never make a NaN, whose bits could change. */
  readonly words: readonly number[];
}

/** Prepares text for writing. */
export function toLiteral(text: string): Literal {
  const view = new DataView(new ArrayBuffer(text.length + 7));
  for (let i = 0; i < text.length; i++) view.setUint8(i, text.charCodeAt(i));
  const words: number[] = [];
  for (let at = 0; at < text.length; at += 8) words.push(view.getFloat64(at, true));
  return { size: text.length, words };
}
