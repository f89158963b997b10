import { execFileSync } from "node:child_process";
import { split } from "shlex";
import { expect, test } from "vitest";
import { hideSecretArguments, hideSecretOutput } from "../../../../src/conformance/broker/process/secrets.ts";

test.skipIf(process.platform === "win32").each([
  ["env SASL_PASSWORD='hunter 2' ./broker ''", { SASL_PASSWORD: "hunter 2" }],
  ["./broker --password hunter2 --port 9092", { PASSWORD: "hunter2" }],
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
])("%s stays as it is", (line) => {
  const { text, secrets } = hideSecretArguments(split(line));
  expect([split(text), secrets.size]).toEqual([split(line), 0]);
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
