import type { Ledger } from "../../../src/troubleshoot/ledger/index.ts";
import { Occurrences } from "../../../src/troubleshoot/ledger/measures/occurrences.ts";
import { Sample } from "../../../src/troubleshoot/ledger/measures/sample.ts";
import { Series } from "../../../src/troubleshoot/ledger/measures/series.ts";
import { Partition } from "../../../src/troubleshoot/ledger/partitions/partition.ts";
import { Script, START } from "../diagnosis/script.ts";
import { readLedger } from "./read-ledger.ts";

/** Makes up traffic. */
export type Play = (script: Script) => unknown;

/** Plays traffic into a ledger. */
export async function ledgerOf(play: Play): Promise<Ledger> {
  const script = new Script();
  play(script);
  return (await readLedger(script.bytes())).ledger;
}

/**
 * Makes facts of the ledger short to write down. Times are those of the script. A client or a partition inside a fact
 * is its name, `Occurrences` are their times, and a series or a sample is a list of times with values.
 */
export function plain(fact: object | undefined): Record<string, unknown> | undefined {
  return fact && Object.fromEntries(Object.entries(fact).map(([key, value]) => [key, shortOf(value)]));
}

/** Like {@link plain}, for each fact of a list. */
export function plainAll(facts: Iterable<object>): Record<string, unknown>[] {
  return Array.from(facts, (fact) => plain(fact)!);
}

function shortOf(value: unknown): unknown {
  if (typeof value === "number") return Math.round(1000 * (value >= START ? value - START : value)) / 1000;
  if (typeof value !== "object" || value === null) return value;
  if (value instanceof Occurrences) return value.series.points.map(([time]) => shortOf(time));
  if (value instanceof Series || value instanceof Sample)
    return shortOf(value.points.map((point) => point.slice(0, 2)));
  if (value instanceof Partition || "lastWork" in value) return (value as { name: string }).name;
  if (value instanceof Map) return plain(Object.fromEntries(value));
  return Array.isArray(value) || value instanceof Set ? Array.from(value, shortOf) : plain(value);
}
