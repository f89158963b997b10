import type { Input, RequestCodec } from "../../../core/messages/index.ts";

/** The APIs with which the verdict reads a log. None of them changes a cluster. */
export type LogApi = "Metadata" | "ListOffsets" | "Fetch" | "OffsetFetch";

/** A connection to a broker that doesn't pass the tap. */
export interface LogConnection {
  /** The versions that both sides have, the lowest first. */
  versionsOf(api: LogApi): number[];
  /**
   * The bytes in a response are valid until the next request.
   * @throws KwireError
   */
  ask<Request, Response>(codec: RequestCodec<Request, Response>, body: NoInfer<Input<Request>>): Promise<Response>;
  close(): void;
}

/** How the verdict reaches the brokers. */
export interface LogAccess {
  /** The addresses to begin with, as `host:port`. */
  readonly seeds: readonly string[];
  /** Whether the tester has named a login, or a file that may have one. */
  readonly hasLogin: boolean;
  /** @throws KwireError */
  connect(address: string): Promise<LogConnection>;
  /** Waits for brokers to catch up. */
  pause(ms: number): Promise<void>;
}
