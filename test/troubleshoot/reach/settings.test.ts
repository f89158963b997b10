// biome-ignore-all lint/suspicious/noTemplateCurlyInString: these are the placeholders of the files
import { copyFileSync } from "node:fs";
import { expect, test } from "vitest";
import { targetOf } from "../../../src/live/client/index.ts";
import { compareLimits } from "../../../src/troubleshoot/reach/index.ts";
import { closestMechanism } from "../../../src/troubleshoot/reach/report/lines.ts";
import { resultOf } from "../../../src/troubleshoot/reach/report/result.ts";
import { setupOf } from "../../../src/troubleshoot/reach/setup.ts";
import { STORES, temporaryFiles } from "../../live/client/temporary-files.ts";
import { dial, toldOf } from "./dial.ts";
import { startListener } from "./listeners.ts";
import { JAVA_SETTINGS, KCAT_SETTINGS } from "./settings-cases.ts";

const { file, folder } = temporaryFiles();
const MODULE = "org.apache.kafka.common.security.plain.PlainLoginModule required";
const SPRING = "spring:\n  kafka:\n    bootstrapServers: [a:1, b:2]\n";
const LOGIN = `${SPRING}    security.protocol: SASL_PLAINTEXT
    properties:
      "[sasl.mechanism]": PLAIN
      sasl:
        jaas.config: >
          ${MODULE}
          username="\${KWIRE_UNSET:\${app.user}}" password="\${app.secret}";
app.user: alice\n`;

function judge(text: string, to?: string, limits = new Map<string, number>()) {
  const setup = setupOf({ configFile: file(text), to }, {});
  return toldOf(compareLimits(resultOf([], setup, undefined), setup.file, limits));
}

test.each([...JAVA_SETTINGS, ...KCAT_SETTINGS])("a file is judged without a broker: %s %#", (key, lines) => {
  const { found, text } = judge(lines, "a:1");
  const dependsOnVersion = lines.includes("max.in.flight") && !lines.includes("enable.idempotence");
  expect(found.map(({ summary, isNote = false }) => [summary.split("`")[1], isNote])).toEqual(
    key ? [[key, dependsOnVersion]] : [],
  );
  expect(text).not.toContain("alice-secret");
});

test.each([
  `${LOGIN}app.secret: hunter2`,
  "export KAFKA_BROKERS=a:1 # x\nKAFKA_SECURITY_PROTOCOL=SASL_PLAINTEXT\nKAFKA_SASL_MECHANISM='PLAIN'\n" +
    'KAFKA_SASL_USERNAME=${KWIRE_UNSET:-alice}\nKAFKA_SASL_PASSWORD="hunter2"\nDB_PASSWORD=other',
  `SPRING_KAFKA_SECURITY_PROTOCOL=SASL_PLAINTEXT\nSPRING_KAFKA_PROPERTIES_SASL_MECHANISM=PLAIN
SPRING_KAFKA_PROPERTIES_SASL_JAAS_CONFIG="${MODULE} username=\\"alice\\" password=\\"hunter2\\";"`,
  `security.protocol: SASL_SSL\nsasl.mechanism: PLAIN\nssl.endpoint.identification.algorithm:\n
sasl.jaas.config: ${MODULE} \\\nusername="alice" password="hunter2";`,
  "ssl.enabled=true\nkafka.security.protocol=SASL_SSL\nkafka.sasl.mechanism=PLAIN\n" +
    "kafka.username=alice\nkafka.password=hunter2",
  `// client\nKafkaClient {\n ${MODULE}\n username="alice"\n password="hunter2";\n};`,
])("an application's file gives its login: %#", (text) => {
  const { login } = targetOf({ configFile: file(text), to: "a:1" });
  expect(login).toMatchObject({ mechanism: "PLAIN", username: "alice", password: "hunter2" });
});

