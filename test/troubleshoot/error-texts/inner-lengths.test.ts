// A reader that has lost its place inside a message often takes four letters of a name for a length.
import { expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";

const SCHEMA = "org.apache.kafka.common.protocol.types.SchemaException";
const CORRUPT = "org.apache.kafka.common.errors.CorruptRecordException";
const COLLECTION = "java.lang.RuntimeException: Tried to allocate a collection of size N, but there are only 14 bytes";
const UNDERFLOW = `${SCHEMA}: Error reading field 'version': java.nio.BufferUnderflowException`;
const PROTOCOL = "org.apache.kafka.clients.consumer.internals.ConsumerProtocol";
/** The bytes of "orde", of "HTTP", and of the start of a TLS ClientHello. */
const FOREIGN_SIZES = [1869767781, 1213486160, 369295617];

function situationOf(text: string, size = FOREIGN_SIZES[0]): string | undefined {
  return explain(defaultCatalog(), text.replace(/\bN\b/, String(size))).verdicts[0]!.situation?.id;
}

function traceOf(message: string, ...methods: string[]): string {
  return [message, ...methods.map((method) => `\tat ${method}(Source.java:1)`)].join("\n");
}

test.each([
  ["unreadable-message", COLLECTION],
  ["unreadable-message", `${SCHEMA}: Error reading field 'topics': Error reading array of size N, only 37 bytes`],
  ["unreadable-message", `${SCHEMA}: Error reading field 'user_data': Error reading bytes of size N, only 4 bytes`],
  ["unreadable-message", "kafka: error decoding packet: invalid array length: N"],
  ["unreadable-message", "ValueError: Buffer underrun decoding Bytes, cannot read N bytes"],
  ["malformed-batch", `${CORRUPT}: Found record size N smaller than minimum record overhead (14) in file 0.log.`],
  ["malformed-batch", `${CORRUPT}: Record size N exceeds the largest allowable message size (1048588).`],
  ["malformed-batch", "InvalidRecordException: Invalid record size: expected N bytes in record payload"],
  ["client-failed", "org.apache.kafka.common.KafkaException: Invalid negative header key size N"],
  [undefined, "invalid batch length N"],
])("a length inside a message isn't another protocol, but %s: %s", (id, text) => {
  expect(FOREIGN_SIZES.map((size) => situationOf(text, size))).toEqual([id, id, id]);
});

test.each([
  "kafka: error decoding packet: message of length N too large or too small",
  'KafkaError{code=_BAD_MSG,val=-199,str="Receive failed: Invalid response size N (0..100000000)"}',
  "kafka.errors.KafkaProtocolError: Invalid frame length: N",
  "my client: response too large, size N",
])("the size of a frame can be another protocol: %s", (text) => {
  expect(FOREIGN_SIZES.map((size) => situationOf(text, size))).toEqual([
    "other-protocol",
    "other-protocol",
    "tls-mismatch",
  ]);
});

test.each([
  traceOf(COLLECTION, "org.apache.kafka.common.message.ConsumerProtocolAssignment.read"),
  traceOf(COLLECTION, "org.apache.kafka.common.message.ConsumerProtocolSubscription$TopicPartition.read"),
  traceOf(UNDERFLOW, "org.apache.kafka.common.protocol.types.Schema.read", `${PROTOCOL}.deserializeAssignment`),
  traceOf("java.nio.BufferUnderflowException", "java.nio.Buffer.nextGetIndex", `${PROTOCOL}.deserializeVersion`),
  traceOf(UNDERFLOW, "org.apache.kafka.connect.runtime.distributed.ConnectProtocol.deserializeMetadata"),
  `${SCHEMA}: Buffer underflow while parsing consumer protocol's header`,
  `${SCHEMA}: Unsupported subscription version: -11443`,
])("an error in a subscription or an assignment blames a member's bytes: %s", (text) => {
  const { situation } = explain(defaultCatalog(), text.replace(/\bN\b/, "1869767781")).verdicts[0]!;
  expect(situation?.id).toBe("unreadable-member-bytes");
  expect(situation?.causes.join(" ")).not.toMatch(/API version|proxy/);
});

test("the same error in a response doesn't blame a member", () => {
  const trace = traceOf(UNDERFLOW, "org.apache.kafka.clients.NetworkClient.parseResponse");
  expect(situationOf(trace)).toBe("unreadable-message");
});
