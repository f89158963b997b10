import { deepStrictEqual } from "node:assert";
import { globSync } from "node:fs";
import { expect } from "vitest";
import { ROOT } from "../../../scripts/lib/repository.mjs";
import { loadCodecs, RecordCursor } from "../../../src/public/records.ts";
import { readCapture } from "../../../src/public/traffic.ts";
import { longTest } from "../../long.ts";
import { readByCursor, readObjects } from "./cursor-outcomes.ts";

longTest(
  "the cursor agrees with readPartition on the Fetch responses of real captures",
  { timeout: 300_000 },
  async () => {
    await loadCodecs();
    const cursor = new RecordCursor();
    const seen = { records: 0, aborts: 0 };
    const folders =
      "{examples,site/src/troubleshoot/captures,test/traffic/dissect/data,test/troubleshoot/diagnosis/data}";
    for (const file of globSync(`${folders}/*.pcap*`, { cwd: ROOT }))
      for await (const exchange of readCapture(ROOT + file)) {
        if (!exchange.is("Fetch")) continue;
        for (const partition of exchange.decode().response?.responses.flatMap(({ partitions }) => [...partitions]) ??
          []) {
          const expected = readObjects(partition, 1n);
          deepStrictEqual(readByCursor(partition, 1n, cursor), expected, file);
          seen.records += expected.rows.length;
          seen.aborts += "abortedTransactions" in partition ? (partition.abortedTransactions?.length ?? 0) : 0;
        }
      }
    expect(seen.records).toBeGreaterThan(10_000);
    expect(seen.aborts).toBeGreaterThan(0);
  },
);
