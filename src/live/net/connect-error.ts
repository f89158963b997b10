import { KwireError } from "../../core/error/index.ts";
import { type SocketFailure, socketFailureOf } from "./socket-error.ts";

/** How far a connection got. */
export interface ConnectProgress {
  /** The last step that began. */
  step: "name" | "tcp" | "tls";
  /** The peer's certificate and then its issuers, as DER. Empty unless the TLS handshake got to its end. */
  chain: Uint8Array[];
}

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
