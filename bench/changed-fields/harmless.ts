const HARMLESS: readonly RegExp[] = [
  // Free text.
  /(?:[eE]rrorMessage|documentation) /,
  // A correct broker could send the same value.
  /(?:throttleTimeMs|heartbeatIntervalMs|transactionStartTimeMs) \+1/,
  /(?:clientHost|assignorName) other/,
  // The protocol's value for "unknown".
  /(?:[. ]leaderEpoch|partitionLeaderEpoch|coordinatorEpoch) =-1/,
  // Clients read null and empty alike.
  /abortedTransactions empty/,
];

/** Whether a client could notice a change. That holds for every change that isn't listed here. */
export function isNoticeable(change: string): boolean {
  return !HARMLESS.some((pattern) => pattern.test(change));
}
