import { addressOf } from "./broker.ts";
import type { Job } from "./job.ts";
import type { LibraryId } from "./libraries.ts";
import { HTTP_PORT, SILENT_IP } from "./network.ts";
import { commitAfterEnd, joinWithOwnAssignor, removeMembers, takeInstanceId, takeTransactionalId } from "./rivals.ts";

/** One way to make a client fail. */
export interface Failure {
  id: string;
  /** The cause, in a sentence. */
  what: string;
  /** The differences from a healthy producer. */
  job?: Partial<Job>;
  /** For a lasting fault of a connection, a login, a right or a topic: what `kwire diagnose` must say. */
  named?: RegExp;
  /** A rule for a tap between the client and the broker. */
  fault?: string;
  /** Runs before the client starts. */
  before?: (job: Job) => Promise<void>;
  /** Runs at the first hit of `fault`. */
  onHit?: (job: Job) => Promise<void>;
  /** The libraries that have the feature. By default, all. */
  only?: readonly LibraryId[];
  /** The libraries that don't have the feature. */
  except?: readonly LibraryId[];
}

const GO: readonly LibraryId[] = ["sarama", "kafka-go", "franz-go"];
const TLS = { tls: true, caFile: "ca.pem" };
const ALICE = { mechanism: "PLAIN", username: "alice", password: "alice-secret" } as const;
const AS_ALICE = { bootstrap: addressOf("sasl"), sasl: ALICE };
// A JoinGroup request can wait for the session timeout of an earlier member.
const CONSUMER = { action: "consume", topic: "payments", requestTimeoutMs: 12_000 } as const;

