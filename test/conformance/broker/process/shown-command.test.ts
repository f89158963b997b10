import { execFileSync } from "node:child_process";
import { split } from "shlex";
import { expect, test } from "vitest";
import { hideSecretArguments } from "../../../../src/conformance/broker/process/shown-command.ts";

test.skipIf(process.platform === "win32").each([
  ["env SASL_PASSWORD='hunter 2' ./broker ''", { SASL_PASSWORD: "hunter 2" }],
  ["./broker --password hunter2 --port 9092", { PASSWORD: "hunter2" }],
  ["./broker --token=hunter2 --token=hunter3", { TOKEN: "hunter2", TOKEN_2: "hunter3" }],
  ["env OPTS='-Dssl.key.password=hunter2 -Xmx1g' ./broker", { SSL_KEY_PASSWORD: "hunter2" }],
  [`sh -c 'DB_PASS="hunter 2" ./broker --secret hunter3; true'`, { DB_PASS: "hunter 2", SECRET: "hunter3" }],
  ["./broker --storage postgres://me:hunter@2@localhost/db", { PASSWORD: "hunter@2" }],
  [`./broker '{"password": "hunter2", "port": 1}'`, { PASSWORD: "hunter2" }],
  [
    `./broker 'sasl.jaas.config=Login required password="hunter2";'`,
    { SASL_JAAS_CONFIG: 'Login required password="hunter2";' },
  ],
])("%s loses its secrets, and a shell puts them back", (line, env) => {
  const { text, variables } = hideSecretArguments(split(line));
  expect(text).not.toContain("hunter");
  expect(variables).toEqual(Object.keys(env));
  expect(execFileSync("/bin/sh", ["-c", `printf '%s\\n' ${text}`], { env, encoding: "utf8" })).toBe(
    `${split(line).join("\n")}\n`,
  );
});

test.each([
  "cargo run -p broker -- -a 127.0.0.1 -p 9092",
  "python3 -u broker.py --password-file secrets --auth none --tls-key package.json",
  "./broker --no-auth --data /tmp/tmp.Xa81kQz0Pw --listen PLAINTEXT://localhost:9092,1@localhost:9093",
  "sh -c './broker --password $PASSWORD'",
])("%s stays as it is", (line) => {
  const { text, variables } = hideSecretArguments(split(line));
  expect([split(text), variables]).toEqual([split(line), []]);
});
