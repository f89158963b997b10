import type { ClientSetting } from "./client-setting.ts";
import { NO_LIMIT, type Requirement, type Setting } from "./setting.ts";

/** Java's name for a setting of a connection. */
export type ConnectionSettingName =
  | "bootstrap.servers"
  | "socket.connection.setup.timeout.ms"
  | "request.timeout.ms"
  | "connections.max.idle.ms"
  | "security.protocol"
  | "ssl.truststore.location"
  | "ssl.keystore.location"
  | "sasl.mechanism"
  | "sasl.jaas.config"
  | "sasl.oauthbearer.token.endpoint.url";

const JAAS = 'org.apache.kafka.common.security.plain.PlainLoginModule required username="USER" password="PASSWORD";';
const TOKEN_URL = "https://localhost/token";
/** A login in JavaScript. All libraries have the same two placeholders. */
export const JS_LOGIN = 'username: "USER", password: "PASSWORD"';
const PYTHON_LOGIN: Setting = {
  name: "sasl_plain_password",
  value: '"PASSWORD"',
  requires: [{ name: "sasl_plain_username", value: '"USER"' }],
};
const GO_PLAIN = 'plain.Mechanism{Username: "USER", Password: "PASSWORD"}';
const KAFKA_GO_LOGIN: Setting = {
  name: "Transport.SASL",
  value: GO_PLAIN,
  inConsumer: { name: "Dialer.SASLMechanism", value: GO_PLAIN },
};
const SARAMA_SASL: readonly Requirement[] = [{ name: "Net.SASL.Enable", value: "true", isSwitch: true }];
const SARAMA_TLS: readonly Requirement[] = [{ name: "Net.TLS.Enable", value: "true", isSwitch: true }];
const JS_AUTHORITY = '{ ca: readFileSync("ca.pem") }';
const JS_CERTIFICATE = '{ cert: readFileSync("client.pem"), key: readFileSync("client.key") }';
const GO_AUTHORITY = "&tls.Config{RootCAs: pool}";
const GO_CERTIFICATE = "&tls.Config{Certificates: []tls.Certificate{certificate}}";

