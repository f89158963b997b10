/** One of Kafka's error codes. */
export interface ErrorCodeFact {
  code: number;
  name: string;
  /** Whether clients can retry. */
  retriable: boolean;
  /** Explains the error, then says what to do. Configuration names are in backticks. */
  about: string;
  /** The first release that has it; undefined if that isn't known. */
  since: string | undefined;
  /** The last release that sent it; undefined if the newest one does. */
  lastSent: string | undefined;
  /** Earlier names, each with the last release that used it: `NOT_LEADER_FOR_PARTITION` until 2.5. */
  formerNames: readonly { name: string; until: string }[];
}
