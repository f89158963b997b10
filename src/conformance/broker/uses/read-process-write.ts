import { ImitatedFetcher } from "../imitation/fetcher.ts";
import type { ImitatedClient } from "../imitation/imitated-client.ts";
import { UseProblem } from "../imitation/problem.ts";
import { ImitatedProducer } from "../imitation/transactional-producer.ts";
import { APPLICATION_LIBRARY } from "../results/application-steps.ts";
import { awaitCommittedOffset, describeCommit } from "./committed-offsets.ts";
import { readFirstRecords } from "./consume.ts";
import type { ImitatedMember } from "./group-member.ts";
import { ImitatedGroup } from "./imitated-group.ts";
import type { UseScene } from "./use-scene.ts";

const [INPUT, OUTPUT] = [0, 1];
/** Why a reader must not get these values in the end. */
const FATES: ReadonlyMap<string, string> = new Map([
  ["open", "whose transaction a new producer's InitProducerId has aborted"],
  ["aborted", "whose transaction EndTxn has aborted"],
]);

/** Turns the records of one partition into those of another, exactly once, after a producer has left a transaction open. */
export async function readProcessWrite(client: ImitatedClient, scene: UseScene): Promise<void> {
  const isApplication = client.profile.id === APPLICATION_LIBRARY;
  const reader = new ImitatedFetcher(scene.addClient("consumer"), OUTPUT);
  const expectOutput = (offset: bigint, values: readonly string[], fates = FATES): Promise<void> => {
    scene.begin("read-committed");
    return reader.readCommitted(offset, values, fates);
  };
  const { offsets, firstProducer } = await ImitatedGroup.run(client, scene, async (group, member) => {
    group.requireSecondPartition("the producer had no partition to write to");
    const { leaderEpoch } = await readFirstRecords(member, INPUT, scene);
    await scene.append(OUTPUT, ["plain"]);
    const oldProducer = await ImitatedProducer.start(scene.addClient("producer"));
    await oldProducer.write({ index: OUTPUT, values: ["open"] });
    await expectOutput(0n, ["plain"], new Map([["open", "whose transaction is still open"]]));
    scene.begin("come-back");
    const producer = await ImitatedProducer.start(scene.addClient("producer"));
    scene.begin("commit-in-transaction");
    const written = await processInput(producer, member, leaderEpoch);
    scene.begin("come-back");
    await expectFenced(oldProducer);
    return { offsets: written, firstProducer: oldProducer };
  });
  await expectOutput(0n, ["plain", "first", "second"]);
  for (const offset of offsets) await expectOutput(offset, ["second"]);
  if (!isApplication) return;
  scene.begin("read-to-end");
  await reader.readToEnd();
  scene.begin("find-unused-id");
  expectFirstEpoch(firstProducer);
}

/** Flink tries one transactional ID after the other, until it finds an unused one by its epoch. */
function expectFirstEpoch({ init }: ImitatedProducer): void {
  const { producerEpoch } = init.body;
  if (producerEpoch !== 0)
    throw init.stops("producerEpoch", `gives a new transactional ID the epoch ${producerEpoch} instead of 0`);
}

/** Commits, aborts and commits. Returns the offsets of the last two records. */
async function processInput(
  producer: ImitatedProducer,
  member: ImitatedMember,
  leaderEpoch: number,
): Promise<bigint[]> {
  const { client } = member;
  if (client.has("refusesOldVersions")) client.requireVersion("TxnOffsetCommit", 3, "commit a member's offsets");
  const write = (value: string): Promise<bigint> => producer.write({ index: OUTPUT, values: [value] });
  const end = async (ending: "commit" | "abort", inputOffset: bigint): Promise<void> => {
    const group = { groupId: client.name, memberId: client.memberId, generationIdOrMemberEpoch: member.generationId };
    if (ending === "commit" || !client.has("abortsWithoutOffsets"))
      await producer.sendOffsets({ ...group, topics: describeCommit(client, INPUT, inputOffset, leaderEpoch) });
    await producer.end(ending);
  };
  await write("first");
  await end("commit", 1n);
  const abortedOffset = await write("aborted");
  await end("abort", 2n);
  await awaitCommittedOffset(client, 1n, "EndTxn has committed offset 1 and aborted offset 2");
  // Kafka Streams also commits input that has led to no output.
  if (client.profile.id === APPLICATION_LIBRARY) {
    await end("commit", 2n);
    await awaitCommittedOffset(client, 2n, "the commit of a transaction without records");
  }
  const lastOffset = await write("second");
  await end("commit", 3n);
  await awaitCommittedOffset(client, 3n, "a transaction's commit");
  return [abortedOffset, lastOffset].filter((offset) => offset >= 0n);
}

/** Any error tells the application that its commit has failed. */
async function expectFenced(oldProducer: ImitatedProducer): Promise<void> {
  const accepted = await oldProducer.end("commit").catch((error) => {
    if (!(error instanceof UseProblem) || error.details.symptom?.kind !== "error") throw error;
  });
  if (accepted) throw accepted.stops("errorCode", "accepts the commit of a producer that another one has replaced");
}
