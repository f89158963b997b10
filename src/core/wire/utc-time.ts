/** The latest time that a Date can have, in milliseconds since the epoch. */
const MAX_DATE_MS = 8.64e15;

/**
 * Returns a time as text: `2026-12-01T05:47:15.000Z`.
 * @param ms milliseconds since the epoch. For 0, negative numbers and times that a Date can't have, the result is
 * undefined.
 */
export function formatUtcTime(ms: number | bigint): string | undefined {
  const number = Number(ms);
  return number > 0 && number <= MAX_DATE_MS ? new Date(number).toISOString() : undefined;
}
