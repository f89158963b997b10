// An error that a client usually retries isn't harmless once the client has given up.
import { expect, test } from "vitest";
import { kwire } from "../../cli/run.ts";

const RETRY =
  "WARN [Producer clientId=producer-1] Got error produce response with correlation id 5 on topic-partition orders-0, retrying (2147483646 attempts left). Error: NOT_LEADER_OR_FOLLOWER";
const NOT_LEADER =
  "org.apache.kafka.common.errors.NotLeaderOrFollowerException: For requests intended only for the leader";
const FINAL_FAILURES = [
  "ERROR o.s.k.support.LoggingProducerListener : Exception thrown when sending a message with key='k' and payload='v' to topic orders:\norg.apache.kafka.common.errors.NotLeaderForPartitionException: This server is not the leader for that topic-partition.",
  "org.springframework.kafka.core.KafkaProducerException: Failed to send; nested exception is org.apache.kafka.common.errors.NetworkException: The server disconnected before a response was received.",
  "ERROR Error when sending message to topic orders with key: null, value: 5 bytes with error: (org.apache.kafka.clients.producer.internals.ErrorLoggingCallback)\norg.apache.kafka.common.errors.NotLeaderOrFollowerException: For requests intended only for the leader, this error indicates that the broker is not the current leader.",
  "java.util.concurrent.ExecutionException: org.apache.kafka.common.errors.NotLeaderOrFollowerException: For requests intended only for the leader\n\tat org.apache.kafka.clients.producer.internals.FutureRecordMetadata.valueOrError(FutureRecordMetadata.java:97)",
  `java.util.concurrent.ExecutionException: ${NOT_LEADER}`,
  `Exception in thread "main" ${NOT_LEADER}`,
  `org.apache.kafka.common.KafkaException: Cannot execute transactional method because we are in an error state\nCaused by: ${NOT_LEADER}`,
  `ERROR Backoff FixedBackOff{interval=0, currentAttempts=10, maxAttempts=9} exhausted for orders-0@5\nCaused by: ${NOT_LEADER}`,
  "% Delivery failed for message: Broker: Not leader for partition",
  "Message delivery failed: Broker: Not leader for partition",
  "kafka: Failed to produce message to topic orders: kafka server: Tried to send a message to a replica that is not the leader for some partition. Your metadata is out of date",
  "KafkaJSNumberOfRetriesExceeded: This server is not the leader for that topic-partition",
  "Kafka write errors (1/1), errors: [[6] Not Leader For Partition: the client attempted to send messages to a replica that is not the leader for some partition, the client's metadata are likely out of date]",
  "ERROR stream-thread [app-StreamThread-1] task [0_0] Error encountered sending record to topic out for task 0_0 due to:\norg.apache.kafka.common.errors.NotLeaderOrFollowerException: For requests intended only for the leader",
  "ERROR WorkerSourceTask{id=a-0} failed to send record to orders: (org.apache.kafka.connect.runtime.AbstractWorkerSourceTask)\norg.apache.kafka.common.errors.NetworkException: The server disconnected before a response was received.",
  "Confluent.Kafka.ProduceException`2[System.String,System.String]: Broker: Not leader for partition",
  "ERROR Task threw an uncaught and unrecoverable exception. Task is being killed and will not recover until manually restarted\norg.apache.kafka.common.errors.RebalanceInProgressException: The group is rebalancing",
  "records have timed out before they were able to be produced, last err: NOT_LEADER_FOR_PARTITION: This server is not the leader for that topic-partition.",
  `org.apache.flink.util.FlinkRuntimeException: Failed to send data to Kafka orders-0@-1\nCaused by: ${NOT_LEADER}`,
  `ERROR SRMSG18212: Message m from channel 'out' was not sent to Kafka topic 'orders' - nacking message: ${NOT_LEADER}`,
  "Delivery failed: orders[0]@unset(Broker: Not leader for partition)",
  'Message delivery failed: KafkaError{code=NOT_LEADER_FOR_PARTITION,val=6,str="Broker: Not leader for partition"}',
  'Delivery failed for User record 12: KafkaError{code=NOT_LEADER_FOR_PARTITION,val=6,str="Broker: Not leader for partition"}',
  "KafkaError (Message production error: NotLeaderForPartition (Broker: Not leader for partition))",
  'Traceback (most recent call last):\n  File "/lib/kafka/producer/future.py", line 65, in get\n    raise self.exception\nkafka.errors.NotLeaderForPartitionError: [Error 6] NotLeaderForPartitionError',
  'Traceback (most recent call last):\n  File "/lib/aiokafka/producer/producer.py", line 512, in send_and_wait\n    return await future\naiokafka.errors.NotLeaderForPartitionError: [Error 6] NotLeaderForPartitionError',
];

async function explain(text: string) {
  const { stdout } = await kwire(["explain", "--json"], text);
  const [{ situation, why }] = JSON.parse(stdout).verdicts;
  return { id: situation.id, harmless: situation.harmless, text: [...why, situation.impact].join(" ") };
}

