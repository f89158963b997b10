// Errors of the broker, its tools, Streams, Connect and Spring. The lines are written for this test, after the sources.
import { expect, test } from "vitest";
import { HOLE, templateAt } from "../../../scripts/record/statements/templates.ts";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { explain } from "../../../src/troubleshoot/explain/index.ts";

const catalog = defaultCatalog();
const logged = (logger: string) => (message: string) => `[2026-01-05 09:00:00,000] ERROR ${message} (${logger})`;
const broker = logged("kafka.server.ReplicaManager");
const streams = logged("org.apache.kafka.streams.KafkaStreams");
const connect = logged("org.apache.kafka.connect.runtime.Worker");
const trace = (...errors: string[]) => errors.join("\nCaused by: ");

const ERRORS = "org.apache.kafka.common.errors";
const STREAMS = "org.apache.kafka.streams.errors.StreamsException";
const CONNECT = "org.apache.kafka.connect.errors.ConnectException";
const REGISTRY = "org.springframework.kafka.config.internalKafkaListenerEndpointRegistry";
const IN_PROCESS = `${STREAMS}: Exception caught in process. taskId=0_1`;
const STORE = "org.apache.kafka.streams.errors.ProcessorStateException: Error opening store totals at location /s/0_1";
const HERDER = connect("Uncaught exception in herder work thread, exiting:");
const TASK = connect("Task threw an uncaught and unrecoverable exception");
const NO_TOPIC = `${CONNECT}: Error while attempting to create/find topic(s) 'shop-status'`;
const DEBEZIUM = `${CONNECT}: An exception occurred in the change event producer. This connector will be stopped.`;
const TOO_FEW = `${ERRORS}.InvalidReplicationFactorException: Replication factor: 3 larger than available brokers: 1.`;
const NOT_REGISTERED = broker("Shutting down because we were unable to register with the controller quorum.");
const OLD_RELEASE = `${ERRORS}.UnsupportedVersionException: Unable to register because the broker does not support finalized version 25 of metadata.version.`;

/** Returns the situation that `explain` names, unless that is a guess. */
function answerTo(text: string): string | undefined {
  const { situation, certainty } = explain(catalog, text).verdicts[0]!;
  return certainty === "possible" ? undefined : situation?.id;
}

test.each([
  ["stray-replica", broker("Found stray partitions a-0,b-1")],
  ["replication-stopped", broker("[ReplicaFetcher replicaId=1, leaderId=2] Partition orders-0 marked as failed")],
  ["disk-full", `${broker("Write failed")}\njava.io.IOException: Disk quota exceeded`],
  ["append-failed", broker("Error processing append operation on partition orders-0")],
  ["broker-not-registered", NOT_REGISTERED],
  ["feature-level-unsupported", OLD_RELEASE],
  ["address-registered", "Configured end points b:9092 in advertised listeners are already registered by broker 1"],
  ["duplicate-partition-folder", "Duplicate log directories for orders-0 are found in both /a and /b."],
  ["zookeeper-data", "java.io.IOException: No snapshot found, but there are log entries. Something is broken!"],
  ["connect-not-started", "ERROR WorkerConnector{id=shop} Error while starting connector"],
  ["zookeeper-id", "java.lang.IllegalArgumentException: myid file is missing"],
  [
    "zookeeper-peer-unreachable",
    "WARN Cannot open channel to 3 at election address zk3/10.0.0.3:3888\njava.net.ConnectException: Connection refused",
  ],
  [
    "tool-zookeeper-option",
    "joptsimple.UnrecognizedOptionException: zookeeper is not a recognized option\n\tat joptsimple.OptionParser.parse(OptionParser.java:1)\n\tat kafka.admin.TopicCommand.main(TopicCommand.scala)",
  ],
  ["tool-options", "broker-list is not a recognized option"],
  [
    "monitoring-port",
    "kafka-0 | Error: Exception thrown by the agent : java.rmi.server.ExportException: Port already in use: 9101",
  ],
  [
    "streams-negative-timestamp",
    `${STREAMS}: Input record ConsumerRecord(topic = a) has invalid (negative) timestamp.`,
  ],
  ["streams-late-record", streams("Skipping record for expired window. topic=[a] partition=[0] offset=[1]")],
  ["streams-null-record", streams("Skipping record due to null foreign key. topic=[a] partition=[0] offset=[1]")],
  ["streams-store-not-opened", STORE],
  [
    "streams-store-failed",
    "org.apache.kafka.streams.errors.ProcessorStateException: Error while putting key/value into store totals",
  ],
  ["streams-internal-topic", `${STREAMS}: Could not create topic shop-totals-changelog.`],
  ["streams-send-failed", `${STREAMS}: Error encountered sending record to topic totals for task 0_1 due to:`],
  [
    "streams-rocksdb-library",
    "java.lang.UnsatisfiedLinkError: /tmp/librocksdbjni12.so\n\tat org.rocksdb.RocksDB.loadLibrary(RocksDB.java:1)\n\tat org.apache.kafka.streams.state.internals.RocksDBStore.openDB(RocksDBStore.java:1)",
  ],
  ["connect-not-started", connect("Failed to start connector shop")],
  ["connect-worker-failed", HERDER],
  ["connect-topic-not-created", NO_TOPIC],
  ["connect-internal-topic", `${CONNECT}: Error writing connector configuration to Kafka`],
  [
    "connect-rest-failed",
    trace(`${CONNECT}: Unable to initialize REST server`, "java.net.BindException: Address already in use"),
  ],
  ["connect-plugin-path", connect("Could not get listing for plugin path: /plugins. Ignoring.")],
  ["connect-stop-timeout", connect("Graceful stop of task shop-0 failed.")],
  ["connect-flush-overlap", `${CONNECT}: OffsetStorageWriter is already flushing`],
  [
    "connect-herder-slow",
    '{"error_code":500,"message":"Request timed out. The worker is currently starting connectors"}',
  ],
  ["debezium-failed", DEBEZIUM],
  ["mirror-job-failed", connect("Scheduler for MirrorSourceConnector: a->b timed out running task: refreshing topics")],
  ["spring-not-started", `Failed to start bean '${REGISTRY}'`],
  ["spring-stop-timeout", `Failed to shut down 1 bean with phase value 7 within timeout of 30000ms: [${REGISTRY}]`],
  ["spring-no-reply", "org.springframework.kafka.requestreply.KafkaReplyTimeoutException: Reply timed out"],
  [
    "spring-dead-letter-failed",
    "org.springframework.kafka.KafkaException: Dead-letter publication to a-dlt failed for: a-0@1",
  ],
  ["spring-binding-failed", "ProvisioningException: Provisioning exception encountered for orders"],
])("a line leads to %s", (id, text) => {
  expect(answerTo(text)).toBe(id);
});

