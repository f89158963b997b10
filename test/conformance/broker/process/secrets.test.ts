import { execFileSync } from "node:child_process";
import { split } from "shlex";
import { expect, test } from "vitest";
import { hideSecretArguments, hideSecretOutput } from "../../../../src/conformance/broker/process/secrets.ts";

test.skipIf(process.platform === "win32").each([
  ["env SASL_PASSWORD='hunter 2' ./broker ''", { SASL_PASSWORD: "hunter 2" }],
  ["./broker --password hunter2 --port 9092", { PASSWORD: "hunter2" }],
  ["./broker db-pw=hunter2", { DB_PW: "hunter2" }],
  ["./broker --token=hunter2 --token=hunter3", { TOKEN: "hunter2", TOKEN_2: "hunter3" }],
  ["env OPTS='-Dssl.key.password=hunter2 -Xmx1g' ./broker", { SSL_KEY_PASSWORD: "hunter2" }],
  [`sh -c 'DB_PASS="hunter 2" ./broker --secret hunter3; true'`, { DB_PASS: "hunter 2", SECRET: "hunter3" }],
  ["./broker --storage postgres://me:hunter@2@localhost/db", { URL_PASSWORD: "hunter@2" }],
  [
    "./broker 'root:hunter2@tcp(localhost)/db' https://hunter3@localhost",
    { URL_PASSWORD: "hunter2", URL_PASSWORD_2: "hunter3" },
  ],
  [
    "./broker --set 'password: hunter2' --sasl-users admin:hunter3",
    { PASSWORD: "hunter2", SASL_USERS: "admin:hunter3" },
  ],
  [`./broker '{"token" : 123,"port":9}'`, { TOKEN: "123" }],
  [`./broker '{"password": "hunter2", "port": 1}'`, { PASSWORD: "hunter2" }],
  [
    `./broker 'sasl.jaas.config=Login required password="hunter2";'`,
    { SASL_JAAS_CONFIG: 'Login required password="hunter2";' },
  ],
])("%s loses its secrets, and a shell puts them back", (line, env) => {
  const { text, secrets } = hideSecretArguments(split(line));
  expect(text).not.toContain("hunter");
  expect(Object.fromEntries(secrets)).toEqual(env);
  expect(execFileSync("/bin/sh", ["-c", `printf '%s\\n' ${text}`], { env, encoding: "utf8" })).toBe(
    `${split(line).join("\n")}\n`,
  );
});

test.each([
  "cargo run -p broker -- -a 127.0.0.1 -p 9092",
  "python3 -u broker.py --password-file secrets --auth none --tls-key package.json",
  "./broker --no-auth --data /tmp/tmp.Xa81kQz0Pw --listen PLAINTEXT://localhost:9092,1@localhost:9093",
  "sh -c './broker --password $PASSWORD'",
  "sh -c 'PASSWORD=$(cat file) ./broker'",
  "./broker --no-auth 9092 --auth scram --token-bucket-size 100 --user kafka --p 1",
  "./broker --override ssl.client.auth=required --auth disabled --token-ttl 60 --tokenTtl 1h",
  "./broker --super-users User:admin 'KAFKA_SUPER_USERS=User:a;User:CN=b,O=c'",
  "./broker --password-min-length 8 --secret-rotation 24h delegation.token.max.lifetime.ms=604800000",
  "./broker --secret-cache-size 4096 --token-ttl 3600s --token-grace 5m password.encoder.iterations=4096",
  "./broker --auth-mode basic --token-issuer kafka sasl.enabled.mechanisms=PLAIN,SCRAM-SHA-256",
  "./broker --max-tokens 5 --auth-bypass localhost",
  "./broker --jwt-audience my-broker sasl.oauthbearer.token.endpoint.url=https://localhost:8443/token",
  "./broker listener.name.a.oauthbearer.sasl.server.callback.handler.class=org.example.OAuthBearerValidatorHandler",
])("%s stays as it is", (line) => {
  const { text, secrets } = hideSecretArguments(split(line));
  expect([split(text), secrets.size]).toEqual([split(line), 0]);
});

const SECRET_NAMES = [
  ...["--password", "--sasl-pass", "--secret-key", "--api-key", "--apiKey", "--token", "--auth", "--admin-token-2"],
  ...["AWS_SECRET_ACCESS_KEY", "ssl.keystore.key", "password.encoder.old.secret", "delegation.token.master.key"],
  ...["TOKEN_VALUE", "API_TOKEN_V2"],
];
const NAMES_WITH_SUFFIX = [
  "PASSWORD_ADMIN",
  "SECRET_KEY_BASE",
  "user_admin",
  "basic.auth.user.info",
  "TOKEN_ADMIN",
  "--auth-token-alice",
];

test.each([
  ...SECRET_NAMES.flatMap((name) => ["changeit", "100"].map((value) => [name, value])),
  ...NAMES_WITH_SUFFIX.flatMap((name) => ["changeit", "123", "123000"].map((value) => [name, value])),
  ["TOKEN_ADMIN", "hunter2"],
  ["TOKEN_ADMIN", "qwhZkdPwmxnvbRtyualsk"],
  ["--token-url", "https://localhost/token?key=hunter"],
  ["--auth", "user:pass"],
  ["--users", "User:changeit"],
  ["--super-users", "user:changeit"],
  ["--super-users", "User:admin:changeit"],
  ["--super-users", "User:admin,bob:changeit"],
])("%s=%s is hidden", (name, value) => {
  const { secrets } = hideSecretArguments(["./broker", `${name}=${value}`]);
  expect([...secrets.values()]).toEqual([value]);
});

test("a crash keeps a word that is also the value of a setting", () => {
  const crash = "topic name is required";
  expect(hideSecretOutput(crash, ["./broker", "ssl.client.auth=required"])).toBe(crash);
});

test.each([
  ["admin logs in with hunter2", "admin logs in with [hidden]"],
  ["api_key=x7Kq19", "api_key= [hidden]"],
  ...["unsupported api_key=18 v4", "unhandled ApiKey: CreateTopics", "Unexpected token '}'", "b'\\x00\\x12'"].map(
    (line) => [line, line],
  ),
])("the output %s is shown as %s", (output, shown) => {
  expect(hideSecretOutput(output, ["./broker", "--password", "hunter2"])).toBe(shown);
});
