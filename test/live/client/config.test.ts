import { afterEach, describe, expect, test, vi } from "vitest";
import { type BrokerOptions, targetOf } from "../../../src/live/client/index.ts";
import { kwire } from "../../cli/run.ts";
import { STORES, temporaryFiles } from "./temporary-files.ts";

const { file, folder } = temporaryFiles();
afterEach(() => void vi.unstubAllEnvs());

const SASL = "bootstrap.servers=a:1\nsecurity.protocol=SASL_PLAINTEXT\nsasl.mechanism=PLAIN\n";
const JAAS = `${SASL}sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required `;
const PROVIDERS = `
config.providers=env, secrets,dir,vault
config.providers.env.class=org.apache.kafka.common.config.provider.EnvVarConfigProvider
config.providers.secrets.class=org.apache.kafka.common.config.provider.FileConfigProvider
config.providers.dir.class=org.apache.kafka.common.config.provider.DirectoryConfigProvider
config.providers.vault.class=com.example.Vault
`;

const read = (text: string | Uint8Array, options: BrokerOptions = {}) =>
  targetOf({ configFile: file(text), ...options });
const serversOf = (text: string | Uint8Array): string[] => read(text).bootstrap.map(({ text }) => text);
const variable = (content: string): string => `\${${content}}`;

describe("client.properties", () => {
  test.each([
    'username="alice" password="secret"; // username="bob" password="other"',
    'username="alice" password="secret" /* was password="old" */;',
    'username="alice" password="secret" old-password="x" $password="y";',
    `"username"='alice' "password" = secret;`,
    'username="alice" note="password=\'x\';" password="s\\\\145cret";',
    'username=alice \\\r\n  password="secr\\u00\\\r  65t";',
    'username="alice" password="secret"',
  ])("JAAS has tokens and comments: %s", (options) => {
    expect(read(JAAS + options).login).toMatchObject({ username: "alice", password: "secret" });
  });

  test("an escaped backslash at the end of a line doesn't continue it", () => {
    expect(read(`client.id=a\\\\\n${JAAS}username=alice password=secret;`)).toMatchObject({
      clientId: "a\\",
      endpoint: { text: "a:1" },
    });
  });

  test.each([
    ["bootstrap.servers=a\\:1", ["a:1"]],
    ["! \\\nbootstrap.servers : \\\n  SSL://a:1,\\\n  b:2,", ["a:1", "b:2"]],
    [
      "[default]\n// dev\n=====\nx[acks]=all\ngröße=1\nlog.dir=C:\\users\nbootstrap.servers [::1]:1,::2:2",
      ["[::1]:1", "[::2]:2"],
    ],
    ["bootstrap.servers=\\\n a:1\nsasl.mechanisms=PLAIN", ["a:1"]],
  ])("escapes and other lines work without a key of Java: %j", (text, servers) => {
    expect(serversOf(text)).toEqual(servers);
    expect(serversOf(Buffer.from(text, "latin1"))).toEqual(servers);
    expect(serversOf(Buffer.from(`\uFEFF${text}`, "utf16le"))).toEqual(servers);
  });

  test("kcat's file in Windows-1252 can have a comment with an accent, but no such password", () => {
    const text = "# René\nbootstrap.servers=a:1\nsecurity.protocol=SASL_SSL\nsasl.mechanisms=PLAIN\nsasl.username=a\n";
    const save = (password: string): Buffer => Buffer.from(`${text}sasl.password=${password}`, "latin1");
    expect(read(save("cafe")).login).toMatchObject({ password: "cafe" });
    expect(() => read(save("café"))).toThrow(/line 6.*expected UTF-8, got invalid bytes/);
  });

  test("a file without a key that only Java has can be ISO-8859-1 too", () => {
    expect(read(Buffer.from("bootstrap.servers=a:1\nclient.id=café\n", "latin1")).clientId).toBe("café");
  });

  test("the file is ISO-8859-1, as in Kafka's tools, but a path in UTF-8 is found", () => {
    const text = `${JAAS}username="ü" password="\\u20ac";`;
    expect(read(Buffer.from(text, "latin1")).login).toMatchObject({ username: "ü", password: "€" });
    expect(read(text).login).toMatchObject({ username: "Ã¼" });
    const { ca } = read(`bootstrap.servers=a:1\nsecurity.protocol=SSL\nssl.ca.location=${STORES}/root-a.pem`).tls!;
    const store = `bootstrap.servers=a:1\nsecurity.protocol=SSL\nssl.truststore.location=${file(ca!, "é.pem")}`;
    expect(read(store).tls).toMatchObject({ ca, anyHost: false, insecure: false });
    expect(read(`${store}\nssl.endpoint.identification.algorithm=`).tls).toMatchObject({ anyHost: true });
  });
});

describe("a kcat file", () => {
  test("only drops backslashes before : and =, and is UTF-8", () => {
    const { login } = read(`${SASL}sasl.password=a\\nb\\:\\=ü\\\nsasl.username=bob`);
    expect(login).toMatchObject({ username: "bob", password: "a\\nb:=ü\\" });
  });

  test("the later of two aliases wins", () => {
    expect(serversOf("bootstrap.servers=a\nmetadata.broker.list=b c:1")).toEqual(["b:9092", "c:1"]);
    expect(serversOf("metadata.broker.list=b\nbootstrap.servers=a")).toEqual(["a:9092"]);
    const text = `${SASL}sasl.mechanisms=SCRAM-SHA-256\nsasl.username=a\nsasl.password=b`;
    expect(read(text).login?.mechanism).toBe("SCRAM-SHA-256");
  });

  test("an extension can have = in its value", () => {
    const text = `${SASL}sasl.mechanism=OAUTHBEARER\nsasl.oauthbearer.extensions=pool=ab==,x=y`;
    expect(read(text, { sasl: { token: "t" } }).login).toMatchObject({ extensions: { pool: "ab==", x: "y" } });
  });
});

