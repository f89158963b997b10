import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import tls from "node:tls";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from "vitest";
import { JAVA_KEYS } from "../../../src/live/client/config/client-keys.ts";
import { diagnoseCluster } from "../../../src/troubleshoot/probe/index.ts";
import { STORES, temporaryFiles } from "../../live/client/temporary-files.ts";
import { stored } from "../../live/client/trust-cases.ts";
import { dial, javaLogin, javaOauth, type Told } from "../../troubleshoot/reach/dial.ts";
import { type Issuer, signedToken, startIssuer } from "../../troubleshoot/reach/issuer.ts";
import { BROKER_TLS } from "../../troubleshoot/reach/listeners.ts";
import { JAVA_SETTINGS, KCAT_SETTINGS } from "../../troubleshoot/reach/settings-cases.ts";
import { BROKER_SCRIPT, Cluster } from "./cluster.ts";

const run = promisify(execFile);
const { file } = temporaryFiles();
const cluster = new Cluster();
const TRUST = `ssl.truststore.type=PEM\nssl.truststore.location=${STORES}/root-a.pem`;
const SASL_SSL = `security.protocol=SASL_SSL\n${TRUST}`;
let issuer: Issuer;

type Listener = Parameters<Cluster["address"]>[0];

// The listener `sasl` has SASL_SSL, and `tls` requires a client certificate.
beforeAll(async () => {
  issuer = await startIssuer();
  const allowed = `-Dorg.apache.kafka.sasl.oauthbearer.allowed.urls=${issuer.url}/keys,${issuer.url}/token`;
  vi.stubEnv("KAFKA_JVM", `-XX:TieredStopAtLevel=1 ${allowed}`);
  const keyStore = file(BROKER_TLS.key + BROKER_TLS.cert);
  const oauth = "listener.name.sasl.oauthbearer.sasl";
  await cluster.start(1, [
    "listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SASL:SASL_SSL,TLS:SSL",
    "group.min.session.timeout.ms=6000",
    "sasl.enabled.mechanisms=SCRAM-SHA-256,PLAIN,OAUTHBEARER",
    "listener.name.sasl.ssl.keystore.type=PEM",
    `listener.name.sasl.ssl.keystore.location=${keyStore}`,
    `${oauth}.server.callback.handler.class=org.apache.kafka.common.security.oauthbearer.OAuthBearerValidatorCallbackHandler`,
    `sasl.oauthbearer.jwks.endpoint.url=${issuer.url}/keys`,
    "sasl.oauthbearer.expected.audience=kafka",
    "sasl.oauthbearer.expected.issuer=test-issuer",
    `listener.name.tls.ssl.keystore.location=${await brokerStore(keyStore)}`,
    "listener.name.tls.ssl.client.auth=required",
    "listener.name.tls.ssl.truststore.type=PEM",
    `listener.name.tls.ssl.truststore.location=${STORES}/root-a.pem`,
  ]);
});

afterAll(async () => {
  await cluster[Symbol.asyncDispose]();
  issuer[Symbol.dispose]();
});

async function brokerStore(pem: string): Promise<string> {
  await run("openssl", ["pkcs12", "-export", "-in", pem, "-out", `${pem}.p12`, "-passout", "pass:changeit"]);
  return `${pem}.p12`;
}

function configOf(listener: Listener, lines: string): string {
  return file(`bootstrap.servers=${cluster.address(listener)}\n${lines}`);
}

function ask(listener: Listener, lines: string): Promise<Told> {
  return dial({ configFile: configOf(listener, lines) }, [cluster.address(listener)]);
}

/** Adds the printed lines to a file, with real values for their placeholders. */
function fixed(lines: string, { settings }: Told): string {
  const added = settings!
    .join("\n")
    .replace("ca.pem", `${STORES}/root-a.pem`)
    .replace("client.p12", `${STORES}/client.p12`)
    .replace("keystore.password=PASSWORD", "keystore.password=store-secret")
    .replace("USER", "alice")
    .replace("PASSWORD", "alice-secret");
  return `${lines}\n${added}`;
}

async function runJava(listener: Listener, lines: string): Promise<string> {
  const flags = ["--bootstrap-server", cluster.address(listener), "--command-config", configOf(listener, lines)];
  return (await run(BROKER_SCRIPT, ["java", "org.apache.kafka.tools.BrokerApiVersionsCommand", ...flags])).stdout;
}

test.each<[string, Listener, string]>([
  ["tls-mismatch", "sasl", ""],
  ["tls-mismatch", "tls", ""],
  ["tls-mismatch", "sasl", `security.protocol=SASL_PLAINTEXT\n${javaLogin("PLAIN")}`],
  ["tls-mismatch", "plain", `${SASL_SSL}\n${javaLogin("PLAIN")}`],
  ["untrusted-certificate", "sasl", "security.protocol=SSL"],
  ["client-certificate-rejected", "tls", `security.protocol=SSL\n${TRUST}`],
  ["login-missing", "sasl", `security.protocol=SSL\n${TRUST}`],
  ["login-unexpected", "plain", `security.protocol=SASL_PLAINTEXT\n${javaLogin("PLAIN")}`],
  ["wrong-mechanism", "sasl", `${SASL_SSL}\n${javaLogin("SCRAM-SHA-512")}`],
  ["wrong-mechanism", "sasl", SASL_SSL],
])("the lines of %s make the connection work: %#", async (id, listener, lines) => {
  const told = await ask(listener, lines);
  expect(told.ids).toEqual([id]);
  expect(await ask(listener, fixed(lines, told))).toMatchObject({ ids: [], status: { result: "ok" } });
});

