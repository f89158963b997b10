// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are the placeholders of the files
import { afterEach, expect, test, vi } from "vitest";
import { openConfig, targetOf } from "../../../src/live/client/index.ts";
import { probeCluster } from "../../../src/troubleshoot/probe/index.ts";
import { resultOf } from "../../../src/troubleshoot/reach/report/result.ts";
import { setupOf } from "../../../src/troubleshoot/reach/setup.ts";
import { STORES, temporaryFiles } from "../../live/client/temporary-files.ts";
import { dial, javaLogin } from "./dial.ts";
import { startListener } from "./listeners.ts";

const { file } = temporaryFiles();
const writeLogin = (prefix: string, password?: string): string =>
  `${`security.protocol=SASL_PLAINTEXT\n${javaLogin("PLAIN", "alice", password)}`.replace(/^/gm, prefix)}\n`;
const listUnused = (text: string): string[] => openConfig(file(text), {})!.unused.map(({ name }) => name);
const CLIENT = "bootstrap.servers=a:1\n";
const SPRING = "spring.kafka.bootstrap-servers=a:1\n";
const ENV = "KAFKA_BROKERS=a:1\n";
const WORKER = `${CLIENT}key.converter=C\n${writeLogin("")}`;

afterEach(() => vi.unstubAllEnvs());

test.each([
  [
    CLIENT,
    "consumer.sasl.jaas.config producer.override.ssl.truststore.location backup.bootstrap.servers sasl.user ssl.cipher.suites",
    "schema.registry.url basic.auth.user.info listeners.https.ssl.keystore.location rest.port key.converter consumer.max.poll.records alice-secret",
  ],
  [
    ENV,
    "KAFKA_USER KAFKA_API_KEY KAFKA_PASS KAFKA_PORT KAFKA_CA SASL_USER CONFLUENT_API_SECRET _PROD_KAFKA_SASL_MECHANISM",
    "DB_PASSWORD PORT KAFKA_USER_TOPIC KAFKA_USER_GROUP_ID KAFKA_KEY_SERIALIZER ADMIN_PASSWORD",
  ],
  [
    `${ENV}LABEL=\${KAFKA_USR}\n`,
    "KAFKA_USR KAFKA_PASSPHRASE KAFKA_USE_IAM KAFKA_OAUTH_CLIENT_ID KAFKA_CONFIG_FILE MSK_USERNAME NODE_EXTRA_CA_CERTS",
    "KAFKA_REPORT KAFKA_BROKER_ID KAFKA_OPTS",
  ],
  [`topic-registry.${CLIENT}`, "topic-registry.user", "topic-registry.schema.registry.url"],
  ["BOOTSTRAP_SERVERS=a:1\n", "API_KEY CLUSTER_API_SECRET", "DB_PASSWORD"],
  ["bus.bootstrap.servers=a:1\n", "bus.user bus.trustStorePath", "db.user bus.threads"],
  [
    `kafka.${CLIENT}`,
    "%prod,test.kafka.security.protocol mp.messaging.incoming.a.ssl.truststore.location kafka.tls-configuration-name",
    "%prod.quarkus.datasource.password mp.messaging.incoming.a.connector",
  ],
  [
    SPRING,
    "spring.config.import spring.cloud.stream.kafka.binder.jaas.options.password spring.kafka.streams.properties.consumer.sasl.mechanism",
    "server.ssl.key-store-password spring.datasource.password spring.kafka.listener.auth-exception-retry-interval security.jwt.secret spring.boot.admin.client.url",
  ],
  [
    `${SPRING}spring.kafka.consumer.properties.sasl.mechanism=PLAIN\n`,
    "spring.kafka.properties.sasl.mechanism",
    "spring.kafka.consumer.group-id",
  ],
  [
    `${SPRING}#---\nspring.config.activate.on-cloud-platform=kubernetes\n`,
    "spring.kafka.bootstrap-servers",
    "server.port",
  ],
])("only the unused keys of the connection are named: %#", (base, named, others) => {
  expect(listUnused(base + `${named} ${others} `.replaceAll(" ", "=x\n"))).toEqual(named.split(" "));
});

test("Compose's other sources are named, but not its other services", () => {
  file("", "compose.override.yml");
  const text =
    "services:\n  app: { env_file: x, environment: { KAFKA_BROKERS: a:1 } }\n  kafka: { environment: { KAFKA_SSL_CLIENT_AUTH: none } }";
  expect(openConfig(file(text, "compose.yml"), {})!.unused).toMatchObject([
    { name: "services.app.env_file" },
    { name: "compose.override.yml" },
  ]);
});

