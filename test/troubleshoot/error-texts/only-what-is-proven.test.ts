// An answer says no more than its text proves.
import { describe, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";
import { kwire } from "../../cli/run.ts";

const catalog = defaultCatalog();
const explained = (...lines: string[]) => explain(catalog, lines.join("\n"));
const first = (...lines: string[]) => explained(...lines).verdicts[0]!;
const pageOf = (line: string) => first(line).situation?.id;

describe("the class of an exception alone gives no causes", () => {
  test.each([
    "org.apache.kafka.common.KafkaException",
    "org.apache.kafka.connect.errors.ConnectException",
    "org.apache.kafka.connect.errors.DataException",
    "org.apache.kafka.streams.errors.StreamsException",
    "org.springframework.kafka.KafkaException",
    "kafka.errors.IllegalStateError",
    "KafkaJSNonRetriableError",
  ])("%s", (name) => {
    const { situation, why } = first(`${name}: The till is out of paper`);
    expect(situation!.causes).toEqual([]);
    expect(why.join()).toContain(`"${name}: The till is out of paper"`);
    expect(situation!.steps).not.toEqual([]);
  });

  test.each([
    "com.example.pulsar.ProducerFencedException: another producer has the topic",
    "com.example.errors.AuthorizationException: no role",
    "org.springframework.amqp.rabbit.support.ListenerExecutionFailedException: Listener threw exception",
    "com.example.shop.InvalidTopicException: no such forum",
  ])("another program's class with one of Kafka's names is at most a guess: %s", (line) => {
    expect(["possible", "unknown"]).toContain(first(line).certainty);
  });

  test.each([
    "org.apache.kafka.common.errors.ProducerFencedException",
    "o.a.k.c.errors.ProducerFencedException",
    "com.example.shaded.org.apache.kafka.common.errors.ProducerFencedException",
  ])("Kafka's own class counts in any spelling: %s", (line) => {
    expect(first(line)).toMatchObject({ certainty: "certain", situation: { id: "producer-fenced" } });
  });
});

describe("the message of an exception beats its class", () => {
  test.each([
    ["SaslAuthenticationException: Failed to create SaslClient with mechanism GSSAPI", "sasl-setup-failed"],
    ["KafkaJSSASLAuthenticationError: SASL Plain: Invalid username or password", "credentials-missing"],
    ["KafkaJSSASLAuthenticationError: SASL PLAIN mechanism is not supported by the server", "wrong-mechanism"],
    ["CommitFailedException: Failed to commit offsets: Coordinator unknown and consumer is closing", "commit-failed"],
    [
      "InvalidConfigurationException: SSL key store password cannot be specified with PEM format, only",
      "tls-settings-conflict",
    ],
  ])("%s", (line, page) => expect(pageOf(line)).toBe(page));

  test("but a class after a statement is that statement's cause", () => {
    const line = "kafkajs: SASL PLAIN mechanism is not supported by the server: TopicAuthorizationException";
    expect(pageOf(line)).toBe("not-authorized");
  });
});

test.each([
  ["Timeout expired while fetching topic metadata", "no-metadata"],
  ["Connection setup timed out in state SSL_HANDSHAKE", "setup-timeout"],
  ["Failed to read ApiVersionsResponse V3 header from a:9092: i/o timeout", "first-request-failed"],
  ["Error retrieving Avro schema for id 7", "schema-not-fetched"],
  ["Local: Inconsistent state", "producer-inconsistent"],
  ["kafka.errors.Cancelled: Cancelled", "request-cancelled"],
  ["org.apache.kafka.clients.consumer.LogTruncationException", "log-truncated"],
])("a message gets the situation that it proves, and no other: %s", (line, id) => {
  expect(first(line).situation).toMatchObject({ id });
});

test.each([
  "ERROR 3 errors while consuming from the queue of jobs",
  "java.net.ConnectException: Connection refused\n\tat org.postgresql.core.PGStream.connect(PGStream.java:1)\n\tat kafka.demo.App.main(App.java:1)",
  "javax.net.ssl.SSLException: SSL handshake failed\n\tat com.example.Http.get(Http.java:1)\n\tat org.apache.kafka.connect.runtime.WorkerSinkTask.poll(WorkerSinkTask.java:1)",
])("another program's line with a client's words gets no situation: %s", (text) => {
  expect(first(text).situation).toBeUndefined();
});

test.each([
  [
    "com.fasterxml.jackson.core.JsonParseException: no\n\tat com.fasterxml.jackson.core.JsonParser.fail(JsonParser.java:1)\n\tat org.apache.kafka.raft.FileQuorumStateStore.read(FileQuorumStateStore.java:1)",
    "the broker",
  ],
  [
    '  File "/venv/site-packages/kafka/consumer/fetcher.py", line 8, in parse\n    last = found[-1]\nIndexError: list index out of range',
    "kafka-python's consumer",
  ],
])("an error is Kafka's if its code or one of its libraries throws it: %s", (text, origin) => {
  expect(first(text).title).toBe(`An unknown error from ${origin}`);
});

describe("the innermost cause beats its wrapper", () => {
  test.each([
    ["KafkaJSNonRetriableError\n  Caused by: Error: getaddrinfo ENOTFOUND node-a", "name-unresolved"],
    ["Kafka write errors (1/1), errors: [dial tcp 192.0.2.1:9092: connect: connection refused]", "connection-refused"],
    [
      "org.apache.kafka.common.KafkaException: Failed to construct kafka producer\nCaused by: java.io.IOException: keystore password was incorrect",
      "certificate-file",
    ],
  ])("%s", (text, id) => expect(first(text).situation!.id).toBe(id));

  test("but not below a connector, where a refused connection may be the database's", () => {
    const { situation } = first(
      "org.apache.kafka.connect.errors.ConnectException: java.sql.SQLException: no connection",
      "Caused by: java.net.ConnectException: Connection refused",
    );
    expect(situation).toMatchObject({ id: "client-failed", causes: [] });
  });
});

describe("a wrapper", () => {
  const CONSTRUCT = "org.apache.kafka.common.KafkaException: Failed to construct kafka consumer";

  test.each([
    [CONSTRUCT, "Caused by"],
    ["Local: Fatal error", "error callback"],
    ["kafka: Failed to deliver 2 messages.", "`Err`"],
    ["kafka: 3 errors while consuming", "`Err`"],
    ["Kafka write errors (1/1)", "WriteErrors"],
    ["KafkaJSNumberOfRetriesExceeded", "`cause`"],
    ["org.springframework.kafka.KafkaException: Send failed", "Caused by"],
  ])("that is alone says where the real error is, and has usual causes: %s", (line, place) => {
    const { why, situation } = first(line);
    expect(why[0]).toContain(place);
    expect(situation!.causes.length).toBeGreaterThan(1);
  });

  test("has its own situation", () => {
    expect(first(CONSTRUCT).situation).toMatchObject({ id: "client-not-created" });
  });

  test("has no usual causes if the real error is there, and doesn't ask for it", () => {
    const { why, situation } = first(CONSTRUCT, "Caused by: java.lang.IllegalStateException: the till is empty");
    expect(why).toContain('The root cause is "java.lang.IllegalStateException: the till is empty".');
    expect(situation!.causes).toEqual([]);
    expect(situation!.steps.map(({ text }) => text).join()).not.toContain("getMessage");
  });
});

describe("bytes in a log or a trace", () => {
  test.each(["b'x'", 'b"order"', String.raw`b'\x00\x00\x00\x0a\x00\x12\x00\x00\x00\x00\x00\x01\xff\xff'`])(
    "the literal %s in a traceback's code isn't from the wire",
    (literal) => {
      const { bytes, verdicts } = explained(
        "Traceback (most recent call last):",
        '  File "/app/main.py", line 9, in <module>',
        `    if m.value() != ${literal}: json.loads(m.value())`,
        '  File "/usr/lib/python3.11/json/__init__.py", line 341, in loads',
        "    s = s.decode(detect_encoding(s), 'surrogatepass')",
        "UnicodeDecodeError: 'utf-8' codec can't decode byte 0xfc in position 25: invalid start byte",
      );
      expect(bytes).toBeUndefined();
      expect(verdicts).toMatchObject([{ lead: { kind: "foreign", pages: [{ id: "stuck-consumer" }] } }]);
      expect(verdicts[0]!.why[0]).toContain("UnicodeDecodeError");
    },
  );

  test.each([
    "2026-03-01 10:00:00 ERROR no method `try' for #<Kafka::FetchedMessage:0x000055ca27c2c9b8>",
    "2026-03-01 10:00:00 ERROR the scanner sent b'order'",
    String.raw`2026-03-01 10:00:00 ERROR the printer sent b'\x01\x05\x13order\x00\x02\x7f\x11'`,
  ])("aren't read in %s", (line) => expect(explained(line).bytes).toBeUndefined());

  test("are read if they are a whole message", () => {
    const line = String.raw`2026-03-01 10:00:00 ERROR got b'\x00\x00\x00\x0e\x00\x12\x00\x00\x00\x00\x00\x01\x00\x04demo'`;
    expect(first(line).title).toContain("ApiVersions request v0");
  });
});

describe("everyday words", () => {
  test("aren't a guess next to an unknown error", () => {
    const { verdicts } = explained(
      "10:00:00 WARN cache: connection refused",
      "10:00:01 ERROR The till is out of paper",
    );
    expect(verdicts.map(({ certainty }) => certainty)).toEqual(["unknown"]);
  });

  test.each(["Node 1 disconnected", "failed to parse a record of topic orders: unexpected EOF"])(
    "are only a guess without a sign of a broker: %s",
    (line) => expect(first(line).certainty).toBe("possible"),
  );
});

test.each([
  ["[sarama] 2026/03/01 10:00:00 Closed connection to broker node-a:9092", "routine"],
  ["Message consumption error: MessageSizeTooLarge (Broker: Message size too large)", "fetch-too-small"],
  ["WARN (org.apache.zookeeper.ClientCnxn)\njava.io.IOException: Connection reset by peer", "zookeeper-unreachable"],
  ["Unable to request metadata from node with id 1: Connection at node-a:9092 closed", "connection-closed"],
  ["ERROR Failed to start connector archive (org.apache.kafka.connect.runtime.Worker)", "connect-not-started"],
  [
    "%4|1790000000.001|CONFWARN|rdkafka#producer-1| [thrd:app]: Configuration property `sasl.mechanism` set to `PLAIN` but `security.protocol` is not configured for SASL: recommend setting `security.protocol` to SASL_SSL or SASL_PLAINTEXT\n%6|1790000000.101|FAIL|rdkafka#producer-1| [thrd:ssl://node-a:9093/bootstrap]: ssl://node-a:9093/bootstrap: Disconnected (after 8ms in state UP)",
    "sasl-not-applied",
  ],
])("%s is %s", (text, id) => expect(first(text).situation!.id).toBe(id));

test("an error code of the assignor of Streams isn't one of the protocol", () => {
  expect(first("ERROR stream-thread [shop-1] Received error code 1").title).not.toContain("OFFSET_OUT_OF_RANGE");
});

test("a database's failed SASL login is at most a guess", () => {
  expect(first("psycopg2.OperationalError: FATAL: SASL authentication failed").certainty).toBe("possible");
  expect(first("SASL_AUTHENTICATION_FAILED: SASL Authentication failed.").certainty).toBe("certain");
});

test.each([
  ["Authentication failed due to invalid credentials with SASL mechanism SCRAM-SHA-512", "PlainLoginModule"],
  ["Broker: Group authorization failed", "--operation Write"],
])("a step is left out if the error rules it out: %s", (line, code) => {
  const { advice, situation } = first(line);
  expect(advice.join()).not.toContain(code);
  expect(first(situation!.id).advice.join()).toContain(code);
});

test("a client that couldn't bootstrap isn't harmless", () => {
  expect(first("KafkaConnectionError: Unable to bootstrap from [('a', 9093)]").situation!.harmless).toBe("no");
});

test.each([
  "KafkaStreams is not running. State is ERROR.",
  "Topic(s) [pay] is/are not present and missingTopicsFatal is true",
])("an error that shows a stopped application isn't harmless: %s", (line) =>
  expect(first(line).situation!.harmless).toBe("no"),
);

test.each(["...", "[...]", "<snip>"])("a trace goes on after the line %s", (gap) => {
  const { why } = first("Caused by: java.lang.IllegalStateException: outer", gap, "Caused by: java.io.IOError: inner");
  expect(why).toContain('The root cause is "java.io.IOError: inner".');
});

test("a failed assertion belongs to the code that calls the helper", () => {
  const { lead } = first(
    "java.lang.IllegalStateException: The till is out of paper",
    "\tat org.springframework.util.Assert.state(Assert.java:1)",
    "\tat org.springframework.kafka.config.KafkaListenerEndpointRegistry.register(KafkaListenerEndpointRegistry.java:1)",
  );
  expect(lead!.kind).toBe("origin");
});

test("a harmless line doesn't hide an unknown error, and the exit code stays 0", async () => {
  const log = "10:00:00 WARN The configuration 'x' was supplied but isn't a known config.\n10:00:01 ERROR No paper";
  expect(explained(log).verdicts.map(({ situation }) => situation?.id)).toEqual([undefined, "setting-ignored"]);
  const { stdout, code } = await kwire(["explain"], log);
  expect(stdout).toMatch(/"No paper"[\s\S]*The client ignores a setting \(harmless\)/);
  expect(code).toBe(0);
});

test("one failed connection is often harmless, but having none is not", () => {
  const [one, other] = ["Local: Broker transport failure", "Local: All broker connections are down"].map((line) =>
    first(line),
  );
  expect([one!.situation!.id, other!.situation!.id]).toEqual(["connection-failed", "no-broker-reachable"]);
  expect([one!.situation!.harmless, other!.situation!.harmless]).toEqual(["often", "no"]);
});
