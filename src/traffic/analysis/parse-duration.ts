const UNIT_MS = { ms: 1, s: 1000 };

/**
 * Reads a duration such as `500ms` or `2s`, and returns its milliseconds. Returns undefined for any other text.
 * @param defaultUnit of a number without a unit
 */
export function parseDuration(text: string, defaultUnit: keyof typeof UNIT_MS = "ms"): number | undefined {
  const unit = (["ms", "s"] as const).find((name) => text.endsWith(name));
  const digits = unit ? text.slice(0, -unit.length) : text;
  const number = Number(digits);
  return digits.trim() !== "" && number >= 0 ? number * UNIT_MS[unit ?? defaultUnit] : undefined;
}