describe("providers", () => {
  const secrets = file("user=alice\npassword=gr\\u00f6ße");
  file("from-folder", "token");
  const withPassword = (text: string): string => `${JAAS}username="alice" password="${text}";${PROVIDERS}`;

  test.each([
    [variable("env:KWIRE_TEST"), "from-env"],
    [`<${variable(`secrets:${secrets}:password`)}>`, "<größe>"],
    [variable(`dir:${folder}:token`), "from-folder"],
    [variable("other:x"), variable("other:x")],
  ])("%s is replaced if its provider is declared", (text, password) => {
    vi.stubEnv("KWIRE_TEST", "from-env");
    expect(read(withPassword(text)).login).toMatchObject({ password });
  });

  test.each([
    ["env:KWIRE_UNSET", "", "provider env: the environment has no variable KWIRE_UNSET"],
    ["env:PATH", "config.providers.env.param.allowlist.pattern=KAFKA_.*", "allowlist.pattern doesn't allow PATH"],
    [`secrets:${secrets}:nothing`, "", "has no key nothing"],
    [`secrets:${secrets}:user`, `config.providers.secrets.param.allowed.paths=${folder}/x`, "allowed.paths doesn't"],
    ["vault:a:b", "", "expected config.providers.vault.class"],
  ])("%s without a value is never sent", (content, more, reason) => {
    const text = withPassword(variable(content)) + more;
    expect(() => read(text)).toThrow(", line 4: sasl.jaas.config: ");
    expect(() => read(text)).toThrow(reason);
    expect(read(text, { sasl: { password: "given" } }).login).toMatchObject({ username: "alice", password: "given" });
  });
});

test.each([
  [`${JAAS}username="alice" password=hunter2/x;`, 4],
  [`${JAAS}username="alice" password=2hunter2;`, 4],
  [`${JAAS}username="alice" password="hunter2;`, 4],
  [`${JAAS}\n  username="alice" password="hunter2";`, 4],
  [`${JAAS}password="hunter2"; Other required;`, 4],
  [`${JAAS}username="alice" password="\\uhunter2";`, 4],
  [`${JAAS}username="alice" password="${variable("env:X:-hunter2")}";${PROVIDERS}`, 4],
  [`${SASL}sasl.mechanism=PLAIN\\\nssl.keystore.password=hunter2`, 4],
  ["\nbootstrap.servers=a:1,\\\nssl.keystore.password=hunter2", 2],
  ["security.protocol=hunter2", 1],
  ["bootstrap.servers=a:1\nsecurity.protocol=SSL\nssl.truststore.location: /a\\\nssl.truststore.password: hunter2", 3],
  ["bootstrap.servers=a:1\nsecurity.protocol=SSL\nssl.truststore.location /a\\\nssl.truststore.password hunter2", 3],
  ["bootstrap.servers=a:1,\\\nssl.truststore.password hunter2", 1],
  ["bootstrap.servers=a:1,\\\nhunter2.password:1234", 1],
  [`${SASL}sasl.mechanism=\\\nhunter2`, 4],
  [`${SASL}sasl.mechanism=${variable("secrets:/a\\\npassword hunter2:x")}${PROVIDERS}`, 4],
  [`${SASL}sasl.mechanism=${variable(`secrets:${file("name=\\\nhunter2")}:name`)}${PROVIDERS}`, 4],
  ["bootstrap.servers=a:1\nsecurity.protocol=SSL\nssl.keystore.location=a\\\nssl.keystore.password=hunter2", 3],
  [
    `bootstrap.servers=a:1\nsecurity.protocol=SSL\nssl.keystore.location=${STORES}/client.jks\nssl.keystore.password=hunter2`,
    3,
  ],
  ["# text\nhunter2\0\x01", 2],
])("an error names the line, and no password: %j", async (text, line) => {
  const path = file(text);
  const { code, stderr } = await kwire(["send", "Metadata", "--config", path]);
  expect(code).toBe(1);
  expect(stderr).toContain(`${path}, line ${line}: `);
  expect(stderr).not.toMatch(/hunter2/i);
});

test("only a file that kcat accepts turns off the host check with none", () => {
  const text = "bootstrap.servers=a:1\nsecurity.protocol=SSL\nssl.endpoint.identification.algorithm=none";
  expect(read(text).tls).toMatchObject({ anyHost: true });
  expect(read(`${text}\nssl.truststore.type=PEM`).tls).toMatchObject({ anyHost: false });
});

test("another user doesn't log in as the file's delegation token", () => {
  const text = `${SASL}sasl.jaas.config=a.ScramLoginModule required username="id" password="hmac" tokenauth="true";`;
  expect(read(text, { sasl: { username: "bob", password: "b" } }).login).toMatchObject({ isDelegationToken: false });
  expect(read(text, { sasl: { username: "id", password: "b" } }).login).toMatchObject({ isDelegationToken: true });
});

test("Kerberos is the default, and is refused by name", () => {
  expect(() => read("bootstrap.servers=a:1\nsecurity.protocol=SASL_SSL")).toThrow("got GSSAPI");
});
