import type { Catalog } from "../catalog/index.ts";
import type { DissectedMessage, Exchange } from "./exchange.ts";

/** The name of an API, or its key if the catalogue doesn't have it. */
export function apiName(catalog: Catalog, apiKey: number): string {
  return catalog.findApi(apiKey)?.name ?? `API ${apiKey}`;
}

/** Three digits: `0.41`, `3.9`, `502`. */
export function formatMs(ms: number): string {
  return ms < 10 ? ms.toFixed(ms < 1 ? 2 : 1) : ms.toFixed(0);
}

/** What went wrong, the errors of the response first. Empty if nothing did. */
export function problemsOf(catalog: Catalog, exchange: Exchange): string[] {
  const { received } = exchange;
  if (!received || received.errors.size === 0) return warningsOf(exchange);
  const errors = Array.from(received.errors, ([code, count]) => {
    const name = catalog.findError(code)?.name ?? `error ${code}`;
    return count === 1 ? name : `${name} ×${count}`;
  });
  return [...errors, ...warningsOf(exchange)];
}

/** The problems of an exchange that have no error code. */
export function warningsOf({ sent, received, hasResponse }: Exchange): string[] {
  const warnings = hasResponse && !received ? ["no response"] : [];
  if (sent.isUnknown) warnings.unshift("unknown API or version");
  addFaults("request", sent, warnings);
  if (received) addFaults("response", received, warnings);
  return warnings;
}

/** Whether an exchange failed. Brokers accept bytes after a message, and a truncated one is a fault of the capture. */
export function hasFailed({ sent, received, hasResponse }: Exchange): boolean {
  // The response to an unknown request may have errors that can't be read.
  return (
    sent.isMalformed || sent.isUnknown || (received ? received.isMalformed || received.errors.size > 0 : hasResponse)
  );
}

function addFaults(name: string, message: DissectedMessage, warnings: string[]): void {
  const { isMalformed, isTruncated, leftoverBytes } = message;
  if (isMalformed) warnings.push(`malformed ${name}`);
  if (isTruncated) warnings.push(`truncated ${name}`);
  if (leftoverBytes > 0)
    warnings.push(`${leftoverBytes} ${leftoverBytes === 1 ? "byte" : "bytes"} left after the ${name}`);
}
