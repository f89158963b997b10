import { KwireError } from "../../core/error/index.ts";
import { type SocketFailure, socketFailureOf } from "./socket-error.ts";

/** A connection that couldn't be opened. */
export class ConnectError extends KwireError {
  readonly failure: SocketFailure;
  /** The cause in words, without the address. */
  readonly problem: string;

  constructor(address: string, problem: string, cause: unknown) {
    super(`cannot connect to ${address}: ${problem}`, { code: "invalid-value", cause });
    this.failure = socketFailureOf(cause);
    this.problem = problem;
  }
}
