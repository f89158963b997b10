import type { MakeFrames, OwnConnection } from "../model/check.ts";

/** Only starts something. The step doesn't wait for the response, and isn't a check. */
export const IN_BACKGROUND: OwnConnection = { kind: "background" };
/** Sends nothing, and reads the response to the last background step that still waits. */
export const AWAITED: OwnConnection = { kind: "awaited" };

/** Sends these frames on a new connection. By default, that is only the step's request. */
export function sendFrames(
  frames: MakeFrames = (make) => [make()],
  options?: { split?: number; isProbe?: boolean },
): OwnConnection {
  return { kind: "frames", frames, ...options };
}
