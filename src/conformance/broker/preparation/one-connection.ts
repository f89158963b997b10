/** Recognizes a broker that serves one connection at a time. Each further connection would look like a crash. @module */

import { type Channel, outgoingOf, SOFTWARE } from "../../../live/client/index.ts";
import { readReply, writeRequests } from "../connections/exchange.ts";
import { ignoreKwireError, type Links } from "../connections/links.ts";
import { requestFrame } from "../model/request-frame.ts";
import { STAYS_UP } from "../process/crash.ts";
import type { CheckOutcome } from "../results/judge.ts";

/** How long the second connection waits in each attempt, in multiples of `--timeout`. */
const WAITS = [0.2, 1];

/** The result of `manners/stays-up` for such a broker. */
export const SERVES_ONE_CONNECTION = {
  result: "fail",
  reason: "the broker serves one connection at a time",
  obstacle: { symptom: { kind: "one-connection" }, exchange: undefined },
} as const;

/** The result of a check that needs more. */
export const NEEDS_CONNECTIONS: CheckOutcome & { reason: string } = {
  result: "skipped",
  reason: "needs several connections at once",
  blockedBy: STAYS_UP.id,
};

/** Whether a second connection gets no response, twice, while the first still does. That rules out a crash and a pause. */
export async function servesOneConnection(links: Links): Promise<boolean> {
  const { endpoint, timeoutMs, clientId } = links.target;
  const version = links.lastAsked!.request.apiVersion!;
  const requests = [outgoingOf(requestFrame("ApiVersions", version, { correlationId: 0, clientId }, SOFTWARE))];
  const responds = async (channel: Channel | undefined, waitMs?: number): Promise<boolean> => {
    if (!channel) return false;
    await writeRequests(channel, requests);
    return !(await readReply(channel, requests, waitMs)).missing;
  };
  const tryToOpen = (): Promise<Channel | undefined> => links.open(endpoint, { login: false }).catch(ignoreKwireError);
  const shared = links.findIdle(endpoint);
  const first = shared ?? (await tryToOpen());
  try {
    for (const factor of WAITS) {
      const second = await tryToOpen();
      links.closeLater(second);
      if ((await responds(second, factor * timeoutMs)) || !(await responds(first))) return false;
    }
    return true;
  } finally {
    if (!shared) first?.close();
  }
}
