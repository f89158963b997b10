import type { Ledger } from "./ledger.ts";

/** Computes a value once for each state of a ledger. */
export function cached<Value>(compute: (ledger: Ledger) => Value): (ledger: Ledger) => Value {
  // A ledger makes a new list of readings after each event.
  const values = new WeakMap<Ledger["readings"], Value>();
  return (ledger) => {
    if (!values.has(ledger.readings)) values.set(ledger.readings, compute(ledger));
    return values.get(ledger.readings)!;
  };
}
