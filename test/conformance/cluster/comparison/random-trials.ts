import { errorCodes } from "../../../../src/core/messages/index.ts";
import { randomOf } from "../../../random.ts";
import type { Conversation, Trial } from "./conversation.ts";
import { initProducer } from "./situations.ts";
import { valid } from "./valid-requests.ts";

type Choose = <Choice>(...choices: Choice[]) => Choice;
type Sequence = (conversation: Conversation, choose: Choose) => Promise<void>;

const STEPS = 20;
/** How far an epoch or a sequence number is from the right one. */
const SLIPS = [0, 0, 0, 0, 0, -1, 1];

const SEQUENCES: Readonly<Record<string, Sequence>> = {
  producer: writeIdempotently,
  "transactions-1": (conversation, choose) => runTransactions(conversation, choose, 1),
  "transactions-2": (conversation, choose) => runTransactions(conversation, choose, 2),
  "classic-group": useClassicGroup,
  "consumer-group": useConsumerGroup,
};

/** Sends requests of one client in a random order, some with a wrong epoch or sequence number. */
export function listRandomTrials(firstSeed = 1, seedCount = 20): Trial[] {
  return Object.entries(SEQUENCES).flatMap(([name, sequence]) =>
    Array.from(
      { length: seedCount },
      (_, i): Trial => ({
        id: `random/${name} seed=${firstSeed + i}`,
        run(conversation) {
          // Small seeds that are neighbours would give nearly the same numbers.
          const random = randomOf(Math.imul(firstSeed + i, 0x9e3779b1));
          return sequence(conversation, (...choices) => choices[Math.floor(random() * choices.length)]!);
        },
      }),
    ),
  );
}

/** @param nextSequences by epoch */
async function write(
  conversation: Conversation,
  version: number,
  nextSequences: Map<number, number>,
  { slip, transactional }: { slip: number; transactional: boolean },
): Promise<void> {
  const { producer } = conversation;
  const next = nextSequences.get(producer.producerEpoch) ?? 0;
  const baseSequence = Math.max(0, next + slip);
  const body = valid.produce(conversation, { ...producer, baseSequence, transactional });
  const { responses } = await conversation.compare(
    "Produce",
    version,
    body,
    `epoch ${producer.producerEpoch} sequence ${baseSequence}`,
  );
  if (responses?.[0]?.partitionResponses?.[0]?.errorCode === 0)
    nextSequences.set(producer.producerEpoch, Math.max(next, baseSequence + 1));
}

async function writeIdempotently(conversation: Conversation, choose: Choose): Promise<void> {
  const { producerId } = await conversation.send("InitProducerId", 4, { transactionalId: null });
  const nextSequences = new Map<number, number>();
  if (choose(true, false)) await conversation.send("Produce", 9, valid.produce(conversation));
  for (let step = 0; step < STEPS; step++) {
    const producerEpoch = Math.max(0, Math.max(0, ...nextSequences.keys()) + choose(0, 0, 0, ...SLIPS));
    conversation.producer = { producerId: producerId!, producerEpoch };
    await write(conversation, choose(3, 9, 13), nextSequences, {
      slip: choose(...SLIPS, -5, -6),
      transactional: false,
    });
  }
}

async function runTransactions(conversation: Conversation, choose: Choose, protocol: 1 | 2): Promise<void> {
  await initProducer(conversation);
  const nextSequences = new Map<number, number>();
  let epoch = 0;
  for (let step = 0; step < STEPS; step++) {
    conversation.producer.producerEpoch = Math.max(0, epoch + choose(...SLIPS));
    const note = `epoch ${conversation.producer.producerEpoch}`;
    const add = () => conversation.compare("AddPartitionsToTxn", choose(1, 3), valid.addPartition(conversation), note);
    // After a plain batch with a future epoch, Kafka could never write the markers.
    const transactional = choose(true, true, true, true, false) || conversation.producer.producerEpoch > epoch;
    const produce = () =>
      write(conversation, protocol === 1 ? choose(9, 11) : 13, nextSequences, {
        slip: choose(...SLIPS),
        transactional,
      });
    const end = async (): Promise<void> => {
      const body = valid.endTransaction(conversation, choose(true, false));
      const response = await conversation.compare(
        "EndTxn",
        protocol === 1 ? choose(1, 4) : 5,
        body,
        `${note} ${body.committed ? "commit" : "abort"}`,
      );
      if (!response.errorCode) epoch = response.producerEpoch ?? epoch;
    };
    const init = async (): Promise<void> => {
      const version = choose(2, 3, 5);
      const ask = () => conversation.compare("InitProducerId", version, valid.initProducer(conversation), note);
      let response = await ask();
      if (response.errorCode === errorCodes.CONCURRENT_TRANSACTIONS) response = await ask();
      if (!response.errorCode) epoch = response.producerEpoch!;
    };
    await choose<() => Promise<unknown>>(
      ...(protocol === 1 ? [add, add] : []),
      produce,
      produce,
      produce,
      end,
      end,
      init,
    )();
  }
  await conversation.compare("Fetch", 12, valid.fetch(conversation));
}

