/** Writes a count for each second, with three digits: `0.25/s`, `1,200/s`. Empty if no time has passed. */
export function rateText(count: number, seconds: number): string {
  if (seconds <= 0) return "";
  const rate = count / seconds;
  return `${rate.toLocaleString("en", rate < 100 ? { maximumSignificantDigits: 2 } : { maximumFractionDigits: 0 })}/s`;
}

const UNITS = ["B", "KB", "MB", "GB", "TB"];

/** Writes a number of bytes: `512 B`, `468 KB`, `1.2 MB`. */
export function sizeText(bytes: number): string {
  const power = Math.min(Math.floor(Math.log10(Math.max(bytes, 1)) / 3), UNITS.length - 1);
  const amount = bytes / 1000 ** power;
  return `${amount.toFixed(power > 0 && amount < 10 ? 1 : 0)} ${UNITS[power]}`;
}

/** Returns a number of the ledger, also if the capture shows only a part of it. A partial count of 0 is unknown. */
export function seenCount<Key extends string>(
  counts: Record<Key, number | null> & { seen?: Partial<Record<Key, number>> },
  key: Key,
): number | undefined {
  return counts[key] ?? (counts.seen?.[key] || undefined);
}
