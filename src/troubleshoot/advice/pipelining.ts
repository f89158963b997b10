import type { Library } from "./libraries.ts";

/** How a library sends more in each round trip. */
export interface Pipelining {
  /** The setting that limits the size of a batch. Without it, each call sends the records that it gets. */
  batchLimit?: string;
  /** The setting that limits the requests that wait at a broker. Without it, kwire knows no way to send more. */
  inFlightLimit?: string;
  /** When that setting doesn't help. */
  remark?: string;
}

const PIPELINING: Record<Library, Pipelining> = {
  /** @source Kafka 3.8.0, `ProducerConfig` */
  Java: {
    batchLimit: "batch.size",
    inFlightLimit: "max.in.flight.requests.per.connection",
    remark: "its default of 5 is the maximum with idempotence",
  },
  /** @source librdkafka, CONFIGURATION.md */
  librdkafka: {
    batchLimit: "batch.num.messages and batch.size",
    inFlightLimit: "max.in.flight.requests.per.connection",
  },
  /** @source kafka-python 3.0.13, `KafkaProducer` */
  "kafka-python": { batchLimit: "batch_size", inFlightLimit: "max_in_flight_requests_per_connection" },
  /** @source aiokafka 0.15.0, `Sender`: it skips a broker that has a request */
  aiokafka: { batchLimit: "max_batch_size" },
  kafkajs: {},
  platformatic: {},
  /** @source franz-go, config.go */
  "franz-go": {
    batchLimit: "ProducerBatchMaxBytes",
    inFlightLimit: "MaxProduceRequestsInflightPerBroker",
    remark: "only without idempotence",
  },
  /** @source Sarama, `produceSet.wouldOverflow` and the changelog of 1.31.0 */
  Sarama: {
    batchLimit: "Producer.Flush.MaxMessages",
    inFlightLimit: "Net.MaxOpenRequests",
    remark: "since Sarama 1.31, and only without idempotence",
  },
  /** @source kafka-go, `Writer` */
  "kafka-go": { batchLimit: "Writer.BatchSize" },
};

/** Returns the settings that limit what a library sends in one round trip. */
export function pipeliningOf(library: Library): Pipelining {
  return PIPELINING[library];
}
