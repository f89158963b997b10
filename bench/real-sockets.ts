// `node bench/real-sockets.ts [ROUNDS]`: Java and kwire write and read records through loopback sockets, against Kafka 4.4.
// You need the built package, Java 25, Maven and 2 GB of disk. The columns and workloads are those of `data-path.ts`.
//
// Each client has one connection, and one request in flight. Java uses Kafka's classes for messages, records and
// sockets, without KafkaProducer and KafkaConsumer. The clients warm up in memory, and then for three rounds.
// In a round, each client writes to the same topic. Then each reads the records of all three, and must get their checksum.
// The columns have two more operations for that:
//   write  sends 32 Produce requests of about 1 MB before compression. The result is the number of requests.
//   read   fetches up to the end of the topic, in responses of up to 4 MiB. The result is the checksum.
import { equal } from "node:assert/strict";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { requests } from "../src/core/messages/index.ts";
import { Cluster, until } from "../test/e2e/kafka/cluster.ts";
import { ask } from "../test/troubleshoot/tap/sockets.ts";
import { sumRecords } from "./data-path/checksum.ts";
import { Column, JavaColumn, JVM } from "./data-path/column.ts";
import { formatRange, median, printCells, printTitles } from "./data-path/table.ts";
import { formatTask, makeBatches, type Workload, writeSets } from "./data-path/workloads.ts";
import { javaClassPath } from "./peers/install.ts";

/** The shortest turns come last, when the code for sockets is compiled. */
const WORKLOADS: Workload[] = [
  { set: "1KB", compression: "zstd", form: "bytes" },
  { set: "1KB", compression: "lz4", form: "text" },
  { set: "100B", compression: "none", form: "bytes" },
];
const WARM_UP_ROUNDS = 3;
const KWIRE = [process.execPath, join(import.meta.dirname, "real-sockets/kwire.ts")];

/** One client's part of a round. */
interface Turn {
  task: string;
  column: Column;
  records: number;
  cpuNanos: number;
  seconds: number;
}

const rounds = Number(process.argv[2] ?? 5);
if (!(rounds >= 1)) throw new Error(`ROUNDS: expected a positive number, got "${process.argv[2]}"`);

await using cluster = new Cluster({ KAFKA_JVM: "" });
// The records have old timestamps.
await cluster.start(1, ["log.retention.ms=-1"]);
writeSets(cluster.directory);
const port = cluster.address().split(":")[1]!;
const java = new JavaColumn("Java", [...JVM, "-cp", javaClassPath(), "RealSockets", port], cluster.directory);
const columns = [
  java,
  ...["simple", "fast"].map((name) => new Column(name, [...KWIRE, name, port], cluster.directory)),
];

for (const workload of WORKLOADS)
  for (const operation of ["produce", "fetch"])
    for (const column of columns) await column.time(formatTask(operation, workload), column === java ? 1500 : 300);

console.log(
  `Medians (lowest-highest) of ${rounds} rounds. The CPU time is the client's. Records/s includes the broker's work.\n`,
);
printTitles(["workload", "client", "CPU ns/record", "speed : Java's", "1,000 records/s"]);
for (const workload of WORKLOADS) {
  await createTopic(workload);
  const turns: Turn[][] = [];
  for (let round = 0; round < WARM_UP_ROUNDS + rounds; round++) turns.push(await runRound(workload, round));
  for (const turnsOfTask of Map.groupBy(turns.slice(WARM_UP_ROUNDS).flat(), ({ task }) => task).values())
    printTask(turnsOfTask);
}
for (const column of columns) column.stop();

/** Creates a partition for each batch, and writes the topic's ID to `TOPIC.id` for the clients. */
async function createTopic({ set, compression }: Workload): Promise<void> {
  const name = `${set}-${compression}`;
  const partitions = makeBatches(set).map((_, partition) => ({ partition }));
  const { topics } = await ask(cluster.address(), requests.CreateTopics(7), {
    topics: [{ name, numPartitions: partitions.length, replicationFactor: 1 }],
  });
  writeFileSync(join(cluster.directory, `${name}.id`), topics[0]!.topicId);
  await until(`the partitions of ${name}`, async () => {
    const { responses } = await ask(cluster.address(), requests.Fetch(12), { topics: [{ topic: name, partitions }] });
    return responses[0]!.partitions.every(({ errorCode }) => errorCode === 0);
  });
}

async function runRound(workload: Workload, round: number): Promise<Turn[]> {
  const batches = makeBatches(workload.set);
  const records = batches.flat();
  const order = round % 2 ? columns.toReversed() : columns;
  const turns: Turn[] = [];
  let requestCount = 0;
  for (const column of order) {
    const turn = await takeTurn(column, formatTask("write", workload));
    requestCount += turn.result;
    turns.push({ ...turn, records: turn.result * records.length });
  }
  // Consumers only add up records with an offset above 0.
  const skipped = round === 0 ? batches.map((batch) => batch[0]!) : [];
  const checksum = requestCount * sumRecords(records, workload.form) - sumRecords(skipped, workload.form);
  for (const column of order) {
    const turn = await takeTurn(column, formatTask("read", workload));
    equal(turn.result, checksum, `${column.name} has the wrong checksum in "${turn.task}"`);
    turns.push({ ...turn, records: requestCount * records.length });
  }
  return turns;
}

async function takeTurn(column: Column, task: string): Promise<Omit<Turn, "records"> & { result: number }> {
  const start = performance.now();
  const { cpuNanos, result } = await column.run(task);
  return { task, column, cpuNanos, result, seconds: (performance.now() - start) / 1000 };
}

function printTask(turns: Turn[]): void {
  const turnsByColumn = Map.groupBy(turns, ({ column }) => column);
  const javaTurns = turnsByColumn.get(java)!;
  for (const column of columns) {
    const clientTurns = turnsByColumn.get(column)!;
    printCells([
      turns[0]!.task,
      column.name,
      median(clientTurns.map(({ cpuNanos, records }) => cpuNanos / records)).toFixed(0),
      column === java
        ? ""
        : formatRange(clientTurns.map(({ cpuNanos }, round) => javaTurns[round]!.cpuNanos / cpuNanos)),
      median(clientTurns.map(({ records, seconds }) => records / seconds / 1000)).toFixed(0),
    ]);
  }
}
