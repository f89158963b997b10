import { type Catalog, formatVersions } from "../catalog/index.ts";
import { apiName, type ByteCounts, type Exchange } from "../dissect/index.ts";

/** A way to print the exchanges of a capture. */
export interface CaptureOutput {
  /** Whether the output needs the frames of exchanges. */
  readonly needsBytes?: boolean;
  /** Takes an exchange that the filters let through. */
  add(exchange: Exchange): void;
  /** Prints what is ready. */
  flush?(): void;
  /** Prints the rest after the last exchange. */
  end(counts: ByteCounts): Promise<void> | void;
  /** Whether the rest of the capture isn't needed. */
  readonly isDone?: boolean;
}

/** Reports that a part of an exchange couldn't be written. */
export type OnDamage = (exchange: Exchange, reason: string) => void;

/** An API with the versions that a client used: `Fetch v4-12`. */
export function usedVersions(catalog: Catalog, apiKey: number, versions: ReadonlySet<number>): string {
  return `${apiName(catalog, apiKey)} v${formatVersions([...versions].sort((a, b) => a - b))}`;
}