async function useClassicGroup(conversation: Conversation, choose: Choose): Promise<void> {
  const groupInstanceId = choose(null, null, "instance");
  let member = { memberId: "stranger", epoch: 1 };
  const join = async (memberId = member.memberId): Promise<void> => {
    const body = { ...valid.join(conversation), memberId, groupInstanceId };
    const response = await conversation.compare("JoinGroup", choose(5, 9), body);
    if (memberId && response.errorCode === errorCodes.UNKNOWN_MEMBER_ID) return join("");
    if (!memberId && response.errorCode === errorCodes.MEMBER_ID_REQUIRED) return join(response.memberId);
    member = { memberId: response.memberId!, epoch: response.generationId! };
  };
  for (let step = 0; step < STEPS; step++) {
    const isStranger = choose(...SLIPS) > 0;
    conversation.member = {
      memberId: isStranger ? "stranger" : member.memberId,
      epoch: member.epoch + choose(...SLIPS),
    };
    const note = `generation ${conversation.member.epoch}${isStranger ? " stranger" : ""}`;
    const sync = () =>
      conversation.compare("SyncGroup", choose(3, 5), { ...valid.sync(conversation), groupInstanceId }, note);
    await choose<() => Promise<unknown>>(
      join,
      join,
      sync,
      sync,
      () => conversation.compare("Heartbeat", 4, { ...valid.heartbeat(conversation), groupInstanceId }, note),
      () =>
        conversation.compare(
          "OffsetCommit",
          choose(7, 9),
          { ...valid.commit(conversation, BigInt(step)), groupInstanceId },
          note,
        ),
      () => conversation.compare("OffsetFetch", choose(7, 9), valid.fetchOffsets(conversation), note),
      () => conversation.compare("LeaveGroup", choose(2, 5), valid.leave(conversation), note),
    )();
  }
}

async function useConsumerGroup(conversation: Conversation, choose: Choose): Promise<void> {
  let epoch = 1;
  for (let step = 0; step < STEPS; step++) {
    conversation.member = { memberId: "member", epoch: epoch + choose(...SLIPS) };
    const note = `epoch ${conversation.member.epoch}`;
    const beat = (purpose: string, fields: object) => async (): Promise<void> => {
      const body = { ...valid.heartbeat(conversation), ...fields };
      const { memberEpoch = 0 } = await conversation.compare("ConsumerGroupHeartbeat", 1, body, `${note} ${purpose}`);
      if (memberEpoch > 0) epoch = memberEpoch;
    };
    const join = beat("join", valid.joinByHeartbeat(conversation));
    await choose<() => Promise<unknown>>(
      join,
      join,
      beat("stay", {}),
      beat("acknowledge", valid.acknowledge(conversation)),
      beat("release", { topicPartitions: [] }),
      beat("subscribe", { subscribedTopicNames: [conversation.topic.name] }),
      beat("unsubscribe", { subscribedTopicNames: [] }),
      beat("leave", { memberEpoch: -1 }),
      () => conversation.compare("OffsetCommit", choose(8, 9, 10), valid.commit(conversation, BigInt(step)), note),
      () => conversation.compare("OffsetFetch", choose(8, 10), valid.fetchOffsets(conversation), note),
    )();
  }
}
