import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { findField, type WantedField } from "../../site/src/workbench/listing/find-field.ts";
import { ListedFile } from "../../site/src/workbench/listing/listed-file.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { requests } from "../../src/core/messages/index.ts";
import { idOf, openDoc } from "../../src/inspect/edit/index.ts";

async function opened(name: string) {
  const file = new ListedFile(
    new File([readFileSync(`test/troubleshoot/diagnosis/data/${name}.pcap.gz`)], name),
    () => {},
  );
  const [finding] = (await file.list())!.report!.findings;
  const placeIn = async (exchange: number, wanted: WantedField) => {
    const messages = await file.messagesOf(exchange);
    const views = messages.map(({ subject, bytes }) =>
      openDoc(defaultCatalog(), { subject: subject!, bytes, locks: [] }),
    );
    return findField(views, wanted)?.place;
  };
  return { ...finding!, placeIn };
}

test.each([
  ["advertised-address-java", "brokers[0].host", "127.0.0.1"],
  ["auth-failed-java", "errorCode", 58],
  ["rebalance-storm-java-late", "members[0].reason", "consumer poll timeout has expired."],
  ["rebalance-storm-java-kip848", "memberEpoch", -1],
  ["open-transaction-java-late", "responses[0].partitions[0].lastStableOffset", 146n],
  ["offset-reset-kcat", "responses[0].partitions[0].errorCode", 1],
  ["stuck-consumer-java", "topics[0].partitions[0].fetchOffset", 57n],
])("the evidence of %s is %s", async (name, id, value) => {
  const { evidence, fields, picture, placeIn } = await opened(name);
  const place = (await placeIn(evidence[0]!, { ...picture, fields }))!;
  expect([idOf(place), place.node.value]).toEqual([id, value]);
});

test("each point of a picture leads to a field with its value", async () => {
  const { picture, placeIn } = await opened("open-transaction-franz");
  for (const { label, fields, points } of picture.lines.filter(({ label }) => /Last stable|Committed/.test(label)))
    for (const [, value, exchange] of points)
      expect((await placeIn(exchange, { ...picture, fields, value }))?.node.value, label).toBe(BigInt(value));
  expect(picture.lines.map(({ label }) => label)).toEqual(["End", "Last stable", "Fetched", "Committed"]);
});

test("a field is looked for in the entry of its partition", () => {
  const topics = ["a", "b"].map((topic) => ({ topic, partitions: [{ partition: 0 }, { partition: 1 }] }));
  const bytes = requests.Fetch(11).encodeFrame({ correlationId: 1 }, { topics });
  const subject = { kind: "frame", api: "Fetch", direction: "request", version: 11, sizePrefix: true } as const;
  const wanted = { fields: ["fetchOffset"], partition: { topic: "b", topicId: "", index: 1 } };
  expect(idOf(findField([openDoc(defaultCatalog(), { subject, bytes, locks: [] })], wanted)!.place)).toBe(
    "topics[1].partitions[1].fetchOffset",
  );
});
