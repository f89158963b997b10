import { highest } from "../../../../core/collections/index.ts";
import { capital, duration, times } from "../../../../core/text/index.ts";
import { adjust, findSetting } from "../../../advice/index.ts";
import type { Ledger, SeenClient } from "../../../ledger/index.ts";
import type { Cause } from "../../check.ts";
import { callsOfClient } from "../../lookups.ts";
import { theBroker, theClient, who } from "../../words.ts";
import { respondedBetween } from "./sign-of-life.ts";
import { heardSince, MIN_RESENDS, type Unanswered, waitPicture } from "./unanswered-requests.ts";

/** No firewall forgets a connection sooner. */
export const MIN_IDLE_SECONDS = 5;

/** A firewall or a load balancer has silently forgotten an idle connection. */
export const idleDrop: Cause<Unanswered> = {
  id: "idle-drop",
  fits: ({ call, resends, idleSeconds, since }, ledger) =>
    resends >= MIN_RESENDS &&
    idleSeconds >= MIN_IDLE_SECONDS &&
    heardSince(call.client, call.broker, since, ledger) &&
    !hangsWithoutPause(call.client, ledger),
  keyOf: ({ call }) => call.client.name,
  describe(all, ledger) {
    const { call, idleSeconds, resends, since, until } = highest(all, (own) => -own.idleSeconds);
    const { client, broker, api } = call;
    // A short outage of the network looks the same, but it hits all connections, and not only idle ones.
    const known = ledger.brokers.all.get(broker);
    const isRepeated = all.some((own) => own.since > all[0].until || own.until < all[0].since);
    const isProven = isRepeated || (known !== undefined && respondedBetween(known, since + 1, until - 1));
    const fix =
      findSetting(client, "connections.max.idle.ms") || !client.library
        ? `${capital(adjust("lower", client, "connections.max.idle.ms"))} in ${theClient(client)} to less than the firewall's idle timeout.`
        : "Raise the firewall's idle timeout, or turn TCP keep-alive on with a shorter time.";
    return {
      subjects: [client.name, broker],
      affects: [client.name],
      during: [since, all.at(-1)!.until],
      summary: `${capital(theClient(client))} ${isProven ? "loses its connections while they are idle" : "lost a connection after it was idle"}`,
      details: [
        `${who(client)} sent ${api} after ${duration(idleSeconds)} of silence. TCP retransmitted the request ${times(resends)}, and got neither an ACK nor a reset.`,
        `A new connection to ${theBroker(broker, ledger)} worked. ${isProven ? "So a firewall, a NAT or a load balancer drops connections that are idle for that long." : "A firewall or a NAT may drop idle connections, or the network was down for that time."}`,
        isRepeated && `That happened ${times(all.length)}.`,
      ],
      fix: isProven ? fix : `${fix} That only helps if the connection is lost after every such idle period.`,
      evidence: all.map(({ exchange }) => exchange),
      picture: waitPicture(all),
    };
  },
};

/** If busy connections of the client hang too, the pause isn't the cause. */
function hangsWithoutPause(client: SeenClient, ledger: Ledger): boolean {
  return callsOfClient(client, ledger).some(({ hangs }) =>
    hangs.some(({ resends, idleSeconds }) => resends >= MIN_RESENDS && idleSeconds < MIN_IDLE_SECONDS),
  );
}
