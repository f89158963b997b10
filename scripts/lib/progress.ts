const BEAT_MS = 10_000;

/**
 * Says every ten seconds on stderr that something still runs. `detail` can add to each line.
 * @returns a function that ends this, and returns the time that has passed: `12.3 s`
 */
export function startProgress(what: string, detail?: () => string): () => string {
  const start = performance.now();
  const seconds = (): number => (performance.now() - start) / 1000;
  const timer = setInterval(() => {
    const more = detail?.();
    console.error(`  ${what}: ${seconds().toFixed(0)} s${more ? `, ${more}` : ""}`);
  }, BEAT_MS);
  return () => {
    clearInterval(timer);
    return `${seconds().toFixed(1)} s`;
  };
}