test("Java's client and kcat connect with the printed lines", async () => {
  expect(await runJava("sasl", fixed("", await ask("sasl", "")))).toContain("Metadata(3)");
  // Before 2.6.1, librdkafka can't use SCRAM with Kafka 4: see its pull request 4895.
  const kcat = "sasl.mechanisms=PLAIN";
  const { stdout } = await run("kcat", ["-F", configOf("sasl", fixed(kcat, await ask("sasl", kcat))), "-L"]);
  expect(stdout).toContain("1 brokers");
});

test.each(["", SASL_SSL])("a controller's port is named as such: %#", async (lines) => {
  expect((await ask("controller", lines)).ids).toEqual(["controller-port"]);
});

test.each(["TLSv1.2", "TLSv1.3"] as const)(
  "a missing client certificate differs from a refused one in %s",
  async (version) => {
    const usual = tls.DEFAULT_MAX_VERSION;
    tls.DEFAULT_MAX_VERSION = version;
    onTestFinished(() => {
      tls.DEFAULT_MAX_VERSION = usual;
    });
    const lines = `security.protocol=SSL\n${TRUST}`;
    expect((await ask("tls", lines)).text).toContain("client certificate");
    const other = `${lines}\nssl.keystore.location=${STORES}/other.p12\nssl.keystore.password=store-secret`;
    expect((await ask("tls", other)).text).toContain("refuses your client certificate");
  },
);

test.each([
  [javaLogin("SCRAM-SHA-256", "carol"), "user `carol` has no SCRAM-SHA-256 credentials"],
  [javaLogin("SCRAM-SHA-256", "alice", "hush"), "The broker accepted the user name"],
  [javaLogin("PLAIN", "alice", "hush"), "The broker doesn't say which is wrong"],
])("the broker logs one refused login for two bootstrap addresses: %#", async (login, cause) => {
  const refusals = (): number =>
    readFileSync(`${cluster.directory}/1/broker.log`, "utf8").match(/Failed authentication.*Authentication failed/g)
      ?.length ?? 0;
  const before = refusals();
  const address = cluster.address("sasl");
  const to = `${address},${address.replace("127.0.0.1", "localhost")}`;
  const { ids, text } = await dial({ to, configFile: file(`${SASL_SSL}\n${login}`) });
  expect([ids, text]).toEqual([["auth-failed"], expect.stringContaining(cause)]);
  await expect.poll(refusals).toBe(before + 1);
});

test("kwire asks for a token as Java does, and the broker accepts it", async () => {
  const lines = `${SASL_SSL}\n${javaOauth(`${issuer.url}/token`, 'clientId="billing" clientSecret="billing-secret" scope="a/b c"')}`;
  expect((await ask("sasl", lines)).status).toMatchObject({
    result: "ok",
    text: "TLS 1.3, as `billing-svc` with OAUTHBEARER",
  });
  await runJava("sasl", lines);
  expect([issuer.calls.length > 1, new Set(issuer.calls).size]).toEqual([true, 1]);
});

test.each([
  [{ aud: "shop" }, "audience `shop`"],
  [{ exp: Math.floor(Date.now() / 1000) - 3600 }, "It expired on"],
])("a token that the broker refuses is described: %j", async (claims, fact) => {
  const options = {
    to: cluster.address("sasl"),
    tls: { ca: stored("root-a.pem") },
    sasl: { token: signedToken(claims) },
  };
  const { ids, text } = await dial(options);
  expect([ids, text]).toEqual([["token-failed"], expect.stringContaining(fact)]);
});

test("Java refuses the files that kwire reports, and takes the values in kwire's table", async () => {
  const paths = JAVA_SETTINGS.map(([, lines]) => configOf("sasl", lines));
  const { stdout } = await run(BROKER_SCRIPT, ["java", `${import.meta.dirname}/clients/StartClients.java`, ...paths], {
    maxBuffer: 1 << 26,
  });
  expect(stdout.match(/(?<=^= ).*/gm)).toEqual(JAVA_SETTINGS.map(([key]) => (key ? "refused" : "works")));
  expect(stdout.match(/(?<=^key ).*/gm)).toEqual([...JAVA_KEYS].map((entry) => entry.filter(Boolean).join("=")));
});

test.each(KCAT_SETTINGS)("librdkafka refuses the files that kwire reports: %s %#", async (key, lines) => {
  // kcat applies the settings of a topic, such as acks, only if it has a topic.
  const [{ status }] = await Promise.allSettled([run("kcat", ["-F", configOf("sasl", lines), "-L", "-t", "a"])]);
  expect(status).toBe(key ? "rejected" : "fulfilled");
});

test("kwire reports timeouts outside the broker's limits", async () => {
  const configFile = configOf("plain", "session.timeout.ms=4000\ntransaction.timeout.ms=900001");
  const { findings } = await diagnoseCluster({ configFile, watchMs: 0 });
  expect(findings.map(({ id }) => id).sort()).toEqual(["session-timeout-out-of-range", "transaction-timeout-too-high"]);
});
