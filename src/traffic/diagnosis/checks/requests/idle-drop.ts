import { adjust, findSetting } from "../../../../causes/advice/index.ts";
import { highest } from "../../../../core/collections/index.ts";
import { capital, duration, times } from "../../../../core/text/index.ts";
import type { Cause } from "../../check.ts";
import { theBroker, theClient, who } from "../../words.ts";
import { heardSince, MIN_RESENDS, type Unanswered, waitPicture } from "./unanswered-requests.ts";

/** No firewall forgets a connection sooner. */
const MIN_IDLE_SECONDS = 5;

/** A firewall or a load balancer has silently forgotten an idle connection. */
export const idleDrop: Cause<Unanswered> = {
  id: "idle-drop",
  fits: ({ call, resends, idleSeconds, since }, ledger) =>
    resends >= MIN_RESENDS && idleSeconds >= MIN_IDLE_SECONDS && heardSince(call.client, call.broker, since, ledger),
  keyOf: ({ call }) => call.client.name,
  describe(all, ledger) {
    const { call, idleSeconds, resends, since } = highest(all, (own) => -own.idleSeconds);
    const { client, broker, api } = call;
    const fix =
      findSetting(client, "connections.max.idle.ms") || !client.library
        ? `${capital(adjust("lower", client, "connections.max.idle.ms"))} in ${theClient(client)} to less than the firewall's idle timeout.`
        : "Raise the firewall's idle timeout, or turn TCP keep-alive on with a shorter time.";
    return {
      subjects: [client.name, broker],
      affects: [client.name],
      during: [since, all.at(-1)!.until],
      summary: `${capital(theClient(client))} loses its connections while they are idle`,
      details: [
        `${who(client)} sent ${api} after ${duration(idleSeconds)} of silence. TCP sent it again ${times(resends)}, and got neither an ACK nor a reset.`,
        `A new connection to ${theBroker(broker, ledger)} worked. So a firewall, a NAT or a load balancer forgets connections within that time.`,
        all.length > 1 && `That happened ${times(all.length)}.`,
      ],
      fix,
      evidence: all.map(({ exchange }) => exchange),
      picture: waitPicture(all),
    };
  },
};
