// The topics and groups that take part in a test. A tap can run many tests, and earlier clients may still be connected.
import type { PartitionReader, PartitionReading } from "../ledger/index.ts";
import { isInternal } from "./groups/group-work.ts";
import type { DeadLetter } from "./groups/share-progress.ts";
import type { TestNames, TestRun } from "./remarks.ts";

/** Lists the names of a test, without the topics outside `--only-topic`, and the internal ones of Kafka Streams. */
export function listTestNames(run: TestRun, deadLetters: readonly DeadLetter[] = []): TestNames {
  const { history, roles, ledger, consumers, isJudged } = run;
  const members = listMembers(run);
  const subscribed = [...consumers.shares.groups.values()].flatMap((activity) => [...activity.subscribed]);
  const inputs = new Set([...listTestReadings(run).map(({ named }) => named.topic), ...subscribed]);
  const written = Array.from(history.writers.values(), ({ partition }) => partition.topic);
  const earlierReaders = new Set(
    ledger.readings.flatMap(({ named, readers }) =>
      readers.map(({ client: { name, host } }) => `${named.topic} ${name === host ? "" : name}`),
    ),
  );
  // A producer looks its topic up, even if it never gets a write through.
  const lookedUp = [...roles.lookedUp]
    .filter(
      ([topic, clients]) => !inputs.has(topic) && clients.values().some((id) => !earlierReaders.has(`${topic} ${id}`)),
    )
    .map(([topic]) => topic);
  const select = (topics: string[]): string[] =>
    [...new Set(topics)].filter((topic) => isJudged(topic) && !members.some((group) => isInternal(topic, group)));
  return {
    outputs: select([...written, ...lookedUp, ...deadLetters.map(({ log }) => log.topic)]),
    inputs: select([...inputs]),
    groups: members.filter((group) => {
      const topics = [...topicsOfGroup(group, run), ...(consumers.shares.groups.get(group)?.subscribed ?? [])];
      return topics.length === 0 || topics.some(isJudged);
    }),
  };
}

/** Lists the readings that began in this test, or got records in it. */
export function listTestReadings({ ledger, consumers, exchangesBefore }: TestRun): PartitionReading[] {
  const isOfTest = (reader: PartitionReader): boolean =>
    consumers.passes.has(reader) || (reader.runs[0] ?? reader.asked).exchange > exchangesBefore;
  return ledger.readings.filter(({ readers }) => readers.some(isOfTest));
}

/** The topics for which a group has asked for its offsets, or has committed some. */
export function topicsOfGroup(group: string, { ledger }: TestRun): string[] {
  const own = [...ledger.commits.all.values()].filter((entry) => entry.group === group && !entry.partition.isFormer);
  return [...new Set(own.map(({ partition }) => partition.topic))];
}

/** An admin client also looks for coordinators, and changes offsets. */
function listMembers(run: TestRun): string[] {
  const { members, searching, commits } = run.consumers;
  if (!run.roles.hasProducerOrConsumer && members.size === 0) return [];
  const reading = listTestReadings(run).flatMap(({ group }) => group ?? []);
  return [...new Set([...members, ...reading, ...commits.keys(), ...searching])];
}
