import { once } from "node:events";
import { expect, test } from "vitest";
import { errorCodes, requests } from "../../../../src/core/messages/index.ts";
import { encodeBatch } from "../../../../src/core/records/index.ts";
import { diagnoseCluster } from "../../../../src/public/live.ts";
import { acknowledging, BROKEN_ACKNOWLEDGEMENTS } from "../../../core/rules/broken-requests.ts";
import { ask, dial } from "../../../troubleshoot/tap/sockets.ts";
import { type Cluster, until } from "../cluster.ts";
import { produceBody } from "../formats/compression-cases.ts";

/** Adds tests of what `explain` and `diagnose` assume about share groups. */
export function testShareRequests(cluster: Cluster): void {
  test("share-acknowledgements-ascending, share-acknowledge-type-count, share-renew-needs-flag: Kafka refuses the partition", async () => {
    const name = await cluster.createTopic();
    const { topicId } = (await ask(cluster.address(), requests.Metadata(12), { topics: [{ name }] })).topics[0]!;
    for (const [i, [rule, batches]] of BROKEN_ACKNOWLEDGEMENTS.entries()) {
      const member = { groupId: "s", memberId: `m${i}` };
      // A session belongs to its connection. The response is small enough for one chunk.
      const socket = dial(cluster.address());
      socket.write(requests.ShareFetch(2).encodeFrame({ correlationId: 0 }, member));
      await once(socket, "readable");
      socket.read();
      const request = { ...member, shareSessionEpoch: 1, topics: acknowledging(topicId!, batches) };
      const { responses } = await ask(socket, requests.ShareAcknowledge(2), request);
      expect(responses[0]?.partitions, rule).toMatchObject([{ errorCode: errorCodes.INVALID_REQUEST }]);
    }
  });

  test("diagnose finds the lag of a share group without members", async () => {
    const to = cluster.address();
    const [name, other] = [await cluster.createTopic(), await cluster.createTopic()];
    const records = [1, 2, 3].map(() => ({ timestamp: Date.now(), value: Buffer.from("1") }));
    await ask(to, requests.Produce(9), produceBody(name, encodeBatch({ records })));
    await until("the offsets of the share group", async () => {
      const topics = [{ topicName: name, partitions: [0, 1].map((partitionIndex) => ({ partitionIndex })) }];
      const { errorCode, responses } = await ask(to, requests.AlterShareGroupOffsets(0), { groupId: "idle", topics });
      return errorCode === 0 && responses[0]!.partitions.every((partition) => partition.errorCode === 0);
    });
    for (const scope of [{ topics: [name] }, { groups: ["idle"] }, {}]) {
      const { flows } = await diagnoseCluster({ to, watchMs: 0, ...scope });
      expect(flows).toContainEqual(expect.objectContaining({ topic: name, group: "idle", lag: 3 }));
    }
    expect(JSON.stringify(await diagnoseCluster({ to, watchMs: 0, topics: [other] }))).not.toContain("`idle`");
  });
}
