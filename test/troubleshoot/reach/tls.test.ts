import { X509Certificate } from "node:crypto";
import { readFileSync } from "node:fs";
import { expect, test, vi } from "vitest";
import { faultsOfChain } from "../../../src/troubleshoot/reach/certificates.ts";
import { STORES, temporaryFiles } from "../../live/client/temporary-files.ts";
import { stored } from "../../live/client/trust-cases.ts";
import { dial, javaLogin } from "./dial.ts";
import { BROKER_TLS, startListener, stubDns } from "./listeners.ts";

const { file } = temporaryFiles();
const EXPIRED = readFileSync(new URL("data/expired.pem", import.meta.url), "utf8");
const TRUST = { ca: stored("root-a.pem") };
const IDENTITY = { cert: stored("client.pem"), key: stored("client.key") };
const MUTUAL = { ...BROKER_TLS, ca: stored("middle.pem") + TRUST.ca, requestCert: true };

test("the status has the version of TLS, and the client certificate's subject", async () => {
  using listener = await startListener({ tls: MUTUAL });
  const { ids, status } = await dial({ to: listener.to, tls: { ...TRUST, ...IDENTITY } });
  expect([ids, status.text]).toEqual([[], "TLS 1.3, with the certificate of `CN=client`"]);
});

test.each([
  [
    "",
    [
      "security.protocol=SASL_SSL",
      "ssl.truststore.type=PEM",
      "ssl.truststore.location=ca.pem",
      "sasl.mechanism=PLAIN",
      'sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required username="USER" password="PASSWORD";',
    ],
  ],
  [
    `ssl.ca.location=${STORES}/root-a.pem`,
    ["security.protocol=SASL_SSL", "sasl.mechanism=PLAIN", "sasl.username=USER", "sasl.password=PASSWORD"],
  ],
  [`ssl.truststore.location=${STORES}/root-a.pem\n${javaLogin("PLAIN")}`, ["security.protocol=SASL_SSL"]],
])("if TLS and the login are missing, the fix has all lines that the file lacks: %#", async (lines, settings) => {
  using listener = await startListener({ tls: BROKER_TLS, mechanisms: ["PLAIN"] });
  const configFile = file(`bootstrap.servers=${listener.to}\n${lines}`);
  expect(await dial({ configFile })).toMatchObject({ ids: ["tls-mismatch"], settings });
  expect(listener.logins).toEqual([]);
});

