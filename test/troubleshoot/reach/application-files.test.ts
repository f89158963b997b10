import { expect, test } from "vitest";
import { draftOf, openConfig } from "../../../src/live/client/index.ts";
import { describeReading } from "../../../src/troubleshoot/reach/report/settings.ts";
import { setupOf } from "../../../src/troubleshoot/reach/setup.ts";
import { temporaryFiles } from "../../live/client/temporary-files.ts";
import { APP, SPRING, SPRING_TLS, setUpSources } from "./tls-source-cases.ts";

const { file, folder } = temporaryFiles();

test.each([
  ["SaslSsl", "ScramSha512", "SASL_SSL", "SCRAM-SHA-512"],
  ["SaslPlaintext", "ScramSha256", "SASL_PLAINTEXT", "SCRAM-SHA-256"],
  ["SaslSsl", "Plain", "SASL_SSL", "PLAIN"],
  ["SASL_SSL", "scram-sha-256", "SASL_SSL", "SCRAM-SHA-256"],
])(".NET's %s and %s are %s and %s", (SecurityProtocol, SaslMechanism, protocol, mechanism) => {
  const Kafka = { BootstrapServers: "a:1", SecurityProtocol, SaslMechanism, SaslUsername: "a", SaslPassword: "b" };
  const config = openConfig(file(JSON.stringify({ Kafka })), {})!;
  expect([config.get("security.protocol"), config.get("sasl.mechanism")]).toEqual([protocol, mechanism]);
});

test.each([
  [undefined, ["KAFKA_BROKERS"]],
  ["services.ui.environment", []],
])("with the section %s, another service's list has the unused keys %j", (configSection, names) => {
  const text = `services:
  ui:
    environment: { KAFKA_BROKER: a:1 }
  app:
    environment:
      - KAFKA_BROKERS=b:1
      - KAFKA_USER=alice
      - KAFKA_SSL=true
`;
  expect(openConfig(file(text), { configSection })!.unused.map(({ name }) => name)).toEqual(names);
});

test.each([
  ["config/application.yml", "a: [", true],
  ["config/application.yml", "a: []", false],
  ["config/application.properties", SPRING_TLS, true],
  ["other.yml", "a: [", false],
])("next to Spring's file, %s with %j could turn TLS on: %s", (name, text, isSource) => {
  const configFile = setUpSources({ [APP]: SPRING, [name]: text }, folder, "a:1");
  expect(draftOf({ configFile }, {}).withheld?.source).toBe(isSource ? name : undefined);
});

test.each([
  [1, 1, ""],
  [40, 40, ""],
  [41, 40, ", and 1 more"],
  [45, 40, ", and 5 more"],
])("of %i unused keys, the report names %i", (count, namedCount, rest) => {
  const keys = Array.from({ length: count }, (_, index) => `ssl.option.${index}`);
  const configFile = file(`bootstrap.servers=a:1\n${keys.map((key) => `${key}=x\n`).join("")}`);
  const names = keys.slice(0, namedCount).map((key) => `\`${key}\``);
  expect(describeReading(setupOf({ configFile }, {}), [], true)?.text).toBe(
    `used \`bootstrap.servers\`; didn't use ${names.join(", ")}${rest}`,
  );
});
