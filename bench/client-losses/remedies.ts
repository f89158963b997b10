import type { Edit } from "./releases.ts";
import type { Row } from "./trial.ts";

/** A change that an application's developer could make. */
export interface Remedy {
  /** Changes to a copy of the shipped adapter. */
  edits?: readonly Edit[];
  /** Changes to the job or the cluster. */
  row?: Partial<Row>;
}

const JAVA_ABORT = 'if (!committed) attempt(event("error"), producer::abortTransaction);';
const GO_ABORT = "check(client.EndTransaction(ctx, kgo.TryAbort))";
const KAFKAJS_SEND = "await send(transaction ?? producer, records);";
const KAFKAJS_SEND_BATCH = "await sender.sendBatch({ acks: -1, compression, topicMessages });";

/** The client rejects the large record itself, so Kafka doesn't. */
const NO_KAFKA_ERROR: Partial<Row> = { kafkaError: undefined };
const TRANSACTION_VERSION_2: Remedy = { row: { transactionVersion: 2 } };

const JAVA_NEW_PRODUCER = `if (!committed) {
        producer.close();
        producer = new KafkaProducer<>(config, new ByteArraySerializer(), new ByteArraySerializer());
        producer.initTransactions();
      }`;

const GO_NEW_CLIENT = `client.Close()
				client, err = kgo.NewClient(options...)
				check(err)`;

const LIBRDKAFKA_NEW_PRODUCER = `
                producer = Producer({**connection, "linger.ms": 50, "transactional.id": job["transactionalId"]})
                producer.init_transactions()`;

const LIBRDKAFKA_RESEND = `elif message.offset() is None or message.offset() < 0:
            send(producer, record)
        `;

const KAFKAJS_NEW_PRODUCER = `
      await producer.disconnect();
      producer = kafka.producer(options);
      await producer.connect();`;

const KAFKAJS_SEND_BY_PARTITION = `
      const groups = Map.groupBy(records, ({ topic, partition }) => topic + "/" + partition);
      await Promise.all([...groups.values()].map((group) => send(transaction ?? producer, group)));`;

const KAFKAJS_RESEND_MISSING = `
  const hasResult = ({ topic, partition }) => results.some((each) => each.topicName === topic && each.partition === partition);
  const missing = records.filter((record) => !hasResult(record));
  if (missing.length > 0) await send(sender, missing);
  records = records.filter(hasResult);`;

const LIBRDKAFKA_ONE_IN_FLIGHT = configureLibrdkafka('"max.in.flight": 1');
const LIBRDKAFKA_GAPLESS = configureLibrdkafka('"enable.gapless.guarantee": True');
const KAFKAJS_ONE_IN_FLIGHT = configureKafkajs("maxInFlightRequests: 1");
const KAFKAJS_ONE_PARTITION: Remedy = { edits: [[KAFKAJS_SEND, KAFKAJS_SEND_BY_PARTITION]] };

/** The remedies to try, by the problem's ID and their own. `catalog/clients/reports/` describes them. */
export const REMEDIES: Readonly<Record<string, Readonly<Record<string, Remedy>>>> = {
  "java-retry-rejected": {
    "new-producer": {
      edits: [
        [JAVA_ABORT, `$& ${JAVA_NEW_PRODUCER}`],
        // A lambda can't use a variable that changes.
        ["boolean succeeded = begun;", "$& var current = producer;"],
        ["producer.send(", "current.send("],
      ],
    },
    "transaction-version-2": TRANSACTION_VERSION_2,
    // The row already does this.
    "commit-without-waiting": {},
  },
  "franz-go-retry-rejected": {
    "new-client": { edits: [[GO_ABORT, `$&; ${GO_NEW_CLIENT}`]] },
    "transaction-version-2": TRANSACTION_VERSION_2,
  },
  "librdkafka-first-batch-overtaken": {
    "wait-for-first-record": { row: { rounds: ["a-0", "b-0", "b-0"] } },
    "resend-without-offset": { edits: [['else:\n            confirmed.add(record["id"])', `${LIBRDKAFKA_RESEND}$&`]] },
    "one-in-flight": LIBRDKAFKA_ONE_IN_FLIGHT,
  },
  "librdkafka-abort-during-retry": {
    "new-producer": { edits: [["producer.abort_transaction()", `$&${LIBRDKAFKA_NEW_PRODUCER}`]] },
    "one-in-flight": LIBRDKAFKA_ONE_IN_FLIGHT,
    gapless: LIBRDKAFKA_GAPLESS,
  },
  "kafkajs-retry-rejected": {
    "new-producer": {
      edits: [
        ["const producer =", "let producer ="],
        ['print("failed", { id, message: String(error) });', `$&${KAFKAJS_NEW_PRODUCER}`],
      ],
    },
    "one-in-flight": KAFKAJS_ONE_IN_FLIGHT,
  },
  "kafkajs-leaders-merge": {
    "one-partition-per-send": KAFKAJS_ONE_PARTITION,
    "resend-missing": { edits: [[KAFKAJS_SEND_BATCH, `$&${KAFKAJS_RESEND_MISSING}`]] },
    "one-in-flight": KAFKAJS_ONE_IN_FLIGHT,
  },
  "java-later-batch-rejected": {
    // The row's size limit is below the default `batch.size`. The producer hangs if the large record shares a batch.
    "one-in-flight": configureJava('"max.in.flight.requests.per.connection", 1, "batch.size", 400'),
    "size-limit": { ...configureJava('"max.request.size", 500'), row: NO_KAFKA_ERROR },
  },
  "librdkafka-other-partition-rejected": {
    "size-limit": { ...configureLibrdkafka('"message.max.bytes": 1000'), row: NO_KAFKA_ERROR },
    "one-in-flight": LIBRDKAFKA_ONE_IN_FLIGHT,
    gapless: LIBRDKAFKA_GAPLESS,
  },
  "kafka-python-retry-split": {
    "size-limit": { ...configureKafkaPython("max_request_size=500, batch_size=500"), row: NO_KAFKA_ERROR },
    "one-in-flight": configureKafkaPython("max_in_flight_requests_per_connection=1"),
    "no-batches": configureKafkaPython("batch_size=0"),
  },
  "kafkajs-other-node-slow": {
    "one-partition-per-send": KAFKAJS_ONE_PARTITION,
    "one-in-flight": KAFKAJS_ONE_IN_FLIGHT,
  },
  "aiokafka-coordinator-moves": {
    "no-offset-reset": configureAiokafka('auto_offset_reset="none"'),
    "reset-to-earliest": configureAiokafka('auto_offset_reset="earliest"'),
  },
};

function configureJava(setting: string): Remedy {
  return { edits: [['"linger.ms", 50,', `$& ${setting},`]] };
}

function configureLibrdkafka(setting: string): Remedy {
  return { edits: [["create(Producer, {**connection,", `$& ${setting},`]] };
}

function configureKafkaPython(setting: string): Remedy {
  return { edits: [["KafkaProducer, **connection,", `$& ${setting},`]] };
}

function configureAiokafka(setting: string): Remedy {
  return { edits: [['group_id=job["group"],', `$& ${setting},`]] };
}

function configureKafkajs(setting: string): Remedy {
  return { edits: [["const options = { idempotent,", `$& ${setting},`]] };
}
