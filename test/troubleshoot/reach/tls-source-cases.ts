// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are the placeholders of the files
import { mkdirSync, mkdtempSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { vi } from "vitest";
import { javaLogin } from "./dial.ts";

/** The first file goes to `--config`. Any other name is a file, or a variable if it starts with `$`. */
export type Sources = Record<string, string>;

const writeJava = (prefix: string): string =>
  `${`security.protocol=SASL_PLAINTEXT\n${javaLogin("PLAIN")}`.replace(/^/gm, prefix)}\n`;
const JAVA = `bootstrap.servers=TO\n${writeJava("")}`;
const KCAT =
  "bootstrap.servers=TO\nsecurity.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\nsasl.username=alice\nsasl.password=alice-secret\n";
export const SPRING = `spring.kafka.bootstrap-servers=TO\n${writeJava("spring.kafka.properties.")}`;
export const SPRING_TLS = "spring.kafka.security.protocol=SASL_SSL\n";
const QUARKUS = `kafka.bootstrap.servers=TO\n${writeJava("kafka.")}%prod.quarkus.log.level=INFO\n`;
export const ENV = "KAFKA_BROKERS=TO\nKAFKA_SASL_MECHANISM=PLAIN\nKAFKA_USERNAME=alice\nKAFKA_PASSWORD=alice-secret\n";
const COMPOSE = `services:\n  app:\n    environment:\n${ENV.replace(/^(\w+)=/gm, "      $1: ")}`;
const COMPOSE_LIST = "services:\n  app:\n    environment:\n      - ";
const DOTNET =
  '{ "Kafka": { "BootstrapServers": "TO", "SaslMechanism": "Plain", "SaslUsername": "alice", "SaslPassword": "alice-secret" } }';
const DOTNET_TLS = '{ "Kafka": { "SecurityProtocol": "SaslSsl" } }';
export const APP = "application.properties";
const PROD = "application-prod.properties";
const PLAIN_ENV = `${ENV}KAFKA_SECURITY_PROTOCOL=SASL_PLAINTEXT`;
const PLAIN_DOTNET = DOTNET.replace('"SaslM', '"SecurityProtocol": "SaslPlaintext", "SaslM');
const YAML = `kafka:\n${KCAT.replace(/^(.+)=/gm, "  $1: ")}`;
const DEV = "application-dev.properties";
const QUARKUS_TLS = "kafka.security.protocol=SASL_SSL\n";
const YAML_TLS = "kafka:\n  security:\n    protocol: SASL_SSL\n";
const SPRING_SCRAM = "spring.kafka.properties.sasl.mechanism=SCRAM-SHA-512\n";
const OTHER_JAAS = 'org.apache.kafka.common.security.plain.PlainLoginModule required username="bob" password="b";';

function addKey(text: string, line: string): [source: string, sources: Sources] {
  return [line.split("=")[0]!, { [APP]: text + line }];
}

/** Writes the files into a new folder, sets the variables, and returns the path for `--config`. */
export function setUpSources(sources: Sources, parent: string, address: string): string {
  const root = mkdtempSync(join(parent, "case-"));
  for (const [name, text] of Object.entries(sources))
    if (name.startsWith("$")) vi.stubEnv(name.slice(1), text);
    else {
      mkdirSync(dirname(join(root, name)), { recursive: true });
      writeFileSync(join(root, name), text.replace(/\bTO\b/, address));
    }
  return join(root, Object.keys(sources)[0]!);
}

/** Settings with a source that could turn TLS on. */
export const WITH_TLS_SOURCE: [source: string, sources: Sources, flags?: string][] = [
  ["_PROD_KAFKA_SECURITY_PROTOCOL", { [APP]: QUARKUS, $_PROD_KAFKA_SECURITY_PROTOCOL: "SASL_SSL" }, "--profile prod"],
  ["%prod.kafka.security.protocol", { [APP]: `${QUARKUS}%prod.kafka.security.protocol=SASL_SSL` }],
  [APP, { [APP]: `%dev.${QUARKUS}%prod.kafka.security.protocol=SASL_SSL` }],
  ["mp.messaging.incoming.a.security.protocol", { [APP]: `${QUARKUS}mp.messaging.incoming.a.security.protocol=\${P}` }],
  [".env", { [APP]: QUARKUS, ".env": "KAFKA_SECURITY_PROTOCOL=SASL_SSL" }],
  [`config/${APP}`, { [APP]: SPRING, [`config/${APP}`]: SPRING_TLS }],
  [`config/kafka/${APP}`, { [APP]: SPRING, [`config/kafka/${APP}`]: SPRING_TLS }],
  ["config/application.yml", { [APP]: SPRING, "config/application.yml": "a: [" }],
  [`../../../config/${APP}`, { [`src/main/resources/${APP}`]: SPRING, [`config/${APP}`]: SPRING_TLS }],
  [
    "application-prod.properties",
    { [APP]: `${SPRING}spring.profiles.active=dev`, "application-prod.properties": SPRING_TLS },
  ],
  [APP, { [APP]: `${SPRING}spring.profiles.active=dev\n#---\nspring.config.activate.on-profile=prod\n${SPRING_TLS}` }],
  ["spring.config.import", { [APP]: `${SPRING}spring.config.import=configserver:` }],
  ["SPRING_CONFIG_LOCATION", { [APP]: SPRING, $SPRING_CONFIG_LOCATION: "/etc/app/" }],
  ["%prod.kafka.security.protocol", { [APP]: QUARKUS, $JAVA_OPTS: `-D%prod.${QUARKUS_TLS}` }],
  ["app.mode", { [APP]: SPRING, $JAVA_TOOL_OPTIONS: "-Dapp.mode=SASL_SSL" }],
  ["KAFKA_SECURITY_PROTOCOL", { "client.properties": JAVA, $KAFKA_SECURITY_PROTOCOL: "SASL_SSL" }],
  ["KAFKA_SECURITY_PROTOCOL", { "kcat.conf": KCAT, $KAFKA_SECURITY_PROTOCOL: "sasl_ssl" }],
  [
    "consumer.security.protocol",
    { "worker.properties": `${JAVA}key.converter=C\nconsumer.security.protocol=SASL_SSL` },
  ],
  ["KAFKA_SSL", { ".env": ENV, $KAFKA_SSL: "true" }],
  ["KAFKA_CA_CERT", { ".env": ENV, $KAFKA_CA_CERT: "ca.pem" }],
  ["USE_TLS", { ".env": `${ENV}USE_TLS=1` }],
  ["ARGS", { ".env": `${ENV}ARGS="--kafka-tls --verbose"` }],
  ["KAFKA_BROKERS", { ".env": ENV.replace("TO", "ssl://TO") }],
  [".env.local", { ".env": ENV, ".env.local": "KAFKA_TLS_ENABLED=true" }],
  [".env", { ".env.production": ENV, ".env": "KAFKA_SSL=true" }],
  ["services.app.env_file", { "compose.yml": `${COMPOSE}    env_file: secrets` }],
  [
    "compose.override.yml",
    { "compose.yml": COMPOSE, "compose.override.yml": "services:\n  app:\n    environment:\n      - KAFKA_SSL=true" },
  ],
  ["appsettings.Production.json", { "appsettings.json": DOTNET, "appsettings.Production.json": DOTNET_TLS }],
  ["appsettings.json", { "appsettings.Development.json": DOTNET, "appsettings.json": DOTNET_TLS }],
  ["Kafka__SecurityProtocol", { "appsettings.json": DOTNET, $Kafka__SecurityProtocol: "SaslSsl" }],
  [
    "KAFKA_SSL",
    { ".env": "KAFKA_BROKERS=TO", $KAFKA_SSL: "true", $KWIRE_PASSWORD: "alice-secret" },
    "--sasl PLAIN --user alice",
  ],
  [`../${APP}`, { "META-INF/microprofile-config.properties": QUARKUS, [APP]: "kafka.security.protocol=SASL_SSL" }],
  ["bootstrap.yml", { [APP]: SPRING, "bootstrap.yml": "spring.cloud.config.uri: http://127.0.0.1:1" }],
  [".env", { ".env.dev": PLAIN_ENV, ".env": "KAFKA_SSL=true" }],
  [
    "appsettings.json",
    {
      "appsettings.Development.json": PLAIN_DOTNET,
      "appsettings.json": '{ "Kafka": { "Consumer": { "SecurityProtocol": "SaslSsl" } } }',
    },
  ],
  [PROD, { "application-dev.properties": SPRING, [PROD]: SPRING_TLS, $SPRING_PROFILES_ACTIVE: "dev,prod" }],
  [`../${PROD}`, { [`config/${APP}`]: SPRING, [PROD]: SPRING_TLS }],
  [`../${PROD}`, { [`src/main/resources/config/${APP}`]: SPRING, [`src/main/resources/${PROD}`]: SPRING_TLS }],
  [
    `config/${APP}`,
    {
      [APP]: SPRING,
      "application-dev.properties": "a=b",
      [`config/${APP}`]: "spring.profiles.include=prod",
      [PROD]: SPRING_TLS,
    },
    "--profile dev",
  ],
  ["config.prod.yml", { "config.yml": YAML, "config.prod.yml": "kafka:\n  security.protocol: SASL_SSL" }],
  [".env", { ".env.dev": PLAIN_ENV, ".env": "KAFKA_SECURITY_PROTOCOL=SASL_SSL" }],
  ["appsettings.json", { "appsettings.Development.json": PLAIN_DOTNET, "appsettings.json": DOTNET_TLS }],
  ["application.yaml", { [APP]: QUARKUS, "application.yaml": YAML_TLS }],
  ["application.yml", { "application.yml": YAML_TLS, [APP]: QUARKUS }],
  ["application.yaml", { [DEV]: QUARKUS, "application.yaml": YAML_TLS }],
  ["application.yaml", { "application.yml": YAML, "application.yaml": YAML_TLS }],
  ["application.yaml", { [APP]: JAVA, "application.yaml": YAML_TLS }],
  ["application.json", { [APP]: QUARKUS, "application.json": '{ "kafka.security.protocol": "SASL_SSL" }' }],
  ["%dev.kafka.security.protocol", { [APP]: `%dev.${QUARKUS_TLS}`, [DEV]: QUARKUS }, "--profile dev"],
  [`../${APP}`, { [`config/${APP}`]: QUARKUS, [APP]: QUARKUS_TLS }],
  [
    `../../../../config/${APP}`,
    { "src/main/resources/META-INF/microprofile-config.properties": QUARKUS, [`config/${APP}`]: QUARKUS_TLS },
  ],
  [`../src/main/resources/${PROD}`, { [`config/${APP}`]: SPRING, [`src/main/resources/${PROD}`]: SPRING_TLS }],
  [PROD, { [DEV]: QUARKUS, [PROD]: QUARKUS_TLS, $QUARKUS_PROFILE: "prod" }],
  [".env", { [APP]: QUARKUS.replace("SASL_PLAINTEXT", "${WAY:SASL_PLAINTEXT}"), ".env": "WAY=SSL" }],
  ["security.protocol", { [APP]: `${QUARKUS}mp.messaging.incoming."a.b".security.protocol=SASL_SSL` }],
  ["REGISTRY_KAFKA_SSL", { ".env": `${ENV}REGISTRY_KAFKA_SSL=true` }],
  ["KAFKA_TOPIC_READER_TLS", { ".env": `${PLAIN_ENV}\nKAFKA_TOPIC_READER_TLS=on` }],
  ["QUARKUS_KUBERNETES_CONFIG_ENABLED", { [APP]: QUARKUS, $QUARKUS_KUBERNETES_CONFIG_ENABLED: "true" }],
  ...[
    "mp.messaging.incoming.registry-events.security.protocol=SASL_SSL",
    "mp.messaging.outgoing.schema-registry.security.protocol=SASL_SSL",
    "mp.messaging.outgoing.basic-auth.security.protocol=${P}",
    "mp.messaging.incoming.a.kafka-configuration=bean",
    "quarkus.kubernetes-config.config-maps=app",
    "quarkus.kubernetes.env.secrets=app",
    "quarkus.kubernetes-service-binding.enabled=true",
    "quarkus.consul-config.enabled=true",
    "quarkus.spring-cloud-config.enabled=true",
    "%prod.quarkus.vault.secret-config-kv-path=app",
    "smallrye.config.source.file.locations=/etc/app",
    "config_ordinal=500",
  ].map((line) => addKey(QUARKUS, line)),
  ...[
    "spring.cloud.vault.enabled=true",
    "spring.cloud.kubernetes.config.name=app",
    "spring.cloud.nacos.config.server-addr=127.0.0.1:1",
  ].map((line) => addKey(SPRING, line)),
];

/** Settings for PLAIN, with a source that could choose another mechanism or that replaces the login. */
export const WITH_OTHER_LOGIN: [
  reason: "mechanism" | "replaced",
  source: string,
  sources: Sources,
  profile?: string,
][] = [
  ["mechanism", `config/${APP}`, { [APP]: SPRING, [`config/${APP}`]: SPRING_SCRAM }],
  ["mechanism", PROD, { [APP]: `${SPRING}spring.profiles.active=dev`, [PROD]: SPRING_SCRAM }],
  ["mechanism", "application.yaml", { [APP]: QUARKUS, "application.yaml": "kafka.sasl.mechanism: GSSAPI" }],
  ["mechanism", ...addKey(QUARKUS, "%prod.kafka.sasl.mechanism=OAUTHBEARER")],
  ["mechanism", ...addKey(QUARKUS, "mp.messaging.incoming.registry.sasl.mechanism=${M}")],
  ["mechanism", ...addKey(QUARKUS, "mp.messaging.incoming.a.sasl.jaas.config=a.ScramLoginModule required;")],
  ["mechanism", ".env", { [APP]: QUARKUS.replace("=PLAIN", "=${HOW:PLAIN}"), ".env": "HOW=SCRAM-SHA-256" }],
  ["mechanism", ".env.local", { ".env": ENV, ".env.local": "KAFKA_AUTH_TYPE=scram-sha-512" }],
  ["mechanism", "KAFKA_SASL_MECHANISM", { "client.properties": JAVA, $KAFKA_SASL_MECHANISM: "SCRAM-SHA-512" }],
  ["mechanism", "kafka.sasl.mechanism", { [APP]: QUARKUS, $JAVA_OPTS: "-Dkafka.sasl.mechanism=SCRAM-SHA-512" }],
  ["mechanism", "ARGS", { ".env": `${ENV}ARGS="--sasl-mechanism SCRAM-SHA-512"` }],
  ["mechanism", "consumer.sasl.mechanism", { "worker.properties": `${JAVA}consumer.sasl.mechanism=SCRAM-SHA-512` }],
  [
    "mechanism",
    "appsettings.Production.json",
    { "appsettings.json": DOTNET, "appsettings.Production.json": '{ "Kafka": { "SaslMechanism": "ScramSha512" } }' },
  ],
  [
    "mechanism",
    "compose.override.yml",
    {
      "compose.yml": COMPOSE,
      "compose.override.yml": "services:\n  app:\n    environment:\n      - KAFKA_SASL_MECHANISM=GSSAPI",
    },
  ],
  [
    "mechanism",
    "spring.kafka.properties[sasl.mechanism]",
    { [APP]: SPRING, $JAVA_OPTS: "-Dspring.kafka.properties[sasl.mechanism]=GSSAPI" },
  ],
  ["mechanism", "MAIL_KAFKA_SASL_MECHANISM", { ".env": ENV, $MAIL_KAFKA_SASL_MECHANISM: "GSSAPI" }],
  ["mechanism", ...addKey(QUARKUS, "mp.messaging.incoming.mail.sasl.mechanism=GSSAPI")],
  [
    "replaced",
    "_PROD_APP_PW",
    { [APP]: QUARKUS.replace("alice-secret", "${app.pw:alice-secret}"), $_PROD_APP_PW: "b" },
  ],
  ["replaced", ".env.local", { ".env": ENV, ".env.local": `KAFKA_SASL_JAAS_CONFIG=${OTHER_JAAS}` }],
  ["replaced", ".env.dev.local", { ".env.dev": ENV, ".env.dev.local": "KAFKA_PASSWORD=b" }],
  ["replaced", ".env", { [APP]: QUARKUS.replace("alice-secret", "${PW:alice-secret}"), ".env": "PW=secret" }],
  ["replaced", ".env", { [APP]: QUARKUS, ".env": `kafka.sasl.jaas.config=${OTHER_JAAS}` }],
  ["replaced", "pw", { [APP]: SPRING.replace("alice-secret", "${pw:alice-secret}"), $JAVA_OPTS: "-Dpw=b" }],
  [
    "replaced",
    "kafka.sasl.jaas.config",
    { [APP]: QUARKUS, $JAVA_OPTS_APPEND: `-Dkafka.sasl.jaas.config='${OTHER_JAAS}'` },
  ],
  ["replaced", "KAFKA_PASSWORD", { [APP]: QUARKUS, $KAFKA_PASSWORD: "alice" }],
  ["replaced", "KAFKA_CONSUMER_PASSWORD", { ".env": ENV, $KAFKA_CONSUMER_PASSWORD: "b" }],
  ["replaced", "KAFKA_PASSWORD", { ".env": ENV, $KAFKA_PASSWORD: "b" }],
  [
    "replaced",
    "SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG",
    { [APP]: SPRING, $SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG: OTHER_JAAS },
  ],
  ["replaced", "_PROD_KAFKA_SASL_JAAS_CONFIG", { [APP]: QUARKUS, $_PROD_KAFKA_SASL_JAAS_CONFIG: OTHER_JAAS }, "prod"],
  [
    "replaced",
    "MP_MESSAGING_INCOMING_REGISTRY_SASL_JAAS_CONFIG",
    { [APP]: QUARKUS, $MP_MESSAGING_INCOMING_REGISTRY_SASL_JAAS_CONFIG: OTHER_JAAS },
  ],
  ["replaced", ".env", { [APP]: QUARKUS, ".env": `KAFKA_SASL_JAAS_CONFIG=${OTHER_JAAS}` }],
  ["replaced", ".env", { [APP]: QUARKUS.replace("alice-secret", "${PW:alice-secret}"), ".env": "PW=bob-secret" }],
  ["replaced", ".env", { [APP]: SPRING, ".env": `SPRING_KAFKA_CONSUMER_PROPERTIES_SASL_JAAS_CONFIG=${OTHER_JAAS}` }],
  [
    "replaced",
    "compose.override.yml",
    { "compose.yml": COMPOSE, "compose.override.yml": `${COMPOSE_LIST}KAFKA_PASSWORD=b` },
  ],
  ["replaced", ".env.local", { ".env": ENV, ".env.local": "KAFKA_PASSWORD=b" }],
  [
    "replaced",
    "compose.override.yml",
    { "compose.yml": COMPOSE, "compose.override.yml": "services:\n  app:\n    environment: { KAFKA_PASSWORD: b }" },
  ],
];

/** Similar settings without one. */
export const WITHOUT_TLS_SOURCE: [sources: Sources, flags?: string][] = [
  [{ "client.properties": JAVA, "client-ssl.properties": "security.protocol=SASL_SSL" }],
  [{ "kcat.conf": KCAT, $SSL_CERT_FILE: "ca.pem", $DB_SSL: "true", $PWD: "/sasl-ssl", $TLS: "a:9093" }],
  [
    { [APP]: `${QUARKUS}%prod.kafka.security.protocol=SASL_SSL`, $_PROD_KAFKA_SECURITY_PROTOCOL: "SASL_SSL" },
    "--profile dev",
  ],
  [{ [APP]: SPRING, "application-dev.properties": "a=b", "application-prod.properties": SPRING_TLS }, "--profile dev"],
  [
    { [APP]: SPRING + SPRING_TLS, "application-dev.properties": SPRING_TLS.replace("SSL", "PLAINTEXT") },
    "--profile dev",
  ],
  [{ [APP]: SPRING, [`config/${APP}`]: "server.ssl.enabled=true" }],
  [{ [APP]: `${QUARKUS}kafka.tls.verify-hostname=true\nkafka.schema.registry.url=https://a` }],
  [{ ".env": ENV, ".env.example": "KAFKA_SSL=true", ".env.local": "KAFKA_SSL=false", $NODE_EXTRA_CA_CERTS: "ca.pem" }],
  [
    {
      "compose.yml": `${COMPOSE}    ports: [80]`,
      "compose.override.yml": "services:\n  other:\n    environment: { KAFKA_SSL: true }",
    },
  ],
  [{ "appsettings.Development.json": DOTNET, "appsettings.Production.json": DOTNET_TLS }],
  [{ "client.properties": JAVA, $KAFKA_CONFIG_PATH: "/etc/kafka", $SECURE: "true" }],
  [{ "kcat.conf": KCAT, $KAFKA_SECURITY_INTER_BROKER_PROTOCOL: "SASL_SSL" }],
  [{ "client.properties": JAVA, ".env": "KAFKA_SECURITY_PROTOCOL=SASL_SSL" }],
  [{ ".env": `${ENV}KAFKA_LOG_CONFIG_FILE=log.ini` }],
  [{ [APP]: SPRING, "application-dev.properties": "a=b", "application-local.properties": SPRING_TLS }, "--profile dev"],
  [{ [`config/${APP}`]: SPRING, [APP]: SPRING.replace("PLAINTEXT", "SSL") }],
  [{ [APP]: QUARKUS, "application.yaml": YAML_TLS.replace("SSL", "PLAINTEXT") }],
  [{ [DEV]: QUARKUS, [APP]: QUARKUS_TLS }],
  [{ [APP]: SPRING, "application.yml": SPRING_SCRAM.replace("=", ": ") }],
  [{ [`config/${APP}`]: SPRING, [APP]: SPRING_SCRAM }],
  [{ [DEV]: SPRING, [PROD]: SPRING_SCRAM }],
  [{ [APP]: "a=b", [DEV]: SPRING.replace("=PLAIN", "=${HOW:PLAIN}") }, "--profile dev"],
  [{ [APP]: `${QUARKUS}quarkus.kubernetes-config.enabled=false\nquarkus.oidc.credentials.secret=a` }],
  [{ [APP]: `${QUARKUS}mp.messaging.incoming.registry.sasl.mechanism=PLAIN\nkafka.schema.registry.ssl.enabled=true` }],
  [{ [APP]: `${SPRING}logging.level.org.apache.kafka.common.security=DEBUG\nlogging.config=log.xml` }],
  [{ ".env": `${ENV}POSTGRES_HOST_AUTH_METHOD=scram-sha-256\nMONGO_AUTH_MECHANISM=SCRAM-SHA-256\nREGISTRY_TLS=true` }],
  [{ ".env": `${PLAIN_ENV}\nKAFKA_SASL_ENABLED_MECHANISMS=PLAIN,SCRAM-SHA-512\nKAFKA_TOPIC_SECURITY=alerts` }],
  [
    {
      ".env": `${ENV}KAFKA_SSL=off`,
      $KAFKA_SSL: "off",
      $KAFKA_PASSWORD: "alice-secret",
      $KAFKA_SASL_MECHANISM: "plain",
    },
  ],
  [{ ".env": ENV, ".env.production": "KAFKA_PASSWORD=b" }],
  [{ [APP]: QUARKUS, $AWS_CONFIG_FILE: "/a", $AZURE_CONFIG_DIR: "/a", $AWS_SDK_LOAD_CONFIG: "1", $AWS_VAULT: "a" }],
  [{ [APP]: QUARKUS.replace("alice-secret", "${PW}"), $PW: "alice-secret", ".env": "PW=bob-secret" }],
  [{ "compose.yml": COMPOSE, "compose.override.yml": `${COMPOSE_LIST}"KAFKA_PASSWORD=alice-secret"` }],
  [{ [APP]: QUARKUS, $_PROD_KAFKA_SASL_JAAS_CONFIG: OTHER_JAAS }, "--profile dev"],
  [{ ".env": PLAIN_ENV, $KAFKA_UI_PASSWORD: "b", $KAFKA_TRUSTSTORE_PASSWORD: "b", $LDAP_SASL_MECHANISM: "GSSAPI" }],
  [{ [APP]: QUARKUS.replace("alice-secret", "${app.pw:alice-secret}"), $_PROD_APP_PW: "b" }, "--profile dev"],
  [{ ".env.dev": ENV, ".env.production.local": "KAFKA_PASSWORD=b" }],
  [{ [APP]: QUARKUS, $KAFKA_USERNAME: "alice", $KAFKA_PASSWORD: "alice-secret" }],
  [{ [APP]: QUARKUS.replace("alice-secret", "${PW:alice-secret}"), ".env": "PW=alice-secret" }],
  [{ [APP]: QUARKUS, $JAVA_OPTS: `-D%prod.${QUARKUS_TLS}` }, "--profile dev"],
  [{ [APP]: `${QUARKUS}quarkus.infinispan-client.sasl-mechanism=DIGEST-MD5\nquarkus.swagger-ui.config-url=/a` }],
  [{ [APP]: `${SPRING}spring.mail.properties.mail.smtp.sasl.mechanisms=XOAUTH2` }],
  [{ [APP]: `${QUARKUS}mp.messaging.incoming.a.sasl.mechanism=\${kafka.sasl.mechanism}` }],
  [{ [APP]: `${QUARKUS}mp.messaging.connector.smallrye-kafka.sasl.jaas.config=\${kafka.sasl.jaas.config}` }],
  [{ "client.properties": JAVA, $KAFKA_PASSWORD: "b" }],
  [{ "config.yml": YAML, "config.sh": "KAFKA_SSL=true", "configure.yml": "KAFKA_SSL: true" }],
];
