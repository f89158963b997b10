import type { StructValue } from "../../../../src/core/layout/index.ts";
import { encodeBatch, type NewRecord } from "../../../../src/core/records/index.ts";
import { encodeUtf8, joinBytes } from "../../../../src/core/wire/index.ts";
import { exercise } from "../exercise/exercise.ts";
import { chapter, codes, excerpt, type Guide, python, section, talk } from "../guide.ts";
import { type Message, recordBatches, request, response } from "../message.ts";
import { clientId, topicId as orders, midnight as timestamp } from "../orders.ts";

const transactionalId = "billing-1";
const groupId = "billing";
const invoices = "mB2bQxXzS0eKjU7dVw3h9A";
const record = (key: string, value: string): NewRecord => ({
  timestamp,
  key: encodeUtf8(key),
  value: encodeUtf8(value),
});
const producer = { producerId: 7n, producerEpoch: 0 };
const noProducer = { producerId: -1n, producerEpoch: -1 };
const sent = { partitionLeaderEpoch: -1, baseSequence: 0, ...producer };
const twoRecords = encodeBatch({ ...sent, producerId: 4000n, records: [record("a", "1"), record("b", "2")] });
const invoice = encodeBatch({ ...sent, transactional: true, records: [record("order-1", "paid")] });

const ask = (api: string, version: number, correlationId: number, body: StructValue): Message =>
  request(api, version, { correlationId, clientId }, body);
const produce = (
  correlationId: number,
  transactionalId: string | null,
  topicId: string,
  records: Uint8Array,
): Message =>
  ask("Produce", 13, correlationId, {
    transactionalId,
    acks: -1,
    timeoutMs: 20000,
    topicData: [{ topicId, partitionData: [{ index: 0, records }] }],
  });
const produced = (correlationId: number, topicId: string, more: StructValue = {}): Message =>
  response("Produce", 13, correlationId, {
    responses: [{ topicId, partitionResponses: [{ index: 0, baseOffset: 0n, logStartOffset: 0n, ...more }] }],
  });
const init = (correlationId: number, transactionalId: string | null): Message =>
  ask("InitProducerId", 5, correlationId, { transactionalId, transactionTimeoutMs: 5000 });
const endTxn = (correlationId: number, producerEpoch: number, committed: boolean): Message =>
  ask("EndTxn", 5, correlationId, { transactionalId, producerId: 7n, producerEpoch, committed });

/** A marker as the broker writes it. The key says commit (1) or abort (0), the value has the coordinator's epoch. */
function marker(baseOffset: bigint, producerEpoch: number, type: 0 | 1): Uint8Array {
  const records = [{ timestamp, key: Uint8Array.of(0, 0, 0, type), value: new Uint8Array(6) }];
  const owner = { producerId: 7n, producerEpoch, baseSequence: -1 };
  return encodeBatch({ baseOffset, partitionLeaderEpoch: 0, ...owner, transactional: true, control: true, records });
}
const abortedInvoice = encodeBatch({
  ...sent,
  baseOffset: 2n,
  partitionLeaderEpoch: 0,
  producerEpoch: 1,
  transactional: true,
  records: [record("order-2", "paid")],
});

