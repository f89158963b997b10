import type { ClientSetting } from "./client-setting.ts";
import { MIB, NO_LIMIT, type Setting } from "./setting.ts";

/** Java's name for a setting of a producer. Java has no `produce.timeout.ms`: it sends its `request.timeout.ms`. */
export type ProducerSettingName =
  | "acks"
  | "enable.idempotence"
  | "retries"
  | "produce.timeout.ms"
  | "delivery.timeout.ms"
  | "max.block.ms"
  | "buffer.memory"
  | "linger.ms"
  | "max.request.size"
  | "compression.type"
  | "value.serializer"
  | "transactional.id"
  | "transaction.timeout.ms";

/** It's the default of the broker's `transaction.max.timeout.ms`. */
const MAX_TRANSACTION_MS = 900_000;
const IDEMPOTENCE: Setting = {
  name: "enable.idempotence",
  value: "true",
  requires: [
    { name: "acks", value: "all" },
    { name: "max.in.flight.requests.per.connection", value: "5", isMaximum: true },
  ],
};
/** Otherwise a retry can use a sequence number for other records, which the broker confirms without storing them. */
export const AWAIT_SENDS = "Await each send() before the next one: kafkajs can't retry overlapping sends safely.";
const JS_IDEMPOTENCE: Setting = { name: "idempotent", value: "true", requires: [{ name: "acks", value: "-1" }] };
const SARAMA_IDEMPOTENCE_NEEDS = [
  { name: "Producer.RequiredAcks", value: "sarama.WaitForAll" },
  { name: "Net.MaxOpenRequests", value: "1" },
];

