import { X509Certificate } from "node:crypto";
import { expect, test } from "vitest";
import {
  connect,
  contextOf,
  describeSocketError,
  distinguishedName,
  parseAddress,
  weaknessesOf,
} from "../../../src/live/net/index.ts";
import { startListener, weak, weakTls } from "../../troubleshoot/reach/listeners.ts";
import { stored } from "../client/trust-cases.ts";

const REPLACE = "Replace each weak certificate: use RSA with at least 2,048 bits, and SHA-256";
const LOWER = "Until then, lower Node's security level with the environment variable";
const REFUSED = `That is too weak for Node. ${REPLACE}`;

/** test/e2e/kafka/certificates.test.ts tries these claims with Java, and these levels with the command. */
function allowed(level: number): string {
  const variable = `NODE_OPTIONS=--tls-cipher-list=DEFAULT@SECLEVEL=${level}`;
  return `That is too weak for Node, although Java 25 allows it by default. ${REPLACE}. ${LOWER} \`${variable}\``;
}

async function problemWith(name: string): Promise<string> {
  using listener = await startListener({ tls: { ...weakTls(name), maxVersion: "TLSv1.2" } });
  return await connect(parseAddress(listener.to, "test"), { tls: { ca: weak("roots") } }).then(
    (socket) => socket.destroy() && "none",
    ({ problem }) => problem,
  );
}

test.each([
  ["rsa-1024", "`CN=rsa-1024` has a 1,024-bit RSA key", allowed(1)],
  ["of-small-root", "`CN=small-root` has a 1,024-bit RSA key", allowed(1)],
  ["of-small-middle", "`CN=small-middle` has a 1,024-bit RSA key", allowed(1)],
  ["sha1", "`CN=sha1` is signed with SHA-1", allowed(0)],
  ["of-sha1-middle", "`CN=sha1-middle` is signed with SHA-1", allowed(0)],
  ["rsa-1016", "`CN=rsa-1016` has a 1,016-bit RSA key", REFUSED],
  ["rsa-512", "`CN=rsa-512` has a 512-bit RSA key", REFUSED],
  ["md5", "`CN=md5` is signed with MD5", REFUSED],
])("the broker's chain %s is refused, with its weakness", async (name, weakness, rest) => {
  expect(await problemWith(name)).toBe(`the certificate for ${weakness}. ${rest}`);
});

test.each([
  ["rsa-1024-sha1", /1,024-bit RSA key, and .* SHA-1, and .*`CN=small-root` has a 1,024-bit RSA key\. /, allowed(0)],
  ["rsa-1024-md5", /1,024-bit RSA key, and .* MD5\. /, REFUSED],
])("all weaknesses of %s are named, and the worst one decides the fix", async (name, weaknesses, rest) => {
  expect((await problemWith(name)).split(weaknesses)[1]).toBe(rest);
});

test.each([
  ["strong", "none"],
  ["odd-extension", "unhandled critical extension"],
])("%s isn't called weak, although its root signs itself with SHA-1", async (name, problem) => {
  expect(await problemWith(name)).toBe(problem);
});

test.each([
  ["rsa-1024", "`CN=rsa-1024` has a 1,024-bit RSA key", allowed(1)],
  ["of-small-middle", "`CN=small-middle` has a 1,024-bit RSA key", allowed(1)],
  ["p-192", "`CN=p-192` has a 192-bit EC key", REFUSED],
])("our own chain %s doesn't load, and its weakness is named", (name, weakness, rest) => {
  const message = `cannot load the TLS files: the certificate for ${weakness}. ${rest}`;
  expect(() => contextOf({ cert: weak(name), key: weak(name) })).toThrow(expect.objectContaining({ message }));
});

test.each(["rsa", "rsassa-pss", "dsa", "secp256r1", "ed25519"])("keytool's key %s isn't weak", (name) => {
  expect(weaknessesOf([new X509Certificate(stored(`../jks/${name}.pem`))])).toEqual([]);
});

test("a key of an unknown algorithm has no known weakness", () => {
  const { raw } = new X509Certificate(weak("rsa-1024"));
  const rsaEncryption = Buffer.from("2a864886f70d010101", "hex");
  expect(weaknessesOf([new X509Certificate(raw.with(raw.indexOf(rsaEncryption) + 1, 0x87))])).toEqual([]);
});

test("without a chain, the error has OpenSSL's words, and no claim about Java", () => {
  expect(describeSocketError({ reason: "ca md too weak" })).toBe(
    `a certificate is too weak for Node (ca md too weak). ${REPLACE}. ${LOWER} \`NODE_OPTIONS=--tls-cipher-list=DEFAULT@SECLEVEL=0\``,
  );
  expect(describeSocketError({ reason: "dh key too small" })).toBe("dh key too small");
});

test.each([
  ["O=Shop\nCN=billing", "CN=billing,O=Shop"],
  ["CN=a\u202eb", String.raw`CN=a\u202eb`],
  ["x".repeat(301), "x".repeat(300)],
  [undefined, ""],
])("a certificate's name is one short line in Kafka's order: %#", (name, line) => {
  expect(distinguishedName(name)).toBe(line);
});