test.each([
  [LOGIN, "line 8: spring.kafka.properties.sasl.jaas.config: the placeholder ${app.secret} has no value"],
  [`${LOGIN}app.secret: \${app.secret}`, "has no value"],
  [`${LOGIN}app.secret: ENC(hunter2)`, "encrypted"],
  [`${SPRING}password: "hunter2`, "expected valid YAML"],
  [`${SPRING}password: *hunter2`, "an anchor"],
  [`${SPRING}a: &a {<<: *a}`, "at most 100 aliases"],
  [`${SPRING}#${"x".repeat(1 << 18)}`, "256 KiB"],
  ["data:\n  password: hunter2", "doesn't understand"],
  ["spring.kafka.bootstrap.servers=a:1", "expected a broker in spring.kafka.bootstrap-servers"],
  ["bootstrap.servers=a:1\nsecurity.protocol=SASL_SSL\nsasl.password=${PASS:hunter2}", "placeholder ${PASS}"],
])("bad input gets an error without the secret: %#", (text, message) => {
  expect(() => judge(text)).toThrow(message);
  expect(() => judge(text)).not.toThrow("hunter2");
});

test("several profiles or clusters need a choice", () => {
  const profile = "spring.config.activate.on-profile: eu & !(us | dev)\nspring.kafka.bootstrap-servers: eu:1";
  const configFile = file(`${SPRING}---\n${profile}`, "application.yml");
  const sibling = file("spring.kafka.bootstrap-servers[0]=us:1", "application-us.properties");
  expect(() => targetOf({ configFile })).toThrow("profiles eu, us, dev, default");
  const hosts = ["eu", "us", "eu,dev", "default"].map((profile) => targetOf({ configFile, profile }).endpoint.address);
  expect(hosts).toEqual(["eu", "us", "a", "a"]);
  expect(targetOf({ configFile: sibling }).endpoint.text).toBe("us:1");
  const roles = file(`${SPRING}    consumer.bootstrap-servers: c:1\n    producer.acks: all`);
  expect(() => targetOf({ configFile: roles })).toThrow("spring.kafka.consumer, spring.kafka.producer");
  expect(targetOf({ configFile: roles, configSection: "consumer" }).endpoint.text).toBe("c:1");
});

test("a fix has the file's names, and cures it", () => {
  copyFileSync(`${STORES}/root-a.pem`, `${folder}/ca.pem`);
  const text = `${SPRING}    security.protocol: SSL\n    ssl.trust-store-location: classpath:ca.pem\n`;
  const { settings } = judge(text);
  expect(settings).toEqual(["spring.kafka.ssl.trust-store-type: PEM"]);
  const settingsStatus = { result: "unknown", text: expect.stringContaining("used `spring.kafka.bootstrapServers`") };
  expect(judge(text + settings![0])).toMatchObject({ ids: [], settingsStatus });
  expect(judge(`${SPRING}    security-protocol: SSL`).text).toContain("Use `spring.kafka.security.protocol`");
});

test("Spring's own name for the servers wins over its map of properties", () => {
  const line = "spring.kafka.properties.bootstrap.servers: c:1";
  expect(targetOf({ configFile: file(SPRING + line) }).endpoint.text).toBe("a:1");
  expect(judge(line)).toMatchObject({ ids: ["invalid-setting"], found: [{ isNote: true }] });
});

test("a timeout is compared with the broker's limit, or isn't checked", () => {
  const text = `${SPRING}    consumer.properties.session.timeout.ms: 4000`;
  const fix = (limit: number) => judge(text, undefined, new Map([["group.min.session.timeout.ms", limit]])).settings;
  expect([fix(4000), fix(4001)]).toEqual([undefined, ["spring.kafka.consumer.properties.session.timeout.ms: 4001"]]);
  expect(judge(text).notChecked).toEqual([expect.stringContaining("no broker returned its limits")]);
});

test.each([
  "sasl.oauthbearer.client.id=a\nsasl.oauthbearer.client.secret=b\nsasl.oauthbearer.token.endpoint.url=localhost:1",
  `sasl.login.callback.handler.class=io.strimzi.kafka.oauth.client.JaasClientOauthLoginCallbackHandler
sasl.jaas.config=M required oauth.client.id="a" oauth.client.secret="b" oauth.token.endpoint.uri="http://localhost:1";`,
])("a URL without a scheme and Strimzi's options name a token endpoint: %#", (lines) => {
  const configFile = file(`security.protocol=SASL_SSL\nsasl.mechanism=OAUTHBEARER\n${lines}`);
  expect(setupOf({ configFile, to: "a:1" }, {}).login).toMatchObject({ token: expect.any(Object) });
});

