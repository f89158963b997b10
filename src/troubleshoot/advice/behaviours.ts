import type { Library } from "./libraries.ts";

/** What a library does, where libraries differ and no setting changes it. */
export interface Behaviour {
  /** A retry has the same records in the same partition. Other libraries build new batches for it. */
  resendsBatches: boolean;
  /** A retry keeps the timestamps of its records. Other libraries take the time of each try, unless the application sets one. */
  keepsTimestamps: boolean;
  /** Sends that run at the same time can use a sequence number twice, and a retry can repeat a partition that didn't fail. */
  mixesUpSends?: boolean;
  /** With idempotence, the confirmation of a batch also counts for earlier ones that got an error. */
  confirmsEarlierBatches?: boolean;
  /** Automatic commits cover the records that were fetched, even if the application hasn't got them. */
  commitsWhenFetched?: boolean;
  /** No heartbeat is sent while the application handles a record, unless it calls this function. */
  heartbeatCall?: string;
  /** An offset is only committed after the application has called this function for it. */
  markCall?: string;
  /** Each call of this function waits for its own records. So waiting longer doesn't make batches larger. */
  blockingSendCall?: string;
}

const RESENDS: Behaviour = { resendsBatches: true, keepsTimestamps: true };
const REBUILDS: Behaviour = { resendsBatches: false, keepsTimestamps: false };

const BEHAVIOURS: Record<Library, Behaviour> = {
  Java: RESENDS,
  /** @source librdkafka, `rd_kafka_handle_idempotent_Produce_success` */
  librdkafka: { ...RESENDS, confirmsEarlierBatches: true },
  /** @source kafka-python 3.0.13, `RecordAccumulator.reenqueue` */
  "kafka-python": RESENDS,
  /** @source aiokafka 0.15.0, `MessageAccumulator.reenqueue` */
  aiokafka: RESENDS,
  /** @source kafkajs 2.2.4, `sendMessages.js`: each try runs the partitioner again */
  kafkajs: { ...REBUILDS, mixesUpSends: true, heartbeatCall: "heartbeat()" },
  /** @source @platformatic/kafka 1.35.0, `createRequest` of Produce: the first try writes its time into the messages; 2.20.0, `MessagesStream` */
  platformatic: { ...RESENDS, commitsWhenFetched: true },
  "franz-go": RESENDS,
  /** @source Sarama 1.63.0, `produceSet.add`: without idempotence, each record is queued again on its own */
  Sarama: { ...REBUILDS, markCall: "MarkMessage" },
  /** @source kafka-go 0.4.51, `partitionWriter.writeBatch` and `RecordSet.writeToVersion2` */
  "kafka-go": { resendsBatches: true, keepsTimestamps: false, blockingSendCall: "WriteMessages" },
};

/** Returns what a client's library does. An unknown library may build its retries again. */
export function behaviourOf({ library }: { library?: Library | undefined }): Behaviour {
  return library ? BEHAVIOURS[library] : REBUILDS;
}
