// The rules that one ShareFetch or ShareAcknowledge request can break. They take plain values, so that the ledger can use them too.

/** The fields of a request that the checks read. Only a ShareFetch has limits. */
export interface ShareRequestValues {
  shareSessionEpoch: number;
  isRenewAck?: boolean;
  maxWaitMs?: number;
  minBytes?: number;
  maxBytes?: number;
  maxRecords?: number;
}

/** One entry of `AcknowledgementBatches`. */
export interface AcknowledgementBatch {
  firstOffset: bigint;
  lastOffset: bigint;
  acknowledgeTypes: readonly number[];
}

interface ShareCheck {
  rule: string;
  field: "shareSessionEpoch" | "isRenewAck" | "acknowledgementBatches";
  /** The error with which Kafka refuses it. */
  error: "INVALID_REQUEST" | "INVALID_SHARE_SESSION_EPOCH" | "INVALID_RECORD_STATE";
  /** Returns what is wrong with the field, or false. It gets the batches of one partition. */
  describe(request: ShareRequestValues, batches: readonly AcknowledgementBatch[]): string | false;
}

const RENEW = 4;
const LIMITS = ["maxWaitMs", "minBytes", "maxBytes", "maxRecords"] as const;

/**
 * In the order in which Kafka checks them.
 * @source Kafka 4.4.0: `KafkaApis.handleShareFetchRequest`, `KafkaApis.validateAcknowledgementBatches`, `SharePartitionManager`
 */
export const SHARE_CHECKS: readonly ShareCheck[] = [
  {
    rule: "share-renew-fetches-nothing",
    field: "isRenewAck",
    error: "INVALID_REQUEST",
    describe(request) {
      const limit = request.isRenewAck && LIMITS.find((key) => request[key]);
      return limit ? `is true, but \`${limit}\` is ${request[limit]}` : false;
    },
  },
  {
    rule: "share-session-opened-by-fetch",
    field: "shareSessionEpoch",
    error: "INVALID_SHARE_SESSION_EPOCH",
    describe: ({ shareSessionEpoch, maxWaitMs }) =>
      shareSessionEpoch === 0 && maxWaitMs === undefined && "is 0 in a ShareAcknowledge request",
  },
  {
    rule: "share-first-fetch-no-acknowledgements",
    field: "acknowledgementBatches",
    error: "INVALID_REQUEST",
    describe: ({ shareSessionEpoch, maxWaitMs }, batches) =>
      shareSessionEpoch === 0 &&
      maxWaitMs !== undefined &&
      batches.length > 0 &&
      "isn't empty, but the session epoch is 0",
  },
  {
    rule: "share-acknowledgements-ascending",
    field: "acknowledgementBatches",
    error: "INVALID_REQUEST",
    describe: (_, batches) => describeOrder(batches),
  },
  {
    rule: "share-acknowledge-type-count",
    field: "acknowledgementBatches",
    error: "INVALID_REQUEST",
    describe: (_, batches) => describeTypeCount(batches),
  },
  {
    rule: "share-renew-needs-flag",
    field: "acknowledgementBatches",
    error: "INVALID_REQUEST",
    describe: ({ isRenewAck }, batches) =>
      isRenewAck === false &&
      batches.some(({ acknowledgeTypes }) => acknowledgeTypes.includes(RENEW)) &&
      "renews a lock, but `isRenewAck` is false",
  },
  {
    rule: "share-acknowledgements-ascending",
    field: "acknowledgementBatches",
    error: "INVALID_RECORD_STATE",
    describe(_, batches) {
      const second = batches.find(({ firstOffset }, i) => firstOffset === batches[i - 1]?.lastOffset);
      return second ? `has offset ${second.firstOffset} in two batches` : false;
    },
  },
];

function describeOrder(batches: readonly AcknowledgementBatch[]): string | false {
  for (const [i, { firstOffset, lastOffset }] of batches.entries()) {
    const previous = batches[i - 1]?.lastOffset ?? firstOffset;
    if (firstOffset > lastOffset) return `has a batch from offset ${firstOffset} down to ${lastOffset}`;
    if (firstOffset < previous) return `has offset ${firstOffset} after offset ${previous}`;
  }
  return false;
}

function describeTypeCount(batches: readonly AcknowledgementBatch[]): string | false {
  for (const { firstOffset, lastOffset, acknowledgeTypes } of batches) {
    const { length } = acknowledgeTypes;
    if (length !== 1 && firstOffset <= lastOffset && BigInt(length) !== lastOffset - firstOffset + 1n)
      return `has ${length} types for offsets ${firstOffset} to ${lastOffset}`;
  }
  return false;
}
