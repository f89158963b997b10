/** Returns the number of a Kafka release without `v` and the patch: `2.8` for `v2.8.1`, and `0.10.2` for `0.10.2.1`. */
export function toMinorRelease(text: string): string {
  return text.replace(/^v/, "").replace(/^(0\.\d+\.\d+|[1-9]\d*\.\d+)\..*$/, "$1");
}
