/** `toISOString` is slow, and most times are in the same second as the one before. */
let last = { second: Number.NaN, text: "" };

/** Writes seconds since 1970 as `2026-12-17T10:49:03.`, in UTC. */
export function formatSecond(second: number): string {
  if (second !== last.second) last = { second, text: new Date(second * 1000).toISOString().slice(0, -4) };
  return last.text;
}

/** Writes ms since 1970 as `2026-12-17T10:49:03.123`. */
export function formatTime(ms: number): string {
  return formatSecond(Math.floor(ms / 1000)) + lastDigits(ms);
}

/** Writes microseconds since 1970 as `2026-12-17T10:49:03.123456Z`. */
export function formatMicroseconds(time: number): string {
  return `${formatTime(Math.floor(time / 1000))}${lastDigits(time)}Z`;
}

function lastDigits(value: number): string {
  return String((value - Math.floor(value / 1000) * 1000) | 0).padStart(3, "0");
}

/** Three digits: `0.41`, `3.9`, `502`. */
export function formatMs(ms: number): string {
  return ms < 10 ? ms.toFixed(ms < 1 ? 2 : 1) : ms.toFixed(0);
}
