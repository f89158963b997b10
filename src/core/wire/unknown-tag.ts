/** A tagged field that the version doesn't define. */
export interface UnknownTag {
  tag: number;
  data: Uint8Array;
}
