import { setTimeout as sleep } from "node:timers/promises";
import { until } from "../../test/e2e/kafka/cluster.ts";
import type { Edit } from "./releases.ts";
import type { Row } from "./trial.ts";

/** Record 1 is stored, but its response is lost. The size limit drops before its retry arrives. */
const RETRY_REJECTED: Omit<Row, "name" | "library"> = {
  harm: "lost",
  workload: "transactions",
  transactionVersion: 1,
  rounds: ["a-0", "a-0", "a-0"],
  largeRecord: 1,
  kafkaError: "MESSAGE_TOO_LARGE",
  async run(trial) {
    // `mid-sequence` wouldn't match with `transaction.version` 2, where each transaction starts at sequence 0.
    trial.addFault("Produce skip=1 times=1 disconnect after");
    trial.addFault("Produce skip=1 times=1 delay=3s");
    await trial.start();
    await trial.waitForRecord("a", 1);
    await trial.configure("a", "max.message.bytes", "500");
  },
};

/** The group moves to another broker while the consumer asks for its commits. */
const COORDINATOR_MOVES: Omit<Row, "name" | "harm"> = {
  library: "aiokafka",
  workload: "classic",
  kafkaError: "NOT_COORDINATOR",
  runsAlone: true,
  async run(trial) {
    await trial.cluster.moveLeader("__consumer_offsets", [1, 2]);
    const slowRequest = trial.addFault("OffsetFetch times=1 delay=4s");
    await trial.start();
    await slowRequest.waitForHits();
    await trial.cluster.moveLeader("__consumer_offsets", [2, 1]);
    await trial.appendUntilDelivered();
  },
};

/** The loop in the Javadoc of `KafkaProducer`: send without waiting, commit, and abort if that throws. */
const JAVA_COMMIT_WITHOUT_WAITING: readonly Edit[] = [
  ["for (int id : pending.keySet()) {", 'succeeded &= attempt(event("error"), producer::commitTransaction); $&'],
  [' && end.equals("commit") && attempt(event("error"), producer::commitTransaction)', ""],
];

/** Gives each record a call of its own, and doesn't wait between the calls. */
const KAFKAJS_OVERLAPPING_SENDS: Edit = [
  "await send(transaction ?? producer, records);",
  "await Promise.all(records.map((record) => send(producer, [record])));",
];

