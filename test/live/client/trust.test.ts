import { X509Certificate } from "node:crypto";
import { mkdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { tapOptionsOf } from "../../../src/cli/commands/tap/tap-flags.ts";
import { KwireError } from "../../../src/core/error/index.ts";
import { connect } from "../../../src/live/client/index.ts";
import { describeSocketError } from "../../../src/live/net/socket-error.ts";
import { trustOfStore } from "../../../src/live/net/stores/open-store.ts";
import { KeyLog } from "../../../src/traffic/tls/index.ts";
import { startTap } from "../../../src/troubleshoot/tap/index.ts";
import { kwire } from "../../cli/run.ts";
import { STORES, temporaryFiles } from "./temporary-files.ts";
import { JAVA_CASES, KCAT_CASES, keyStore, startTlsServer, stored, trustStore } from "./trust-cases.ts";

const { file, folder } = temporaryFiles();
const ROOT = stored("root-a.pem");
const config = (settings: string): string[] => ["--config", file(`security.protocol=SSL\n${settings}`)];

async function send(...args: string[]): Promise<{ code: number | null; stderr: string; user: string | undefined }> {
  using server = await startTlsServer();
  const { code, stderr } = await kwire(["send", "ListGroups", "0", "--to", server.to, ...args]);
  return { code, stderr, user: server.users[0] };
}

test.each([...JAVA_CASES, ...KCAT_CASES])(
  "the trust and the user are those of the client: %#",
  async (settings, user) => {
    expect(await send(...config(settings)), settings).toMatchObject({ code: user ? 0 : 1, user });
  },
);

test.each([
  ["Buffers", (name: string) => Buffer.from(stored(name))],
  ["arrays of text", (name: string) => [stored(name)]],
  ["arrays of Buffers", (name: string) => [Buffer.from(stored(name))]],
])("certificates and keys can be %s, as in Node", async (_, load) => {
  const pem = (name: string): string => load(name) as unknown as string;
  using server = await startTlsServer();
  await using tap = await startTap({
    to: server.to,
    tls: { ca: pem("root-a.pem"), cert: pem("client.pem"), key: pem("client.key") },
    listenTls: { cert: pem("broker.pem"), key: pem("broker.key") },
    onWarning() {},
  });
  const args = ["send", "ListGroups", "0", "--to", tap.address, "--tls-ca", `${STORES}/middle.pem`];
  expect((await kwire(args)).code).toBe(0);
  expect(server.users).toEqual(["client"]);
});

const WITH_ROOT = ["--tls-ca", `${STORES}/root-a.pem`];

test.each([
  [keyStore("client-backslash.p12", "a\\bc")],
  [keyStore("client-backslash.p12", "a\\\\bc")],
  [`ssl.keystore.location=${folder}/in\\users.p12\nssl.keystore.password=store-secret`],
])("a file for both tools gets the reading that opens its store: %#", async (settings) => {
  mkdirSync(`${folder}/in`, { recursive: true });
  file(readFileSync(`${STORES}/client.p12`), "in\\users.p12");
  expect(await send(...config(settings), ...WITH_ROOT)).toMatchObject({ code: 0, user: "client" });
});

test("--tls-ca replaces only the CA of a file", async () => {
  const withList = (name: string): string[] => config(`ssl.ca.location=missing\nssl.crl.location=${STORES}/${name}`);
  expect(await send(...withList("none-revoked.crl"), ...WITH_ROOT)).toMatchObject({ code: 0 });
  expect((await send(...withList("broker-revoked.crl"), ...WITH_ROOT)).stderr).toContain("revoked");
});

test("the option pfx adds no trust", async () => {
  using server = await startTlsServer();
  const tls = { ca: stored("root-b.pem"), pfx: readFileSync(`${STORES}/client.p12`), passphrase: "store-secret" };
  await expect(connect({ to: server.to, tls })).rejects.toThrow("the certificate isn't trusted");
});

test.each([
  ["UTF-16", Buffer.from(`\uFEFF${ROOT}`, "utf16le")],
  ["indented", ROOT.replace(/^/gm, "  ")],
  ["one line", ROOT.replaceAll("\n", " ")],
  ["escaped line ends", JSON.stringify(ROOT)],
  ["CR", ROOT.replaceAll("\n", "\r")],
  ["a comment in ISO-8859-1", Buffer.from(`Müller\n${ROOT}`, "latin1")],
  ["DER", new X509Certificate(ROOT).raw],
  ["JKS", readFileSync(`${STORES}/trust.jks`)],
])("a CA loads: %s", async (_, content) => {
  expect(await send("--tls-ca", file(content))).toMatchObject({ code: 0 });
});

test("in a folder, only certificates with hashed names are trusted", async () => {
  mkdirSync(`${folder}/cas`);
  const settings = config(`ssl.ca.location=${folder}/cas`);
  file(ROOT, "cas/root.pem");
  expect((await send(...settings)).stderr).toContain("openssl rehash");
  file(ROOT, "cas/0123abcd.0");
  expect(await send(...settings)).toMatchObject({ code: 0 });
});

test.each([
  [["--tls-ca", file(ROOT.slice(0, 500))], "certificate 1 is truncated"],
  [["--tls-ca", file(ROOT + ROOT.replace(/\n.*\n/, "\n"))], "certificate 2 is damaged"],
  [["--tls-ca", `${STORES}/client.key`], "expected a certificate in PEM format"],
  [["--tls-ca", `${STORES}/trust.p12`], "ssl.truststore.password"],
  [["--tls-cert", `${STORES}/client.p12`], "ssl.keystore.location"],
  [["--tls-cert", `${STORES}/client.pem`, "--tls-key", `${STORES}/client-locked.key`], "ssl.key.password"],
  [["--tls-cert", `${STORES}/client.pem`, "--tls-key", `${STORES}/broker.key`], "doesn't belong to the certificate"],
  [
    config(
      `ssl.certificate.location=${STORES}/client.pem\nssl.key.location=${STORES}/client-locked.key\nssl.key.password=x`,
    ),
    "wrong password for the key",
  ],
  [config(`${keyStore("client-backslash.p12", "a\\bc")}\nssl.keystore.type=PKCS12`), "a backslash starts an escape"],
  [config(keyStore("two-keys.jks")), "expected one private key in the store, got 2"],
  [config(keyStore("client.jks")), "wrong password for the key"],
  [config(keyStore("client.p12", "wrong")), "wrong password for the store"],
])("an unusable file gets its cause: %#", async (args, cause) => {
  expect(await send(...args)).toEqual({ code: 1, stderr: expect.stringContaining(cause), user: undefined });
});

test.each(["trust.jks", "trust-open.p12"])("each truncation of %s is refused", (name) => {
  const bytes = readFileSync(`${STORES}/${name}`);
  for (let size = 4; size < bytes.length; size++)
    expect(() => trustOfStore(bytes.subarray(0, size), "store-secret")).toThrow(KwireError);
});

test("flags replace the stores of a file, and use its password for the key", async () => {
  const settings = config(`${trustStore("missing.p12")}\n${keyStore("missing.p12")}\nssl.key.password=key-secret`);
  const identity = ["--tls-cert", `${STORES}/client.pem`, "--tls-key", `${STORES}/client-locked.key`];
  expect(await send(...settings, ...identity, "--tls-insecure")).toMatchObject({ code: 0, user: "client" });
});

test.each(["ERR_SSL_SSLV3_ALERT_BAD_CERTIFICATE", "ERR_SSL_SSL/TLS_ALERT_BAD_CERTIFICATE"])(
  "%s names the flag",
  (code) => {
    expect(describeSocketError({ code, message: "" })).toContain("--tls-cert");
  },
);

test("the tap takes the addresses and TLS of a file, and ignores its login", async () => {
  using server = await startTlsServer();
  const settings = `bootstrap.servers=127.0.0.1:1,${server.to}\nsecurity.protocol=SASL_SSL\nconfig.providers=env
sasl.jaas.config=\${env:KWIRE_UNSET}\n${trustStore("trust.jks")}\n${keyStore("client.p12")}`;
  const { hasLogin, ...options } = tapOptionsOf({ config: file(settings), listen: "0", open: false });
  await using tap = await startTap({ ...options, onWarning() {} });
  expect(hasLogin).toBe(true);
  expect((await kwire(["send", "ListGroups", "0", "--to", tap.address])).code).toBe(0);
  expect(server.users).toEqual(["client"]);
  expect((await kwire(["tap"])).code).toBe(2);
});

test("a key log can be UTF-16, or indented", () => {
  const line = `CLIENT_RANDOM ${"00".repeat(32)} ${"01".repeat(48)}\r\n`;
  const utf16 = (): Buffer => Buffer.from(`\uFEFF${line}`, "utf16le");
  for (const log of [utf16(), utf16().swap16(), `\t  ${line}`]) {
    const keys = new KeyLog();
    keys.add(log);
    expect(keys.find("CLIENT_RANDOM", new Uint8Array(32))).toEqual(new Uint8Array(48).fill(1));
  }
});