test.each([
  [SPRING, "SPRING_KAFKA_BOOTSTRAP_SERVERS", "b:1", true],
  [SPRING, "SPRING_KAFKA_BOOTSTRAP_SERVERS", "a:1", false],
  [SPRING, "SPRING_APPLICATION_JSON", "{}", true],
  [SPRING, "SPRING_KAFKA_CONSUMER_GROUP_ID", "g", false],
  [SPRING.replace("a:1", "${SPRING_KAFKA_HOST}"), "SPRING_KAFKA_HOST", "b:1", false],
  [`kafka.${CLIENT}`, "KAFKA_SECURITY_PROTOCOL", "SSL", true],
  [ENV, "KAFKA_BROKERS", "b:1", true],
  ["BOOTSTRAP_SERVERS=a:1", "SSL_CERT_FILE", "ca.pem", false],
  [CLIENT, "SPRING_KAFKA_BOOTSTRAP_SERVERS", "b:1", false],
])("a variable is named if it overrides the file: %#", (text, name, value, isNamed) => {
  vi.stubEnv(name, value);
  expect(listUnused(text)).toEqual(isNamed ? [name] : []);
});

test("an unused key comes after the result, and the settings are neither approved nor blamed", async () => {
  using listener = await startListener();
  const text = `bootstrap.servers=${listener.to}\nconsumer.security.protocol=PLAINTEXT\n`;
  expect(await dial({ configFile: file(text) })).toMatchObject({
    ids: [],
    allows: "unproven",
    settingsStatus: { result: "unknown" },
  });
  const { headline, findings, notChecked } = await probeCluster({
    broker: { configFile: file(text + writeLogin("")) },
    topics: [],
    groups: [],
  });
  expect(headline).toMatch(/^The listener at .* doesn't use SASL, but the tested settings do$/);
  expect(notChecked).toEqual([expect.stringMatching(/`consumer.security.protocol`.* add `--config-section consumer`/)]);
  expect(findings).toMatchObject([{ severity: "note", summary: expect.stringContaining("the tested settings") }]);
});

test.each([
  ["KAFKA_USER", "failed"],
  ["KAFKA_URL", "unknown"],
])("with %s unused, a refused connection is %s", async (name, result) => {
  const listener = await startListener();
  listener[Symbol.dispose]();
  expect((await dial({ configFile: file(`KAFKA_BROKERS=${listener.to}\n${name}=x`) })).status.result).toBe(result);
});

test.each([
  [
    `${writeLogin("%prod.kafka.", "right")}kafka.${CLIENT}${writeLogin("kafka.")}${writeLogin("%dev.kafka.")}`,
    { profile: "prod" },
  ],
  [SPRING + writeLogin("spring.cloud.stream.kafka.binder.configuration.", "right"), {}],
  [WORKER + writeLogin("consumer.", "right"), { configSection: "consumer" }],
  [`${CLIENT}${writeLogin("", "right")}consumer.group.id=g`, { configSection: "consumer" }],
  [`${CLIENT}${writeLogin("consumer.", "right")}main.consumer.client.id=c`, { configSection: "main.consumer" }],
  [`kafka.${CLIENT}${writeLogin("kafka.", "right")}${writeLogin("%dev.kafka.")}`, { profile: "prod" }],
])("a profile, a binder or a prefix gives the login: %#", (text, choice) => {
  expect(setupOf({ configFile: file(text), ...choice }, {})).toMatchObject({
    login: { password: "right" },
    file: { unused: [] },
  });
});

test("a password that the application wouldn't send isn't sent", () => {
  const readLogin = (text: string, configSection?: string) =>
    setupOf({ configFile: file(text), configSection }, {}).login;
  const spring = SPRING + writeLogin("spring.kafka.properties.");
  expect(readLogin(spring)).toMatchObject({ password: "alice-secret" });
  expect(readLogin(spring.replace(";", ""))).toBeUndefined();
  expect(readLogin(WORKER, "consumer")).toBeUndefined();
  expect(() => readLogin(`kafka.${CLIENT}${writeLogin("kafka.", "${KWIRE_UNSET:-x}")}`)).toThrow("has no value");
  vi.stubEnv("JAVA_TOOL_OPTIONS", "-Dspring.kafka.security.protocol=SASL_SSL");
  expect(readLogin(spring)).toBeUndefined();
});

test.each([
  ["%prod.kafka.", "other", "common"],
  ["mp.messaging.connector.smallrye-kafka.", "other", undefined],
  ["mp.messaging.connector.smallrye-kafka.", "common", "common"],
  ["%dev.kafka.", "other", "common"],
])("if %s has the password %s, Quarkus's file sends %s", (prefix, password, sent) => {
  const configFile = file(`kafka.${CLIENT}${writeLogin("kafka.", "common")}${writeLogin(prefix, password)}`);
  expect(setupOf({ configFile }, {}).login).toEqual(sent && expect.objectContaining({ password: sent }));
});

test.each([
  ["services:\n  app:\n    environment:\n      - KAFKA_USER=a\n      - DB_USER=b", undefined, "KAFKA_USER"],
  [
    "services:\n  ui:\n    environment: { KAFKA_BROKER: a:1 }\n  app:\n    environment:\n      - KAFKA_BROKERS=b:1",
    undefined,
    "KAFKA_BROKERS",
  ],
  [`${ENV}JAVA_OPTS=-Djava.security.auth.login.config=jaas.conf`, undefined, "JAVA_OPTS"],
  [`security.protocol=SSL\nbackup.${CLIENT}`, "backup", "security.protocol"],
])("a setting in a list, in a JVM's options or above the section is named: %#", (text, configSection, name) => {
  expect(openConfig(file(text), { configSection })!.unused.at(-1)?.name).toBe(name);
});

test.each(["MP_MESSAGING_INCOMING_IN_BOOTSTRAP_SERVERS", "_PROD_KAFKA_SASL_MECHANISM"])(
  "Quarkus's %s is named",
  (name) => {
    vi.stubEnv(name, "other");
    expect(openConfig(file(`kafka.${CLIENT}`), {})!.unused).toMatchObject([{ name }]);
  },
);

test.each([
  ["MP_MESSAGING_CONNECTOR_SMALLRYE_KAFKA_SASL_JAAS_CONFIG", "other", undefined],
  ["MP_MESSAGING_INCOMING_IN_SASL_JAAS_CONFIG", "other", undefined],
  ["JAVA_OPTS", "-Dmp.messaging.connector.smallrye-kafka.security.protocol=SASL_SSL", undefined],
  ["MP_MESSAGING_CONNECTOR_SMALLRYE_KAFKA_SECURITY_PROTOCOL", "SASL_PLAINTEXT", "common"],
  ["MP_MESSAGING_INCOMING_JAAS_SSL_TRUSTSTORE_PASSWORD", "other", "common"],
  ["_DEV_KAFKA_SASL_JAAS_CONFIG", "other", undefined],
])("with the variable %s=%s, Quarkus's file sends %s", (name, value, sent) => {
  vi.stubEnv(name, value);
  const configFile = file(`kafka.${CLIENT}${writeLogin("kafka.", "common")}`);
  expect(setupOf({ configFile }, {}).login).toEqual(sent && expect.objectContaining({ password: sent }));
});

test.each([
  ["--kafka-topic orders", []],
  ["--kafka-topic=bootstrap --kafka-group-id billing", []],
  ["-Dspring.kafka.consumer.group-id=billing -Dkafka.logs.dir=logs", []],
  ["--kafka-topic bootstrap --kafka-password x", ["security"]],
  ["--sasl-mechanism PLAIN", ["security"]],
  ["-Djavax.net.ssl.trustStore=ca.jks", ["security"]],
  ["--kafka-tls --kafka-brokers b:1", ["all"]],
  ["--bootstrap-server b:1", ["all"]],
])("the arguments %s explain these failures: %j", (args, failures) => {
  expect(openConfig(file(`${ENV}ARGS="${args}"`), {})!.unused.map(({ explains }) => explains)).toEqual(failures);
});

// Quarkus 3.20 gave these values.
test.each([{}, { configSection: "%prod.kafka" }, { profile: "prod" }])(
  "a profile of Quarkus inherits the keys without a profile: %j",
  (choice) => {
    const text = `kafka.security.protocol=SASL_SSL\n%prod.kafka.${CLIENT}%prod,test.kafka.client.id=shared`;
    const config = openConfig(file(text), choice)!;
    const values = ["bootstrap.servers", "security.protocol", "client.id"].map((key) => config.get(key));
    expect([values, config.unused]).toEqual([["a:1", "SASL_SSL", "shared"], []]);
  },
);

// Spring Boot 3.5 gave these values.
test.each([
  ["APP_SERVERS", "app.servers", "default"],
  ["App.Servers", "app.servers", "default"],
  ["app-servers", "app.servers", "default"],
  ["app.myPort", "app.my-port", "default"],
  ["app.my.host", "app.myHost", "default"],
  ["other.name", "OTHER_NAME", "default"],
  ["app.servers", "app.servers", "key"],
  ["app.my-host", "app.myHost", "key"],
  ["app.under-score", "app.under_score", "key"],
  ["OTHER_NAME", "OTHER_NAME", "key"],
])("in Spring, the placeholder %s next to the key %s gets the value of the %s", (name, key, value) => {
  const text = `${SPRING}${key}=key\nspring.kafka.client-id=\${${name}:default}`;
  expect(openConfig(file(text, "spring.properties"), {})!.get("client.id")).toBe(value);
});

test.each([
  [
    "KAFKA_BROKERS=TO\nKAFKA_SASL_MECHANISM=PLAIN\nKAFKA_USERNAME=a\nKAFKA_PASSWORD=b\nKAFKA_API_KEY=c",
    "KAFKA_PASSWORD",
  ],
  [
    '{ "Kafka": { "BootstrapServers": "TO", "SaslMechanism": "Plain", "SaslUsername": "a", "SaslPassword": "b", "ApiKey": "c" } }',
    "Kafka.SaslPassword",
  ],
])("a refused login comes before an unused key, and its fix names the file's key: %#", async (text, key) => {
  using listener = await startListener({ mechanisms: ["PLAIN"], refuse: () => "wrong" });
  const closed = await startListener();
  closed[Symbol.dispose]();
  const broker = { configFile: file(text.replace("TO", `${closed.to},${listener.to}`)) };
  const { headline, findings, result } = await probeCluster({ broker, topics: [], groups: [] });
  expect(headline).toMatch(/^With the tested settings, the login of user `a` with PLAIN is refused/);
  expect(findings.filter(({ id }) => id === "auth-failed")).toMatchObject([
    { severity: "note", fix: expect.stringMatching(`^Check the user, and the password in \`${key}\``) },
  ]);
  expect(result).toBe("incomplete");
});

const COMPOSE = "services:\n  app:\n    environment:\n      SPRING_KAFKA_BOOTSTRAP_SERVERS: a:1\n";

test("a fix for a Compose file has the names of variables, and works under `environment`", () => {
  const config = openConfig(file(COMPOSE), {})!;
  const lines = ["security.protocol=SASL_SSL", "sasl.mechanism=PLAIN"].map((line) => config.spellLine(line));
  expect(lines).toEqual(["SPRING_KAFKA_SECURITY_PROTOCOL: SASL_SSL", "SPRING_KAFKA_PROPERTIES_SASL_MECHANISM: PLAIN"]);
  const fixed = openConfig(file(COMPOSE + lines.map((line) => `      ${line}\n`).join("")), {})!;
  expect([fixed.get("security.protocol"), fixed.get("sasl.mechanism")]).toEqual(["SASL_SSL", "PLAIN"]);
});

test.each([
  ['    command: ["--spring.kafka.security.protocol=SSL"]', "services.app.command"],
  ["      SPRING_PROFILES_ACTIVE: prod", "services.app.environment.SPRING_PROFILES_ACTIVE"],
])("Compose's%s is named", (line, name) => {
  expect(listUnused(COMPOSE + line)).toEqual([name]);
});

test("Streams gives its consumer the common servers", () => {
  const text = `${CLIENT}application.id=s\nconsumer.bootstrap.servers=b:1\nconsumer.client.id=c`;
  expect(openConfig(file(text), { configSection: "consumer" })!.get("bootstrap.servers")).toBe("a:1");
});

test("only diagnose refuses a JAAS file that Java refuses", () => {
  const options = {
    to: "a:1",
    configFile: file("KafkaClient {\nPlainLoginModule required username=a password='b'; };"),
  };
  expect(() => setupOf(options, {})).toThrow("line 2: Java refuses");
  expect(targetOf(options).login).toMatchObject({ password: "b" });
});

test.each([
  [WORKER, "`consumer.security.protocol` isn't set"],
  [`${SPRING}spring.kafka.ssl.trust-store-location=${STORES}/root-a.pem`, "without `file:`"],
])("a setting that may fail in the application gets a note: %#", (text, summary) => {
  const { found, allows } = resultOf([], setupOf({ configFile: file(text) }, {}), undefined);
  expect([found[0], allows]).toMatchObject([{ isNote: true, summary: expect.stringContaining(summary) }, "unproven"]);
});
