import { type CatalogFlags, usage } from "../arguments.ts";
import type { BrokerFlags } from "../send/broker-flags.ts";

/** The flags of `kwire conformance`. */
export interface ConformanceFlags extends BrokerFlags, CatalogFlags {
  list?: boolean;
  suite?: string;
  strict?: boolean;
  only?: string[];
  skip?: string[];
  knownFailures?: string;
  json?: boolean;
  junit?: string;
  client?: boolean;
  codec?: boolean;
  printAdapter?: string | true;
  save?: string;
  jobs?: number;
  to?: string;
  keep?: boolean;
}

/** Returns the number of the suite. The default stays 1, so that a new release doesn't fail a run that passed. */
export function chooseSuite({ suite = "1" }: ConformanceFlags, latest: number): number {
  if (suite === "latest") return latest;
  if (/^[1-9]\d*$/.test(suite) && Number(suite) <= latest) return Number(suite);
  throw usage(
    "conformance",
    `--suite: expected ${latest > 1 ? `1 to ${latest}` : "1"} or latest, got ${JSON.stringify(suite)}`,
  );
}
