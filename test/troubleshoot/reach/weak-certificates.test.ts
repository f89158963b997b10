import { getCACertificates, setDefaultCACertificates } from "node:tls";
import { expect, onTestFinished, test } from "vitest";
import { STORES, temporaryFiles } from "../../live/client/temporary-files.ts";
import { stored } from "../../live/client/trust-cases.ts";
import { dial, javaOauth, type Told } from "./dial.ts";
import { startIssuer } from "./issuer.ts";
import { startListener, stubDns, weak, weakTls } from "./listeners.ts";

const { file } = temporaryFiles();
const ROOTS = `${STORES}/../weak/roots.pem`;
const tls = { ca: weak("roots") };

const verdictOf = ({ found, status }: Told): string[] => [
  ...found.map(({ kind, isNote }) => `${isNote ? "note" : "problem"} ${kind.id}`),
  status.result,
];

test("a weakness that Java allows is a note, and the broker gets no credentials", async () => {
  using listener = await startListener({ tls: weakTls("rsa-1024"), mechanisms: ["PLAIN"] });
  const told = await dial({ to: listener.to, tls, sasl: { username: "a", password: "b" } });
  expect([verdictOf(told), listener.logins]).toEqual([["note weak-certificate", "unknown"], []]);
  expect(told.text).toMatch(
    /^A certificate .* is too weak for Node.*\nThe certificate for `CN=rsa-1024` has a 1,024-bit RSA key\.\nJava 25 allows that by default, so your application may work.*\n.*SECLEVEL=1`\./,
  );
});

test("a weakness that Java refuses is a problem, and no lower level is offered", async () => {
  using listener = await startListener({ tls: weakTls("md5") });
  const told = await dial({ to: listener.to, tls });
  expect(verdictOf(told)).toEqual(["problem weak-certificate", "failed"]);
  expect(told.text).toContain("is signed with MD5.\nReplace each weak certificate");
  expect(told.text).not.toMatch(/Java|SECLEVEL/);
});

test("brokers with the same weakness share a finding, and count as not checked", async () => {
  using strong = await startListener({ tls: weakTls("strong") });
  using root = await startListener({ tls: weakTls("of-small-root") });
  using middle = await startListener({ tls: weakTls("of-small-middle") });
  using sha1 = await startListener({ tls: weakTls("sha1") });
  const told = await dial({ to: strong.to, tls }, [root.to, middle.to, sha1.to]);
  expect(verdictOf(told)).toEqual(["note weak-certificate", "note weak-certificate", "unknown"]);
  expect(told.status.text).toContain("brokers 1, 2 and 3 not checked");
});

test.each([
  ["untrusted-certificate", "127.0.0.1", { ca: stored("root-b.pem") }],
  ["untrusted-certificate", "127.0.0.1", {}],
  ["wrong-certificate-name", "local.test", tls],
])("a weakness doesn't hide the problem %s: %#", async (id, host, settings) => {
  stubDns();
  using listener = await startListener({ tls: weakTls("of-small-root") });
  const told = await dial({ to: `${host}:${listener.port}`, tls: settings });
  expect(verdictOf(told)).toEqual([`problem ${id}`, "failed"]);
  expect(told.text).toContain("Also: A certificate is too weak for Node");
});

test("a weak CA can be one of Node's own", async () => {
  const usual = getCACertificates();
  onTestFinished(() => setDefaultCACertificates(usual));
  setDefaultCACertificates([tls.ca]);
  using listener = await startListener({ tls: weakTls("of-small-root") });
  expect(verdictOf(await dial({ to: listener.to, tls: {} }))).toEqual(["note weak-certificate", "unknown"]);
});

test("if TLS is off, the finding also names the weakness", async () => {
  using listener = await startListener({ tls: weakTls("sha1") });
  const told = await dial({ to: listener.to, configFile: file(`ssl.ca.location=${ROOTS}`) });
  expect(verdictOf(told)).toEqual(["problem tls-mismatch", "failed"]);
  expect(told.text).toContain("`CN=sha1` is signed with SHA-1");
  expect(told.text).not.toContain("isn't trusted");
});

test("another reason without a code is given in OpenSSL's words", async () => {
  using listener = await startListener({ tls: weakTls("odd-extension") });
  const { ids, text } = await dial({ to: listener.to, tls });
  expect([ids, text]).toEqual([["untrusted-certificate"], expect.stringContaining("`unhandled critical extension`")]);
});

test.each([
  ["md5", "`CN=md5` is signed with MD5.\nReplace each weak certificate"],
  ["sha1", "Check that the broker's trust store has that CA"],
])("a refused client certificate is only called weak if Java refuses it: %s", async (name, words) => {
  // This listener has an RSA key and only allows RSA, so the client can't send its certificate.
  const server = {
    cert: stored("client.pem"),
    key: stored("client.key"),
    requestCert: true,
    sigalgs: "RSA-PSS+SHA256",
  };
  using listener = await startListener({ tls: server });
  const { ids, text } = await dial({ to: listener.to, tls: { insecure: true, cert: weak(name), key: weak(name) } });
  expect([ids, text]).toEqual([["client-certificate-rejected"], expect.stringContaining(words)]);
});

test("a token endpoint with a weak certificate is a note, and gets no secret", async () => {
  using issuer = await startIssuer({ tls: weakTls("sha1") });
  using listener = await startListener({ mechanisms: ["OAUTHBEARER"] });
  const options = `clientId="billing" clientSecret="billing-secret" ssl.truststore.location="${ROOTS}"`;
  const configFile = file(`security.protocol=SASL_PLAINTEXT\n${javaOauth(issuer.url, options)}`);
  const told = await dial({ to: listener.to, configFile });
  expect([verdictOf(told), issuer.calls]).toEqual([["note token-failed", "unknown"], []]);
  expect(told.text).toMatch(/too weak for Node.*SECLEVEL=0.*\n.*Your application may accept it/);
});