/** The settings of producers. */
export const PRODUCER_SETTINGS: Readonly<Record<ProducerSettingName, ClientSetting>> = {
  acks: {
    libraries: {
      Java: { name: "acks", value: "all" },
      librdkafka: { name: "acks", value: "all" },
      "kafka-python": { name: "acks", value: '"all"' },
      aiokafka: { name: "acks", value: '"all"' },
      kafkajs: { name: "acks", value: "-1" },
      platformatic: { name: "acks", value: "-1", place: "in each send()" },
      "franz-go": { name: "RequiredAcks", value: "kgo.AllISRAcks()" },
      Sarama: { name: "Producer.RequiredAcks", value: "sarama.WaitForAll" },
      "kafka-go": { name: "Writer.RequiredAcks", value: "kafka.RequireAll" },
    },
  },
  "enable.idempotence": {
    libraries: {
      Java: IDEMPOTENCE,
      librdkafka: IDEMPOTENCE,
      "kafka-python": {
        name: "enable_idempotence",
        value: "True",
        requires: [
          { name: "acks", value: '"all"' },
          { name: "max_in_flight_requests_per_connection", value: "5", isMaximum: true },
        ],
      },
      aiokafka: { name: "enable_idempotence", value: "True", requires: [{ name: "acks", value: '"all"' }] },
      kafkajs: { ...JS_IDEMPOTENCE, condition: AWAIT_SENDS },
      platformatic: JS_IDEMPOTENCE,
      "franz-go": {
        name: "DisableIdempotentWrite",
        requires: [
          { name: "RequiredAcks", value: "kgo.AllISRAcks()" },
          { name: "MaxProduceRequestsInflightPerBroker" },
        ],
      },
      Sarama: { name: "Producer.Idempotent", value: "true", requires: SARAMA_IDEMPOTENCE_NEEDS },
    },
  },
  retries: {
    libraries: {
      Java: { name: "retries", value: "2147483647" },
      librdkafka: { name: "retries", value: "2147483647" },
      "kafka-python": { name: "retries", value: "2147483647" },
      kafkajs: { name: "retry", value: "{ retries: 10 }" },
      platformatic: { name: "retries", value: "10" },
      // Without this option, there is no limit.
      "franz-go": { name: "RecordRetries" },
      Sarama: { name: "Producer.Retry.Max", value: "10" },
      "kafka-go": { name: "Writer.MaxAttempts", value: "20" },
    },
  },
  // How long a Produce request lets the broker wait for its followers, where that has a setting of its own.
  "produce.timeout.ms": {
    libraries: {
      librdkafka: { name: "request.timeout.ms", unit: "ms", default: 30_000, highest: 900_000 },
      kafkajs: { name: "timeout", unit: "ms", default: 30_000 },
      platformatic: { name: "timeout", unit: "ms", default: 5000 },
      "franz-go": { name: "ProduceRequestTimeout", unit: "duration", default: 10_000 },
      Sarama: { name: "Producer.Timeout", unit: "duration", default: 10_000 },
    },
  },
  "delivery.timeout.ms": {
    libraries: {
      Java: { name: "delivery.timeout.ms", unit: "ms", default: 120_000, above: "request.timeout.ms" },
      librdkafka: { name: "message.timeout.ms", unit: "ms", default: 300_000 },
      "kafka-python": { name: "delivery_timeout_ms", unit: "ms", default: 120_000, atLeast: "request_timeout_ms" },
      // A batch expires after this time.
      aiokafka: { name: "request_timeout_ms", unit: "ms", default: 40_000 },
      "franz-go": { name: "RecordDeliveryTimeout", unit: "duration", default: NO_LIMIT },
    },
  },
  "max.block.ms": {
    libraries: {
      Java: { name: "max.block.ms", unit: "ms", default: 60_000 },
      "kafka-python": { name: "max_block_ms", unit: "ms", default: 60_000 },
      // send() waits this long for room in a batch.
      aiokafka: { name: "request_timeout_ms", unit: "ms", default: 40_000 },
    },
  },
  "buffer.memory": {
    libraries: {
      Java: { name: "buffer.memory", unit: "bytes", default: 32 * MIB },
      librdkafka: { name: "queue.buffering.max.messages", unit: "count", default: 100_000 },
      "franz-go": { name: "MaxBufferedRecords", unit: "count", default: 50_000 },
    },
  },
  "linger.ms": {
    libraries: {
      Java: { name: "linger.ms", unit: "ms", default: 5 },
      librdkafka: { name: "linger.ms", unit: "ms", default: 5 },
      "kafka-python": { name: "linger_ms", unit: "ms", default: 0 },
      aiokafka: { name: "linger_ms", unit: "ms", default: 0 },
      "franz-go": { name: "ProducerLinger", unit: "duration", default: 10 },
      Sarama: { name: "Producer.Flush.Frequency", unit: "duration", default: 0 },
      "kafka-go": { name: "Writer.BatchTimeout", unit: "duration", default: 1000 },
    },
  },
  "max.request.size": {
    libraries: {
      Java: { name: "max.request.size", unit: "bytes", default: MIB },
      librdkafka: { name: "message.max.bytes", unit: "bytes", default: 1_000_000, highest: 1_000_000_000 },
      "kafka-python": { name: "max_request_size", unit: "bytes", default: MIB },
      aiokafka: { name: "max_request_size", unit: "bytes", default: MIB },
      "franz-go": { name: "ProducerBatchMaxBytes", unit: "bytes", default: 1_000_012, highest: 100 * MIB },
      Sarama: { name: "Producer.MaxMessageBytes", unit: "bytes", default: MIB, highest: 99 * MIB },
      "kafka-go": { name: "Writer.BatchBytes", unit: "bytes", default: MIB },
    },
  },
  "compression.type": {
    libraries: {
      Java: { name: "compression.type", value: "gzip" },
      librdkafka: { name: "compression.type", value: "gzip" },
      "kafka-python": { name: "compression_type", value: '"gzip"' },
      aiokafka: { name: "compression_type", value: '"gzip"' },
      kafkajs: { name: "compression", value: "CompressionTypes.GZIP" },
      platformatic: { name: "compression", value: '"gzip"' },
      "franz-go": { name: "ProducerBatchCompression", value: "kgo.GzipCompression()" },
      Sarama: { name: "Producer.Compression", value: "sarama.CompressionGZIP" },
      "kafka-go": { name: "Writer.Compression", value: "kafka.Gzip" },
    },
  },
  "value.serializer": {
    libraries: {
      Java: { name: "value.serializer", value: "org.apache.kafka.common.serialization.StringSerializer" },
      "kafka-python": { name: "value_serializer", value: "str.encode" },
      aiokafka: { name: "value_serializer", value: "str.encode" },
      platformatic: { name: "serializers", value: "{ value: stringSerializer }" },
    },
  },
  "transactional.id": {
    libraries: {
      Java: { name: "transactional.id", value: "billing-1" },
      librdkafka: { name: "transactional.id", value: "billing-1" },
      "kafka-python": { name: "transactional_id", value: '"billing-1"' },
      aiokafka: { name: "transactional_id", value: '"billing-1"' },
      kafkajs: { name: "transactionalId", value: '"billing-1"' },
      platformatic: { name: "transactionalId", value: '"billing-1"' },
      "franz-go": { name: "TransactionalID", value: '"billing-1"' },
      Sarama: {
        name: "Producer.Transaction.ID",
        value: '"billing-1"',
        requires: [{ name: "Producer.Idempotent", value: "true" }, ...SARAMA_IDEMPOTENCE_NEEDS],
      },
    },
  },
  "transaction.timeout.ms": {
    libraries: {
      Java: { name: "transaction.timeout.ms", unit: "ms", default: 60_000, highest: MAX_TRANSACTION_MS },
      librdkafka: {
        name: "transaction.timeout.ms",
        unit: "ms",
        default: 60_000,
        highest: MAX_TRANSACTION_MS,
        atLeast: "message.timeout.ms",
      },
      "kafka-python": { name: "transaction_timeout_ms", unit: "ms", default: 60_000, highest: MAX_TRANSACTION_MS },
      aiokafka: { name: "transaction_timeout_ms", unit: "ms", default: 60_000, highest: MAX_TRANSACTION_MS },
      kafkajs: { name: "transactionTimeout", unit: "ms", default: 60_000, highest: MAX_TRANSACTION_MS },
      platformatic: { name: "timeout", unit: "ms", default: 5000, highest: MAX_TRANSACTION_MS },
      "franz-go": { name: "TransactionTimeout", unit: "duration", default: 40_000, highest: MAX_TRANSACTION_MS },
      Sarama: { name: "Producer.Transaction.Timeout", unit: "duration", default: 60_000, highest: MAX_TRANSACTION_MS },
    },
  },
};