test("a provider's variable in YAML isn't a placeholder with a default", () => {
  const text = `security.protocol: SASL_SSL\nsasl.mechanism: PLAIN\nconfig.providers: file
config.providers.file.class: org.apache.kafka.common.config.provider.FileConfigProvider
sasl.jaas.config: ${MODULE} username="alice" password="\${file:${file("secret=hunter2")}:secret}";`;
  expect(targetOf({ configFile: file(text, "client.yaml"), to: "a:1" }).login).toMatchObject({ password: "hunter2" });
});

test.each([
  "metadata.broker.list=a:1\nsasl.oauthbearer.assertion.algorithm=RS256",
  `${SPRING}    properties: { enable.auto.commit: no, check.crcs: On, max.poll.interval.ms: 300_000 }`,
  `${SPRING}    producer.properties.session.timeout.ms: 4000`,
])("a working file has no finding: %#", (text) => {
  expect(judge(text, undefined, new Map([["group.min.session.timeout.ms", 6000]])).ids).toEqual([]);
});

test("a transaction's timeout is only a problem with a transactional ID", () => {
  const limits = new Map([["transaction.max.timeout.ms", 900_000]]);
  const find = (line: string) => judge(`transaction.timeout.ms=900001\n${line}`, "a:1", limits).found;
  expect([find(""), find("transactional.id=t")]).toMatchObject([[{ isNote: true }], [{ isNote: false }]]);
});

test("a key that Spring ignores is a note if the rest works, and only what was tried is ok", async () => {
  using listener = await startListener();
  const configFile = file(`spring.kafka.bootstrap-servers=${listener.to}
spring.kafka.ssl.endpoint.identification.algorithm=https`);
  expect((await dial({ configFile })).found).toMatchObject([{ isNote: true }]);
  const timeout = "spring.kafka.properties.session.timeout.ms=9000";
  const options = { configFile: file(`spring.kafka.bootstrap-servers=${listener.to}\n${timeout}`) };
  const result = await dial(options);
  expect(result.settingsStatus!.result).toBe("ok");
  expect(compareLimits(result, setupOf(options, {}).file, new Map()).settingsStatus!.result).toBe("unknown");
  expect((await dial({ configFile: file(SPRING), to: listener.to })).settingsStatus).toMatchObject({
    result: "unknown",
    text: "used no key; --to replaces `spring.kafka.bootstrapServers`",
  });
});

const JAAS = "bootstrap.servers=a:1\nsecurity.protocol=SASL_SSL\nsasl.mechanism=PLAIN\nsasl.jaas.config=";
const ENV = "KAFKA_BROKERS=a:1\nKAFKA_SECURITY_PROTOCOL=SASL_SSL\nKAFKA_SASL_MECHANISM=PLAIN\nKAFKA_USERNAME=alice";

test.each([
  [`${ENV} KAFKA_PASSWORD=hunter2`, "line 4: KAFKA_USERNAME: the user name runs", "own line"],
  [`${JAAS}${MODULE} username="alice password=hunter2";`, "the user name runs", 'username="USER"'],
  [`${JAAS}${MODULE} username="alice"\n password="hunter2";`, "line 4: sasl.jaas.config", "backslash"],
  [JAAS, "line 4: sasl.jaas.config", 'username="USER"'],
  [`${ENV}\nKAFKA_PASSWORD=`, "line 5: KAFKA_PASSWORD", "Set KAFKA_PASSWORD"],
  [`${JAAS}${MODULE} username="alice" password=“hunter2”;`, "line 4", "curly quotes"],
  [`${JAAS}"${MODULE} username="alice" password="hunter2";"`, "line 4", "quotes around"],
  [`${JAAS}${MODULE}\xa0username="alice" password="hunter2";`, "line 4", "no-break space"],
  ["apiVersion: v1\nkind: Secret\ndata:\n  KAFKA_BROKERS: hunter2", "doesn't understand", "one per line"],
])("a mistake is named with its fix: %#", (text, message, hint) => {
  const error = { message: expect.stringContaining(message), hint: expect.stringContaining(hint) };
  expect(() => judge(text)).toThrow(expect.objectContaining(error));
  expect(() => judge(text)).not.toThrow("hunter2");
});

