/** What a client program does. It gets this as JSON, and turns it into the settings of its library. */
export interface Job {
  action: "produce" | "produce-after-close" | "transact" | "consume" | "create-topic";
  bootstrap: string;
  topic: string;
  requestTimeoutMs: number;
  /** How long a producer tries, and how long a consumer reads. */
  patienceMs: number;
  tls?: boolean;
  /** The CA to trust. By default, those of the system. */
  caFile?: string;
  sasl?: { mechanism: "PLAIN" | "SCRAM-SHA-256" | "SCRAM-SHA-512"; username: string; password: string };
  /** A mistake in the settings. Each program picks one that its library can have. */
  mistake?: "invalid-value" | "unknown-name" | "idempotence-without-acks";

  recordCount: number;
  valueBytes: number;
  nullKey?: boolean;
  partition?: number;
  /** Sends a value that the serializer can't handle. */
  wrongType?: boolean;
  /** Limits the producer's buffer to a few records. */
  smallBuffer?: boolean;
  transactionalId: string;
  transactionTimeoutMs: number;

  /** An empty string means no group. */
  group: string;
  instanceId?: string;
  sessionTimeoutMs: number;
  maxPollIntervalMs: number;
  /** How long the consumer works on each record before it commits. */
  handlerMs: number;
  /** Reads values as JSON. */
  parseJson?: boolean;
  /** Turns off the automatic reset of offsets. */
  noReset?: boolean;

  replicationFactor: number;
}
