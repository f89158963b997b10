import { expect, test } from "vitest";
import {
  cleanPem,
  connect,
  describeSocketError,
  isLoopback,
  isWildcard,
  parseAddress,
  plainAddress,
  startsLikeTls,
} from "../../../src/live/net/index.ts";
import { freePort } from "../../troubleshoot/tap/sockets.ts";
import { startServer } from "../client/brokers.ts";
import { startTlsServer, stored } from "../client/trust-cases.ts";

test.each([
  ["9092", "127.0.0.1:9092"],
  [":0", "127.0.0.1:0"],
  ["a-b.c:65535", "a-b.c:65535"],
  ["[::1]:1", "[::1]:1"],
  ["PLAINTEXT://localhost:32768", "localhost:32768"],
  ["PLAINTEXT://127.0.0.1:32768/", "127.0.0.1:32768"],
  ["plaintext://[::1]:1", "[::1]:1"],
])("the address %s is %s", (text, expected) => {
  expect(parseAddress(text, "to").text).toBe(expected);
});

test.each(["a:65536", "a", "a:1x", "a:1/", "a b:1", "::1:1", ""])("%j isn't an address", (text) => {
  expect(() => parseAddress(text, "to")).toThrow("to: expected HOST:PORT");
});

test.each([
  ["SSL://", "to", "For TLS, add --tls, or give startTap the option tls."],
  ["sasl_plaintext://", "to", "For a login, add --config FILE"],
  ["SASL_SSL://", "to", "For TLS, add --tls, or give startTap the option tls. For a login, add --config FILE"],
  ["SSL://", "listen", "For TLS, add --listen-cert"],
])("the prefix %s is refused in `%s`, with the flag to use instead", (prefix, location, advice) => {
  expect(() => parseAddress(`${prefix}a:1`, location)).toThrow(`Leave out "${prefix}". ${advice}`);
});

test("only whole names and addresses are loopback or wildcards", () => {
  const hosts = ["LocalHost", "::1", "127.8.0.1", "localhost.test", "127.0.0.1.test", "1127.0.0.1", "0.0.0.0", "::"];
  expect(hosts.filter(isLoopback)).toEqual(["LocalHost", "::1", "127.8.0.1"]);
  expect(hosts.filter(isWildcard)).toEqual(["0.0.0.0", "::"]);
  expect(["::ffff:1.2.3.4", "::ffff:102:304"].map(plainAddress)).toEqual(["1.2.3.4", "::ffff:102:304"]);
});

test.each([
  ["EPIPE", "connection reset"],
  ["ETIMEDOUT", "timed out"],
  ["EAI_AGAIN", "unknown host name"],
  ["ENETUNREACH", "no route to the host"],
  ["EACCES", "permission denied"],
  ["ERR_SSL_WRONG_VERSION_NUMBER", "expected TLS, got plaintext"],
  ["ERR_OSSL_BAD_DECRYPT", "wrong password for the key"],
  ["EOTHER", "first line"],
])("%s is described as: %s", (code, text) => {
  expect(describeSocketError({ code, message: "first line\nsecond line" })).toBe(text);
});

test("a failed connection says how it failed", async () => {
  using silent = await startServer(() => {});
  const attempt = (to: string) => connect(parseAddress(to, "to"), { tls: {}, timeoutMs: 100 });
  await expect(attempt(silent.to)).rejects.toMatchObject({ failure: "timeout", problem: "timed out" });
  await expect(connect(parseAddress(`${await freePort()}`, "to"))).rejects.toMatchObject({ failure: "refused" });
});

test("TLS records have the types 20 to 23", () => {
  expect([19, 20, 23, 24].filter((type) => startsLikeTls(Uint8Array.of(type, 3)))).toEqual([20, 23]);
  expect(startsLikeTls(Uint8Array.of(22, 0))).toBe(false);
});

test("PEM gets lines of 64 characters, and keeps the headers of an encrypted key", () => {
  const begin = "-----BEGIN RSA PRIVATE KEY-----";
  const end = "-----END RSA PRIVATE KEY-----";
  const headers = ["Proc-Type: 4,ENCRYPTED", "DEK-Info: AES-128-CBC,0A"];
  const joined = `${begin}\\n${headers.join(" ")} ${"z".repeat(65)} ${end}`;
  expect(cleanPem(joined, "private key").split("\n")).toEqual([begin, ...headers, "", "z".repeat(64), "z", end, ""]);
  expect(() => cleanPem(joined.slice(0, -1), "private key")).toThrow("private key 1 is truncated");
});

test("PEM text may have its line ends as escapes, also those of Windows", () => {
  const escaped = String.raw`-----BEGIN PRIVATE KEY-----\r\nYWJj\r\nZGVm\r\n-----END PRIVATE KEY-----`;
  expect(cleanPem(escaped, "private key")).toBe("-----BEGIN PRIVATE KEY-----\nYWJjZGVm\n-----END PRIVATE KEY-----\n");
});

test("TLS verifies the broker's name, not the address that is dialed", async () => {
  using server = await startTlsServer();
  const options = { tls: { ca: stored("root-a.pem") }, via: parseAddress(server.to, "to") };
  (await connect(parseAddress("localhost:9093", "to"), options)).on("error", () => {}).destroy();
  await expect(connect(parseAddress("other.test:9093", "to"), options)).rejects.toThrow("other.test");
});
