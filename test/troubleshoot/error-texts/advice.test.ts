import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { advise, findSituation, HARMLESS_LABELS } from "../../../src/troubleshoot/situations/index.ts";

const catalog = defaultCatalog();
const verdictOf = (text: string) => explain(catalog, text).verdicts[0]!;
const codeOf = (text: string): string[] => verdictOf(text).situation!.steps.flatMap(({ code }) => code);
/** The settings without their remarks, and the settings in commands. */
const settingsOf = (text: string): string[] =>
  codeOf(text).flatMap(
    (line) => /--add-config (\S+)/.exec(line)?.[1] ?? (/^k(?:wire|afka-)/.test(line) ? [] : line.split("  (")[0]!),
  );

const tooLarge = (bytes: number | string) =>
  `org.apache.kafka.common.errors.RecordTooLargeException: The message is ${bytes} bytes when serialized which is larger than 1048576, which is the value of the max.request.size configuration.`;
const POLL = "consumer poll timeout has expired.";

describe("a value goes beyond the one in the line", () => {
  test.each([
    [tooLarge(1_500_146), ["max.request.size=2097152", "max.message.bytes=2097152"]],
    [tooLarge("5,000,000"), ["max.request.size=8388608", "max.message.bytes=8388608"]],
    [tooLarge(40_000_000), ["max.request.size=67108864", "max.message.bytes=67108864", "buffer.memory=64000000"]],
    [
      tooLarge(150_000_000),
      [
        "max.request.size=268435456",
        "max.message.bytes=268435456",
        "buffer.memory=256000000",
        "socket.request.max.bytes=209715200",
      ],
    ],
    [
      tooLarge(3_000_000_000),
      ["max.request.size", "max.message.bytes=VALUE", "buffer.memory", "socket.request.max.bytes"],
    ],
    [
      "The message is 70000000 bytes when serialized which is larger than the total memory buffer you have configured with the buffer.memory configuration.",
      ["buffer.memory=128000000", "max.message.bytes=134217728"],
    ],
    [
      "Attempt to produce message larger than configured Producer.MaxMessageBytes: 5000039 > 1048576",
      ["Producer.MaxMessageBytes = 8388608", "max.message.bytes=8388608"],
    ],
    ["Expiring 1 record(s) for orders-0:600001 ms has passed since batch creation", ["delivery.timeout.ms=1200000"]],
    ["[thrd:main]: Application maximum poll interval (900000ms) exceeded by 416ms", ["max.poll.interval.ms=2400000"]],
    ["kafka-python: Request timed out after 120000 ms. Closing connection.", ["request_timeout_ms=240000"]],
    [
      "kgo: records have timed out before they were able to be produced after 10m0s",
      ["kgo.RecordDeliveryTimeout(20 * time.Minute)"],
    ],
    [
      `${POLL} max.poll.interval.ms = 600000, max.poll.records = 20`,
      ["max.poll.interval.ms=1200000", "max.poll.records=12"],
    ],
    [
      "Disconnecting from node -1 due to socket connection setup timeout. The timeout value is 30000 ms.",
      ["socket.connection.setup.timeout.ms=60000", "socket.connection.setup.timeout.max.ms=60000"],
    ],
  ])("%s", (line, settings) => expect(settingsOf(line)).toEqual(settings));

  test("a time that belongs to another setting doesn't count", () => {
    expect(settingsOf("kafkajs UNKNOWN_MEMBER_ID, sessionTimeout: 1200000 ms")).toEqual([
      "rebalanceTimeout: 600000",
      "sessionTimeout: 1800000",
    ]);
  });
});

describe("a value goes beyond the default", () => {
  test.each([
    ["transaction-timed-out", "transaction.timeout.ms=120000"],
    ["open-transaction", "transaction.timeout.ms=30000"],
    ["rdkafka: REQUEST_TIMED_OUT for a Produce request", "request.timeout.ms=45000"],
    ["kgo: NETWORK_EXCEPTION", "ConnIdleTimeout  (the default is 30 * time.Second)"],
    [
      "kgo: records have timed out before they were able to be produced",
      "RecordDeliveryTimeout  (no limit by default)",
    ],
  ])("%s: %s", (line, code) => expect(codeOf(line)).toContain(code));
});

