import { COMPRESSION_TYPES } from "../../../core/compression/index.ts";
import { BATCH } from "../../../core/records/index.ts";
import { bodiesOf, type Exchange } from "../../../traffic/dissect/index.ts";
import { memberHeartbeatOf } from "../groups/groups.ts";
import type { SentWrite } from "../writes/open-writes.ts";

/** Java's names. `request.timeout.ms` is the timeout in Produce requests, and `max.poll.interval.ms` the rebalance timeout. */
const NAMES = [
  "acks",
  "enable.idempotence",
  "compression.type",
  "request.timeout.ms",
  "transactional.id",
  "transaction.timeout.ms",
  "fetch.min.bytes",
  "fetch.max.wait.ms",
  "fetch.max.bytes",
  "max.partition.fetch.bytes",
  "isolation.level",
  "client.rack",
  "group.protocol",
  "group.instance.id",
  "session.timeout.ms",
  "max.poll.interval.ms",
  "partition.assignment.strategy",
  "group.remote.assignor",
  "sasl.mechanism",
] as const;

type Name = (typeof NAMES)[number];
type Value = string | number | boolean;

/** The settings that a client's latest requests show. */
export type WireSettings = Partial<Record<Name, Value>>;

const MAX_TEXT = 200;

/** Lists settings by what they are for, whichever request came first. */
export function settingsInOrder(settings: WireSettings): [name: string, value: Value][] {
  return NAMES.flatMap((name) => (settings[name] === undefined ? [] : [[name, settings[name]]]));
}

/** Takes a Produce request, while the bytes of its batches are valid. */
export function readProduceSettings(settings: WireSettings, exchange: Exchange, sent: readonly SentWrite[]): void {
  const { request } = bodiesOf(exchange, "Produce");
  if (!request) return;
  settings.acks = request.acks;
  settings["request.timeout.ms"] = request.timeoutMs;
  setText(settings, "transactional.id", request.transactionalId);
  const [write, records] = sent[0] ?? [];
  if (!write?.head.count) return;
  settings["enable.idempotence"] = write.head.producerId >= 0;
  // Some libraries don't compress a batch if that doesn't make it smaller.
  if (write.head.isCompressed) settings["compression.type"] = codecIn(records!);
  else settings["compression.type"] ??= "none";
}

/** Takes any other request. */
export function readSettings(settings: WireSettings, exchange: Exchange): void {
  if (exchange.flaws.length > 0) return;
  switch (exchange.apiName) {
    case "Fetch":
      return readFetch(settings, exchange);
    case "JoinGroup":
      return readJoin(settings, exchange);
    case "Heartbeat":
      settings["group.protocol"] = "classic";
      return setText(settings, "group.instance.id", bodiesOf(exchange, "Heartbeat").request?.groupInstanceId);
    case "ConsumerGroupHeartbeat":
    case "StreamsGroupHeartbeat":
      return readMemberHeartbeat(settings, exchange);
    case "ShareFetch":
      settings["group.protocol"] = "share";
      settings["fetch.max.wait.ms"] = exchange.maxWaitMs;
      return;
    case "InitProducerId":
      return readInit(settings, exchange);
    case "SaslHandshake":
      return setText(settings, "sasl.mechanism", bodiesOf(exchange, "SaslHandshake").request?.mechanism);
  }
}

function readFetch(settings: WireSettings, exchange: Exchange): void {
  const { request } = bodiesOf(exchange, "Fetch");
  if (!request) return;
  const partition = request.topics[0]?.partitions[0];
  settings["fetch.min.bytes"] = request.minBytes;
  settings["fetch.max.wait.ms"] = request.maxWaitMs;
  if (request.maxBytes !== undefined) settings["fetch.max.bytes"] = request.maxBytes;
  if (partition) settings["max.partition.fetch.bytes"] = partition.partitionMaxBytes;
  settings["isolation.level"] = request.isolationLevel === 1 ? "read_committed" : "read_uncommitted";
  setText(settings, "client.rack", request.rackId);
}

function readJoin(settings: WireSettings, exchange: Exchange): void {
  const { request } = bodiesOf(exchange, "JoinGroup");
  if (!request) return;
  settings["group.protocol"] = "classic";
  settings["session.timeout.ms"] = request.sessionTimeoutMs;
  if (request.rebalanceTimeoutMs !== undefined) settings["max.poll.interval.ms"] = request.rebalanceTimeoutMs;
  setText(settings, "partition.assignment.strategy", request.protocols.map(({ name }) => name).join());
  setText(settings, "group.instance.id", request.groupInstanceId);
}

/** These heartbeats leave out what hasn't changed. */
function readMemberHeartbeat(settings: WireSettings, exchange: Exchange): void {
  const { request } = memberHeartbeatOf(exchange);
  if (!request) return;
  settings["group.protocol"] = exchange.apiName === "StreamsGroupHeartbeat" ? "streams" : "consumer";
  if (request.rebalanceTimeoutMs > 0) settings["max.poll.interval.ms"] = request.rebalanceTimeoutMs;
  setText(settings, "group.remote.assignor", request.serverAssignor);
  setText(settings, "group.instance.id", request.instanceId);
  setText(settings, "client.rack", request.rackId);
}

function readInit(settings: WireSettings, exchange: Exchange): void {
  const { request } = bodiesOf(exchange, "InitProducerId");
  if (!request?.transactionalId) return;
  setText(settings, "transactional.id", request.transactionalId);
  settings["transaction.timeout.ms"] = request.transactionTimeoutMs;
}

function codecIn(batch: Uint8Array): string {
  return COMPRESSION_TYPES[batch[BATCH.attributes.at + 1]! & 7] ?? "unknown";
}

function setText(settings: WireSettings, name: Name, text: string | null | undefined): void {
  if (text) settings[name] = shortened(text);
}

/** Limits a text from the wire. A slice would keep the whole string in memory. */
export function shortened(text: string): string {
  return text.length <= MAX_TEXT ? text : [...text.slice(0, MAX_TEXT), "…"].join("");
}
