import type { StructValue } from "../../core/layout/index.ts";
import { apiKeys } from "../../core/messages/index.ts";

/** The APIs that decide which records a log has. */
export const WRITE_APIS: ReadonlySet<number> = new Set([apiKeys.Produce, apiKeys.EndTxn, apiKeys.InitProducerId]);

/** Gets what the client of a connection doesn't see of its writes. */
export interface WriteObserver {
  /**
   * The broker gets a whole request.
   * @param body what it gets instead of the client's body, if a rule has changed that
   */
  forwarded(correlationId: number, body: StructValue | undefined): void;
  /** The broker won't get a request. */
  dropped(correlationId: number): void;
  /** @param body the broker's own response, before any fault; undefined if it can't be read */
  responded(correlationId: number, body: StructValue | undefined): void;
  /** The client has closed the connection, so later responses tell it nothing. */
  clientEnded(): void;
  /** No more calls come. */
  ended(): void;
}
