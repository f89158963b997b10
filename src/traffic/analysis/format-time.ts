/** `toISOString` is slow, and most times are in the same minute as the one before. */
let last = { minute: Number.NaN, text: "" };
const SECONDS = Array.from({ length: 60 }, (_, second) => `${String(second).padStart(2, "0")}.`);

/** Writes seconds since 1970 as `2026-12-17T10:49:03.`, in UTC. */
export function formatSecond(second: number): string {
  const minute = Math.floor(second / 60);
  if (minute !== last.minute) last = { minute, text: new Date(minute * 60_000).toISOString().slice(0, -7) };
  return last.text + SECONDS[second - minute * 60]!;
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
