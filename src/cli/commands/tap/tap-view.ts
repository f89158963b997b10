import type { TapListener } from "../../../troubleshoot/tap/index.ts";

/** A way to show the traffic of a tap. It must never make the traffic wait. */
export interface TapView extends TapListener {
  /** Whether it has ended with a write that still blocks. */
  isStuck?: boolean;
  /** Finishes its output after the last connection has closed. */
  end?(): Promise<void> | void;
}
