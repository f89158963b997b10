import type { ClientSettingName } from "../../../../src/troubleshoot/advice/client-settings.ts";
import type { Role } from "../../../../src/troubleshoot/advice/frameworks.ts";
import type { Library } from "../../../../src/troubleshoot/advice/libraries.ts";
import type { TlsListener } from "./tls-broker.ts";

/** Values by the name of their setting, in the library's language. */
export type Values = Record<string, string>;

/** The listener that a client connects to. */
export type Listener = "plain" | "sasl" | "tls" | TlsListener;

/** Where a setting is used, and what an application that has the problem has set. */
interface Scene {
  role: Role;
  listener?: Listener;
  before?: Partial<Record<Library, Values>>;
}

const WITHOUT_IDEMPOTENCE = { "enable.idempotence": "false", acks: "1", "max.in.flight.requests.per.connection": "10" };
const PYTHON_SASL = { security_protocol: '"SASL_PLAINTEXT"', sasl_mechanism: '"PLAIN"' };
const PYTHON_LOGIN = { ...PYTHON_SASL, sasl_plain_username: '"USER"', sasl_plain_password: '"PASSWORD"' };
const PYTHON_TOKEN = { ...PYTHON_SASL, sasl_mechanism: '"OAUTHBEARER"' };
const WITH_TLS = {
  Java: { "security.protocol": "SSL" },
  librdkafka: { "security.protocol": "SSL" },
  "kafka-python": { security_protocol: '"SSL"' },
  aiokafka: { security_protocol: '"SSL"' },
};

/** The scene of each setting. */
export const SCENES: Record<ClientSettingName, Scene> = {
  "bootstrap.servers": { role: "producer" },
  "socket.connection.setup.timeout.ms": { role: "producer" },
  "ssl.truststore.location": { role: "producer", listener: "privateCa", before: WITH_TLS },
  "ssl.keystore.location": {
    role: "producer",
    listener: "mutual",
    before: {
      ...WITH_TLS,
      // The other libraries find the trusted certificates through the environment.
      Java: { ...WITH_TLS.Java, "ssl.truststore.type": "PEM", "ssl.truststore.location": "trusted.pem" },
      librdkafka: { ...WITH_TLS.librdkafka, "ssl.ca.location": "trusted.pem" },
    },
  },
  "security.protocol": { role: "producer", listener: "tls" },
  "sasl.mechanism": {
    role: "producer",
    listener: "sasl",
    before: {
      "kafka-python": PYTHON_LOGIN,
      aiokafka: PYTHON_LOGIN,
      Sarama: { "Net.SASL.User": '"USER"', "Net.SASL.Password": '"PASSWORD"' },
    },
  },
  "sasl.jaas.config": {
    role: "producer",
    listener: "sasl",
    before: {
      Java: { "security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN" },
      librdkafka: { "security.protocol": "SASL_PLAINTEXT", "sasl.mechanism": "PLAIN" },
      "kafka-python": PYTHON_SASL,
      aiokafka: PYTHON_SASL,
      Sarama: { "Net.SASL.Enable": "true" },
    },
  },
  "sasl.oauthbearer.token.endpoint.url": {
    role: "producer",
    listener: "sasl",
    before: {
      "kafka-python": PYTHON_TOKEN,
      aiokafka: PYTHON_TOKEN,
      Sarama: { "Net.SASL.Enable": "true", "Net.SASL.Mechanism": "sarama.SASLTypeOAuth" },
    },
  },
  "max.poll.interval.ms": { role: "consumer" },
  "max.poll.records": { role: "consumer" },
  "session.timeout.ms": { role: "consumer" },
  "auto.offset.reset": { role: "consumer" },
  "linger.ms": { role: "producer" },
  "max.request.size": { role: "producer" },
  "enable.idempotence": {
    role: "producer",
    before: {
      Java: WITHOUT_IDEMPOTENCE,
      librdkafka: WITHOUT_IDEMPOTENCE,
      "kafka-python": { enable_idempotence: "False", acks: "1", max_in_flight_requests_per_connection: "10" },
      aiokafka: { acks: "1" },
      kafkajs: { acks: "1" },
      platformatic: { acks: "1" },
      "franz-go": {
        DisableIdempotentWrite: "",
        RequiredAcks: "kgo.LeaderAck()",
        MaxProduceRequestsInflightPerBroker: "10",
      },
    },
  },
  "transactional.id": { role: "producer" },
  "transaction.timeout.ms": {
    role: "producer",
    before: { Java: { "transactional.id": "a" }, librdkafka: { "transactional.id": "b" } },
  },
  acks: { role: "producer" },
  retries: { role: "producer", before: { "franz-go": { RecordRetries: "1" } } },
  "produce.timeout.ms": { role: "producer" },
  "delivery.timeout.ms": { role: "producer" },
  "max.block.ms": { role: "producer" },
  "buffer.memory": { role: "producer" },
  "compression.type": { role: "producer" },
  "value.serializer": { role: "producer" },
  "group.id": { role: "consumer" },
  "heartbeat.interval.ms": { role: "consumer" },
  "partition.assignment.strategy": { role: "consumer" },
  "max.partition.fetch.bytes": { role: "consumer" },
  "value.deserializer": { role: "consumer" },
  "request.timeout.ms": { role: "consumer" },
  "connections.max.idle.ms": { role: "consumer" },
  "isolation.level": { role: "consumer" },
  "fetch.min.bytes": { role: "consumer" },
  "fetch.max.wait.ms": { role: "consumer" },
  "group.instance.id": { role: "consumer" },
  "enable.auto.commit": { role: "consumer", before: { "franz-go": { DisableAutoCommit: "" } } },
};
