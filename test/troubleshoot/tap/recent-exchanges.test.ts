import { expect, test } from "vitest";
import { requests } from "../../../src/core/messages/index.ts";
import { startTap } from "../../../src/troubleshoot/tap/index.ts";
import { startExample } from "../../live/client/brokers.ts";
import { batch } from "./scripted-link.ts";
import { ask } from "./sockets.ts";

test("an exchange keeps its request, although the tap frees large ones before their response comes", async () => {
  using broker = await startExample();
  await using tap = await startTap({ to: broker.to });
  const batches = [10, 40_000, 300_000].map((size) => batch(-1, 0, size));
  for (const records of batches)
    await ask(tap.address, requests.Produce(9), {
      acks: 1,
      topicData: [{ name: "orders", partitionData: [{ records }] }],
    });
  const kept = tap
    .exchanges()
    .flatMap((one) => (one.is("Produce") ? one.decode().request!.topicData[0]!.partitionData : []));
  expect(kept.map(({ records }, i) => Buffer.compare(records!, batches[i]!))).toEqual([0, 0, 0]);
});