test.each(FINAL_FAILURES)("%j keeps its cause, and isn't harmless", async (text) => {
  expect((await kwire(["explain"], text)).stdout).toMatch(/Not\s+harmless\./);
  expect(await explain(text)).toMatchObject({
    id: expect.stringMatching(/^(?:leader-moved|connection-closed|rebalancing)$/),
    harmless: "no",
  });
});

test("a retry is often harmless, unless a final failure follows it in the log", async () => {
  expect((await explain(RETRY)).harmless).toBe("often");
  const log = `2027-01-04 10:00:00,000 ${RETRY}\n2027-01-04 10:02:00,000 ${FINAL_FAILURES[0]}\n`;
  expect(await explain(log)).toMatchObject({ id: "leader-moved", harmless: "no" });
});

test.each(["", `\n${NOT_LEADER}`])("a send that Connect tries again isn't final, with the cause %j", async (cause) => {
  const retry =
    "WARN WorkerSourceTask{id=a-0} Failed to send record to topic 'orders' and partition 'null'. Backing off before retrying: ";
  expect((await explain(retry + cause)).harmless).toBe("often");
});

const FAILED_FUTURE = `java.util.concurrent.ExecutionException: ${NOT_LEADER}`;
const FENCED =
  "org.apache.kafka.streams.errors.TaskMigratedException: Error encountered sending record to topic invoices for task 0_0 due to:\norg.apache.kafka.common.errors.InvalidProducerEpochException: Producer attempted to produce with an old epoch.";
const SPRING_SEND = `Caused by: org.springframework.kafka.listener.ListenerExecutionFailedException: Listener failed\nCaused by: ${NOT_LEADER}`;

test.each([
  `WARN stream-thread [billing-StreamThread-1] Detected that the thread is being fenced. Will close out all assigned tasks and rejoin the consumer group.\n${FENCED}`,
  `WARN This thread missed a rebalance and dropped out of the consumer group. Will close out all assigned tasks and rejoin the consumer group.\n${FENCED}`,
  FENCED,
  `ERROR stream-client [billing] Replacing thread in the streams uncaught exception handler\norg.apache.kafka.streams.errors.StreamsException: Error encountered sending record to topic out\nCaused by: ${NOT_LEADER}`,
  `WARN Attempt 1 to list offsets resulted in RetriableException; retrying automatically. Reason: no leader\nCaused by: ${FAILED_FUTURE}`,
  `ERROR WorkerSinkTask{id=a-0} RetriableException from SinkTask:\norg.apache.kafka.connect.errors.RetriableException: ${FAILED_FUTURE}`,
  `WARN WorkerSourceTask{id=a-0} failed to poll records from SourceTask. Will retry operation.\n${FAILED_FUTURE}`,
  `ERROR Failed to reconfigure connector's tasks (a), retrying after backoff.\n${FAILED_FUTURE}`,
  `WARN Retriable error while reading log to end for topic 'offsets'. Retrying automatically. Reason: ${FAILED_FUTURE}`,
  `INFO Record in retry and not yet recovered\n${SPRING_SEND}`,
  `ERROR Error handler threw an exception\norg.springframework.kafka.KafkaException: Seek to current after exception\n${SPRING_SEND}`,
  "KafkaJSNumberOfRetriesExceeded: This server is not the leader for that topic-partition, retrying in 5 s",
  JSON.stringify({ level: "WARN", message: "Retrying the send", stack_trace: FAILED_FUTURE }),
])("%j announces a retry, and is often harmless", async (text) => {
  expect((await explain(text)).harmless).toBe("often");
});

test.each([
  `WARN Send failed\n${FAILED_FUTURE}`,
  `INFO Send failed, not retrying\n${FAILED_FUTURE}`,
  `WARN Send failed after retrying 3 times\n${FAILED_FUTURE}`,
  `ERROR Gave up after sending and retrying 5 times\n${FAILED_FUTURE}`,
  `ERROR Send failed. Retrying exhausted\n${FAILED_FUTURE}`,
  `ERROR Send failed; retrying won't help\n${FAILED_FUTURE}`,
  `ERROR Send failed (will retry: false)\n${FAILED_FUTURE}`,
  `ERROR Send failed for record {"status":"Retrying"}\n${FAILED_FUTURE}`,
  `WARN Retrying failed\n${FAILED_FUTURE}`,
  `WARN Error when sending message to topic orders-retrying with key: null\n${NOT_LEADER}`,
  `ERROR Exception thrown when sending a message with key='k' and payload='We will retry' to topic orders:\n${NOT_LEADER}`,
  `ERROR Task threw an uncaught and unrecoverable exception\nCaused by: a.b.SinkException: will retry\nCaused by: ${NOT_LEADER}`,
])("%j announces no retry, and isn't harmless at any level", async (text) => {
  expect((await explain(text)).harmless).toBe("no");
});

test("a failed call says nothing about what the client did next", async () => {
  const { text } = await explain(
    "[Consumer] Crash: KafkaJSNumberOfRetriesExceeded: The coordinator is loading and hence can't process requests for this group",
  );
  expect(text).toContain("kafkajs gave up on a call. The call has failed.");
  expect(text).not.toContain("recover");
});
