import type { Incident } from "./incident.ts";

/** Incidents of clients that read. */
export const CONSUMER_INCIDENTS: readonly Incident[] = [
  {
    id: "rebalance-storm",
    title: "A group keeps rebalancing",
    lead: "One member keeps leaving and joining, and all others have to rebalance each time. It usually takes too long between two polls.",
    aliases: ["rebalance storm", "rebalance loop", "poll timeout"],
    logs: [
      ["Java", "Consumer poll timeout has expired."],
      ["librdkafka", "Application maximum poll interval (300000ms) exceeded by 255ms"],
      ["kafkajs", "The coordinator is not aware of this member, re-joining the group"],
    ],
    symptom:
      "Only the slow member logs these lines. The healthy members get REBALANCE_IN_PROGRESS, so that error points to the wrong clients.",
    capture: "rebalance-storm-java-late",
    proofs: [
      {
        title: "The member says why it leaves",
        evidence: 0,
        direction: "request",
        fields: ["clientId", "reason"],
        text: "The Java client sends a reason in LeaveGroup. kafkajs just goes silent. With KIP-848, the member sends a heartbeat with epoch -1.",
      },
    ],
    fixes: [
      "Raise `max.poll.interval.ms` or lower `max.poll.records` in that member.",
      "In kafkajs, raise `sessionTimeout`, or call `heartbeat()` while you handle a record.",
      "If the member restarts each time, find out why it crashes or closes its consumer.",
    ],
    normal:
      "A group rebalances when a member starts or stops. See the guide on [consumer groups](guides/consumer-groups/).",
  },
  {
    id: "consumer-lag",
    title: "A consumer falls behind",
    lead: "Records arrive faster than the group handles them. Its offsets advance, but their distance from the end keeps growing.",
    aliases: ["consumer lag", "lag", "slow consumer"],
    logs: [],
    symptom:
      "Clients log nothing. The column `LAG` of `kafka-consumer-groups.sh --describe` grows, and results come later and later.",
    capture: "consumer-lag-franz",
    proofs: [
      {
        title: "The commit is far from the end",
        evidence: 0,
        direction: "request",
        fields: ["groupId", "committedOffset"],
        text: "The lag is the `highWatermark` of Fetch responses minus this offset. Many clients fetch ahead, so only their commits show it.",
      },
    ],
    fixes: [
      "Handle records faster, for example with one database write for many records.",
      "Add consumers. Each needs a partition of its own, so you may have to add partitions too.",
    ],
    normal: "A large lag that shrinks is a consumer that catches up. Automatic commits trail by up to 5 s.",
  },
  {
    id: "stuck-consumer",
    title: "A consumer is stuck on one record",
    lead: "The application fails on a record, goes back to it, and fails again. All later records of that partition wait.",
    aliases: ["poison pill", "poison message", "stuck consumer"],
    logs: [["kafkajs", "Error when calling eachMessage"]],
    symptom: "Your own error repeats with the same offset. The lag grows on one partition.",
    capture: "stuck-consumer-franz",
    proofs: [
      {
        title: "The same offset again",
        evidence: 2,
        direction: "request",
        fields: ["partition", "fetchOffset"],
        text: "The consumer already got the records from offset 35 on. It asks for them again every second.",
      },
    ],
    fixes: [
      "Limit the retries. Then skip the record, or write it to a dead-letter topic.",
      "To skip it now, stop the group and run `kafka-consumer-groups.sh --reset-offsets --topic TOPIC:PARTITION --to-offset NEXT --execute`.",
    ],
    normal: "An idle consumer repeats its offset too, but gets no records.",
  },
  {
    id: "open-transaction",
    title: "An open transaction blocks consumers",
    lead: "A producer neither commits nor aborts, so consumers with `read_committed` stop at its first record. Later records of other producers wait too.",
    aliases: ["hanging transaction", "stuck transaction"],
    logs: [],
    symptom: "Clients log nothing. The consumer gets no records, although one with `read_uncommitted` does.",
    capture: "open-transaction-franz",
    proofs: [
      {
        title: "Two offsets drift apart",
        evidence: 0,
        direction: "response",
        fields: ["errorCode", "highWatermark", "lastStableOffset"],
        text: "The high watermark grows with each write. The last stable offset stays at the start of the open transaction.",
      },
    ],
    fixes: [
      "Commit or abort on every path of your code, also after an error. `kafka-transactions.sh describe-producers` names the producer.",
      "Lower `transaction.timeout.ms`, so that the broker aborts such a transaction sooner.",
    ],
    normal: "The two offsets differ for a moment in every [transaction](guides/transactions/).",
  },
  {
    id: "offset-reset",
    title: "A consumer's offset is out of range",
    lead: "The records at the committed offset were deleted before the consumer read them. It jumps to the start or the end of the partition, and goes on.",
    aliases: ["skipped messages", "lost messages", "offset reset"],
    logs: [
      ["Java", "Fetch position … is out of range for partition samples-0"],
      ["franz-go", "fetch had inner topic errors from broker 1: OFFSET_OUT_OF_RANGE{samples[0]}"],
    ],
    symptom: "The line appears once, and your code gets no error. Records are missing, or old ones come again.",
    capture: "offset-reset-franz",
    proofs: [
      {
        title: "Fetch fails once",
        evidence: 0,
        direction: "response",
        fields: ["partitionIndex", "partitions[0].errorCode"],
        text: "The consumer asked for offset 100, but the partition starts at 400. Error 1 is OFFSET_OUT_OF_RANGE.",
      },
      {
        title: "The next request skips ahead",
        evidence: 1,
        direction: "request",
        fields: ["partition", "fetchOffset"],
        text: "The consumer goes on at the end. So it also skips the records from 400 on, which still exist.",
      },
    ],
    fixes: [
      "Raise `retention.ms` and `retention.bytes` of the topic, so that records outlast the consumer's longest pause.",
      "Choose `auto.offset.reset` on purpose. `earliest` loses the fewest records. With `none`, the Java client throws an exception.",
    ],
    normal: "A new group has no committed offset. It asks ListOffsets where to start, without this error.",
  },
];