test.each(['a: "b', "---\nspring.profiles: eu"])("only diagnose and a choice refuse unclear YAML: %s", (rest) => {
  const options = { configFile: file(`${SPRING}client.id: mine\n${rest}`), to: "c:1" };
  const warnings: string[] = [];
  expect(targetOf(options, {}, (line) => warnings.push(line)).clientId).toBe("mine");
  expect(warnings).toEqual([expect.stringContaining("as Java properties")]);
  expect(() => setupOf(options, {})).toThrow("expected");
  expect(() => targetOf({ ...options, profile: "ue" })).toThrow("expected");
});

test("a byte order mark spoils only a key in the first line", () => {
  const text = "security.protocol=SSL\nbootstrap.servers=a:1";
  expect(judge(`\ufeff${text}`).found).toMatchObject([{ isNote: false, summary: expect.stringContaining("BOM") }]);
  expect(judge(`\ufeff# comment\n${text}`).ids).toEqual([]);
});

test("a .env file has literal and empty values", () => {
  const text = `${ENV}\nKAFKA_PASSWORD='a\${b}'\nKAFKA_SSL_TRUSTSTORE_LOCATION=\nKAFKA_LINGER_MS= # none`;
  expect(targetOf({ configFile: file(text) }).login).toMatchObject({ password: "a${b}" });
  expect(judge(text).ids).toEqual([]);
});

test("Spring's JAAS switch and the place of a YAML line are named", () => {
  expect(judge(`${SPRING}    jaas.login-module: M`).text).toContain("Set `spring.kafka.jaas.enabled`");
  expect(judge(`${SPRING}    properties.delivery.timeout.ms: 1`).text).toContain("without indent");
});

const APP_ENV = "KAFKA_BROKERS=a:1\nKAFKA_SASL_MECHANISM=plain\nKAFKA_USERNAME=alice\nKAFKA_PASSWORD=hunter2";

test.each([
  ["KAFKA_SSL=false", "PLAIN", false],
  ["KAFKA_USE_TLS=1", "PLAIN", true],
  ["DB_SSL=true\nKAFKA_ACKS=leader", "PLAIN", false],
  ["KAFKA_TLS_MODE=strict", undefined, false],
  ["KAFKA_SASL_ENABLED=false", undefined, false],
])("an application's own keys choose the protocol: %j", (line, mechanism, hasTls) => {
  const setup = setupOf({ configFile: file(`${APP_ENV}\n${line}`) }, {});
  expect([setup.mechanism, setup.tls !== undefined]).toEqual([mechanism, hasTls]);
  expect(judge(`${APP_ENV}\n${line}`).ids).toEqual([]);
});

test("a fix uses the file's TLS switch, and its misplaced mechanism", () => {
  const env = setupOf({ configFile: file(`${APP_ENV}\nKAFKA_SSL=false`) }, {});
  expect(env.file!.spellLine("security.protocol=SASL_SSL")).toBe("KAFKA_SSL=true");
  const spring = setupOf({ configFile: file(`${SPRING}    sasl.mechanism: SCRAM-SHA-256`) }, {});
  expect(closestMechanism(["SCRAM-SHA-512", "SCRAM-SHA-256"], spring)).toBe("SCRAM-SHA-256");
});

test("an unquoted # is named without its value", () => {
  const { text } = judge(`${APP_ENV}#x`);
  expect(text).toContain("`KAFKA_PASSWORD` has a `#`");
  expect(text).not.toContain("hunter2");
  expect(judge(`${APP_ENV} # old\nKAFKA_GROUP_ID="a#b"\nCOLOR=a#b`).ids).toEqual([]);
});

test("transactions are listed as not checked", () => {
  expect(judge("transactional.id=t", "a:1").notChecked.join()).toContain("Whether transactions work");
});

// Only kcat refuses it, because kcat first tries the topic's setting of the same name.
test("librdkafka's commit interval can be 0", () => {
  expect(judge("fetch.wait.max.ms=100\nauto.commit.interval.ms=0", "a:1").found).toEqual([]);
});
