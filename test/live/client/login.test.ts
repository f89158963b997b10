import { afterEach, expect, test, vi } from "vitest";
import { responses } from "../../../src/core/messages/index.ts";
import { scram } from "../../../src/live/client/scram.ts";
import { kwire } from "../../cli/run.ts";
import { startScripted } from "./brokers.ts";
import { temporaryFiles } from "./temporary-files.ts";

const { file } = temporaryFiles();
afterEach(() => void vi.unstubAllEnvs());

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
  [
    [],
    "the broker needs a login with PLAIN or OAUTHBEARER. Add --sasl or --config, with security.protocol=SASL_SSL or SASL_PLAINTEXT",
  ],
])("a failed login gets one line: %j", async (args, line) => {
  using broker = await startGuarded();
  vi.stubEnv("KWIRE_PASSWORD", "wrong");
  expect(await send("--to", broker.to, ...args)).toEqual({ code: 1, stdout: "", stderr: `${broker.to}: ${line}\n` });
});

test("a variable that no provider replaces is named as the cause", async () => {
  using broker = await startGuarded();
  vi.stubEnv("KWIRE_PASSWORD", "\u0024{env:PASSWORD}");
  expect((await send("--to", broker.to, "--user", "alice")).stderr).toContain("Declare it in config.providers");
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

test.each(["se cret \n\n", "se cret \r", "\r\nse cret \r\n\r\n"])(
  "line ends aren't part of the password: %j",
  async (text) => {
    using broker = await startGuarded("\0alice\0se cret ");
    expect((await send("--to", broker.to, "--user", "alice", "--password-file", file(text))).code).toBe(0);
  },
);

test.each(["Bearer a.b.c", '"a.b.c"', '{"access_token":"a.b.c"}'])("a wrapped token isn't sent: %s", async (text) => {
  const { code, stderr } = await send("--to", "127.0.0.1:1", "--token-file", file(text));
  expect(code).toBe(1);
  expect(stderr).toMatch(/^expected a token of letters/);
  expect(stderr).not.toContain("a.b.c");
});

test("an empty token file is named", async () => {
  const path = file("\n");
  expect((await send("--to", "127.0.0.1:1", "--token-file", path)).stderr).toBe(
    `${path}: expected a token, got an empty file\n`,
  );
});

test.each([[["--user", "alice"]], [[]]])("a broker can't add a line to an error: %j", async (args) => {
  using broker = await startScripted((request) =>
    request.is("SaslHandshake")
      ? responses.SaslHandshake(1).encodeFrame(request, { errorCode: 33, mechanisms: ["A\r\nB\x85C"] })
      : undefined,
  );
  vi.stubEnv("KWIRE_PASSWORD", "secret");
  expect((await send("--to", broker.to, ...args)).stderr).toMatch(/^.* A B C.*\n$/);
});

test("a delegation token is announced in SCRAM's first message", async () => {
  const sent: string[] = [];
  using broker = await startScripted((request) => {
    if (request.is("SaslHandshake")) return responses.SaslHandshake(1).encodeFrame(request, {});
    if (request.is("SaslAuthenticate")) sent.push(Buffer.from(request.decode().authBytes).toString());
    return undefined;
  });
  const module = "org.apache.kafka.common.security.scram.ScramLoginModule";
  const settings = `security.protocol=SASL_PLAINTEXT\nsasl.mechanism=SCRAM-SHA-256
sasl.jaas.config=${module} required username="id" password="hmac" tokenauth="True";`;
  await send("--to", broker.to, "--config", file(settings));
  expect(sent).toEqual([expect.stringMatching(/^n,,n=id,r=\w+,tokenauth=true$/)]);
});
