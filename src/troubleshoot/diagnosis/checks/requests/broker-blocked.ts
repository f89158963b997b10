import { capital, counted, listed, times } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type { Broker } from "../../../ledger/index.ts";
import type { Cause, Description } from "../../check.ts";
import { countPicture } from "../../picture.ts";
import { clock, theBroker, theClients, who } from "../../words.ts";
import { MIN_IDLE_SECONDS } from "./idle-drop.ts";
import { signOfLife } from "./sign-of-life.ts";
import { heardSince, MIN_RESENDS, type Unanswered, waitPicture } from "./unanswered-requests.ts";

/** The packets of a client don't reach a broker that is up. */
export const blockedRequests: Cause<Unanswered> = {
  id: "broker-blocked",
  fits({ call, resends, since, idleSeconds }, ledger) {
    const broker = ledger.brokers.all.get(call.broker);
    const staysBlocked = (broker?.unanswered.last ?? 0) > since || !heardSince(call.client, call.broker, since, ledger);
    // A capture that starts late may lack the packets that TCP sent again.
    const cantConnect = (broker?.unanswered.last ?? 0) > since && broker!.refusedHosts.has(call.client.host);
    // After a pause, a firewall may only have forgotten this connection.
    const isBusyAndLost = resends >= MIN_RESENDS && idleSeconds < MIN_IDLE_SECONDS;
    return (
      (isBusyAndLost || cantConnect) &&
      broker !== undefined &&
      staysBlocked &&
      signOfLife(broker, since, ledger) !== undefined
    );
  },
  keyOf: ({ call }) => call.broker,
  describe(all, ledger) {
    const [{ call, since, resends }] = all;
    const broker = ledger.brokers.all.get(call.broker)!;
    const clients = all.map((own) => own.call.client);
    return {
      subjects: [call.broker, ...clients.map(({ name }) => name)],
      during: [since, ledger.end],
      summary: `${capital(theClients(clients))} can't reach ${theBroker(call.broker, ledger)}, although the broker is up`,
      details: [
        `${who(call.client)} sent ${call.api} at ${clock(since)}. ${resends > 0 ? `The request got no ACK, so TCP retransmitted it ${times(resends)}.` : "The request got no response."}`,
        broker.unanswered.count > 0 && `${counted(broker.unanswered.count, "new connection")} got no reply.`,
        signOfLife(broker, since, ledger),
      ],
      ...adviceOf(listed(clients.map(({ host }) => host)), call.broker),
      evidence: all.map(({ exchange }) => exchange),
      picture: waitPicture(all),
    };
  },
};

/** Attempts to connect get no reply from a broker that is up. */
export const blockedConnecting: Cause<Broker> = {
  id: "broker-blocked",
  fits: (broker, ledger) =>
    broker.unanswered.count > 0 && signOfLife(broker, broker.unanswered.first, ledger) !== undefined,
  describe([broker], ledger) {
    const { address, unanswered, refusals } = broker;
    // A firewall drops all attempts. If others got a reset, the capture has probably lost these replies.
    const mayLackReplies =
      ledger.gaps.has({ broker: address, from: unanswered.first, to: unanswered.last + 1 }) ||
      refusals.count > unanswered.count;
    const hosts = listed([...broker.refusedHosts]);
    return {
      // A client that has given up on one slow attempt may have tried again with success.
      isNote: unanswered.count === 1 || mayLackReplies,
      subjects: [address, ...broker.refusedHosts],
      affects: [address],
      during: [unanswered.first, ledger.end],
      summary: `Clients at ${hosts} can't reach ${theBroker(address, ledger)}, although the broker is up`,
      details: [
        `${counted(unanswered.count, "attempt")} to connect got no reply.`,
        signOfLife(broker, unanswered.first, ledger),
      ],
      ...adviceOf(hosts, address),
      evidence: [],
      picture: countPicture("Attempts to connect without a reply", address, unanswered),
    };
  },
};

/** Packets that vanish look the same, whether a firewall, a missing route or a full queue drops them. */
function adviceOf(hosts: string, address: string): Pick<Description, "fix" | "commands"> {
  return {
    fix: `Check the firewalls and the route from ${hosts} to ${address}. Run this command on the client's host and on another host. If it fails on both, the broker may be too busy to accept connections.`,
    commands: [command("diagnoseCluster", {})],
  };
}
