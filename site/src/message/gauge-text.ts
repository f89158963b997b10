const MAX_SHOWN = 10;
/** You need all of a UUID to compare it, so a field of this size is shown whole, in a smaller font. */
const UUID_SIZE = 16;

/**
 * What the gauge says about a field's bytes: the first ones, and where they are.
 * @param hex each byte as two digits
 */
export function gaugeText(hex: readonly string[], start: number): { digits: string; className: string; place: string } {
  const size = hex.length;
  const count = size === UUID_SIZE ? size : MAX_SHOWN;
  return {
    digits: hex.slice(0, count).join(" ") + (size > count ? " …" : ""),
    className: size === UUID_SIZE ? "small" : "",
    place: `${size} ${size === 1 ? "byte" : "bytes"} at 0x${start.toString(16).padStart(4, "0")}`,
  };
}
