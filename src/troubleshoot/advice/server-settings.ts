import type { Usual } from "./amounts.ts";
import type { BrokerSideProtocol } from "./setting.ts";
import { MIB, type Setting } from "./setting.ts";

/** The name of a setting of brokers, topics, quotas or Connect that isn't an amount. */
export type ServerChoiceName =
  | "advertised.listeners"
  | "group.consumer.assignors"
  | "unclean.leader.election.enable"
  | "value.converter"
  | "value.converter.schemas.enable"
  | "errors.tolerance"
  | "errors.deadletterqueue.topic.name";

/** The name of a setting of brokers, topics, quotas or Connect that is an amount. */
export type ServerAmountName =
  | `group.${BrokerSideProtocol}.${"session.timeout.ms" | "min.session.timeout.ms" | "heartbeat.interval.ms"}`
  | "transaction.max.timeout.ms"
  | "transactional.id.expiration.ms"
  | "max.connections.per.ip"
  | "socket.request.max.bytes"
  | "offsets.topic.replication.factor"
  | "transaction.state.log.replication.factor"
  | "transaction.state.log.min.isr"
  | "share.coordinator.state.topic.replication.factor"
  | "share.coordinator.state.topic.min.isr"
  | "max.message.bytes"
  | "segment.bytes"
  | "retention.ms"
  | "min.insync.replicas"
  | "producer_byte_rate"
  | "consumer_byte_rate"
  | "controller_mutation_rate"
  | "request_percentage"
  | "errors.deadletterqueue.topic.replication.factor"
  | `${"config" | "offset" | "status"}.storage.replication.factor`
  | "offset.flush.timeout.ms";

/** The name of a setting that no client library has. */
export type ServerSettingName = ServerChoiceName | ServerAmountName;

/** A setting that the cluster or Connect keeps. */
export interface ServerSetting extends Omit<Setting, "name"> {
  of: "broker" | "topic" | "quota" | "connector" | "worker";
  /** Missing if a right value depends on the one that somebody has set. */
  usual?: Usual;
}

const DAY_MS = 86_400_000;
const SESSION: ServerSetting = { of: "broker", unit: "ms", default: 45_000, highest: 60_000, usual: { raise: 60_000 } };
const MIN_SESSION: ServerSetting = { of: "broker", unit: "ms", default: 45_000 };
const HEARTBEAT: ServerSetting = { of: "broker", unit: "ms", default: 5000 };
const REPLICAS = { unit: "count", default: 3, usual: { lower: 1 } } as const;

/** The settings of servers that advice names. `test/e2e/troubleshoot/advice` gives each one to a broker or to Connect. */
export const SERVER_SETTINGS: Readonly<Record<ServerSettingName, ServerSetting>> = {
  "advertised.listeners": { of: "broker" },
  "group.consumer.session.timeout.ms": { ...SESSION, atMost: "group.consumer.max.session.timeout.ms" },
  "group.share.session.timeout.ms": { ...SESSION, atMost: "group.share.max.session.timeout.ms" },
  "group.streams.session.timeout.ms": { ...SESSION, atMost: "group.streams.max.session.timeout.ms" },
  "group.consumer.min.session.timeout.ms": MIN_SESSION,
  "group.share.min.session.timeout.ms": MIN_SESSION,
  "group.streams.min.session.timeout.ms": MIN_SESSION,
  "group.consumer.heartbeat.interval.ms": HEARTBEAT,
  "group.share.heartbeat.interval.ms": HEARTBEAT,
  "group.streams.heartbeat.interval.ms": HEARTBEAT,
  "group.consumer.assignors": { of: "broker", value: "uniform,range" },
  "transaction.max.timeout.ms": { of: "broker", unit: "ms", default: 900_000 },
  "transactional.id.expiration.ms": { of: "broker", unit: "ms", default: 7 * DAY_MS, usual: { raise: 14 * DAY_MS } },
  "max.connections.per.ip": { of: "broker", unit: "count" },
  "socket.request.max.bytes": { of: "broker", unit: "bytes", default: 100 * MIB, usual: { raise: 200 * MIB } },
  "offsets.topic.replication.factor": { of: "broker", ...REPLICAS },
  "transaction.state.log.replication.factor": { of: "broker", ...REPLICAS },
  "transaction.state.log.min.isr": { of: "broker", ...REPLICAS, default: 2 },
  "share.coordinator.state.topic.replication.factor": { of: "broker", ...REPLICAS },
  "share.coordinator.state.topic.min.isr": { of: "broker", ...REPLICAS, default: 2 },
  "max.message.bytes": { of: "topic", unit: "bytes", default: MIB + 12, usual: { raise: 2 * MIB } },
  "segment.bytes": { of: "topic", unit: "bytes", default: 1024 * MIB, usual: { raise: 1024 * MIB } },
  "retention.ms": { of: "topic", unit: "ms", default: 7 * DAY_MS, usual: { raise: 14 * DAY_MS } },
  "min.insync.replicas": { of: "topic", unit: "count", default: 1, highest: 2, usual: { raise: 2 } },
  "unclean.leader.election.enable": { of: "topic", value: "false" },
  producer_byte_rate: { of: "quota", unit: "bytes" },
  consumer_byte_rate: { of: "quota", unit: "bytes" },
  controller_mutation_rate: { of: "quota", unit: "count" },
  request_percentage: { of: "quota", unit: "count" },
  "value.converter": { of: "connector", value: "org.apache.kafka.connect.json.JsonConverter" },
  "value.converter.schemas.enable": { of: "connector", value: "false" },
  "errors.tolerance": { of: "connector", value: "all" },
  "errors.deadletterqueue.topic.name": { of: "connector", value: "dead-letters" },
  "errors.deadletterqueue.topic.replication.factor": { of: "connector", ...REPLICAS },
  "config.storage.replication.factor": { of: "worker", ...REPLICAS },
  "offset.storage.replication.factor": { of: "worker", ...REPLICAS },
  "status.storage.replication.factor": { of: "worker", ...REPLICAS },
  "offset.flush.timeout.ms": { of: "worker", unit: "ms", default: 5000, usual: { raise: 30_000 } },
};

/** With 3 replicas, this keeps confirmed records through one failure, and lets one broker restart. */
export const SAFE_MINIMUM = "min.insync.replicas=2";
