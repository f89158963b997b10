const INTERVAL_MS = 15_000;

let status = "";

/** Says what the run is doing. Now and then, the latest text goes to stderr. */
export function showProgress(text: string): void {
  if (!status) setInterval(() => console.error(`${Math.round(process.uptime())} s: ${status}`), INTERVAL_MS).unref();
  status = text;
}