/** The settings for addresses, timeouts, TLS and logins. Sarama takes its addresses as an argument, not as a setting. */
export const CONNECTION_SETTINGS: Readonly<Record<ConnectionSettingName, ClientSetting>> = {
  "bootstrap.servers": {
    libraries: {
      Java: { name: "bootstrap.servers", value: "HOST:PORT" },
      librdkafka: { name: "bootstrap.servers", value: "HOST:PORT" },
      "kafka-python": { name: "bootstrap_servers", value: '"HOST:PORT"' },
      aiokafka: { name: "bootstrap_servers", value: '"HOST:PORT"' },
      kafkajs: { name: "brokers", value: '["HOST:PORT"]' },
      platformatic: { name: "bootstrapBrokers", value: '["HOST:PORT"]' },
      "franz-go": { name: "SeedBrokers", value: '"HOST:PORT"' },
      "kafka-go": {
        name: "Writer.Addr",
        value: 'kafka.TCP("HOST:PORT")',
        inConsumer: { name: "ReaderConfig.Brokers", value: '[]string{"HOST:PORT"}' },
      },
    },
  },
  "socket.connection.setup.timeout.ms": {
    libraries: {
      Java: {
        name: "socket.connection.setup.timeout.ms",
        unit: "ms",
        default: 10_000,
        alongWith: "socket.connection.setup.timeout.max.ms",
      },
      librdkafka: { name: "socket.connection.setup.timeout.ms", unit: "ms", default: 30_000 },
      kafkajs: { name: "connectionTimeout", unit: "ms", default: 1000 },
      platformatic: { name: "connectTimeout", unit: "ms", default: 5000 },
      "franz-go": { name: "DialTimeout", unit: "duration", default: 10_000 },
      Sarama: { name: "Net.DialTimeout", unit: "duration", default: 30_000 },
      "kafka-go": {
        name: "Transport.DialTimeout",
        unit: "duration",
        default: 5000,
        inConsumer: { name: "Dialer.Timeout", unit: "duration", default: 10_000 },
      },
    },
  },
  "request.timeout.ms": {
    libraries: {
      Java: { name: "request.timeout.ms", unit: "ms", default: 30_000 },
      librdkafka: { name: "socket.timeout.ms", unit: "ms", default: 60_000, highest: 300_000 },
      "kafka-python": {
        name: "request_timeout_ms",
        unit: "ms",
        default: 30_000,
        highest: 480_000,
        below: "connections_max_idle_ms",
      },
      aiokafka: { name: "request_timeout_ms", unit: "ms", default: 40_000 },
      kafkajs: { name: "requestTimeout", unit: "ms", default: 30_000 },
      platformatic: { name: "requestTimeout", unit: "ms", default: 30_000 },
      "franz-go": { name: "RequestTimeoutOverhead", unit: "duration", default: 10_000, highest: 900_000 },
      Sarama: { name: "Net.ReadTimeout", unit: "duration", default: 30_000 },
      "kafka-go": {
        name: "Writer.WriteTimeout",
        unit: "duration",
        default: 10_000,
        inConsumer: { name: "ReaderConfig.ReadBatchTimeout", unit: "duration", default: 10_000 },
      },
    },
  },
  "connections.max.idle.ms": {
    libraries: {
      Java: { name: "connections.max.idle.ms", unit: "ms", default: 540_000 },
      librdkafka: { name: "connections.max.idle.ms", unit: "ms", default: NO_LIMIT },
      "kafka-python": { name: "connections_max_idle_ms", unit: "ms", default: 540_000, above: "request_timeout_ms" },
      aiokafka: { name: "connections_max_idle_ms", unit: "ms", default: 540_000 },
      "franz-go": { name: "ConnIdleTimeout", unit: "duration", default: 30_000 },
      "kafka-go": { name: "Transport.IdleTimeout", unit: "duration", default: 30_000 },
    },
  },
  "security.protocol": {
    libraries: {
      Java: { name: "security.protocol", value: "SSL" },
      librdkafka: { name: "security.protocol", value: "SSL" },
      "kafka-python": { name: "security_protocol", value: '"SSL"' },
      aiokafka: {
        name: "security_protocol",
        value: '"SSL"',
        requires: [{ name: "ssl_context", value: "ssl.create_default_context()" }],
      },
      kafkajs: { name: "ssl", value: "true" },
      platformatic: { name: "tls", value: "{}" },
      "franz-go": { name: "DialTLSConfig", value: "&tls.Config{}" },
      Sarama: { name: "Net.TLS.Enable", value: "true" },
      "kafka-go": {
        name: "Transport.TLS",
        value: "&tls.Config{}",
        inConsumer: { name: "Dialer.TLS", value: "&tls.Config{}" },
      },
    },
  },
  "ssl.truststore.location": {
    libraries: {
      Java: {
        name: "ssl.truststore.location",
        value: "ca.pem",
        requires: [{ name: "ssl.truststore.type", value: "PEM" }],
      },
      librdkafka: { name: "ssl.ca.location", value: "ca.pem" },
      "kafka-python": { name: "ssl_cafile", value: '"ca.pem"' },
      aiokafka: { name: "ssl_context", value: 'create_ssl_context(cafile="ca.pem")' },
      kafkajs: { name: "ssl", value: JS_AUTHORITY },
      platformatic: { name: "tls", value: JS_AUTHORITY },
      "franz-go": { name: "DialTLSConfig", value: GO_AUTHORITY },
      Sarama: { name: "Net.TLS.Config", value: GO_AUTHORITY, requires: SARAMA_TLS },
      "kafka-go": {
        name: "Transport.TLS",
        value: GO_AUTHORITY,
        inConsumer: { name: "Dialer.TLS", value: GO_AUTHORITY },
      },
    },
  },
  "ssl.keystore.location": {
    libraries: {
      Java: {
        name: "ssl.keystore.location",
        value: "client.p12",
        requires: [{ name: "ssl.keystore.password", value: "PASSWORD" }],
      },
      librdkafka: {
        name: "ssl.certificate.location",
        value: "client.pem",
        requires: [{ name: "ssl.key.location", value: "client.key" }],
      },
      "kafka-python": {
        name: "ssl_certfile",
        value: '"client.pem"',
        requires: [{ name: "ssl_keyfile", value: '"client.key"' }],
      },
      aiokafka: { name: "ssl_context", value: 'create_ssl_context(certfile="client.pem", keyfile="client.key")' },
      kafkajs: { name: "ssl", value: JS_CERTIFICATE },
      platformatic: { name: "tls", value: JS_CERTIFICATE },
      "franz-go": { name: "DialTLSConfig", value: GO_CERTIFICATE },
      Sarama: { name: "Net.TLS.Config", value: GO_CERTIFICATE, requires: SARAMA_TLS },
      "kafka-go": {
        name: "Transport.TLS",
        value: GO_CERTIFICATE,
        inConsumer: { name: "Dialer.TLS", value: GO_CERTIFICATE },
      },
    },
  },
  "sasl.mechanism": {
    libraries: {
      Java: { name: "sasl.mechanism", value: "PLAIN" },
      librdkafka: { name: "sasl.mechanism", value: "PLAIN" },
      "kafka-python": { name: "sasl_mechanism", value: '"PLAIN"' },
      aiokafka: { name: "sasl_mechanism", value: '"PLAIN"' },
      kafkajs: { name: "sasl", value: `{ mechanism: "plain", ${JS_LOGIN} }` },
      platformatic: { name: "sasl", value: `{ mechanism: "PLAIN", ${JS_LOGIN} }` },
      "franz-go": { name: "SASL", value: 'plain.Auth{User: "USER", Pass: "PASSWORD"}.AsMechanism()' },
      Sarama: { name: "Net.SASL.Mechanism", value: "sarama.SASLTypePlaintext", requires: SARAMA_SASL },
      "kafka-go": KAFKA_GO_LOGIN,
    },
  },
  "sasl.jaas.config": {
    libraries: {
      Java: { name: "sasl.jaas.config", value: JAAS },
      librdkafka: { name: "sasl.password", value: "PASSWORD", requires: [{ name: "sasl.username", value: "USER" }] },
      "kafka-python": PYTHON_LOGIN,
      aiokafka: PYTHON_LOGIN,
      kafkajs: { name: "sasl", value: `{ mechanism: "plain", ${JS_LOGIN} }` },
      platformatic: { name: "sasl", value: `{ mechanism: "PLAIN", ${JS_LOGIN} }` },
      "franz-go": { name: "SASL", value: 'plain.Auth{User: "USER", Pass: "PASSWORD"}.AsMechanism()' },
      Sarama: {
        name: "Net.SASL.Password",
        value: '"PASSWORD"',
        requires: [{ name: "Net.SASL.User", value: '"USER"' }],
      },
      "kafka-go": KAFKA_GO_LOGIN,
    },
  },
  "sasl.oauthbearer.token.endpoint.url": {
    libraries: {
      Java: { name: "sasl.oauthbearer.token.endpoint.url", value: TOKEN_URL },
      librdkafka: { name: "sasl.oauthbearer.token.endpoint.url", value: TOKEN_URL },
      "kafka-python": { name: "sasl_oauth_token_provider", value: "provider" },
      aiokafka: { name: "sasl_oauth_token_provider", value: "provider" },
      kafkajs: { name: "sasl", value: '{ mechanism: "oauthbearer", oauthBearerProvider: provider }' },
      platformatic: { name: "sasl", value: '{ mechanism: "OAUTHBEARER", token: provider }' },
      "franz-go": { name: "SASL", value: "oauth.Oauth(provider)" },
      Sarama: { name: "Net.SASL.TokenProvider", value: "provider" },
    },
  },
};