const talks = {
  id: init(1, null),
  given: response("InitProducerId", 5, 1, { producerId: 4000n, producerEpoch: 0 }),
  numbered: produce(2, null, orders, twoRecords),
  again: produced(3, orders, { logAppendTimeMs: timestamp }),
  find: ask("FindCoordinator", 6, 4, { keyType: 1, coordinatorKeys: [transactionalId] }),
  found: response("FindCoordinator", 6, 4, {
    coordinators: [{ key: transactionalId, nodeId: 1, host: "localhost", port: 9092, errorMessage: "" }],
  }),
  start: init(5, transactionalId),
  started: response("InitProducerId", 5, 5, producer),
  write: produce(6, transactionalId, invoices, invoice),
  offsets: ask("TxnOffsetCommit", 6, 7, {
    transactionalId,
    groupId,
    ...producer,
    generationIdOrMemberEpoch: 1,
    memberId: "my-app-1",
    topics: [
      {
        topicId: orders,
        partitions: [{ partitionIndex: 0, committedOffset: 1n, committedLeaderEpoch: 0, committedMetadata: "" }],
      },
    ],
  }),
  commit: endTxn(8, 0, true),
  committed: response("EndTxn", 5, 8, { producerId: 7n, producerEpoch: 1 }),
  marker: recordBatches("Control batch", marker(1n, 1, 1)),
  read: response("Fetch", 17, 12, {
    responses: [
      {
        topicId: invoices,
        partitions: [
          {
            partitionIndex: 0,
            highWatermark: 4n,
            lastStableOffset: 4n,
            logStartOffset: 0n,
            abortedTransactions: [{ producerId: 7n, firstOffset: 2n }],
            records: joinBytes([abortedInvoice, marker(3n, 2, 0)]),
          },
        ],
      },
    ],
  }),
  add: ask("AddPartitionsToTxn", 3, 10, {
    v3AndBelowTransactionalId: transactionalId,
    v3AndBelowProducerId: 7n,
    v3AndBelowProducerEpoch: 0,
    v3AndBelowTopics: [{ name: "invoices", partitions: [0] }],
  }),
  fenced: response("EndTxn", 5, 9, { errorCode: 90, ...noProducer }),
};

const loop = `def read_committed(batches, aborted, use):
    skip = set()
    for batch in batches:
        while aborted and aborted[0].first_offset <= batch.last_offset:
            skip.add(aborted.pop(0).producer_id)
        if batch.is_control:
            if batch.is_abort:
                skip.discard(batch.producer_id)
        elif not (batch.is_transactional and batch.producer_id in skip):
            use(batch.records)`;

