import { beforeAll, describe, expect, test } from "vitest";
import { requests } from "../../../../src/core/messages/index.ts";
import { startTap } from "../../../../src/public/live.ts";
import { type Aftermath, aftermathOf, CLOSING_FAULTS } from "../../../troubleshoot/tap/after-close.ts";
import { batch } from "../../../troubleshoot/tap/scripted-link.ts";
import type { Cluster } from "../../kafka/cluster.ts";

function produce(topic: string, acks: number, index: number): Uint8Array {
  const topicData = [{ name: topic, partitionData: [{ index, records: batch() }] }];
  return requests.Produce(9).encodeFrame({ correlationId: 1 }, { acks, topicData });
}

const NEXT = requests.ApiVersions(0).encodeFrame({ correlationId: 2 }, {});

/** Compares how the tap and a broker close a connection. The broker is shared with other tests. */
export function testClosing(cluster: Cluster): void {
  describe.each([
    ["one request", []],
    ["two requests at once", [NEXT]],
  ])("after %s", (_, more) => {
    let topic: string;
    const sent = (acks: number, partition: number) => Buffer.concat([produce(topic, acks, partition), ...more]);
    let real: Aftermath;
    // A broker closes the connection if a request with acks=0 fails, here for a partition that doesn't exist.
    beforeAll(async () => {
      topic = await cluster.createTopic();
      real = await aftermathOf(cluster.address(), sent(0, 99));
    });

    test.each(CLOSING_FAULTS)("%s with acks=%i looks like a broker's close", async (rule, acks) => {
      await using tap = await startTap({ to: cluster.address(), faults: [rule], onWarning: () => {} });
      expect(await aftermathOf(tap.address, sent(acks, 0))).toEqual(real);
    });

    test("the broker's own close looks the same through the tap", async () => {
      // Metadata v99.
      const bytes = Buffer.concat([Buffer.from("0000000c000300630000000100016300", "hex"), ...more]);
      await using tap = await startTap({ to: cluster.address(), onWarning: () => {} });
      expect(await aftermathOf(tap.address, bytes)).toEqual(await aftermathOf(cluster.address(), bytes));
    });
  });
}
