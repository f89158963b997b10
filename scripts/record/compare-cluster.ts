// Sends the same requests to a broker and to the scripted cluster, and prints where their responses differ.
// Run: npm run script -- record/compare-cluster [HOST:PORT] [--record | --seed FIRST]
// Without an address, it starts three nodes of Kafka, which needs Java 25 and Maven. Only name a cluster that you can
// throw away, because about 1,000 topics stay there. `--record` saves the responses for the tests.
// `--seed` runs only the random sequences, with other seeds.
import { parseArgs } from "node:util";
import { parseAddress } from "../../src/live/client/index.ts";
import { findDifference } from "../../test/conformance/cluster/comparison/compare.ts";
import { runTrial, type Trial } from "../../test/conformance/cluster/comparison/conversation.ts";
import { listFieldTrials } from "../../test/conformance/cluster/comparison/field-trials.ts";
import { isKnownDifference } from "../../test/conformance/cluster/comparison/known-differences.ts";
import { listRandomTrials } from "../../test/conformance/cluster/comparison/random-trials.ts";
import { type Answers, writeRecording } from "../../test/conformance/cluster/comparison/recording.ts";
import { RemoteCluster } from "../../test/conformance/cluster/comparison/remote-cluster.ts";
import { Cluster } from "../../test/e2e/kafka/cluster.ts";

/** With these, Kafka assigns partitions in the heartbeat itself, so that its responses don't depend on time. */
const SETTINGS = [
  "auto.create.topics.enable=false",
  "group.consumer.assignment.interval.ms=0",
  "group.consumer.assignor.offload.enable=false",
];
const TRIALS_AT_ONCE = 12;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { record: { type: "boolean" }, seed: { type: "string" } },
});
if (values.seed !== undefined && (values.record || !/^\d+$/.test(values.seed)))
  throw new Error("--seed: expected a whole number, and no --record");
const fieldTrials = values.seed ? [] : listFieldTrials();
const randomTrials = listRandomTrials(Number(values.seed ?? 1));
const trials = [...fieldTrials, ...randomTrials];

async function collectAnswers(address: string | undefined): Promise<Answers> {
  await using kafka = new Cluster();
  if (!address) await kafka.startThree(SETTINGS);
  const { address: host, port } = parseAddress(address ?? kafka.address(), "the broker");
  const remote = new RemoteCluster({ host, port });
  await remote.prepare();
  const answers: Answers = new Map(trials.map(({ id }) => [id, []]));
  const work = async (queue: Iterable<Trial>): Promise<void> => {
    for (const trial of queue) {
      const exchanges = await runTrial(trial, remote).catch((error: Error) => [
        { answer: `failed (${error.message})` },
      ]);
      answers.set(
        trial.id,
        exchanges.map(({ answer }) => answer),
      );
    }
  };
  const sharedQueue = fieldTrials.values();
  await Promise.all(Array.from({ length: TRIALS_AT_ONCE }, () => work(sharedQueue)));
  // One at a time: Kafka verifies the batches of several producers together, and one's version decides the errors of all.
  await work(randomTrials);
  return answers;
}

const answers = await collectAnswers(positionals[0]);
if (values.record) writeRecording(answers);
const counts = { known: 0, new: 0 };
for (const trial of trials) {
  const difference = await findDifference(trial, answers.get(trial.id)!);
  if (!difference) continue;
  counts[isKnownDifference(trial.id) ? "known" : "new"]++;
  if (!isKnownDifference(trial.id)) console.log(difference);
}
console.log(
  `${trials.length} trials with ${[...answers.values()].flat().length} responses: ${counts.new} new and ${counts.known} known differences`,
);
process.exitCode = counts.new > 0 ? 1 : 0;