/** The reader writes without duplicates, then in a transaction. */
export const transactions: Guide = {
  slug: "transactions",
  title: "Kafka transactions and idempotent producers, byte by byte",
  lead: [
    "Write each record once, even if you have to send it twice. Then write and read in one transaction: everything counts, or nothing does.",
  ],
  ends: ["You", "coordinator"],
  diagram: [
    {
      ends: ["You", "Kafka"],
      lines: [
        ["id", "InitProducerId", "out"],
        ["given", "producer 4000", "in"],
        ["numbered", "records 0, 1", "out"],
        ["again", "duplicate", "in"],
        ["find", "FindCoordinator", "out"],
        ["found", "broker 1", "in"],
        ["start", "InitProducerId", "out"],
        ["started", "producer 7", "in"],
        ["write", "Produce", "out"],
        ["offsets", "offsets", "out"],
        ["commit", "EndTxn", "out"],
        ["committed", "done", "in"],
        ["marker", "marker", "in"],
        ["read", "read", "in"],
        ["fenced", "fenced", "in"],
      ],
    },
  ],
  // biome-ignore format: a step is a line
  parts: [
    chapter("producer", "Get a producer ID", "You send a batch, and no response comes. Did the broker store it? If you send it again, it may be there twice. With a producer ID, the broker notices."),
    talk("id", "“I need a producer ID.”", talks.id, [
      [6, "Size and header", "", "API key 22, version 5, correlation ID 1."],
      [1, "Transactional ID", "none", "Not yet. See [transactions](#coordinator)."],
      [1, "Timeout", "5 seconds", "Only for transactions."],
      [2, "Producer", "none yet", "-1 and -1."],
      [1, "Tagged fields", "0", "The end."],
    ], { ends: ["You", "any broker"] }),
    talk("given", "“You're 4000.”", talks.given, [
      [4, "Size and header", "", "Correlation ID 1, and a throttle time of 0."],
      [1, "Error", "0", "If you get 14, wait and ask again: the broker has just started."],
      [1, "Producer ID", "4000", "Nobody else has it."],
      [1, "Epoch", "0", "Your first."],
      [1, "Tagged fields", "0", "The end."],
    ], { ends: ["You", "broker"] }),
    chapter("sequence", "Number your records", "Write the producer ID and the epoch into each batch, plus a sequence number. It counts the records that you've sent to this partition."),
    talk("numbered", "“Records 0 and 1 of producer 4000.”", talks.numbered, [
      [14, "Request", "", "A normal Produce request. Set acks to -1, or you can lose records when the leader changes."],
      [9, "Start of the batch", "", "Base offset to max timestamp, [as in any batch](guides/record-batches/)."],
      [2, "Producer", "4000, epoch 0", "As you got them."],
      [1, "Base sequence", "0", "This batch has two records, so the next one for this partition starts at 2. Each partition has its own count."],
      [1, "Number of records", "2", "Both follow."],
      [14, "Records", "", "Nothing new in here."],
      [3, "Tagged fields", "0", "The end."],
    ], { ends: ["You", "leader"] }),
    chapter("duplicate", "No response? Send the same bytes again", "Don't change the batch, and don't give it a new number. The broker remembers the last five batches of each producer and partition. So have at most five requests on the way."),
    talk("again", "“Stored at offset 0.” And still only once", talks.again, [
      [3, "Size and header", "", "Correlation ID 3."],
      [4, "Partition", "0", "One topic, one partition."],
      [1, "Error", "0", "For a duplicate as well."],
      [1, "Offset", "0", "Where the batch was stored the first time."],
      [6, "The rest", "", "As in any Produce response."],
      [2, "Throttle time", "0 ms", "The end."],
    ], { ends: ["You", "leader"] }),
    section("order", "When the numbers don't fit", "", codes([
      [45, "OUT_OF_ORDER_SEQUENCE_NUMBER", "There's a gap, or the batch is older than the last five. If an earlier batch is still on its way, wait for it, then send this one again. Otherwise a batch is lost: report it, add 1 to your epoch and count from 0."],
      [47, "INVALID_PRODUCER_EPOCH", "The partition has seen a higher epoch of this producer."],
    ])),
    chapter("coordinator", "Transactions: find your coordinator", "Your app reads an order and writes an invoice. If it crashes in between, the order is lost or billed twice. In a transaction, both happen or neither does. First choose a transactional ID. It stays the same when the app restarts, and no two running instances share it."),
    excerpt("find", "“Who looks after *billing-1*?”", talks.find, ["keyType", "coordinatorKeys[0]"], ['The same request as for a [consumer group](guides/consumer-groups/#find), but with key type 1.'], ["You", "any broker"]),
    excerpt("found", "“Broker 1.”", talks.found, ["nodeId", "host", "port"], ["Connect to this address. If you get error 15, wait and ask again. A new cluster needs a moment."], ["You", "broker"]),
    chapter("start-over", "Take over from the last instance", "Send InitProducerId again, this time with the transactional ID, and to the coordinator. Do it once, when your app starts."),
    talk("start", "“I'm *billing-1*, and I've just started.”", talks.start, [
      [6, "Size and header", "", "Correlation ID 5."],
      [1, "Transactional ID", transactionalId, "The same after each restart."],
      [1, "Timeout", "5 seconds", "If a transaction takes longer, the coordinator aborts it. The Java client sends one minute."],
      [2, "Producer", "none yet", "-1 and -1."],
      [1, "Tagged fields", "0", "The end."],
    ]),
    talk("started", "“You're 7, epoch 0.”", talks.started, [
      [4, "Size and header", "", "Correlation ID 5."],
      [1, "Error", "0", "If you get 51, the coordinator is still aborting what the last instance left open. Wait and ask again."],
      [1, "Producer ID", "7", "Belongs to the transactional ID."],
      [1, "Epoch", "0", "Goes up with each restart. Older epochs are refused from now on."],
      [1, "Tagged fields", "0", "The end."],
    ]),
    chapter("transaction", "Write, and say what you read", "There's no request to begin a transaction. It begins with your first write."),
    talk("write", "“An invoice, in my transaction.”", talks.write, [
      [6, "Size and header", "", "Correlation ID 6."],
      [1, "Transactional ID", transactionalId, "Without it, you get error 53."],
      [7, "Partition", "0", "Acks, timeout and topic ID, as always."],
      [0, "Old brokers", "", "Up to version 11, first send AddPartitionsToTxn to the coordinator, or you get an error. [More below](#old)."],
      [5, "Start of the batch", "", "Base offset to CRC."],
      [1, "Attributes", "16", "`10`: this batch belongs to a transaction."],
      [3, "Offset and times", "", "As always."],
      [3, "Producer", "7, epoch 0", "Sequence numbers start at 0 in each transaction."],
      [8, "Record", "order-1: paid", "Consumers that ask for committed records don't see it yet."],
      [3, "Tagged fields", "0", "The end."],
    ], { ends: ["You", "leader"] }),
    talk("offsets", "“I've read the orders up to 0.”", talks.offsets, [
      [6, "Size and header", "", "API key 28, correlation ID 7. Send it to the coordinator of your consumer group: FindCoordinator with key type 0."],
      [1, "Transactional ID", transactionalId, "As before."],
      [1, "Group", groupId, "The consumer group that you read the order with."],
      [2, "Producer", "7, epoch 0", "As before."],
      [3, "Member", "", "Generation, member ID and instance ID, as your consumer has them. If your partitions now belong to someone else, the commit fails."],
      [4, "Partition", "0", "The topic *orders*, by its ID."],
      [1, "Next offset", "1", "The next order to read, not the last one that you've read."],
      [5, "The rest", "", "Leader epoch, an empty comment, tag counts."],
    ], { ends: ["You", "group coordinator"], after: "The group keeps its old offset until you commit." }),
    chapter("end", "Commit", "Wait until all your writes are confirmed. Then tell the coordinator how it ends."),
    talk("commit", "“Commit.”", talks.commit, [
      [6, "Size and header", "", "API key 26, correlation ID 8."],
      [3, "Producer", "billing-1: 7, epoch 0", "Only the latest instance may commit."],
      [1, "Commit?", "yes", "0 aborts the transaction."],
      [1, "Tagged fields", "0", "The end."],
    ]),
    talk("committed", "“Done. You're in epoch 1 now.”", talks.committed, [
      [4, "Size and header", "", "Correlation ID 8."],
      [1, "Error", "0", "The decision is final. If the response gets lost, send the same request again."],
      [2, "Producer", "7, epoch 1", "Use the new epoch from now on, and count from 0 again. A late batch from the last transaction can't slip into the next one."],
      [1, "Tagged fields", "0", "The end."],
    ], { after: "If you wrote nothing, don't send EndTxn. You'd get error 48." }),
    exercise("abort", "Abort one", "Something went wrong in a later transaction, and you're in epoch 5. Below is the EndTxn request that committed the first one. Change it so that it aborts yours, with correlation ID {ID}.", endTxn(300, 5, false), {
      given: talks.commit.traced.bytes,
      why: {
        producerId: "Your producer ID is still 7. Only the epoch changes.",
        producerEpoch: "The epoch is 5, in two bytes. With an old one, the coordinator takes you for an instance that has been replaced.",
        committed: "1 commits, 0 aborts.",
      },
      done: "Consumers that only read committed records never see what you wrote.",
    }),
    chapter("log", "What's in the log", "The coordinator now adds a marker to each partition of the transaction. It's a [control batch](guides/record-batches/#control), and it takes up an offset."),
    excerpt("marker", "“Producer 7 has committed.”", talks.marker, ["baseOffset", "attributes", "producerId", "producerEpoch", "type"], ["The marker is right after your invoice, and already has the new epoch. Type 1 is commit, 0 is abort."]),
    chapter("consumer", "Read only what was committed", "Set IsolationLevel to 1 in your Fetch request. You then get nothing from transactions that are still open. But you do get the aborted ones, and have to skip them. Here, the second invoice was aborted:"),
    talk("read", "“Skip producer 7 from offset 2.”", talks.read, [
      [3, "Size and header", "", "Correlation ID 12."],
      [8, "Partition", "0", "No errors. You asked from offset 2."],
      [3, "Offsets", "4", "High watermark, last stable offset, start of the log. An open transaction would hold the last stable offset back, and you'd get nothing after it."],
      [4, "Aborted transactions", "1", "Producer 7, from offset 2."],
      [2, "Records", "", "Preferred replica and size."],
      [20, "Batch", "offset 2", "From producer 7, in a transaction. Skip it."],
      [24, "Marker", "offset 3", "Producer 7 aborts. Skip the marker too. After it, read this producer's batches again."],
      [3, "Tagged fields", "0", "The end."],
    ], { ends: ["You", "leader"] }),
    section("code", "In code", "Sort the aborted transactions by their first offset, then:", python(loop)),
    section("fencing", "Two instances with the same ID", "The old instance wasn't dead, only slow. The new one has called InitProducerId, so the epoch has gone up. Now the old one wants to commit:"),
    talk("fenced", "“You've been replaced.”", talks.fenced, [
      [4, "Size and header", "", "Correlation ID 9."],
      [1, "Error", "90", "PRODUCER_FENCED. Stop, and don't retry. For Produce and TxnOffsetCommit, you get error 47 instead."],
      [2, "Producer", "none", "-1 and -1."],
      [1, "Tagged fields", "0", "The end."],
    ]),
    section("old", "Before Kafka 4.0", "The ApiVersions response lists the feature `transaction.version` in a tagged field. If it's missing or below 2, use Produce up to version 11, and TxnOffsetCommit and EndTxn up to version 4. Then the coordinator doesn't notice your writes. Tell it first:"),
    talk("add", "“I'm going to write invoices.”", talks.add, [
      [6, "Size and header", "", "API key 24, version 3, correlation ID 10."],
      [3, "Producer", "billing-1: 7, epoch 0", "As in Produce."],
      [4, "Partition", "0", "Each partition once per transaction, before the first write."],
      [2, "Tagged fields", "0", "The end."],
    ], { after: "Before TxnOffsetCommit, send AddOffsetsToTxn. After EndTxn, keep your epoch and go on counting." }),
    section("errors", "Errors in transactions", "For all others, see [Errors and retries](guides/errors-and-retries/).", codes([
      [48, "INVALID_TXN_STATE", "You ended a transaction in which you wrote nothing. Fix the order of your requests."],
      [51, "CONCURRENT_TRANSACTIONS", "The last transaction is still being completed. Wait briefly, then send the same request again."],
      [53, "TRANSACTIONAL_ID_AUTHORIZATION_FAILED", "You lack the permission, or the Produce request doesn't name the transactional ID."],
      [90, "PRODUCER_FENCED", "A newer instance has taken over. Stop."],
      [120, "TRANSACTION_ABORTABLE", "Abort this transaction, then begin a new one."],
    ])),
  ],
  connections: [
    [
      talks.id,
      talks.given,
      talks.numbered,
      produced(2, orders),
      produce(3, null, orders, twoRecords),
      talks.again,
      talks.find,
      talks.found,
      talks.start,
      talks.started,
      talks.write,
      produced(6, invoices),
      talks.offsets,
      response("TxnOffsetCommit", 6, 7, { topics: [{ topicId: orders, partitions: [{ partitionIndex: 0 }] }] }),
      talks.commit,
      talks.committed,
    ],
    [endTxn(9, 0, true), talks.fenced],
  ],
};
