import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { encodeFrame } from "../../../src/core/protocol/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";

const catalog = defaultCatalog();

test.each([10, 100, 5000])("a Metadata response with %i brokers is recognized", (count) => {
  const brokers = Array.from({ length: count }, (_, i) => ({ nodeId: i, host: `kafka-${i}`, port: 9092, rack: null }));
  const topics = [{ errorCode: 0, name: "orders", partitions: [] }];
  const body = { throttleTimeMs: 0, brokers, clusterId: "4L6g3nShT-eMCtK--X86sw", controllerId: 1, topics };
  const frame = {
    api: catalog.api("Metadata"),
    direction: "response",
    version: 12,
    header: { correlationId: 7 },
    body,
  };
  const [best] = explain(catalog, encodeFrame(catalog, frame as Parameters<typeof encodeFrame>[1])).verdicts;
  expect(best).toMatchObject({ kind: "response", certainty: "certain", faults: [], names: ["Metadata"] });
});