describe("a framework has its own names", () => {
  const SINK = "[Consumer clientId=connector-consumer-orders-0, groupId=connect-orders]";
  const HANDSHAKE = "org.apache.kafka.common.errors.SslAuthenticationException: SSL handshake failed";

  test.each([
    [
      `WorkerSourceTask{id=orders-0} failed\n${tooLarge(1_500_146)}`,
      "Connect",
      "producer.override.max.request.size=2097152",
    ],
    [`${SINK} ${POLL}`, "Connect", "consumer.override.max.poll.records=50"],
    [`${SINK} ${HANDSHAKE}`, "Connect", "consumer.override.ssl.truststore.type=PEM"],
    [`[Worker clientId=connect-1, groupId=connect] ${HANDSHAKE}`, undefined, "ssl.truststore.type=PEM"],
    ["connect-schema-missing", undefined, "value.converter=org.apache.kafka.connect.json.JsonConverter"],
    ["connect-converter", undefined, "errors.deadletterqueue.topic.replication.factor=1"],
    [
      `[ntainer#0-0-C-1] o.a.k.c.c.i.ConsumerCoordinator : ${POLL}`,
      "Spring",
      "spring.kafka.consumer.properties.max.poll.records=50",
    ],
    ["org.apache.kafka.streams.errors.StreamsException: INVALID_GROUP_ID", "Streams", "application.id=billing"],
  ])("%s", (line, framework, setting) => {
    expect(verdictOf(line).situation!.framework).toBe(framework);
    expect(settingsOf(line)).toContain(setting);
  });
});

test.each([
  ["o.a.k.c.c.i.ConsumerCoordinator UNKNOWN_MEMBER_ID", ["session.timeout.ms=90000"]],
  ["aiokafka UNKNOWN_MEMBER_ID", ["session_timeout_ms=90000"]],
  ["ConsumerGroupHeartbeatRequest failed: UNKNOWN_MEMBER_ID", ["group.consumer.session.timeout.ms=60000"]],
  ["ShareGroupHeartbeatRequest failed: FENCED_MEMBER_EPOCH", ["group.share.session.timeout.ms=60000"]],
  [
    "Streams member a fenced from the group because the member session expired.",
    ["group.streams.session.timeout.ms=60000"],
  ],
  ["platformatic FENCED_MEMBER_EPOCH", ["group.consumer.session.timeout.ms=60000"]],
  ["FENCED_MEMBER_EPOCH", ["consumer", "share", "streams"].map((own) => `group.${own}.session.timeout.ms=60000`)],
  ["INVALID_SESSION_TIMEOUT", ["session.timeout.ms=90000", "session.timeout.ms=30000"]],
])("%s gets the session timeout of its group protocol", (line, settings) => {
  expect(settingsOf(line).filter((setting) => setting.includes("session"))).toEqual(settings);
});

test.each([
  ["THROTTLING_QUOTA_EXCEEDED", "controller_mutation_rate=VALUE", "producer_byte_rate"],
  ["UNRELEASED_INSTANCE_ID", "The new consumer fails", "The first consumer stops"],
  ["INVALID_PRODUCER_ID_MAPPING", "create a new one", "Often harmless"],
  ["NOT_ENOUGH_REPLICAS_AFTER_APPEND", "writes the records twice", "rejects writes"],
  ["RECORD_LIST_TOO_LARGE", "segment.bytes=1073741824", "max.message.bytes="],
  ["UNSTABLE_OFFSET_COMMIT", "until the transaction times out", "Harmless."],
  ["STALE_MEMBER_EPOCH", "still in the group", "REBALANCE_IN_PROGRESS"],
  ["OFFSET_NOT_AVAILABLE", "high watermark", "out of date"],
  ["UNSUPPORTED_COMPRESSION_TYPE", "Fetch v10", "Install the library"],
  ["streams-topic-partitions", "cleanUp()", "discard its state"],
  [
    "Auto topic creation failed for __share_group_state",
    "share.coordinator.state.topic.replication.factor=1",
    "Connect",
  ],
])("%s says %j, and not %j", (line, right, wrong) => {
  const { why, advice, situation } = verdictOf(line);
  const { title, harmless, impact } = situation!;
  const text = [title, ...why, `${HARMLESS_LABELS[harmless]}.`, impact, ...advice].join(" ");
  expect(text).toContain(right);
  expect(text).not.toContain(wrong);
});

test("Sarama's login has the switch that turns it on", () => {
  const { steps } = advise(findSituation("login-missing")!, { library: "Sarama" });
  expect(steps.flatMap(({ code }) => code)).toContain("Net.SASL.Enable = true");
});