/** `catalog/clients/reports/` refers to these rows by their names. */
export const ROWS: readonly Row[] = [
  { ...RETRY_REJECTED, name: "java-retry-rejected", library: "java", edits: JAVA_COMMIT_WITHOUT_WAITING },
  { ...RETRY_REJECTED, name: "java-abort-races", library: "java", tries: 30 },
  { ...RETRY_REJECTED, name: "franz-go-retry-rejected", library: "franz-go" },
  {
    ...RETRY_REJECTED,
    name: "kafkajs-retry-rejected",
    library: "kafkajs",
    workload: "idempotent",
    transactionVersion: 2,
  },
  {
    name: "kafkajs-sends-overlap",
    library: "kafkajs",
    harm: "lost",
    workload: "idempotent",
    edits: [KAFKAJS_OVERLAPPING_SENDS],
    rounds: ["a-0", "a-0 a-0"],
    async run(trial) {
      trial.addFault("Produce skip=1 times=1 disconnect after");
      await trial.start();
    },
  },
  {
    ...RETRY_REJECTED,
    name: "kafka-python-retry-split",
    library: "kafka-python",
    harm: "stored twice",
    workload: "idempotent",
    transactionVersion: 2,
    rounds: ["a-0", "a-0 a-0 a-0 a-0"],
    largeRecord: 4,
    tries: 3,
  },
  {
    name: "java-later-batch-rejected",
    library: "java",
    harm: "stored twice",
    workload: "idempotent",
    // The last two requests wait for the delayed one, so both are under way when the error arrives.
    rounds: ["a-0", "a-0 continue", "pause=300ms a-0 continue", "pause=300ms a-0"],
    largeRecord: 3,
    kafkaError: "MESSAGE_TOO_LARGE",
    tries: 3,
    async run(trial) {
      await trial.configure("a", "max.message.bytes", "500");
      trial.addFault("Produce mid-sequence times=1 delay=2s");
      trial.addFault("Produce mid-sequence times=1 error=REQUEST_TIMED_OUT after");
      await trial.start();
    },
  },
  {
    name: "librdkafka-first-batch-overtaken",
    library: "librdkafka",
    harm: "lost",
    workload: "idempotent",
    rounds: ["a-0", "b-0 continue", "pause=5s b-0"],
    kafkaError: "NOT_ENOUGH_REPLICAS",
    async run(trial) {
      await trial.append("b", 1);
      await trial.configure("b", "min.insync.replicas", "2");
      const slowResponse = trial.addFault("Produce topic=b times=1 delay=8s after");
      await trial.start();
      await slowResponse.waitForHits();
      await sleep(1000);
      await trial.configure("b", "min.insync.replicas", "1");
    },
  },
  {
    name: "librdkafka-other-partition-rejected",
    library: "librdkafka",
    harm: "stored twice",
    workload: "idempotent",
    rounds: ["a-0 b-0", "a-0 b-0"],
    largeRecord: 3,
    kafkaError: "MESSAGE_TOO_LARGE",
    async run(trial) {
      // The lowest limit that librdkafka can have too.
      await trial.configure("b", "max.message.bytes", "1000");
      trial.addFault("Produce topic=a mid-sequence times=5 disconnect after");
      await trial.start();
    },
  },
  {
    name: "librdkafka-abort-during-retry",
    library: "librdkafka",
    harm: "lost",
    workload: "transactions",
    rounds: ["a-0 b-0", "a-0 b-0", "a-0"],
    largeRecord: 3,
    kafkaError: "MESSAGE_TOO_LARGE",
    tries: 5,
    async run(trial) {
      await trial.configure("b", "max.message.bytes", "500");
      // The rejection must arrive while the other batch waits for its retry. If that is in flight, `flush` hangs.
      trial.addFault("Produce topic=b mid-sequence times=1 delay=1s");
      trial.addFault("Produce topic=a mid-sequence times=5 disconnect after");
      await trial.start();
    },
  },
  {
    name: "kafkajs-leaders-merge",
    library: "kafkajs",
    harm: "lost",
    workload: "plain",
    rounds: ["a-0 b-0", "pause=5s a-0 b-0"],
    kafkaError: "NOT_LEADER_OR_FOLLOWER",
    async run(trial) {
      await trial.start();
      await trial.waitForRecord("a", 0);
      await trial.moveLeader("a", [2, 1]);
    },
  },
  {
    name: "kafkajs-other-node-slow",
    library: "kafkajs",
    harm: "stored twice",
    workload: "idempotent",
    rounds: ["a-0 b-0"],
    tries: 10,
    async run(trial) {
      await trial.configure("b", "min.insync.replicas", "2");
      trial.addFault("Produce topic=a times=1 delay=3s after");
      await trial.start();
      await until("a refusal", async () => trial.listErrors().some((line) => line.includes("NOT_ENOUGH_REPLICAS")));
      await trial.configure("b", "min.insync.replicas", "1");
    },
  },
  {
    name: "kafkajs-add-partitions-fails",
    library: "kafkajs",
    harm: "stored twice",
    workload: "transactions",
    rounds: ["a-0 b-0"],
    tries: 10,
    async run(trial) {
      trial.addFault("AddPartitionsToTxn topic=b times=1 error=COORDINATOR_LOAD_IN_PROGRESS");
      trial.addFault("Produce topic=a times=1 delay=3s after");
      await trial.start();
    },
  },
  {
    ...COORDINATOR_MOVES,
    name: "aiokafka-coordinator-moves",
    harm: "lost",
    edits: [['auto_offset_reset=job.get("offsetReset", "earliest"), ', ""]],
  },
  { ...COORDINATOR_MOVES, name: "aiokafka-reset-to-earliest", harm: "delivered before the commit" },
];
