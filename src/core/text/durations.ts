import { amount } from "./numbers.ts";

/** Three digits: `0.41`, `3.9`, `502`. */
export function formatMs(ms: number): string {
  return ms < 10 ? ms.toFixed(ms < 1 ? 2 : 1) : ms.toFixed(0);
}

/** `2.5 s`, `42 s`, `7 min`. */
export function duration(seconds: number): string {
  return seconds < 9.95
    ? `${seconds.toFixed(1)} s`
    : seconds < 180
      ? `${amount(seconds)} s`
      : `${amount(seconds / 60)} min`;
}

/** `480 ms`, `2.5 s`. */
export function delay(ms: number): string {
  return ms < 1000 ? `${formatMs(ms)} ms` : duration(ms / 1000);
}
