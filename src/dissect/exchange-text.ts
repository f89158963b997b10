import type { Catalog } from "../catalog/index.ts";
import type { Exchange } from "./exchange.ts";
import type { Skimmed } from "./skim.ts";

/** The name of an API, or its key if the catalogue doesn't have it. */
export function apiName(catalog: Catalog, apiKey: number): string {
  return catalog.findApi(apiKey)?.name ?? `API ${apiKey}`;
}

/** Three digits: `0.41`, `3.9`, `502`. */
export function formatMs(ms: number): string {
  return ms < 10 ? ms.toFixed(ms < 1 ? 2 : 1) : ms.toFixed(0);
}

/** What went wrong, the errors of the response first. Empty if nothing did. */
export function problemsOf(catalog: Catalog, { sent, received, hasResponse }: Exchange): string[] {
  const problems: string[] = [];
  if (received && received.errors.size > 0)
    for (const [code, count] of received.errors) {
      const name = catalog.findError(code)?.name ?? `error ${code}`;
      problems.push(count === 1 ? name : `${name} ×${count}`);
    }
  if (hasResponse && !received) problems.push("no response");
  addFaults("request", sent, problems);
  if (received) addFaults("response", received, problems);
  return problems;
}

function addFaults(name: string, { isMalformed, leftoverBytes }: Skimmed, problems: string[]): void {
  if (isMalformed) problems.push(`malformed ${name}`);
  if (leftoverBytes > 0) problems.push(`${leftoverBytes} bytes left after the ${name}`);
}