test("without a file, the fix names flags", async () => {
  using listener = await startListener({ tls: BROKER_TLS, mechanisms: ["PLAIN"] });
  const { found, settings } = await dial({ to: listener.to });
  expect([found[0]!.fix, settings]).toEqual([expect.stringMatching(/--tls`.*--tls-ca.*--sasl PLAIN/), undefined]);
});

test("a plaintext listener gets no credentials from a client with TLS", async () => {
  using listener = await startListener({ mechanisms: ["PLAIN"] });
  const configFile = file(`security.protocol=SASL_SSL\n${javaLogin("PLAIN")}`);
  const { ids, settings, text } = await dial({ to: listener.to, configFile });
  expect([ids, settings, listener.logins]).toEqual([["tls-mismatch"], ["security.protocol=SASL_PLAINTEXT"], []]);
  expect(text).toContain("credentials may travel unencrypted");
});

test("an untrusted broker gets no credentials, and the finding compares its issuer with the trust store", async () => {
  using listener = await startListener({ tls: BROKER_TLS, mechanisms: ["PLAIN"] });
  const sasl = { username: "a", password: "b" };
  const { ids, text } = await dial({ to: listener.to, tls: { ca: stored("root-b.pem") }, sasl });
  expect([ids, listener.logins]).toEqual([["untrusted-certificate"], []]);
  expect(text).toContain("Its issuer is `CN=middle`, whose chain leads to `CN=root-a`.\nYou trust `CN=root-b`.");
});

test("a connection that verifies nothing has no client certificate", async () => {
  using listener = await startListener({ tls: { ...MUTUAL, rejectUnauthorized: false } });
  const configFile = file(`ssl.keystore.location=${STORES}/client.p12\nssl.keystore.password=store-secret`);
  const { ids } = await dial({ to: listener.to, configFile });
  expect([ids, listener.certificates, listener.requests.length > 0]).toEqual([["tls-mismatch"], [], true]);
});

test("a certificate for another name is blamed on the broker that has it", async () => {
  stubDns();
  using listener = await startListener({ tls: BROKER_TLS });
  const { ids, text } = await dial({ to: listener.to, tls: TRUST }, [listener.to, `local.test:${listener.port}`]);
  expect(ids).toEqual(["wrong-certificate-name"]);
  expect(text).toMatch(
    /^The certificate of broker 2 .*\nThe certificate is for `localhost` and `127.0.0.1`, and lacks the name `local.test`/,
  );
});

test("an expired certificate gets its date, and hides no other fault", async () => {
  stubDns();
  using listener = await startListener({ tls: { cert: EXPIRED, key: EXPIRED } });
  const { ids, text } = await dial({ to: listener.to, tls: { ca: EXPIRED } });
  expect([ids, text]).toEqual([["expired-certificate"], expect.stringContaining("expired on 2021-01-01 00:00 UTC")]);
  const all = await dial({ to: `local.test:${listener.port}`, tls: TRUST });
  expect(all.text).toMatch(/isn't trusted.*has expired.*is for another name/s);
});

test("a revoked certificate isn't blamed on the trust store", async () => {
  using listener = await startListener({ tls: BROKER_TLS });
  const { text } = await dial({ to: listener.to, tls: { ...TRUST, crl: stored("broker-revoked.crl") } });
  expect(text).toContain("`CERT_REVOKED`");
  expect(text).not.toContain("You trust");
});

test("the alert for a missing client certificate counts after the handshake too", async () => {
  using listener = await startListener({ tls: MUTUAL });
  const configFile = file(`security.protocol=SSL\nssl.ca.location=${STORES}/root-a.pem`);
  expect(await dial({ to: listener.to, configFile })).toMatchObject({
    ids: ["client-certificate-rejected"],
    settings: ["ssl.certificate.location=client.pem", "ssl.key.location=client.key"],
    status: { text: "TCP worked; TLS failed" },
  });
});

test("another alert is quoted", async () => {
  using listener = await startListener({ tls: { ...BROKER_TLS, minVersion: "TLSv1", maxVersion: "TLSv1.1" } });
  const { ids, text } = await dial({ to: listener.to, tls: TRUST });
  expect([ids, text]).toEqual([["tls-no-agreement"], expect.stringContaining("`protocol_version`")]);
});

test("the address in the fix for a wrong name works", async () => {
  stubDns();
  using listener = await startListener({ tls: BROKER_TLS });
  const lines = `security.protocol=SSL\nssl.ca.location=${STORES}/root-a.pem\nbootstrap.servers=local.test:${listener.port}`;
  const { settings } = await dial({ configFile: file(lines) });
  expect((await dial({ configFile: file(`${lines}\n${settings!.join("\n")}`) })).status.result).toBe("ok");
});

test("in TLS 1.3, an untrusted server doesn't get the client certificate", async () => {
  using listener = await startListener({ tls: { ...MUTUAL, rejectUnauthorized: false } });
  const { ids } = await dial({ to: listener.to, tls: { ca: stored("root-b.pem"), ...IDENTITY } });
  expect([ids, listener.certificates]).toEqual([["untrusted-certificate"], []]);
});

test.for(["TLSv1.2", "TLSv1.3"] as const)(
  "in %s, a certificate is only a login if the listener asks",
  async (maxVersion) => {
    for (const requestCert of [false, true]) {
      using listener = await startListener({ tls: { ...MUTUAL, requestCert, maxVersion } });
      const { status } = await dial({ to: listener.to, tls: { ...TRUST, ...IDENTITY } });
      expect(status.text).toMatch(requestCert ? /certificate of `CN=client`/ : /as `ANONYMOUS`.*ssl\.client\.auth/);
    }
  },
);

test("a certificate that isn't valid yet has the wrong dates, and isn't untrusted", () => {
  const certificate = new X509Certificate(stored("broker.pem"));
  using _clock = vi.spyOn(Date, "now").mockReturnValue(Date.parse(certificate.validFrom) - 1000);
  expect(faultsOfChain([certificate], "CERT_NOT_YET_VALID", "localhost", {})).toMatchObject([{ kind: "expired" }]);
});
