import { CaptureReader } from "../capture/index.ts";
import type { Catalog } from "../catalog/index.ts";
import { MemoryPool } from "../conversation/index.ts";
import { ByteCounts } from "./byte-counts.ts";
import { CapturedConnection } from "./captured-connection.ts";
import type { Exchange } from "./exchange.ts";
import type { Sharing } from "./kafka-connection.ts";
import { Skimmer } from "./skim.ts";

/** What to do with the messages of a capture. */
export interface DissectOptions {
  catalog: Catalog;
  /** Whether to include the frames in each exchange. This costs a copy of each request. */
  withBytes?: boolean | undefined;
  /** Gets each exchange when its response is there, or when it is clear that none will come. */
  onExchange: (exchange: Exchange) => void;
}

/** A capture that is being read: push the bytes of its files into `capture`. */
export interface Dissection {
  capture: CaptureReader;
  counts: ByteCounts;
}

/** Finds the Kafka messages of a capture, and pairs requests with their responses. */
export function dissectCapture({ catalog, withBytes, onExchange }: DissectOptions): Dissection {
  const sharing: Sharing = {
    apis: catalog,
    skimmer: new Skimmer(catalog),
    pool: new MemoryPool(),
    counts: new ByteCounts(),
    waiting: { bytes: 0 },
    exchangeCount: 0,
    copies: withBytes ? new MemoryPool() : undefined,
    onExchange,
  };
  return { capture: new CaptureReader((info) => new CapturedConnection(sharing, info)), counts: sharing.counts };
}
