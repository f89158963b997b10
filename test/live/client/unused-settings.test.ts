import { expect, test } from "vitest";
import {
  findUnusedClientKeys,
  parseListedVariables,
  pickConnectionSettings,
  type UnusedSetting,
} from "../../../src/live/client/config/unused.ts";

/** The failures that a setting explains, and whether it can turn TLS on. */
const describeSetting = (setting: UnusedSetting | undefined) =>
  setting ? [setting.explains, setting.tls].filter(Boolean).join(" ") : "ignored";

function toProperties(line: string) {
  const [key, ...value] = line.split("=");
  return [{ key: key!, value: value.join("="), line: 1 }];
}

test.each([
  [
    "all",
    "KAFKA_HOST=a KAFKA_PORTS=1 KAFKA_URL=a KAFKA_CONNECTION_STRING=a KAFKA_CONNECTIONSTRING=a backup.bootstrap.servers=a:1",
  ],
  [
    "all switch",
    "KAFKA_URL=tls://a KAFKA_CONFIG_PATH=a spring.config.import=a quarkus.config.locations=a services.app.env_file=a x.bootstrap.servers=ssl://a",
  ],
  [
    "security",
    "KAFKA_USR=a KAFKA_PW=a KAFKA_KEY_FILE=a KAFKA_USERNAME=a KAFKA_AUTH=a kafkaApiKey=a KAFKA_APIKEY=a KAFKA_SSL=off KAFKA_TLS='disabled' KAFKA_SSL= KAFKA_PROTOCOL=SaslPlaintext PASSWORD_FOR_KAFKA_TOKEN=a",
  ],
  [
    "security switch",
    "KAFKA_SSL=1 KAFKA_TLS_ENABLE=1 KAFKA_SSL_MODE=a KAFKA_USESSL=1 KAFKA_PROTOCOL=a ENABLE_TLS=1 USESSL=1 MODE=SASL_SSL MODE='saslssl' %prod.kafka.ssl=true",
  ],
  ["security option", "KAFKA_CA=a KAFKA_TRUSTSTORE=a KAFKA_KEY_STORE=a KAFKA_SSL_VERIFY=a KAFKA_TLS=a:9093"],
  [
    "ignored",
    "KAFKA_AUTHOR=a KAFKA_BROKER_ID=1 KAFKA_TOPIC_USER=a KAFKA_REGISTRY_URL=a KAFKA_SCHEMAREGISTRY_SSL=true DB_SSL=1 USE_TLS=no USE_TLS_FOR_DB=1 DB_USE_TLS=1 DIR=/sasl_ssl MODE=SASL_SSL_2 logging.kafka.url=a kafka.linger.ms=1 KAFKA_SSL!=1",
  ],
])("these settings are judged as %s", (expected, lines) => {
  const judged = lines.split(" ").map((line) => [line, describeSetting(pickConnectionSettings(toProperties(line))[0])]);
  expect(judged.filter(([, judgement]) => judgement !== expected)).toEqual([]);
});

test.each([
  ["-Djavax.net.ssl.trustStore=a", "security"],
  ["--kafka-tls", "security switch"],
  ["--kafka-tls false", "security"],
  ["--kafka.ca=a --kafka.user=b", "security option"],
  ["--kafka.ca=a --kafka.ssl=true", "security switch"],
  ["--kafka.user=b -Dspring.kafka.bootstrap-servers=a", "all"],
  ["--kafka.topic=a -Xmx1g", "ignored"],
])("the options %s are judged as %s", (options, expected) => {
  expect(describeSetting(pickConnectionSettings(toProperties(`ARGS=${options}`))[0])).toBe(expected);
});

test("the variables in YAML's lists are found by their whole name", () => {
  const yaml = `env:\n  - KAFKA_SSL=false\n-  name: "KAFKA_BROKERS"\n\t- name: KAFKA_TLS\n  # - KAFKA_USER=a\n  - DB_HOST=a`;
  expect(
    pickConnectionSettings(parseListedVariables(yaml)).map((setting) => `${setting.name} ${describeSetting(setting)}`),
  ).toEqual(["KAFKA_SSL security", "KAFKA_BROKERS all", "KAFKA_TLS security switch"]);
});

test.each([
  ["ssl.cipher.suites=a", "none"],
  ["ssl.engine.factory.class=a", "security"],
  ["ssl.truststore.location=a", "ignored"],
  ["ssl.cipher.suites= ", "ignored"],
  ["ssl.Bundle=a", "ignored"],
  ["ssl.enabled=true", "none"],
  ["kafka.ssl.enabled=true", "security switch"],
])("a client's key %s is judged as %s", (line, expected) => {
  expect(describeSetting(findUnusedClientKeys(toProperties(line))[0])).toBe(expected);
});
