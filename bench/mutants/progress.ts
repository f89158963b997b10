const INTERVAL_MS = 15_000;

let shownAtMs = Number.NEGATIVE_INFINITY;

/** Prints a line to stderr, unless it has just printed one. */
export function showProgress(text: string): void {
  if (performance.now() - shownAtMs < INTERVAL_MS) return;
  shownAtMs = performance.now();
  console.error(text);
}
