import { errorCodes } from "../messages/index.ts";

/** The name of one of Kafka's errors. */
export type ErrorName = keyof typeof errorCodes;

/** Something that an error code says about a request, a batch or a client. */
type ErrorTrait =
  | "step"
  | "harmless"
  | "passing"
  | "failsAfterWork"
  | "mayHaveWorked"
  | "coordinatorMayHaveWritten"
  | "alreadyStored"
  | "badSequence"
  | "tooLarge"
  | "tooFewReplicas"
  | "producerFenced"
  | "leaderMoved"
  | "retriedElsewhere"
  | "wrongBroker"
  | "starting"
  | "memberExpelled"
  | "memberOutdated"
  | "instanceIdTaken"
  | "joinsAgain"
  | "loginFailed"
  | "notAuthorized"
  | "aboutSession"
  | "aboutEntry";

/** The error codes that have each trait. A code can have several, or none. */
const CODES: Record<ErrorTrait, readonly number[]> = {
  // Errors that aren't failures

  /** A step of the protocol. Every client gets it, and goes on by itself. */
  step: [
    errorCodes.MEMBER_ID_REQUIRED,
    errorCodes.REBALANCE_IN_PROGRESS,
    errorCodes.CONCURRENT_TRANSACTIONS,
    errorCodes.COORDINATOR_LOAD_IN_PROGRESS,
  ],
  /** It does no harm, however long it lasts. A tool may poll for it. */
  harmless: [
    errorCodes.MEMBER_ID_REQUIRED,
    errorCodes.REBALANCE_IN_PROGRESS,
    errorCodes.REPLICA_NOT_AVAILABLE,
    errorCodes.TOPIC_ALREADY_EXISTS,
    errorCodes.ELECTION_NOT_NEEDED,
  ],
  /** It comes in each rebalance, or between two transactions. It's only a problem if it doesn't end. */
  passing: [errorCodes.CONCURRENT_TRANSACTIONS, errorCodes.UNSTABLE_OFFSET_COMMIT, errorCodes.STALE_MEMBER_EPOCH],

  // Writes

  /** The broker does the work first, and then fails to get it confirmed by the replicas. */
  failsAfterWork: [errorCodes.REQUEST_TIMED_OUT, errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND],
  /** The broker may have done the work. A batch can be in the log. */
  mayHaveWorked: [
    errorCodes.REQUEST_TIMED_OUT,
    errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND,
    errorCodes.UNKNOWN_SERVER_ERROR,
  ],
  /**
   * A coordinator also responds with it if its own write timed out, or if it lost its partition after that write.
   * @source TransactionStateManager.appendTransactionToLog
   */
  coordinatorMayHaveWritten: [errorCodes.COORDINATOR_NOT_AVAILABLE, errorCodes.NOT_COORDINATOR],
  /** An earlier try has stored the batch. Producers take this for a success. */
  alreadyStored: [errorCodes.DUPLICATE_SEQUENCE_NUMBER],
  /** The batch's sequence number doesn't fit. A producer recovers by itself, although it can't just retry. */
  badSequence: [
    errorCodes.OUT_OF_ORDER_SEQUENCE_NUMBER,
    errorCodes.DUPLICATE_SEQUENCE_NUMBER,
    errorCodes.UNKNOWN_PRODUCER_ID,
  ],
  /** The batch is too large. */
  tooLarge: [errorCodes.MESSAGE_TOO_LARGE, errorCodes.RECORD_LIST_TOO_LARGE],
  /** Too few replicas are in sync for acks=all. */
  tooFewReplicas: [errorCodes.NOT_ENOUGH_REPLICAS, errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND],
  /** The producer has lost its transactional ID to another producer, or to a timeout. */
  producerFenced: [errorCodes.PRODUCER_FENCED, errorCodes.INVALID_PRODUCER_EPOCH],

  // Leaders

  /** The partition has a newer leader than the client knows. */
  leaderMoved: [errorCodes.NOT_LEADER_OR_FOLLOWER, errorCodes.FENCED_LEADER_EPOCH],
  /** A producer looks up the leader before it retries, so the retry can go to another broker. */
  retriedElsewhere: [
    errorCodes.NOT_LEADER_OR_FOLLOWER,
    errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
    errorCodes.UNKNOWN_TOPIC_ID,
    errorCodes.KAFKA_STORAGE_ERROR,
  ],
  /** A broker responds with it to a request that was meant for another broker. */
  wrongBroker: [
    errorCodes.NOT_LEADER_OR_FOLLOWER,
    errorCodes.NOT_COORDINATOR,
    errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
    errorCodes.UNKNOWN_TOPIC_ID,
    errorCodes.REBOOTSTRAP_REQUIRED,
  ],
  /** A broker responds with it while a coordinator or a leader starts. */
  starting: [
    errorCodes.COORDINATOR_LOAD_IN_PROGRESS,
    errorCodes.COORDINATOR_NOT_AVAILABLE,
    errorCodes.NOT_COORDINATOR,
    errorCodes.LEADER_NOT_AVAILABLE,
    errorCodes.NOT_LEADER_OR_FOLLOWER,
    errorCodes.NOT_ENOUGH_REPLICAS,
    errorCodes.CONCURRENT_TRANSACTIONS,
  ],

  // Groups

  /** The group has removed the member, which has to join again. */
  memberExpelled: [errorCodes.UNKNOWN_MEMBER_ID, errorCodes.FENCED_MEMBER_EPOCH],
  /** The group has rebalanced since the member last heard from it. */
  memberOutdated: [
    errorCodes.ILLEGAL_GENERATION,
    errorCodes.UNKNOWN_MEMBER_ID,
    errorCodes.STALE_MEMBER_EPOCH,
    errorCodes.FENCED_MEMBER_EPOCH,
  ],
  /** Another member has the same instance ID. */
  instanceIdTaken: [errorCodes.FENCED_INSTANCE_ID, errorCodes.UNRELEASED_INSTANCE_ID],

  // Access

  /** The client can't log in. */
  loginFailed: [
    errorCodes.SASL_AUTHENTICATION_FAILED,
    errorCodes.UNSUPPORTED_SASL_MECHANISM,
    errorCodes.ILLEGAL_SASL_STATE,
  ],
  /** A member of a classic group sends JoinGroup again. */
  joinsAgain: [
    errorCodes.MEMBER_ID_REQUIRED,
    errorCodes.REBALANCE_IN_PROGRESS,
    errorCodes.ILLEGAL_GENERATION,
    errorCodes.UNKNOWN_MEMBER_ID,
  ],
  /** The user lacks an ACL. */
  notAuthorized: [
    errorCodes.TOPIC_AUTHORIZATION_FAILED,
    errorCodes.GROUP_AUTHORIZATION_FAILED,
    errorCodes.CLUSTER_AUTHORIZATION_FAILED,
    errorCodes.TRANSACTIONAL_ID_AUTHORIZATION_FAILED,
    errorCodes.DELEGATION_TOKEN_AUTHORIZATION_FAILED,
  ],

  // The place in a response

  /** It's about a session or the whole connection, and never about one entry of a request. */
  aboutSession: [
    errorCodes.INVALID_SESSION_TIMEOUT,
    errorCodes.FETCH_SESSION_ID_NOT_FOUND,
    errorCodes.INVALID_FETCH_SESSION_EPOCH,
    errorCodes.FETCH_SESSION_TOPIC_ID_ERROR,
    errorCodes.SHARE_SESSION_NOT_FOUND,
    errorCodes.INVALID_SHARE_SESSION_EPOCH,
    errorCodes.REBOOTSTRAP_REQUIRED,
    errorCodes.SHARE_SESSION_LIMIT_REACHED,
  ],
  /** It's about one topic or partition of a request. */
  aboutEntry: [
    errorCodes.OFFSET_OUT_OF_RANGE,
    errorCodes.UNKNOWN_TOPIC_OR_PARTITION,
    errorCodes.LEADER_NOT_AVAILABLE,
    errorCodes.NOT_LEADER_OR_FOLLOWER,
    errorCodes.OFFSET_METADATA_TOO_LARGE,
    errorCodes.INVALID_TOPIC_EXCEPTION,
    errorCodes.INVALID_COMMIT_OFFSET_SIZE,
    errorCodes.TOPIC_AUTHORIZATION_FAILED,
    errorCodes.TOPIC_ALREADY_EXISTS,
    errorCodes.INVALID_PARTITIONS,
    errorCodes.TOPIC_DELETION_DISABLED,
    errorCodes.FENCED_LEADER_EPOCH,
    errorCodes.UNKNOWN_LEADER_EPOCH,
    errorCodes.OFFSET_NOT_AVAILABLE,
    errorCodes.PREFERRED_LEADER_NOT_AVAILABLE,
    errorCodes.ELIGIBLE_LEADERS_NOT_AVAILABLE,
    errorCodes.GROUP_SUBSCRIBED_TO_TOPIC,
    errorCodes.UNSTABLE_OFFSET_COMMIT,
    errorCodes.UNKNOWN_TOPIC_ID,
    errorCodes.INCONSISTENT_TOPIC_ID,
    errorCodes.NEW_LEADER_ELECTED,
    errorCodes.OFFSET_MOVED_TO_TIERED_STORAGE,
  ],
};

/** Whether an error code has a trait. An unknown code has none, and neither has 0. */
export function hasTrait(errorCode: number, trait: ErrorTrait): boolean {
  return CODES[trait].includes(errorCode);
}
