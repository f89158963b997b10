import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { responses } from "../../src/core/messages/index.ts";
import { readConfigFile } from "../../src/live/client/config-file.ts";
import { scram } from "../../src/live/client/scram.ts";
import { kwire } from "../cli/run.ts";
import { startScripted } from "./brokers.ts";

const directory = mkdtempSync(join(tmpdir(), "kwire-login-"));
afterAll(() => rmSync(directory, { recursive: true }));
afterEach(() => void vi.unstubAllEnvs());

let files = 0;
function file(content: string | Uint8Array): string {
  const path = join(directory, `${++files}`);
  writeFileSync(path, content);
  return path;
}

/** A broker that only responds to ListGroups after one of these tokens. */
function startGuarded(...tokens: string[]) {
  let isIn = false;
  const mechanisms = ["PLAIN", "OAUTHBEARER"];
  return startScripted((request) => {
    if (request.is("SaslHandshake")) {
      const errorCode = mechanisms.includes(request.decode().mechanism) ? 0 : 33;
      return responses.SaslHandshake(1).encodeFrame(request, { errorCode, mechanisms });
    }
    if (!request.is("SaslAuthenticate")) return isIn ? responses.ListGroups(0).encodeFrame(request, {}) : undefined;
    isIn = tokens.includes(Buffer.from(request.decode().authBytes).toString());
    return responses.SaslAuthenticate(0).encodeFrame(request, isIn ? {} : { errorCode: 58, errorMessage: "No\nway" });
  });
}

const send = (...args: string[]) => kwire(["send", "ListGroups", "0", ...args]);

test("the password comes from a file, the environment or the settings", async () => {
  using broker = await startGuarded("\0alice\0se cret");
  const { to } = broker;
  expect((await send("--to", to, "--user", "alice", "--password-file", file("se cret\r\n"))).code).toBe(0);
  const kcat = `metadata.broker.list=${to},127.0.0.1:1\nsecurity.protocol=sasl_plaintext\nsasl.mechanisms=PLAIN\nsasl.username=alice`;
  vi.stubEnv("KWIRE_PASSWORD", "se cret");
  expect((await send("--config", file(kcat))).code).toBe(0);
  vi.stubEnv("KWIRE_PASSWORD", "wrong");
  expect((await send("--config", file(`${kcat}\nsasl.password=se cret`))).code).toBe(0);
});

test("a token is sent as RFC 7628 says", async () => {
  using broker = await startGuarded("n,,\x01auth=Bearer a.b.c\x01\x01");
  expect((await send("--to", broker.to, "--token-file", file("a.b.c\n"))).code).toBe(0);
});

test.each([
  [["--user", "alice"], "login failed: SASL_AUTHENTICATION_FAILED (No way)"],
  [
    ["--user", "alice", "--sasl", "scram-sha-256"],
    "login failed: the broker doesn't offer SCRAM-SHA-256, only PLAIN, OAUTHBEARER",
  ],
  [[], "the broker needs a login with PLAIN or OAUTHBEARER. Add --sasl or --config"],
])("a failed login gets one line: %j", async (args, line) => {
  using broker = await startGuarded();
  vi.stubEnv("KWIRE_PASSWORD", "wrong");
  expect(await send("--to", broker.to, ...args)).toEqual({ code: 1, stdout: "", stderr: `${broker.to}: ${line}\n` });
});

test("SCRAM matches the example of RFC 7677, and checks the server", async () => {
  const nonce = "rOprNGfwEbeRWgbNEkqO";
  const both = `${nonce}%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0`;
  const challenge = `r=${both},s=W22ZaJ0SNY7soEsUEjb6gQ==,i=4096`;
  const sent: string[] = [];
  const run = (...replies: string[]) =>
    scram(
      { mechanism: "SCRAM-SHA-256", username: "user", password: "pencil" },
      async (message) => {
        sent.push(message);
        return replies.shift()!;
      },
      (reason) => new Error(reason),
      nonce,
    );
  await run(challenge, "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=");
  expect(sent).toEqual([`n,,n=user,r=${nonce}`, `c=biws,r=${both},p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=`]);
  await expect(run(challenge, "v=AAAA")).rejects.toThrow("signature is wrong");
  await expect(run(challenge.replace("4096", "2000000000"))).rejects.toThrow("iterations");
  await expect(run(challenge.replace("rOpr", "x"))).rejects.toThrow("our nonce");
});

test("client.properties has escapes, continued lines and JAAS", () => {
  const text = String.raw`! a comment \
bootstrap.servers : SASL_SSL://broker\:9093
security.protocol SASL_SSL
sasl.mechanism=SCRAM-SHA-512
sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required \
    username='alice' \
    password="a\\"b;c=d";
ssl.endpoint.identification.algorithm=
ssl.truststore.certificates=-----BEGIN CERTIFICATE----- \
  AAAA \
  BBBB -----END CERTIFICATE-----`;
  expect(readConfigFile(file(text))).toMatchObject({
    to: "broker:9093",
    sasl: { mechanism: "SCRAM-SHA-512", username: "alice", password: 'a"b;c=d' },
    tls: { anyHost: true, insecure: false, ca: "-----BEGIN CERTIFICATE-----\nAAAABBBB\n-----END CERTIFICATE-----" },
  });
});

test("a kcat file has no escapes, and certificates are verified by default", () => {
  const text = "bootstrap.servers=broker\nsecurity.protocol=SASL_SSL\nsasl.password=a\\nb\\\nsasl.username=bob";
  expect(readConfigFile(file(text))).toMatchObject({
    to: "broker:9092",
    sasl: { username: "bob", password: "a\\nb\\" },
    tls: { anyHost: false, insecure: false },
  });
});

test("settings that kwire can't use get the way out, and no line is quoted", async () => {
  const jks = file(Buffer.from("feedfeed00000002", "hex")).replaceAll("\\", "/");
  const errorOf = async (text: string) => (await send("--to", "127.0.0.1:1", "--config", file(text))).stderr;
  expect(await errorOf(`security.protocol=SSL\nssl.truststore.location=${jks}`)).toContain("keytool -list -rfc");
  expect(await errorOf(`security.protocol=SSL\nssl.keystore.location=${jks}`)).toContain("keytool -importkeystore");
  expect(await errorOf("security.protocol=SASL_SSL")).toContain("got GSSAPI");
  expect(await errorOf('\n"secret"')).toMatch(/, line 2: expected key=value\n$/);
});
