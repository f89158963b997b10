import { execFile } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import { afterAll, beforeAll, expect, test } from "vitest";
import { defaultCatalog } from "../../../src/core/catalog/index.ts";
import { startServer } from "../../live/client/brokers.ts";
import { SampleCluster } from "./sample-cluster.ts";

const run = promisify(execFile);
const ROOT = fileURLToPath(new URL("../../../", import.meta.url));
const BROKER = fileURLToPath(new URL("broker.sh", import.meta.url));
const SETTINGS = `
unstable.api.versions.enable=true
delegation.token.secret.key=test
group.streams.topology.description.plugin.class=org.apache.kafka.server.streams.InMemoryTopologyDescriptionPlugin
metadata.log.max.record.bytes.between.snapshots=4096
controller.quorum.fetch.timeout.ms=60000
connection.failed.authentication.delay.ms=0
controlled.shutdown.enable=false
`;
let directory: string;
let address: string;

beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), "kwire-broker-"));
  const settings = join(directory, "extra.properties");
  writeFileSync(settings, SETTINGS);
  await run(BROKER, ["start", directory, "--port", "0", "--sasl"], {
    env: {
      ...process.env,
      KAFKA_HEAP: "256m",
      KAFKA_REQUEST_LOG: "0",
      KAFKA_EXTRA: settings,
      KAFKA_CLUSTER_ID: "vPeOCWypqUOSepEvx0cbog",
    },
  });
  address = /^PLAINTEXT=(.+)$/m.exec(readFileSync(join(directory, "env"), "utf8"))![1]!;
}, 300_000);
afterAll(async () => {
  await run(BROKER, ["stop", directory]);
  rmSync(directory, { recursive: true, force: true });
}, 60_000);

test("the client of the examples speaks to a broker: versions, metadata, records written and read", async () => {
  const client = join(ROOT, "examples/client.ts");
  const lines = async () => (await run(process.execPath, [client, address, "from-kwire"])).stdout.trim().split("\n");
  expect(await lines()).toEqual([
    "Metadata v12, Produce v9, Fetch v12",
    "from-kwire-0 is led by broker 1",
    "written at offset 0, error 0",
    "0: one",
    "1: two",
  ]);
  expect((await lines()).slice(2)).toEqual(["written at offset 2, error 0", "2: one", "3: two"]);
});

/** These take away what other samples need, so they come last, in this order. */
const LAST = [
  "WriteTxnMarkers",
  "AssignReplicasToDirs",
  "AlterPartition",
  "AlterPartitionReassignments",
  "CreatePartitions",
  "DeleteTopics",
  "CreateTopics",
  "UnregisterBroker",
  "Vote",
  "BeginQuorumEpoch",
  "EndQuorumEpoch",
];

/** The errors that are about the cluster's state, and not about a sample's own values. */
const STATE_ERRORS: RegExp[] = [
  /^(?:DescribeGroups|DeleteGroups|OffsetDelete|\w+GroupDescribe) v\d+: GROUP_ID_NOT_FOUND/,
  /^DescribeTransactions v\d+: TRANSACTIONAL_ID_NOT_FOUND/,
  /^(?:Renew|Expire)DelegationToken v\d+: DELEGATION_TOKEN_NOT_FOUND/,
  /^SaslAuthenticate v\d+: .* Invalid username or password/,
  /^ElectLeaders v\d+: ELECTION_NOT_NEEDED/,
  /^(?:Remove|Update)RaftVoter v\d+: VOTER_NOT_FOUND/,
  // Node 2 doesn't run.
  /^AddRaftVoter v\d+: REQUEST_TIMED_OUT/,
  /^AlterPartition v2: INELIGIBLE_REPLICA/,
  // The cluster's metadata.version needs LogDirs, which these versions don't have.
  /^BrokerRegistration v[01]: INVALID_REGISTRATION/,
];

// It leaves the cluster in disorder, so it must be the last test.
test("Kafka refuses no realistic request, in any version, for its own values", async () => {
  using peer = await startServer((socket) => socket.destroy());
  const cluster = new SampleCluster(directory, Number(address.split(":")[1]), Number(peer.to.split(":")[1]));
  await cluster.setUp();
  const errors: string[] = [];
  for (const api of [...defaultCatalog().liveApis].sort((a, b) => LAST.indexOf(a.name) - LAST.indexOf(b.name)))
    for (const version of api.versions) {
      const found = await cluster.sendSample(api, version);
      errors.push(...found.map((error) => `${api.name} v${version}: ${error}`));
    }
  cluster.close();
  expect(errors.filter((error) => !STATE_ERRORS.some((pattern) => pattern.test(error)))).toEqual([]);
}, 180_000);
