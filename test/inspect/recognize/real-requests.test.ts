import { deepStrictEqual } from "node:assert";
import { hash } from "node:crypto";
import { globSync } from "node:fs";
import { expect } from "vitest";
import { ROOT } from "../../../scripts/lib/repository.mjs";
import { loadCodecs } from "../../../src/core/compression/index.ts";
import { decodeFrame } from "../../../src/core/protocol/index.ts";
import { type Node, walk } from "../../../src/core/trace/index.ts";
import { applyFix, defaultCatalog, explain } from "../../../src/public/index.ts";
import { CoveredFiles } from "../../../src/traffic/analysis/covered-files.ts";
import { openSource } from "../../../src/traffic/analysis/source.ts";
import type { TrafficEvent } from "../../../src/traffic/dissect/index.ts";
import { longTest } from "../../long.ts";

const catalog = defaultCatalog();

/** Returns each distinct request that got a response. */
async function listAcceptedRequests(): Promise<Uint8Array[]> {
  const requests = new Map<string, Uint8Array>();
  const onEvent = (event: TrafficEvent): void => {
    if (event.kind !== "exchange" || event.exchange.outcome !== "response") return;
    const { apiName, apiVersion, clientId, sent } = event.exchange;
    if (!sent.frame || !sent.layout || sent.isTruncated) return;
    const { bytes, bodyStart } = sent.frame;
    requests.set(`${apiName} ${apiVersion} ${clientId} ${hash("sha1", bytes.subarray(bodyStart))}`, bytes);
  };
  for (const file of globSync("{examples,site/src,test}/**/*.pcap{,ng}{,.gz}", { cwd: ROOT })) {
    const options = { catalog, bytes: "owned", findsNames: false, onError: () => {}, onEvent } as const;
    for await (const _ of new CoveredFiles([await openSource(ROOT + file)], options).read());
  }
  return [...requests.values()];
}

/** Returns the values that Kafka reads. A subscription of kafka-go lacks its last array. */
function listValues(bytes: Uint8Array): unknown[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset);
  const { root } = decodeFrame(catalog, catalog.findApi(view.getInt16(4))!, "request", view.getInt16(6), bytes);
  const values: unknown[] = [];
  walk(root, ({ of, value }: Node) => {
    if (of.kind === "field" && of.type.kind !== "bytes" && of.name !== "OwnedPartitions") values.push([of.name, value]);
  });
  return values;
}

longTest("no fix changes what a real client's request means", { timeout: 600_000 }, async () => {
  await loadCodecs();
  const requests = await listAcceptedRequests();
  const fixed = requests.flatMap((bytes) =>
    explain(catalog, bytes).verdicts.flatMap(({ fix }) => (fix ? { bytes, fix } : [])),
  );
  for (const { bytes, fix } of fixed)
    deepStrictEqual(listValues(applyFix(bytes, fix)), listValues(bytes), Buffer.from(bytes).toString("hex"));
  expect(requests.length).toBeGreaterThan(50_000);
  expect(fixed.length).toBeGreaterThan(0);
});
