// The commands of Kafka's tools that the census counts. They use the topics and groups that the libraries have left.
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { startTools } from "../../../test/e2e/troubleshoot/advice/tools.ts";

const GROUP = "--group Javaclassic";
const TOPIC = "--entity-type topics --entity-name tools-a";
const ACLS = "--allow-principal User:a --producer --consumer --topic tools-a --group tools --transactional-id tools";
const DENIAL = "--deny-principal User:a --deny-host 127.0.0.2 --topic tools- --resource-pattern-type prefixed";

const COMMANDS: Readonly<Record<string, readonly string[]>> = {
  topics: [
    "--create --topic tools-a",
    "--create --topic tools-b --partitions 3 --replication-factor 1 --config retention.ms=-1 --config segment.ms=99999",
    "--create --topic tools-c --replica-assignment 1,1 --config cleanup.policy=compact",
    "--list",
    "--describe",
    "--describe --topic Java-a --partition-size-limit-per-response 2",
    "--alter --topic tools-a --partitions 2",
    "--alter --topic tools-c --partitions 3 --replica-assignment 1,1,1",
    "--delete --topic tools-c",
  ],
  configs: [
    `${TOPIC} --alter --add-config retention.ms=-1,segment.ms=99999`,
    `${TOPIC} --alter --delete-config segment.ms`,
    `${TOPIC} --describe --all`,
    "--entity-type topics --describe",
    "--entity-type brokers --entity-name 1 --describe --all",
    "--entity-type brokers --entity-default --alter --add-config log.retention.ms=-1",
    "--entity-type brokers --entity-default --describe",
    "--entity-type broker-loggers --entity-name 1 --describe",
    "--entity-type groups --describe",
    "--user a --client a --alter --add-config producer_byte_rate=9999,consumer_byte_rate=9999",
    "--entity-type clients --entity-default --describe",
    "--entity-type users --describe",
  ],
  acls: [
    `--add ${ACLS}`,
    `--add ${DENIAL}`,
    "--list",
    "--list --topic tools-a --resource-pattern-type match",
    `--remove --force ${ACLS}`,
    `--remove --force ${DENIAL}`,
    "--remove --force --topic tools-a",
  ],
  "consumer-groups": [
    "--list",
    "--list --state stable,empty --type classic",
    "--describe --all-groups",
    `--describe ${GROUP} --members --verbose`,
    `--reset-offsets ${GROUP} --all-topics --to-earliest --execute`,
    `--delete-offsets ${GROUP} --topic Java-a --topic Java-b`,
    `--delete ${GROUP} --group Javaconsumer`,
  ],
  "get-offsets": ["earliest", "latest", "max-timestamp", "1"].map((time) => `--topic 'Java-.*' --time ${time}`),
  "delete-records": ["--offset-json-file offsets.json"],
  "log-dirs": ["--describe"],
  "reassign-partitions": [
    "--execute --reassignment-json-file replicas.json",
    "--list",
    "--verify --reassignment-json-file replicas.json",
  ],
  "leader-election": [
    "--election-type preferred --all-topic-partitions",
    "--election-type unclean --topic tools-a --partition 1",
  ],
  transactions: [
    "list",
    "describe --transactional-id Java",
    "describe-producers --topic Java-a --partition 0",
    "find-hanging --broker-id 1",
  ],
};

/** Runs all commands in one JVM. Their input files are written into `folder`. */
export async function runToolCommands(address: string, folder: string): Promise<void> {
  const writePartitions = (file: string, fields: object[]): void => {
    const partitions = ["Java-a", "Java-b"].flatMap((topic) =>
      fields.map((more, partition) => ({ topic, partition, ...more })),
    );
    writeFileSync(join(folder, file), JSON.stringify({ version: 1, partitions }));
  };
  writePartitions("offsets.json", [{ offset: 2 }, { offset: -1 }]);
  writePartitions("replicas.json", [{ replicas: [1] }, { replicas: [1] }]);
  using tools = startTools(folder);
  for (const [tool, commands] of Object.entries(COMMANDS))
    for (const flags of commands) {
      const line = `kafka-${tool}.sh --bootstrap-server ${address} ${flags}`;
      const { code, output } = await tools.run(line);
      if (code !== 0) throw new Error(`${line}\n${output}`);
    }
}
