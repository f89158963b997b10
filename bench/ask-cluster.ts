// Compares `kwire diagnose --to` with kafka-consumer-groups.sh, on three brokers with 5,000 partitions and 500 groups.
// Needs Java 25, Maven and GNU time. Build the package first.
// Run: node bench/ask-cluster.ts [--groups 500] [--pairs 5]
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { message, requests } from "../src/core/messages/index.ts";
import { BROKER_SCRIPT, Cluster } from "../test/e2e/kafka/cluster.ts";
import { commitFirstRecords, createQuietTopic } from "../test/e2e/troubleshoot/cluster/quiet-groups.ts";
import { ask } from "../test/troubleshoot/tap/sockets.ts";
import { cpuTime } from "./cpu-time.ts";

const { values } = parseArgs({
  options: { groups: { type: "string", default: "500" }, pairs: { type: "string", default: "5" } },
});
const COMMAND = fileURLToPath(new URL("../dist/bin/kwire.cjs", import.meta.url));
const TOOL = "org.apache.kafka.tools.consumer.group.ConsumerGroupCommand";
const PARTITIONS = [...Array(10).keys()];
/** The longest session that a broker allows, so the members need no heartbeats. */
const SESSION_MS = 1_800_000;
const groupCount = Number(values.groups);

await using cluster = new Cluster();
await cluster.start(1);
await Promise.all([cluster.start(2), cluster.start(3)]);
const kwire = [process.execPath, COMMAND, "diagnose", "--to", cluster.address()];
// The heap is that of Kafka's script. The other options of broker.sh make the tool start sooner than the script does.
const tool = [
  "env",
  "KAFKA_HEAP=256m",
  BROKER_SCRIPT,
  "java",
  TOOL,
  "--bootstrap-server",
  cluster.address(),
  "--describe",
];

await addGroup(0);
compare("One group", [...kwire, "--for", "0", "--group", "group-0"], [...tool, "--group", "group-0"]);

for (let number = 1; number < groupCount; number++) await addGroup(number);
checkLags();
const size = `${groupCount * PARTITIONS.length} partitions and ${groupCount} groups`;
compare(size, [...kwire, "--for", "0"], [...tool, "--all-groups"]);
console.log(`${size}, with --for 15: ${measure([...kwire, "--for", "15"]).text}`);

/** Adds a topic, and a group with one member and a lag of 2 on each partition. */
async function addGroup(number: number): Promise<void> {
  const groupId = `group-${number}`;
  const topic = { name: `topic-${number}`, replicas: PARTITIONS.map((index) => [1 + ((number + index) % 3)]) };
  await createQuietTopic(cluster, topic);
  const coordinator = await commitFirstRecords(cluster, groupId, topic);
  const metadata = message("ConsumerProtocolSubscription", 0).encode({ topics: [topic.name] });
  const { memberId, generationId } = await ask(coordinator, requests.JoinGroup(3), {
    groupId,
    sessionTimeoutMs: SESSION_MS,
    rebalanceTimeoutMs: SESSION_MS,
    protocolType: "consumer",
    protocols: [{ name: "range", metadata }],
  });
  const assignment = message("ConsumerProtocolAssignment", 0).encode({
    assignedPartitions: [{ topic: topic.name, partitions: PARTITIONS }],
  });
  const assignments = [{ memberId, assignment }];
  const { errorCode } = await ask(coordinator, requests.SyncGroup(3), { groupId, generationId, memberId, assignments });
  if (errorCode !== 0) throw new Error(`${groupId} got no member: error ${errorCode}`);
}

/** A run that leaves out groups would look fast. */
function checkLags(): void {
  const { flows } = JSON.parse(cpuTime([...kwire, "--for", "0", "--json"], "", "").stdout);
  const right = flows.filter(({ lag }: { lag: number }) => lag === 2 * PARTITIONS.length).length;
  if (right !== groupCount) throw new Error(`expected the lag of ${groupCount} groups, got ${right}`);
}

function compare(title: string, ownCommand: readonly string[], otherCommand: readonly string[]): void {
  // The first pair warms up the brokers.
  const [, ...pairs] = Array.from({ length: 1 + Number(values.pairs) }, () => ({
    own: measure(ownCommand),
    other: measure(otherCommand),
  }));
  const ratios = pairs.map(({ own, other }) => own.elapsed / other.elapsed).sort((a, b) => a - b);
  const [median, lowest, highest] = [(ratios.length - 1) >> 1, 0, -1].map((i) => ratios.at(i)!.toFixed(2));
  console.log(`${title}: ${median} of the tool's wall time (${lowest} to ${highest})`);
  console.log(`  last pair: kwire ${pairs.at(-1)!.own.text}; tool ${pairs.at(-1)!.other.text}`);
}

function measure(command: readonly string[]): { elapsed: number; text: string } {
  const { elapsed, stderr } = cpuTime(["env", "time", "-f", "%M", ...command]);
  const megabytes = (Number(stderr.split("\n").at(-1)) * 1024) / 1e6;
  return { elapsed, text: `${elapsed.toFixed(2)} s, ${megabytes.toFixed(0)} MB` };
}
