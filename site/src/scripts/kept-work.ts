/** A pasted text can have a TLS secret. The workbench's `toStoredText` leaves out the same. */
const KEY_LOG_LINE = /(RANDOM|SECRET(?:_\d+)?)\s+[\da-f]{64}\s+[\da-f]+/gi;

/**
 * Keeps the reader's work on this page for a reload and for Back. A link to the page starts afresh.
 * @param current returns the work when the reader leaves
 * @returns the work that the page had before
 */
export function keepWork<Work>(name: string, current: () => Work): Work | undefined {
  const key = `${location.pathname} ${name}`;
  addEventListener("pagehide", () => {
    try {
      sessionStorage.removeItem(key);
      sessionStorage.setItem(key, JSON.stringify(current(), omitSecrets));
    } catch {
      // The tab's storage is full or blocked. The page then starts afresh.
    }
  });
  if (isNewVisit()) return undefined;
  try {
    return JSON.parse(sessionStorage.getItem(key) ?? "null") ?? undefined;
  } catch {
    return undefined;
  }
}

function omitSecrets(_key: string, value: unknown): unknown {
  return typeof value === "string" ? value.replace(KEY_LOG_LINE, "$1 [not stored]") : value;
}

/** Whether a link or an address opened the page. After a reload and Back, the browser restores the scroll position. */
export function isNewVisit(): boolean {
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  return navigation?.type === "navigate";
}
