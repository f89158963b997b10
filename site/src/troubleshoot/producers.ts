import { command } from "kafka-wire/internal/diagnosis";
import type { Incident } from "./incident.ts";
import { example } from "./settings.ts";

/** Incidents of clients that write. */
export const PRODUCER_INCIDENTS: readonly Incident[] = [
  {
    id: "throttled",
    title: "A quota slows a client down",
    lead: "A client transfers more than its quota allows, so the broker makes it pause. Its throughput stays at a fixed limit.",
    aliases: ["quota exceeded", "producer_byte_rate", "consumer_byte_rate", "slow producer"],
    logs: [["franz-go", "broker is throttling us in response; broker: 1, req: Produce, throttle_millis: 178"]],
    symptom: "The Java client shows it in the metrics `produce-throttle-time-avg` and `fetch-throttle-time-avg`.",
    capture: "throttled-franz",
    proofs: [
      {
        title: "A successful response with a throttle time",
        evidence: 2,
        direction: "response",
        fields: ["errorCode", "throttleTimeMs"],
        text: "The records were stored, and the response came at once. The broker then ignores the connection for this many milliseconds.",
      },
    ],
    fixes: [
      {
        text: "Find the quota. It belongs to a client ID or to a user.",
        commands: [command("listClientQuotas", {}), command("listUserQuotas", {})],
      },
      {
        text: "Raise it. This command allows 10 MiB a second on each broker. For a consumer, use `consumer_byte_rate`.",
        commands: [command("setClientQuota", example("producer_byte_rate"))],
      },
      { text: "Or send less. Quotas count compressed bytes, so compression helps." },
    ],
    normal: "One short pause after a burst is what quotas are for.",
  },
  {
    id: "tiny-batches",
    title: "A producer sends a request for every record",
    lead: "The application waits for each record before it sends the next. Every record then costs a round trip.",
    aliases: ["small batches", "low throughput", "too many produce requests"],
    logs: [],
    symptom: "Clients log nothing. Throughput is low, and the Java metric `records-per-request-avg` is close to 1.",
    capture: "tiny-batches-kafkajs",
    proofs: [
      {
        title: "A batch of one",
        evidence: 1,
        direction: "request",
        fields: ["size", "batchLength", "recordsCount"],
        text: "Each batch has a header of 61 bytes, and each request has its own header too. Here they are larger than the record.",
      },
    ],
    fixes: [
      {
        text: "Don't wait for each record. Use a callback, and flush at the end. In kafkajs and platformatic, pass many messages to one `send()`.",
      },
      { text: "Let the client wait for more records.", setting: "linger.ms" },
    ],
    normal: "A producer with a record every few seconds has nothing to batch.",
  },
  {
    id: "connection-churn",
    title: "An application makes a new client for every record",
    lead: "Each record costs new connections, a Metadata request and a producer ID. Brokers keep state for every ID, and can run out of memory.",
    aliases: ["too many connections", "producer per request", "producer leak"],
    logs: [["Java", "ProducerId set to 1041 with epoch 0"]],
    symptom: "That line is normal once. Here it repeats with rising numbers.",
    capture: "connection-churn-franz",
    proofs: [
      {
        title: "Every connection starts from the beginning",
        evidence: 1,
        direction: "request",
        fields: ["requestApiKey", "correlationId", "clientId"],
        text: "API key 18 is ApiVersions, the first request on a connection. This client sends it again before every record.",
      },
    ],
    fixes: [
      { text: "Create one producer when the application starts, and share it between threads." },
      { text: "In a serverless function, create it outside the handler." },
    ],
    normal: "One client has a few connections to each broker. Command-line tools connect once for each run.",
  },
  {
    id: "record-too-large",
    title: "A record is too large",
    lead: "The broker rejects a batch that is larger than the topic allows. A retry doesn't help, so the record isn't stored.",
    aliases: ["large messages", "record too large"],
    logs: [["franz-go", "MESSAGE_TOO_LARGE: The request included a message larger than the max message size"]],
    symptom:
      "Java throws `RecordTooLargeException`. If its message names `max.request.size`, the client refused the record and sent nothing.",
    capture: "record-too-large-kafkajs",
    proofs: [
      {
        title: "Produce fails for the partition",
        evidence: 0,
        direction: "response",
        fields: ["errorCode", "baseOffset"],
        text: "Error 10 is MESSAGE_TOO_LARGE. The batch had 1.2 MB. The default limit is about 1 MB, after compression.",
      },
    ],
    fixes: [
      {
        text: "Raise the topic's limit. This command allows 2 MiB. If the error is RECORD_LIST_TOO_LARGE, the limit is `segment.bytes` instead.",
        commands: [command("setTopicSetting", example("max.message.bytes"))],
      },
      { text: "Raise the producer's own limit too.", setting: "max.request.size" },
      { text: "Or compress the records, or store large values elsewhere and send a reference." },
    ],
    normal: "The Java client splits a batch of several records after this error, and sends the parts.",
  },
  {
    id: "not-enough-replicas",
    title: "Too few replicas are in sync",
    lead: "A partition rejects writes with acks=all while it has fewer in-sync replicas than `min.insync.replicas`. The producer retries until it times out.",
    aliases: ["under-replicated", "isr shrink"],
    logs: [
      [
        "Java",
        "NotEnoughReplicasException: Messages are rejected since there are fewer in-sync replicas than required.",
      ],
    ],
    symptom: "Some clients retry without a log line, so sending just hangs.",
    capture: "not-enough-replicas-franz",
    proofs: [
      {
        title: "Produce fails",
        evidence: 0,
        direction: "response",
        fields: ["errorCode", "baseOffset"],
        text: "Error 19 is NOT_ENOUGH_REPLICAS. The broker didn't store the batch, so retries make no duplicates.",
      },
      {
        title: "Metadata shows who is missing",
        evidence: 3,
        direction: "response",
        fields: ["replicaNodes[0]", "replicaNodes[1]", "isrNodes[0]"],
        text: "Brokers 1 and 2 have a replica, but only broker 1 is in sync.",
      },
    ],
    fixes: [
      {
        text: "List the partitions. Then start the missing broker, or find out why it falls behind.",
        commands: [command("listUnderMinIsr", {})],
      },
      {
        text: "Keep one more replica than writes need, so that a broker can restart. For example, use 3 replicas and `min.insync.replicas=2`.",
      },
    ],
    normal: "A few of these errors can occur in a rolling restart. Retries bridge them.",
  },
  {
    id: "producer-fenced",
    title: "Two producers use one transactional ID",
    lead: "A new producer takes over the ID, and the broker rejects all writes of the old one. If both restart after the error, they keep fencing each other.",
    aliases: ["fenced producer", "zombie producer", "old epoch"],
    logs: [
      ["Java", "ProducerFencedException: There is a newer producer with the same transactionalId"],
      ["franz-go", "INVALID_PRODUCER_EPOCH: Producer attempted an operation with an old epoch."],
    ],
    symptom: "It often starts when you run a second instance with the same configuration.",
    capture: "producer-fenced-franz",
    proofs: [
      {
        title: "The second producer starts",
        evidence: 1,
        direction: "request",
        fields: ["clientId", "transactionalId"],
        text: "InitProducerId raises the epoch of this ID, and aborts its open transaction.",
      },
      {
        title: "The first one fails",
        evidence: 0,
        direction: "response",
        fields: ["errorCode", "baseOffset"],
        text: "Its batch has the old epoch. Error 47 is INVALID_PRODUCER_EPOCH.",
      },
    ],
    fixes: [
      {
        text: "Give each instance its own transactional ID, which stays the same after a restart.",
        setting: "transactional.id",
      },
      {
        text: "If there is only one instance, its transaction timed out. Commit sooner, or raise the [transaction timeout](troubleshoot/open-transaction/#fix), up to the broker's `transaction.max.timeout.ms`.",
      },
    ],
    normal:
      "A clean restart raises the epoch too, and so does every commit with EndTxn v5. See the guide on [transactions](guides/transactions/).",
  },
  {
    id: "duplicates",
    title: "A retry writes records twice",
    lead: "A producer without idempotence times out and sends its batch again. The broker stores both, because it can't tell that they are the same.",
    aliases: ["duplicate messages", "duplicate", "duplicated", "messages twice", "duplicate records"],
    logs: [],
    symptom:
      "The producer logs a timeout at most, and then reports success. Consumers get the same records at two offsets.",
    capture: "duplicates-franz",
    proofs: [
      {
        title: "A batch without a producer ID",
        evidence: 1,
        direction: "request",
        fields: ["producerId", "producerEpoch"],
        text: "This is the retry. With a producer ID, the broker would recognize it by its sequence number. -1 means that it has none.",
      },
    ],
    fixes: [
      {
        text: "Turn idempotence on, with the settings that it needs. It's the default in franz-go, and in Java since 3.0.1 and 3.1.1. Java silently turns it off if you set `acks=1`.",
        setting: "enable.idempotence",
      },
      {
        text: "Find the cause of the timeout too. In this capture, [the broker stalled](troubleshoot/broker-stalled/).",
      },
    ],
    normal:
      "An idempotent producer retries too, and gets the offset of its first try. A consumer that restarts reads records again, at the same offsets.",
  },
];
