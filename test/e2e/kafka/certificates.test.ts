import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";
import { STORES, temporaryFiles } from "../../live/client/temporary-files.ts";
import { keyStore, stored } from "../../live/client/trust-cases.ts";
import { dial } from "../../troubleshoot/reach/dial.ts";
import { weak } from "../../troubleshoot/reach/listeners.ts";
import { freePort } from "../../troubleshoot/tap/sockets.ts";
import { ROOT } from "../package/packed.ts";
import { BROKER_SCRIPT, Cluster } from "./cluster.ts";

/** Chains that Node refuses and Java accepts, and chains that both refuse. */
const ALLOWED = ["rsa-1024", "of-small-root", "of-small-middle", "sha1", "of-sha1-middle", "rsa-1024-sha1"];
const REFUSED = ["rsa-1016", "md5", "rsa-1024-md5"];
/** The passwords of the store and the key. TLS 1.3 has no DSA, and a system's OpenSSL settings can turn Ed448 off. */
const JKS_STORES = [
  ...["rsa", "rsassa-pss", "secp256r1", "secp384r1", "secp521r1"].map((name) => [name, "store-secret", "store-secret"]),
  ["ed25519", "store-secret", "key-secret"],
  ["unicode", "größe-鍵-🔑", "ключ-🔑-é"],
] as [string, string, string][];

const run = promisify(execFile);
const { file } = temporaryFiles();
const cluster = new Cluster();
const addresses = new Map<string, string>();
const pathOf = (name: string): string => `${STORES}/../weak/${name}.pem`;

// Node 2 has a listener for each chain. The listener `strong` requires a client certificate.
beforeAll(async () => {
  await cluster.start(1);
  const chains = ["strong", ...ALLOWED, ...REFUSED];
  for (const chain of chains) addresses.set(chain, `127.0.0.1:${await freePort()}`);
  const listeners = `PLAINTEXT://${cluster.address("plain", 2)},${chains.map((chain, i) => `L${i}://${addresses.get(chain)}`)}`;
  const trusted = [weak("roots"), ...JKS_STORES.map(([name]) => stored(`../jks/${name}.pem`))];
  await cluster.start(2, [
    `listeners=${listeners}`,
    `advertised.listeners=${listeners}`,
    `listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,${chains.map((_, i) => `L${i}:SSL`)}`,
    "ssl.keystore.type=PEM",
    ...chains.map((chain, i) => `listener.name.l${i}.ssl.keystore.location=${pathOf(chain)}`),
    "ssl.truststore.type=PEM",
    `ssl.truststore.location=${file(trusted.join(""))}`,
    "listener.name.l0.ssl.client.auth=required",
  ]);
});

afterAll(() => cluster[Symbol.asyncDispose]());

function configOf(listener: string, ...lines: string[]): string {
  const trust = ["ssl.truststore.type=PEM", `ssl.truststore.location=${pathOf("roots")}`];
  const text = [`bootstrap.servers=${addresses.get(listener)}`, "security.protocol=SSL", ...trust, ...lines].join("\n");
  // Java reads these files as ISO-8859-1.
  return file(text.replace(/[^\n -~]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`));
}

function withJks([name, password, keyPassword]: (typeof JKS_STORES)[number]): string {
  return configOf("strong", keyStore(`../jks/${name}.jks`, password), `ssl.key.password=${keyPassword}`);
}

function withOwnChain(name: string): string {
  return configOf("strong", "ssl.keystore.type=PEM", `ssl.keystore.location=${pathOf(name)}`);
}

async function askJava(configs: string[]): Promise<string[] | null> {
  const program = `${import.meta.dirname}/clients/DescribeClusters.java`;
  const { stdout } = await run(BROKER_SCRIPT, ["java", program, ...configs]);
  return stdout.match(/(?<=^= ).*/gm);
}

test.each(JKS_STORES)("Kafka accepts the key of %s.jks", async (...store) => {
  const { status } = await dial({ configFile: withJks(store) });
  expect(status).toMatchObject({ result: "ok", text: `TLS 1.3, with the certificate of \`CN=${store[0]}\`` });
});

test("Java connects with the same stores, and with the chains that kwire says it allows", async () => {
  const configsOf = (chains: string[]): string[] => chains.flatMap((name) => [configOf(name), withOwnChain(name)]);
  const [working, failing] = [[...JKS_STORES.map(withJks), ...configsOf(ALLOWED)], configsOf(REFUSED)];
  expect(await askJava([...working, ...failing])).toEqual([
    ...working.map(() => "works"),
    ...failing.map(() => "refused"),
  ]);
});

test.each([
  ...ALLOWED.map((name) => ["broker", name] as const),
  ...ALLOWED.filter((name) => /1024|small/.test(name)).map((name) => ["client", name] as const),
])("the command connects with the variable that it names for the %s's chain %s", async (side, name) => {
  const args = ["send", "DescribeCluster", "--config", side === "broker" ? configOf(name) : withOwnChain(name)];
  const { code, stderr } = await kwire(args);
  expect([code, stderr]).toEqual([1, expect.stringContaining("Java 25 allows it")]);
  const env = { ...process.env, NODE_OPTIONS: /`NODE_OPTIONS=(.*?)`/.exec(stderr)![1] };
  const running = run(`${ROOT}/kwire`, args, { env });
  running.child.stdin!.end();
  expect((await running).stdout).toContain("DescribeClusterResponse");
});

test.each(["sha1", "of-sha1-middle"])(
  "the client's chain %s works as it is, because only Kafka checks it",
  async (name) => {
    expect((await dial({ configFile: withOwnChain(name) })).status.result).toBe("ok");
  },
);

test.each(REFUSED)("diagnose reports the broker's chain %s as a problem", async (name) => {
  const { code, stdout } = await kwire(["diagnose", "--config", configOf(name)]);
  expect([code, stdout]).toEqual([3, expect.stringContaining("too weak for Node")]);
  expect(stdout).not.toContain("allows");
});

test("diagnose says why Kafka refuses a client certificate with MD5", async () => {
  expect((await dial({ configFile: withOwnChain("md5") })).text).toContain("`CN=md5` is signed with MD5");
});

test.each([
  "diagnose --config FILE",
  "compat --config FILE",
  "test broker --config FILE",
  "tap --config FILE --listen 0 -- true",
])("%s names the weakness, and exits with 1", async (command) => {
  const { code, stdout, stderr } = await kwire(command.replace("FILE", configOf("rsa-1024")).split(" "));
  expect([code, stdout + stderr]).toEqual([
    1,
    expect.stringMatching(/`CN=rsa-1024` has a 1,024-bit RSA key.*SECLEVEL=1/s),
  ]);
});
