import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { dissectCapture, TopicNames } from "../../../src/traffic/dissect/index.ts";
import { flowOverviewOf, Ledger } from "../../../src/troubleshoot/ledger/index.ts";

test("a producer's retries count as sent, and only what it heard of as confirmed", () => {
  const [catalog, names] = [defaultCatalog(), new TopicNames()];
  const ledger = new Ledger(catalog, names);
  const { capture } = dissectCapture({ catalog, names, onEvent: (event) => ledger.add(event) });
  capture.push(readFileSync(new URL("../diagnosis/data/duplicates-java.pcap.gz", import.meta.url)));
  capture.endFile();
  capture.end();
  const { topics, topicNames } = flowOverviewOf(ledger);
  const refunds = topics.find(({ topic }) => topic === "refunds")!;
  const [producer] = refunds.producers;
  expect(producer).toEqual({ clientId: "support", records: refunds.flows[0]!.written, sent: producer!.records + 20 });
  expect(topicNames).toContainEqual(["xxmaVRuDTta2J5ksiNp6ng", "refunds"]);
});
