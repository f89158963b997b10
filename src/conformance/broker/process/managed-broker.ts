import { KwireError } from "../../../core/error/index.ts";

/** How kwire stops a broker. */
export type StopSignal = "SIGTERM" | "SIGKILL";

/** How a broker has ended without being asked to. */
export interface BrokerEnding {
  /** For a signal, it is 128 plus the number. Null if the process still ran, but didn't respond. */
  exitCode: number | null;
  /** Its last lines, of both standard output and standard error. */
  output: readonly string[];
}

/** A broker that kwire can stop and start again. */
export interface ManagedBroker {
  /** The signals that this system has. */
  readonly signals: readonly StopSignal[];
  readonly isRunning: boolean;
  /** @throws BrokerStartError if it doesn't respond */
  start(): Promise<void>;
  /**
   * Returns false if SIGTERM wasn't enough, so that SIGKILL followed.
   * @throws OpenAddressError if the address is still open afterwards
   */
  stop(signal: StopSignal): Promise<boolean>;
  /** Returns undefined if it responds on a new connection. */
  findEnding(): Promise<BrokerEnding | undefined>;
}

/** How long a broker may take, in multiples of `--timeout`. */
export const PROCESS_TIMEOUTS = { start: 6, stop: 3 } as const;

/** The command didn't lead to a broker that responds. */
export class BrokerStartError extends KwireError {
  readonly output: readonly string[];

  constructor(reason: string, address: string, output: readonly string[]) {
    super(reason, { code: "invalid-value", location: address });
    this.output = output;
  }
}

/** A broker that ran before, and no longer starts. */
export interface FailedRestart extends Pick<BrokerStartError, "reason" | "output"> {
  /** What had ended it. */
  after: StopSignal | "crash";
  /** The ID of the last checks that ran, if any did. */
  lastChecks: string | undefined;
}

/** Something listens at the address, although the command doesn't run. */
export class OpenAddressError extends KwireError {}
