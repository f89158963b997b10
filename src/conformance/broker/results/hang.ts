/** What a report says of a broker that hangs. @module */

import { listed } from "../../../core/text/index.ts";
import { requestName } from "../../../live/client/index.ts";
import type { BrokerHang } from "../connections/response-history.ts";

/** How often a plain request must get no response, each time on a new connection. */
export const HANG_ATTEMPTS = 3;

/** Whether the broker doesn't even respond to Metadata. */
export function isWholeHang({ probe }: BrokerHang): boolean {
  return probe.frame!.api.name === "Metadata";
}

/** Says what hangs, without a full stop. */
export function describeHang(hang: BrokerHang): string {
  return `the broker stopped responding${isWholeHang(hang) ? "" : ` to ${hang.probe.frame!.api.name}`}`;
}

/** Says which requests came before a hang, and what proves it, without the last full stop. */
export function explainHang({ address, lastAnswered, request, during, probe }: BrokerHang): string {
  return [
    `The first request without a response was ${requestName(request)}, in ${during ?? "kwire's clean-up"}.`,
    `Before it came ${listed(lastAnswered)}.`,
    `${requestName(probe)} had worked, but now timed out on ${HANG_ATTEMPTS} new connections to ${address}`,
  ].join(" ");
}