/** All failures, in the order of the log files. */
export const FAILURES: readonly Failure[] = [
  {
    id: "bootstrap-unresolved",
    what: "The name of the bootstrap server doesn't resolve.",
    named: /^bootstrap-unresolved/,
    job: { bootstrap: "kafak.test:9092" },
  },
  {
    id: "advertised-unresolved",
    what: "The broker advertises a name that doesn't resolve.",
    named: /^advertised-unresolved/,
    job: { bootstrap: addressOf("unresolved") },
  },
  {
    id: "bootstrap-refused",
    what: "Nothing listens on the bootstrap port.",
    named: /^bootstrap-refused/,
    job: { bootstrap: "kafka.test:9029" },
  },
  {
    id: "advertised-refused",
    what: "The broker advertises a port of localhost on which nothing listens.",
    named: /^advertised-address/,
    job: { bootstrap: addressOf("refused") },
  },
  {
    id: "bootstrap-dropped",
    what: "Packets to the bootstrap server get no response.",
    named: /^bootstrap-silent/,
    job: { bootstrap: `${SILENT_IP}:9092` },
  },
  {
    id: "advertised-dropped",
    what: "Packets to the advertised address get no response.",
    named: /^advertised-address.*times out/,
    job: { bootstrap: addressOf("dropped") },
  },
  {
    id: "bootstrap-without-port",
    what: "The bootstrap address has no port.",
    named: /expected .*port/i,
    job: { bootstrap: "kafka.test" },
  },
  {
    id: "bootstrap-malformed",
    what: "The bootstrap address is a URL.",
    named: /expected .*port/i,
    job: { bootstrap: "http://kafka.test:9092/" },
  },
  {
    id: "http-server",
    what: "A web server listens on the bootstrap port.",
    named: /^other-protocol/,
    job: { bootstrap: `kafka.test:${HTTP_PORT}` },
  },
  {
    id: "tls-at-plain-port",
    what: "The client uses TLS, but the listener doesn't.",
    named: /^tls-mismatch/,
    job: TLS,
  },
  {
    id: "plain-at-tls-port",
    what: "The listener uses TLS, but the client doesn't.",
    named: /^tls-mismatch/,
    job: { bootstrap: addressOf("tls") },
  },
  {
    id: "untrusted-ca",
    what: "The client doesn't trust the CA of the broker's certificate.",
    named: /^untrusted-certificate/,
    job: { bootstrap: addressOf("tls"), tls: true },
  },
  {
    id: "wrong-host-name",
    what: "The client dials a name that isn't in the broker's certificate.",
    named: /^wrong-certificate-name/,
    job: { ...TLS, bootstrap: addressOf("tls").replace("kafka", "queue") },
  },
  {
    id: "expired-certificate",
    what: "The broker's certificate has expired.",
    named: /^expired-certificate/,
    job: { ...TLS, bootstrap: addressOf("expired") },
  },
  {
    id: "missing-client-certificate",
    what: "The listener requires a client certificate, and the client has none.",
    named: /^client-certificate-rejected/,
    job: { ...TLS, bootstrap: addressOf("mutual") },
  },
  {
    id: "ca-file-missing",
    what: "The client's CA file doesn't exist.",
    named: /ca\.pem.*no such file/i,
    job: { bootstrap: addressOf("tls"), tls: true, caFile: "/app/certs/ca.pem" },
    except: [...GO, "kafkajs"],
  },
  {
    id: "no-sasl-at-sasl-port",
    what: "The listener requires a login, and the client sends none.",
    named: /^login-missing/,
    job: { bootstrap: addressOf("sasl") },
  },
  {
    id: "sasl-at-plain-port",
    what: "The client logs in at a listener without SASL.",
    named: /^login-unexpected/,
    job: { sasl: ALICE },
  },
  {
    id: "wrong-plain-password",
    what: "The client logs in with PLAIN and a wrong password.",
    named: /^auth-failed/,
    job: { ...AS_ALICE, sasl: { ...ALICE, password: "other" } },
  },
  {
    id: "wrong-scram-password",
    what: "The client logs in with SCRAM and a wrong password.",
    named: /^auth-failed/,
    job: { ...AS_ALICE, sasl: { ...ALICE, mechanism: "SCRAM-SHA-256", password: "other" } },
  },
  {
    id: "mechanism-not-enabled",
    what: "The client asks for a SASL mechanism that the broker hasn't enabled.",
    named: /^wrong-mechanism/,
    job: { ...AS_ALICE, sasl: { ...ALICE, mechanism: "SCRAM-SHA-512" } },
  },
  {
    id: "topic-not-authorized",
    what: "An ACL denies the producer its topic.",
    named: /^not-authorized.*salaries/,
    job: { ...AS_ALICE, topic: "salaries" },
  },
  {
    id: "group-not-authorized",
    what: "An ACL denies the consumer its group.",
    named: /^not-authorized.*payroll/,
    job: { ...AS_ALICE, ...CONSUMER, group: "payroll" },
  },
  {
    id: "transactional-id-not-authorized",
    what: "An ACL denies the producer its transactional ID.",
    named: /^not-authorized.*payroll/,
    job: { ...AS_ALICE, action: "transact", transactionalId: "payroll" },
  },
  {
    id: "unknown-topic",
    what: "The producer's topic doesn't exist.",
    named: /^unknown-topic.*ordres/,
    job: { topic: "ordres" },
  },
  {
    id: "unknown-topic-consumer",
    what: "The consumer's topic doesn't exist.",
    named: /^unknown-topic.*paymnets/,
    job: { ...CONSUMER, topic: "paymnets" },
  },
  {
    id: "invalid-topic-name",
    what: "The topic name has a space.",
    named: /new orders.*valid|valid.*new orders/i,
    job: { topic: "new orders" },
  },
  {
    id: "unknown-partition",
    what: "The producer writes to partition 7 of a topic with one partition.",
    named: /partition 7/i,
    job: { partition: 7 },
  },
  {
    id: "record-too-large-for-client",
    what: "A record of 2 MB exceeds the client's default limit.",
    job: { valueBytes: 2_000_000 },
    except: ["kafkajs"],
  },
  {
    id: "record-too-large-for-broker",
    what: "A record of 50 kB exceeds the topic's limit.",
    job: { topic: "images", valueBytes: 50_000 },
  },
  {
    id: "null-key-on-compacted-topic",
    what: "A record without a key goes to a compacted topic.",
    job: { topic: "customers", nullKey: true },
  },
  {
    id: "not-enough-replicas",
    what: "Each Produce request fails with NOT_ENOUGH_REPLICAS.",
    fault: "Produce error=NOT_ENOUGH_REPLICAS",
  },
  {
    id: "leader-moved",
    what: "Each Produce request fails with NOT_LEADER_OR_FOLLOWER.",
    fault: "Produce error=NOT_LEADER_OR_FOLLOWER",
  },
  {
    id: "request-timeout",
    what: "No Produce request gets a response.",
    fault: "Produce silence",
  },
  {
    id: "delivery-timeout",
    what: "Records wait in the producer until they expire, because the broker is slow.",
    job: { recordCount: 40, valueBytes: 500_000, requestTimeoutMs: 4500, patienceMs: 5000 },
    fault: "Produce delay=500ms",
    only: ["java", "librdkafka", "kafka-python"],
  },
  {
    id: "connection-closed",
    what: "The connection closes at each Produce request.",
    fault: "Produce disconnect",
  },
  {
    id: "truncated-response",
    what: "The connection closes in the middle of each Produce response.",
    fault: "Produce truncate",
  },
  {
    id: "wrong-crc",
    what: "Each fetched batch has a wrong CRC.",
    job: CONSUMER,
    fault: "Fetch wrong-crc",
  },
  {
    id: "buffer-full",
    what: "The producer gets records faster than a slow broker takes them.",
    job: { smallBuffer: true, recordCount: 40, valueBytes: 10_000, requestTimeoutMs: 7000 },
    fault: "Produce delay=6s",
    only: ["java", "librdkafka", "franz-go"],
  },
  {
    id: "producer-closed",
    what: "The application sends a record after it closed the producer.",
    job: { action: "produce-after-close" },
  },
  {
    id: "serializer-fails",
    what: "The producer gets a value of a type that it can't serialize.",
    job: { wrongType: true },
    except: GO,
  },
  {
    id: "deserializer-fails",
    what: "The consumer reads a value as JSON that isn't JSON.",
    job: { ...CONSUMER, parseJson: true },
    except: GO,
  },
  {
    id: "coordinator-not-available",
    what: "Each FindCoordinator request fails with COORDINATOR_NOT_AVAILABLE.",
    job: CONSUMER,
    fault: "FindCoordinator error=COORDINATOR_NOT_AVAILABLE",
  },
  {
    id: "poll-interval-exceeded",
    what: "The consumer works on a record for 10 seconds, and 6 are allowed.",
    job: { ...CONSUMER, maxPollIntervalMs: 6000, sessionTimeoutMs: 6000, handlerMs: 10_000, patienceMs: 15_000 },
    except: GO,
  },
  {
    id: "session-timeout-out-of-range",
    what: "The session timeout is below the broker's minimum.",
    job: { ...CONSUMER, sessionTimeoutMs: 4000 },
  },
  {
    id: "heartbeat-timeout",
    what: "No heartbeat gets a response.",
    job: { ...CONSUMER, requestTimeoutMs: 7000, sessionTimeoutMs: 6000, patienceMs: 12_000 },
    fault: "Heartbeat silence",
  },
  {
    id: "rebalance",
    what: "One heartbeat fails with REBALANCE_IN_PROGRESS.",
    job: CONSUMER,
    fault: "Heartbeat error=REBALANCE_IN_PROGRESS times=1",
  },
  {
    id: "commit-during-rebalance",
    what: "Each commit fails with REBALANCE_IN_PROGRESS.",
    job: CONSUMER,
    fault: "OffsetCommit error=REBALANCE_IN_PROGRESS",
  },
  {
    id: "illegal-generation",
    what: "Each commit fails with ILLEGAL_GENERATION.",
    job: CONSUMER,
    fault: "OffsetCommit error=ILLEGAL_GENERATION",
  },
  {
    id: "unknown-member",
    what: "The consumer is removed from its group while it runs.",
    job: CONSUMER,
    fault: "Heartbeat delay=1s times=1",
    onHit: removeMembers,
  },
  {
    id: "fenced-static-member",
    what: "A second consumer joins with the same instance ID.",
    job: { ...CONSUMER, instanceId: "app-1" },
    fault: "Heartbeat delay=1s times=1",
    onHit: takeInstanceId,
    except: ["kafkajs", "kafka-go"],
  },
  {
    id: "inconsistent-assignors",
    what: "The group has a member that shares no assignor with the consumer.",
    job: CONSUMER,
    before: joinWithOwnAssignor,
  },
  {
    id: "offset-out-of-range",
    what: "The committed offset is after the end of the log, and the consumer must not reset it.",
    job: { ...CONSUMER, noReset: true },
    before: commitAfterEnd,
  },
  {
    id: "no-committed-offset",
    what: "The group has no committed offset, and the consumer must not pick one.",
    job: { ...CONSUMER, noReset: true },
    except: [...GO, "kafkajs"],
  },
  {
    id: "missing-group-id",
    what: "A consumer without a group ID subscribes and commits.",
    job: { ...CONSUMER, group: "" },
  },
  {
    id: "producer-fenced",
    what: "A second producer takes the transactional ID before the first one commits.",
    job: { action: "transact" },
    fault: "EndTxn delay=1500ms times=1",
    onHit: takeTransactionalId,
    except: ["kafka-go"],
  },
  {
    id: "transaction-timeout-too-high",
    what: "The transaction timeout is an hour, and the broker allows 15 minutes.",
    job: { action: "transact", transactionTimeoutMs: 3_600_000 },
  },
  {
    id: "topic-already-exists",
    what: "The client creates a topic that exists.",
    job: { action: "create-topic" },
  },
  {
    id: "replication-factor-too-high",
    what: "The client creates a topic with 3 replicas on one broker.",
    job: { action: "create-topic", topic: "refunds", replicationFactor: 3 },
  },
  {
    id: "invalid-setting-value",
    what: "A setting of the producer has a value that isn't allowed.",
    job: { mistake: "invalid-value" },
    except: ["kafkajs"],
  },
  {
    id: "unknown-setting",
    what: "The name of a setting is misspelled.",
    job: { mistake: "unknown-name" },
    except: [...GO, "kafkajs"],
  },
  {
    id: "idempotence-without-acks",
    what: "An idempotent producer has acks=1.",
    job: { mistake: "idempotence-without-acks" },
    except: ["kafka-go"],
  },
];
