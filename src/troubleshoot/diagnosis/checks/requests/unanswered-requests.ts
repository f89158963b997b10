import type { Some } from "../../../../core/collections/index.ts";
import { amount, capital, duration, times } from "../../../../core/text/index.ts";
import { adjust } from "../../../advice/index.ts";
import type { Call, Hang, Ledger, Point, SeenClient } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { callsOfClient } from "../../lookups.ts";
import type { Picture } from "../../picture.ts";
import { clock, theBroker, theClient, who } from "../../words.ts";

/** A request without a response. */
export interface Unanswered extends Hang {
  call: Call;
}

/** TCP has tried for more than half a second then. */
export const MIN_RESENDS = 2;
/** A client that closes sooner may just be shutting down. */
const OVERDUE_SECONDS = 3;
/** If the client is still waiting, the capture may only have lost the response. */
const WAITING_SECONDS = 10;
/** It's twice the default of `request.timeout.ms`. */
const TIMEOUT_SECONDS = 60;
const MIN_REPEATS = 3;
/** Every network carries a request of this size in one packet. */
const PACKET_BYTES = 1200;

/** A client waits for a response in vain. */
export const unansweredRequests: Check<Unanswered> = {
  id: "unanswered-requests",
  role: "symptom",
  find: (ledger) =>
    [...ledger.calls.all.values()].flatMap((call) =>
      call.hangs.map((hang) => ({ ...hang, call })).filter((own) => counts(own, ledger)),
    ),
  keyOf: ({ call }) => `${call.broker} ${call.client.name}`,
  describe(all, ledger) {
    const [{ call, since, until, resends, hasGivenUp, allowedSeconds, begunBytes }] = all;
    const { client, broker, api } = call;
    const last = all.at(-1)!;
    const count = Math.max(all.length, all.length > 1 ? call.hangCount : 0);
    const isImpatient = hasGivenUp && until - since < allowedSeconds;
    const areAllLarge =
      all.every((own) => own.requestBytes > PACKET_BYTES) && heardSince(client, broker, since, ledger);
    // The client's other connections to that broker work.
    const isOneConnection = resends >= MIN_RESENDS && !areAllLarge && heardSince(client, broker, since + 1, ledger);
    const hasRecovered = heardSince(client, broker, last.until, ledger) && call.lastWhole > last.since;
    return {
      isNote: (count < MIN_REPEATS && hasRecovered) || (count === 1 && !hasGivenUp && resends === 0),
      subjects: [broker, client.name, call.group ?? call.topic],
      affects: [client.name, call.group ?? call.topic],
      dependsOn: [broker],
      during: [since, last.until],
      summary: `${capital(theClient(client))} got no ${begunBytes ? "whole " : ""}response to ${api} from ${theBroker(broker, ledger)}`,
      details: [
        `${who(client)} sent the request at ${clock(since)}, and ${hasGivenUp ? "closed the connection after" : "was still waiting after"} ${duration(until - since)}.`,
        resends >= MIN_RESENDS &&
          `TCP had to retransmit the request ${times(resends)}. ${areAllLarge ? "Smaller requests get through, so the network may drop large packets, or be saturated." : isOneConnection ? "A later request got a response on another connection." : "So the network drops the request or is saturated, or the host is down."}`,
        isImpatient &&
          Number.isFinite(allowedSeconds) &&
          `The request itself allows the broker to wait ${duration(allowedSeconds)}.`,
        begunBytes !== undefined && `Only the start of a response of ${amount(begunBytes)} bytes had arrived by then.`,
        count > 1 && `That happened ${times(count)}.`,
      ],
      fix:
        areAllLarge && resends >= MIN_RESENDS
          ? "Look at the request's packets. If no full-size packet ever gets an ACK, correct the MTU on the network path. If some do, the client sends more than the network carries."
          : isOneConnection
            ? "A firewall or a NAT may have dropped the connection, or the network lost its packets. Check the MTU and the load of the network, and whether the failure always follows an idle period."
            : fixOf(all[0], isImpatient),
      evidence: all.map(({ exchange }) => exchange),
      picture: waitPicture(all),
    };
  },
};

function fixOf({ call: { client }, resends, begunBytes }: Unanswered, isImpatient: boolean): string {
  const raise = adjust("raise", client, "request.timeout.ms");
  if (resends >= MIN_RESENDS)
    return "Check whether the broker's host is up, and the firewalls, routes and MTU on the way to it.";
  if (begunBytes)
    return `Check the bandwidth and the MTU of the network. Ask for fewer bytes in each request, or ${raise}.`;
  if (isImpatient) return `${capital(raise)} above the time that the request allows.`;
  return `Read the broker's log for that time. If the log shows nothing, a proxy may hold the request. If the broker is only slow, ${raise}.`;
}

function counts(hang: Unanswered, ledger: Ledger): boolean {
  const { call, since, until, allowedSeconds, resends, hasGivenUp } = hang;
  const { brokers } = ledger;
  if (resends >= MIN_RESENDS) return true;
  if (call.client.throttles || mayLackResponse(hang, call, ledger)) return false;
  // Unless new connections fail too, such a request may have had its response.
  if (hang.isFirstSeen && (brokers.all.get(call.broker)?.unanswered.last ?? 0) <= since) return false;
  const overdue = until - since - allowedSeconds;
  // The capture of this broker may have ended before that of others.
  const isWatched = (brokers.all.get(call.broker)?.lastResponse ?? 0) >= since + WAITING_SECONDS;
  if (!hasGivenUp) return overdue >= (isWatched ? WAITING_SECONDS : TIMEOUT_SECONDS);
  // A consumer that closes has a long poll waiting. One that times out always waits equally long.
  const alike = call.hangs.filter(
    (other) =>
      other.hasGivenUp &&
      !other.endsAtResponse &&
      Math.abs(other.until - other.since - (until - since)) <= 0.2 * (until - since),
  );
  // It also comes back at once, unlike a job.
  const returns = alike.filter((own, i) => i > 0 && own.since - alike[i - 1]!.until <= WAITING_SECONDS).length;
  const isRepeated = alike.length >= MIN_REPEATS && (overdue > 0 || (until - since >= 1 && returns >= MIN_REPEATS - 1));
  return overdue >= OVERDUE_SECONDS || isRepeated;
}

/** Whether the capture may only have lost the response. */
export function mayLackResponse(hang: Hang, { client, broker, api }: Call, ledger: Ledger): boolean {
  const { since, until, allowedSeconds, resends, hasGivenUp } = hang;
  if (resends >= MIN_RESENDS) return false;
  return (
    ledger.gaps.has({ client, broker, from: since, to: until }) ||
    // A connection shows no gap if the capture loses its last packets, or its first responses.
    (!hasGivenUp && ledger.gaps.mayHideResponse(since, allowedSeconds)) ||
    (api === "ApiVersions" && heardSince(client, broker, since, ledger))
  );
}

/** Whether a client has had a response from a broker after a time. */
export function heardSince(client: SeenClient, broker: string, time: number, ledger: Ledger): boolean {
  return callsOfClient(client, ledger).some((call) => call.broker === broker && call.lastHeard > time);
}

/** How long each request has waited. */
export function waitPicture(all: Some<Unanswered>): Picture {
  const lines = all.slice(0, 6).map(({ call, since, until, exchange }) => ({
    label: `${call.client.name}: ${call.api}, exchange ${exchange}`,
    points: [
      [since, 0, exchange],
      [until, 1000 * (until - since), exchange],
    ] as Point[],
    fields: [],
  }));
  return { title: "Wait without a response", unit: "ms", lines };
}
