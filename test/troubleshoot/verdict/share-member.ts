// A member of share group `queue` that copies topic `orders` to `invoices`.
import { requests } from "../../../src/core/messages/index.ts";
import type { TestPlan } from "../../../src/troubleshoot/verdict/index.ts";
import { scene } from "./scene.ts";
import { ORDERS } from "./service.ts";
import { ACCEPT } from "./share-group.ts";

/** An acknowledge type for each offset. */
export type Marks = [offset: number, type: number][];

export const mark = (offsets: number[], type = ACCEPT): Marks => offsets.map((offset) => [offset, type]);

/** Starts a test, after another program has written the orders. */
export function shareScene(plan: TestPlan = {}, orders = ORDERS, seed = 1) {
  const own = scene([], seed);
  const { broker } = own;
  if (orders.length > 0) own.write(orders);
  own.startTest(plan);

  function join(memberId = "m", clientId = "member") {
    const member = { groupId: "queue", memberId };
    const producer = own.connect("producer");
    let connection = own.connect(clientId).metadata();
    let shareSessionEpoch = 0;
    connection.ask(requests.ShareGroupHeartbeat(1), { ...member, subscribedTopicNames: ["orders"] });

    /** After a lost connection, it connects again, and the broker releases its records. */
    function ask(codec: Parameters<typeof connection.ask>[0], marks: Marks, fields = {}) {
      const acknowledgementBatches = marks.map(([offset, type]) => ({
        firstOffset: BigInt(offset),
        lastOffset: BigInt(offset),
        acknowledgeTypes: [type],
      }));
      const topics = [{ topicId: broker.topicId, partitions: [{ acknowledgementBatches }] }];
      const response = connection.ask(codec, { ...member, shareSessionEpoch: shareSessionEpoch++, topics, ...fields });
      if (!connection.isOpen) {
        broker.share.unlock();
        [connection, shareSessionEpoch] = [own.connect(clientId), 0];
      }
      return response;
    }

    return {
      /** Returns the offsets that it has acquired. */
      fetch(marks: Marks = []): number[] {
        const partition = ask(requests.ShareFetch(2), marks, { maxRecords: 100 })?.responses[0]?.partitions[0];
        return partition?.acquiredRecords.map(({ firstOffset }: { firstOffset: bigint }) => Number(firstOffset)) ?? [];
      },
      acknowledge: (marks: Marks) => void ask(requests.ShareAcknowledge(2), marks),
      heartbeat: () => void connection.ask(requests.ShareGroupHeartbeat(1), { ...member, memberEpoch: 1 }),
      /** Writes the outputs, and returns the offsets. */
      work(offsets: number[]): number[] {
        const values = offsets.map((offset) => broker.log().values[offset]!).filter(Boolean);
        if (values.length > 0) producer.send(values, { topic: "invoices" });
        return offsets;
      },
    };
  }
  return { ...own, join, group: broker.share };
}
