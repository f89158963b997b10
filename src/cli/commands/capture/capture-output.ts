import type { Blindspot } from "../../../traffic/analysis/index.ts";
import type { Exchange, TrafficEvent } from "../../../traffic/dissect/index.ts";

/** A way to print exchanges. */
export interface CaptureOutput {
  /** Whether the output needs the frames of exchanges. */
  readonly needsBytes?: boolean;
  /** Whether `add` only reads the row of an exchange, and not its messages or its connection. */
  readonly takesRows?: boolean;
  /** Whether the topic IDs of an exchange are worth reading the files twice for their names. By default, all are. */
  readonly needsNames?: ((exchange: Exchange) => boolean) | undefined;
  /** Takes every event, before the filters. */
  observe?(event: TrafficEvent): void;
  /** Takes an exchange that the filters let through. */
  add(exchange: Exchange): void;
  /** Prints what is ready. */
  flush?(): void;
  /** Prints the rest after the last exchange. */
  end(notRead: readonly Blindspot[]): Promise<void> | void;
  /** The size of the exchanges that it holds back. */
  readonly heldBytes?: number;
  /** Whether the rest of the capture isn't needed. */
  readonly isDone?: boolean;
}

/** Reports that a part of an exchange couldn't be written. */
export type OnDamage = (exchange: Exchange, reason: string) => void;
