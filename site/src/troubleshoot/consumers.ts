import { command } from "kafka-wire/internal/diagnosis";
import type { Incident } from "./incident.ts";
import { example } from "./settings.ts";

/** Incidents of clients that read. */
export const CONSUMER_INCIDENTS: readonly Incident[] = [
  {
    id: "rebalance-storm",
    title: "A group keeps rebalancing",
    lead: "One member keeps leaving and joining, and all others have to rebalance each time. It usually waits too long between polls.",
    aliases: ["rebalance storm", "rebalance", "rebalance loop", "poll timeout"],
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
      { text: "Give that member more time between polls.", setting: "max.poll.interval.ms" },
      { text: "Or let it take fewer records from each poll.", setting: "max.poll.records" },
      {
        text: "If the broker removes the member, raise its session timeout. In kafkajs, you can also call `heartbeat()` while you handle a record.",
        setting: "session.timeout.ms",
      },
      { text: "If the member restarts each time, find out why it crashes or closes its consumer." },
    ],
    normal:
      "A group rebalances when a member starts or stops. See the guide on [consumer groups](guides/consumer-groups/).",
  },
  {
    id: "consumer-lag",
    title: "A consumer falls behind",
    lead: "Records arrive faster than the group handles them. Its offsets advance, but their distance from the end keeps growing.",
    aliases: ["consumer lag", "lag", "slow consumer", "consumer behind"],
    logs: [],
    symptom: "Clients log nothing. The lag of the group grows, and results come later and later.",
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
      { text: "Find the partitions that fall behind, in the column `LAG`.", commands: [command("describeGroup", {})] },
      { text: "Handle records faster, for example with one database write for many records." },
      {
        text: "Add consumers. Each needs its own partition. If you add partitions, keys move to other partitions, and their records can get out of order.",
      },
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
      { text: "Limit the retries. Then skip the record, or write it to a dead-letter topic." },
      {
        text: "To skip it now, stop all members of the group. Then move the group to the offset after the record.",
        commands: [command("moveOffset", {})],
      },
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
      {
        text: "Find the producer. The first command shows the producer ID of each open transaction. The second shows the transactional ID for that number.",
        commands: [command("listProducers", {}), command("listTransactions", {})],
      },
      { text: "Commit or abort on every path of your code, also after an error." },
      {
        text: "Lower the transaction timeout, so that the broker aborts such a transaction sooner.",
        setting: "transaction.timeout.ms",
      },
    ],
    normal: "The two offsets differ for a moment in every [transaction](guides/transactions/).",
  },
  {
    id: "offset-reset",
    title: "A consumer's offset is out of range",
    lead: "The records at the committed offset were deleted before the consumer read them. It jumps to the start or the end of the partition, and goes on.",
    aliases: ["skipped messages", "missing messages", "missing records", "lost messages", "offset reset"],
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
      {
        text: "Keep records for longer than the consumer's longest pause. This command sets 14 days. `retention.bytes` can still delete them sooner.",
        commands: [command("setTopicSetting", example("retention.ms"))],
      },
      {
        text: "Choose where the consumer restarts. With the start of the partition, it loses the fewest records.",
        setting: "auto.offset.reset",
      },
    ],
    normal: "A new group has no committed offset. It asks ListOffsets where to start, without this error.",
  },
];
