import type { ClientSetting } from "./client-setting.ts";
import { MIB, NO_LIMIT } from "./setting.ts";

/** Java's name for a setting of a consumer. */
export type ConsumerSettingName =
  | "group.id"
  | "group.instance.id"
  | "partition.assignment.strategy"
  | "session.timeout.ms"
  | "heartbeat.interval.ms"
  | "max.poll.interval.ms"
  | "max.poll.records"
  | "auto.offset.reset"
  | "enable.auto.commit"
  | "isolation.level"
  | "fetch.min.bytes"
  | "fetch.max.wait.ms"
  | "max.partition.fetch.bytes"
  | "value.deserializer";

/** It's the default of the broker's `group.max.session.timeout.ms`. */
const MAX_SESSION_MS = 1_800_000;

/** The settings of consumers. Sarama takes its group ID as an argument, not as a setting. */
export const CONSUMER_SETTINGS: Readonly<Record<ConsumerSettingName, ClientSetting>> = {
  "group.id": {
    libraries: {
      Java: { name: "group.id", value: "billing" },
      librdkafka: { name: "group.id", value: "billing" },
      "kafka-python": { name: "group_id", value: '"billing"' },
      aiokafka: { name: "group_id", value: '"billing"' },
      kafkajs: { name: "groupId", value: '"billing"' },
      platformatic: { name: "groupId", value: '"billing"' },
      "franz-go": { name: "ConsumerGroup", value: '"billing"' },
      "kafka-go": { name: "ReaderConfig.GroupID", value: '"billing"' },
    },
  },
  "group.instance.id": {
    libraries: {
      Java: { name: "group.instance.id", value: "worker-1" },
      librdkafka: { name: "group.instance.id", value: "worker-1" },
      "kafka-python": { name: "group_instance_id", value: '"worker-1"' },
      aiokafka: { name: "group_instance_id", value: '"worker-1"' },
      platformatic: { name: "groupInstanceId", value: '"worker-1"' },
      "franz-go": { name: "InstanceID", value: '"worker-1"' },
      Sarama: { name: "Consumer.Group.InstanceId", value: '"worker-1"' },
    },
  },
  "partition.assignment.strategy": {
    onBroker: { consumer: "group.consumer.assignors" },
    libraries: {
      Java: { name: "partition.assignment.strategy", value: "org.apache.kafka.clients.consumer.RoundRobinAssignor" },
      librdkafka: { name: "partition.assignment.strategy", value: "roundrobin" },
      "kafka-python": { name: "partition_assignment_strategy", value: "[RoundRobinPartitionAssignor]" },
      aiokafka: { name: "partition_assignment_strategy", value: "[RoundRobinPartitionAssignor]" },
      kafkajs: { name: "partitionAssigners", value: "[PartitionAssigners.roundRobin]" },
      platformatic: { name: "partitionAssigner", value: "roundRobinAssigner" },
      "franz-go": { name: "Balancers", value: "kgo.RoundRobinBalancer()" },
      Sarama: {
        name: "Consumer.Group.Rebalance.GroupStrategies",
        value: "[]sarama.BalanceStrategy{sarama.NewBalanceStrategyRoundRobin()}",
      },
      "kafka-go": {
        name: "ReaderConfig.GroupBalancers",
        value: "[]kafka.GroupBalancer{kafka.RoundRobinGroupBalancer{}}",
      },
    },
  },
  "session.timeout.ms": {
    onBroker: {
      consumer: "group.consumer.session.timeout.ms",
      share: "group.share.session.timeout.ms",
      streams: "group.streams.session.timeout.ms",
    },
    libraries: {
      Java: { name: "session.timeout.ms", unit: "ms", default: 45_000, highest: MAX_SESSION_MS },
      librdkafka: {
        name: "session.timeout.ms",
        unit: "ms",
        default: 45_000,
        highest: 300_000,
        atMost: "max.poll.interval.ms",
      },
      "kafka-python": { name: "session_timeout_ms", unit: "ms", default: 45_000, highest: MAX_SESSION_MS },
      aiokafka: { name: "session_timeout_ms", unit: "ms", default: 10_000, highest: MAX_SESSION_MS },
      kafkajs: { name: "sessionTimeout", unit: "ms", default: 30_000, highest: MAX_SESSION_MS },
      platformatic: {
        name: "sessionTimeout",
        unit: "ms",
        default: 60_000,
        highest: 102_000,
        atMost: "rebalanceTimeout",
      },
      "franz-go": { name: "SessionTimeout", unit: "duration", default: 45_000, highest: MAX_SESSION_MS },
      Sarama: { name: "Consumer.Group.Session.Timeout", unit: "duration", default: 10_000, highest: MAX_SESSION_MS },
      "kafka-go": { name: "ReaderConfig.SessionTimeout", unit: "duration", default: 30_000, highest: MAX_SESSION_MS },
    },
  },
  "heartbeat.interval.ms": {
    onBroker: {
      consumer: "group.consumer.heartbeat.interval.ms",
      share: "group.share.heartbeat.interval.ms",
      streams: "group.streams.heartbeat.interval.ms",
    },
    libraries: {
      Java: { name: "heartbeat.interval.ms", unit: "ms", default: 3000, below: "session.timeout.ms" },
      librdkafka: { name: "heartbeat.interval.ms", unit: "ms", default: 3000 },
      "kafka-python": { name: "heartbeat_interval_ms", unit: "ms", default: 3000, below: "session_timeout_ms" },
      aiokafka: { name: "heartbeat_interval_ms", unit: "ms", default: 3000 },
      kafkajs: { name: "heartbeatInterval", unit: "ms", default: 3000, below: "sessionTimeout" },
      platformatic: { name: "heartbeatInterval", unit: "ms", default: 3000, below: "sessionTimeout" },
      "franz-go": { name: "HeartbeatInterval", unit: "duration", default: 3000, atMost: "SessionTimeout" },
      Sarama: {
        name: "Consumer.Group.Heartbeat.Interval",
        unit: "duration",
        default: 3000,
        below: "Consumer.Group.Session.Timeout",
      },
      "kafka-go": { name: "ReaderConfig.HeartbeatInterval", unit: "duration", default: 3000 },
    },
  },
  "max.poll.interval.ms": {
    libraries: {
      Java: { name: "max.poll.interval.ms", unit: "ms", default: 300_000 },
      librdkafka: { name: "max.poll.interval.ms", unit: "ms", default: 300_000, highest: 86_400_000 },
      "kafka-python": { name: "max_poll_interval_ms", unit: "ms", default: 300_000 },
      aiokafka: { name: "max_poll_interval_ms", unit: "ms", default: 300_000, isUnsent: true },
      kafkajs: { name: "rebalanceTimeout", unit: "ms", default: 60_000 },
      platformatic: { name: "rebalanceTimeout", unit: "ms", default: 102_000 },
      "franz-go": { name: "RebalanceTimeout", unit: "duration", default: 60_000 },
      Sarama: { name: "Consumer.Group.Rebalance.Timeout", unit: "duration", default: 60_000 },
      "kafka-go": { name: "ReaderConfig.RebalanceTimeout", unit: "duration", default: 30_000 },
    },
  },
  "max.poll.records": {
    libraries: {
      Java: { name: "max.poll.records", unit: "count", default: 500 },
      "kafka-python": { name: "max_poll_records", unit: "count", default: 500 },
      aiokafka: { name: "max_poll_records", unit: "count", default: NO_LIMIT },
    },
  },
  "auto.offset.reset": {
    libraries: {
      Java: { name: "auto.offset.reset", value: "earliest" },
      librdkafka: { name: "auto.offset.reset", value: "earliest" },
      "kafka-python": { name: "auto_offset_reset", value: '"earliest"' },
      aiokafka: { name: "auto_offset_reset", value: '"earliest"' },
      kafkajs: { name: "fromBeginning", value: "true" },
      platformatic: { name: "fallbackMode", value: '"earliest"', place: 'in consume(), with mode: "committed"' },
      "franz-go": { name: "ConsumeResetOffset", value: "kgo.NewOffset().AtStart()" },
      Sarama: { name: "Consumer.Offsets.Initial", value: "sarama.OffsetOldest" },
      "kafka-go": { name: "ReaderConfig.StartOffset", value: "kafka.FirstOffset" },
    },
  },
  "enable.auto.commit": {
    libraries: {
      Java: { name: "enable.auto.commit", value: "true" },
      librdkafka: { name: "enable.auto.commit", value: "true" },
      "kafka-python": { name: "enable_auto_commit", value: "True" },
      aiokafka: { name: "enable_auto_commit", value: "True" },
      kafkajs: { name: "autoCommit", value: "true" },
      platformatic: { name: "autocommit", value: "true" },
      "franz-go": { name: "DisableAutoCommit" },
      Sarama: { name: "Consumer.Offsets.AutoCommit.Enable", value: "true" },
    },
  },
  "isolation.level": {
    libraries: {
      Java: { name: "isolation.level", value: "read_committed" },
      librdkafka: { name: "isolation.level", value: "read_committed" },
      "kafka-python": { name: "isolation_level", value: '"read_committed"' },
      aiokafka: { name: "isolation_level", value: '"read_committed"' },
      kafkajs: { name: "readUncommitted", value: "false" },
      platformatic: { name: "isolationLevel", value: "1" },
      "franz-go": { name: "FetchIsolationLevel", value: "kgo.ReadCommitted()" },
      Sarama: { name: "Consumer.IsolationLevel", value: "sarama.ReadCommitted" },
      "kafka-go": { name: "ReaderConfig.IsolationLevel", value: "kafka.ReadCommitted" },
    },
  },
  "fetch.min.bytes": {
    libraries: {
      Java: { name: "fetch.min.bytes", unit: "bytes", default: 1 },
      librdkafka: { name: "fetch.min.bytes", unit: "bytes", default: 1 },
      "kafka-python": { name: "fetch_min_bytes", unit: "bytes", default: 1 },
      aiokafka: { name: "fetch_min_bytes", unit: "bytes", default: 1 },
      kafkajs: { name: "minBytes", unit: "bytes", default: 1 },
      platformatic: { name: "minBytes", unit: "bytes", default: 1 },
      "franz-go": { name: "FetchMinBytes", unit: "bytes", default: 1 },
      Sarama: { name: "Consumer.Fetch.Min", unit: "bytes", default: 1 },
      "kafka-go": {
        name: "ReaderConfig.MinBytes",
        unit: "bytes",
        default: 1,
        requires: [{ name: "ReaderConfig.MaxBytes", value: "1000000" }],
      },
    },
  },
  "fetch.max.wait.ms": {
    libraries: {
      Java: { name: "fetch.max.wait.ms", unit: "ms", default: 500 },
      librdkafka: { name: "fetch.wait.max.ms", unit: "ms", default: 500 },
      "kafka-python": { name: "fetch_max_wait_ms", unit: "ms", default: 500, below: "request_timeout_ms" },
      aiokafka: { name: "fetch_max_wait_ms", unit: "ms", default: 500 },
      kafkajs: { name: "maxWaitTimeInMs", unit: "ms", default: 5000 },
      platformatic: { name: "maxWaitTime", unit: "ms", default: 5000 },
      "franz-go": { name: "FetchMaxWait", unit: "duration", default: 5000 },
      Sarama: { name: "Consumer.MaxWaitTime", unit: "duration", default: 500 },
      "kafka-go": { name: "ReaderConfig.MaxWait", unit: "duration", default: 10_000 },
    },
  },
  "max.partition.fetch.bytes": {
    libraries: {
      Java: { name: "max.partition.fetch.bytes", unit: "bytes", default: MIB },
      librdkafka: { name: "max.partition.fetch.bytes", unit: "bytes", default: MIB, highest: 1_000_000_000 },
      "kafka-python": { name: "max_partition_fetch_bytes", unit: "bytes", default: MIB },
      aiokafka: { name: "max_partition_fetch_bytes", unit: "bytes", default: MIB },
      kafkajs: { name: "maxBytesPerPartition", unit: "bytes", default: MIB },
      platformatic: { name: "maxBytesPerPartition", unit: "bytes", default: MIB },
      "franz-go": { name: "FetchMaxPartitionBytes", unit: "bytes", default: MIB },
      Sarama: { name: "Consumer.Fetch.Default", unit: "bytes", default: MIB },
      "kafka-go": { name: "ReaderConfig.MaxBytes", unit: "bytes", default: 1_000_000 },
    },
  },
  "value.deserializer": {
    libraries: {
      Java: { name: "value.deserializer", value: "org.apache.kafka.common.serialization.StringDeserializer" },
      "kafka-python": { name: "value_deserializer", value: "lambda data: None if data is None else data.decode()" },
      aiokafka: { name: "value_deserializer", value: "lambda data: None if data is None else data.decode()" },
      platformatic: { name: "deserializers", value: "{ value: stringDeserializer }" },
    },
  },
};