test.each([
  ["feature-level-unsupported", `${broker(OLD_RELEASE)}\n${NOT_REGISTERED}`],
  [
    "not-enough-replicas",
    `${broker("Error processing append operation on partition a-0")}\n${ERRORS}.NotEnoughReplicasException: 1`,
  ],
  ["streams-store-not-opened", trace(IN_PROCESS, STORE)],
  ["streams-state-locked", trace(IN_PROCESS, STORE, "org.rocksdb.RocksDBException: lock /s/LOCK: No locks available")],
  ["too-few-brokers", trace(`${STREAMS}: Could not create topic shop-totals-changelog.`, TOO_FEW)],
  ["connect-topic-not-created", `${HERDER}\n${NO_TOPIC}`],
  ["too-few-brokers", trace(`${HERDER}\n${NO_TOPIC}`, TOO_FEW)],
  ["debezium-failed", trace(`${TASK}\n${DEBEZIUM}`, "java.net.ConnectException: Connection refused")],
  [
    "connect-task-retries",
    trace(connect("RetriableException from SinkTask:"), "java.net.ConnectException: Connection refused"),
  ],
])("%s wins over the errors around it", (id, text) => {
  expect(answerTo(text)).toBe(id);
});

test.each([
  "ERROR Failed to start connector [Connector[HTTP/1.1-8080]]",
  "ERROR Error while starting connector",
  "ERROR Duplicate log directories found: /var/log/a, /var/log/b",
  "ERROR Job 12 marked as failed",
  "ERROR Stopping due to error",
  "ERROR Error opening store Berlin at location 4",
  "ERROR Failed to create consumer binding; retrying in 30 seconds\norg.springframework.amqp.AmqpIOException: closed",
  "joptsimple.UnrecognizedOptionException: nogui is not a recognized option",
  "Error: Exception thrown by the agent : java.rmi.server.ExportException: Port already in use: 7199",
  "WARN Skipping record due to null key in row 7 of customers.csv",
  streams("Option 'colour' is deprecated. Please use 'color' instead. Cannot start"),
])("another program's line gets no situation: %s", (text) => {
  expect(answerTo(text)).toBeUndefined();
});

test("ZooKeeper's warning during an upgrade isn't a failed start", () => {
  const warning = "WARN No snapshot found, but there are log entries. This should only be allowed during upgrading.";
  expect(answerTo(warning)).toBeUndefined();
});

test("quotes in a Scala interpolation don't end the message", () => {
  expect(templateAt(`s"Folders \${all.mkString(", ")} are gone")`, 0)).toBe(`Folders ${HOLE} are gone`);
});
