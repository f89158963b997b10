import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { type Blindspot, CoveredFiles, openSource } from "../../../src/traffic/analysis/index.ts";
import { type Exchange, TopicNames } from "../../../src/traffic/dissect/index.ts";
import { Ledger } from "../../../src/troubleshoot/ledger/index.ts";

/** Reads a capture into a ledger, as `kwire capture --summary` does. */
export async function readLedger(
  capture: Uint8Array,
  onExchange?: (exchange: Exchange) => void,
): Promise<{ ledger: Ledger; notRead: Blindspot[] }> {
  const [catalog, names] = [defaultCatalog(), new TopicNames()];
  const ledger = new Ledger(catalog, names);
  const files = new CoveredFiles([await openSource(capture)], {
    catalog,
    names,
    bytes: "borrowed",
    findsNames: true,
    onError(error) {
      throw error;
    },
    onEvent(event) {
      ledger.add(event);
      if (event.kind === "exchange") onExchange?.(event.exchange);
    },
  });
  await loadCodecs();
  for await (const _ of files.read());
  return { ledger, notRead: files.blindspots() };
}
