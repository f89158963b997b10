import type { AdapterRecord } from "../../../../src/conformance/client/contract.ts";
import type { Library } from "./library.ts";

const CHANGES: Record<string, (record: AdapterRecord, library: Library) => Partial<AdapterRecord>> = {
  "early-timestamps": ({ timestamp }) => ({ timestamp: timestamp - 1 }),
  "some-early-timestamps": ({ timestamp }) => ({ timestamp: timestamp - Number(timestamp % 1000 === 4) }),
  "late-after-error": ({ timestamp }, { cluster }) =>
    cluster.writes.some(({ errorCode }) => errorCode) ? { timestamp: timestamp + 500 } : {},
  garbage: () => ({ value: "dead", key: "beef", timestamp: 5 }),
  "drops-headers": () => ({ headers: [] }),
  "adds-header": ({ headers }) => ({ headers: [...headers, { key: "trace", value: "01" }] }),
  "null-as-empty": ({ key, value }) => ({ key: key ?? "", value: value ?? "" }),
  "longer-keys": ({ key }) => ({ key: key && `${key}00` }),
  "longer-values": ({ value }) => ({ value: value && `${value}00` }),
};

/** Returns a record as a library with its quirks writes or delivers it. */
export function changeRecord<Whole extends AdapterRecord>(library: Library, record: Whole): Whole {
  const changed = { ...record };
  for (const quirk of library.quirks) Object.assign(changed, CHANGES[quirk]?.(changed, library));
  return changed;
}
