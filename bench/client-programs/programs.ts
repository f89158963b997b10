// The programs of `examples/losses/`, with the releases and the remedies to try.

/** Replaces a text that occurs once in a program. */
export type Edit = readonly [before: string, after: string];

export interface Program {
  /** A file in `examples/losses/`. Without its extension, this is the problem's ID. */
  file: string;
  /** The library's name on PyPI or npm. */
  packageName: string;
  /** The newest release comes first, and only that one gets the remedies. */
  releases: readonly string[];
  /** Whether its partitions need different leaders. */
  needsSeveralBrokers?: boolean;
  /** Makes a program that loops try only once. */
  singleTry?: Edit;
  /** The edits of each remedy, by its ID in `catalog/clients/reports/`. */
  remedies: Readonly<Record<string, readonly Edit[]>>;
}

/** The oldest releases have no wheels for today's Python, so run this benchmark with Python 3.11. */
const CONFLUENT_RELEASES = ["2.17.0", "2.16.2", "2.16.1", "2.10.1", "2.6.1", "2.3.0"];

export const PROGRAMS: readonly Program[] = [
  {
    file: "librdkafka-close-skips.py",
    packageName: "confluent-kafka",
    releases: [...CONFLUENT_RELEASES, "2.0.2"],
    singleTry: ["for _ in range(5):", "for _ in range(1):"],
    remedies: {
      "store-offsets": [
        ['"earliest"', '"earliest", "enable.auto.offset.store": False'],
        insertBefore("    consumer.close()", "    consumer.store_offsets(record)"),
      ],
      "pause-before-close": [insertBefore("    consumer.close()", "    consumer.pause(consumer.assignment())")],
      "commit-before-close": [insertBefore("    consumer.close()", "    consumer.commit(record, asynchronous=False)")],
    },
  },
  {
    file: "librdkafka-late-timer.py",
    packageName: "confluent-kafka",
    releases: CONFLUENT_RELEASES,
    remedies: {
      "numeric-offsets": [
        insertBefore(
          "    consumer.assign(",
          "    [partition] = consumer.committed([TopicPartition(topic, 0)])",
          "    if partition.offset < 0:",
          "        _, partition.offset = consumer.get_watermark_offsets(partition)",
        ),
        ["consumer.assign([TopicPartition(topic, 0)])", "consumer.assign([partition])"],
      ],
      "reset-to-earliest": [insertBefore('    "group.id"', '    "auto.offset.reset": "earliest",')],
    },
  },
  {
    file: "platformatic-close-skips.mjs",
    packageName: "@platformatic/kafka",
    releases: ["2.20.0", "2.15.0", "2.7.0", "1.35.0"],
    remedies: {
      "commit-each-record": [
        insertBefore('    mode: "committed",', "    autocommit: false,"),
        ["const { offset } of stream", "const { offset, commit } of stream"],
        insertBefore("  }\n  await closing;", "    await commit();"),
      ],
      "commit-on-a-timer": [insertBefore('    mode: "committed",', "    autocommit: 5000,")],
    },
  },
  {
    file: "kafkajs-keyless-retry.mjs",
    packageName: "kafkajs",
    releases: ["2.2.4", "2.1.0", "1.16.0"],
    needsSeveralBrokers: true,
    remedies: {
      "set-keys": [["({ value })", "({ key: randomUUID(), value })"]],
      "set-partitions": [["(value) => ({ value })", "(value, index) => ({ partition: index % 2, value })"]],
      "one-record-per-send": [
        [
          "await producer.send({ topic, messages });",
          "await Promise.all(messages.map((message) => producer.send({ topic, messages: [message] })));",
        ],
      ],
      idempotent: [["kafka.producer()", "kafka.producer({ idempotent: true, maxInFlightRequests: 1 })"]],
    },
  },
  {
    file: "kafka-python-short-polls.py",
    packageName: "kafka-python",
    releases: ["3.0.13"],
    remedies: { "wait-in-poll": [["gets_record(timeout_ms=0)", "gets_record(timeout_ms=1000)"]] },
  },
  {
    file: "aiokafka-quick-assignments.py",
    packageName: "aiokafka",
    releases: ["0.15.0"],
    remedies: {
      "find-coordinator-first": [
        insertBefore("            consumer.assign(", "            await consumer.committed(partition)"),
      ],
    },
  },
];

function insertBefore(text: string, ...lines: string[]): Edit {
  return [text, [...lines, text].join("\n")];
}
