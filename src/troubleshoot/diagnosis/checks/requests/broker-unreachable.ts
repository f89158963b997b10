import { capital, counted, duration, listed } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type { Broker, Ledger } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { countPicture } from "../../picture.ts";
import { theBroker } from "../../words.ts";
import { signOfLife } from "./sign-of-life.ts";

/** A restart can take this long. Clients that fail for longer are stopped, unless other brokers serve them. */
const RESTART_SECONDS = 10;

/** A broker that was working doesn't accept connections. That is normal while it restarts. */
export const brokerUnreachable: Check<Broker> = {
  id: "broker-unreachable",
  role: "symptom",
  find: ({ brokers }) =>
    [...brokers.all.values()].filter(
      ({ lastResponse, lastAccepted, refusals, unanswered }) =>
        lastResponse > 0 && (refusals.last > Math.max(lastResponse, lastAccepted) || unanswered.count > 0),
    ),
  describe([broker], ledger) {
    const { address, refusals, refusedHosts, lastResponse, lastAccepted } = broker;
    // A broker that is back may lead no partition, so that no client connects to it.
    const isBack = refusals.last <= Math.max(lastResponse, lastAccepted) || signOfLife(broker, refusals.last, ledger);
    if (isBack) return undefined;
    const isLong = refusals.last - lastResponse >= RESTART_SECONDS && refusals.seconds >= RESTART_SECONDS;
    const isNeeded = isLong && (signOfLife(broker, lastResponse, ledger) !== undefined || isLastOne(broker, ledger));
    return {
      isNote: !isNeeded,
      subjects: [address],
      during: [lastResponse, ledger.end],
      summary: `${capital(theBroker(address, ledger))} stopped accepting connections${isNeeded ? "" : ", and may still be down"}`,
      details: [
        `${counted(refusals.count, "attempt")} from ${listed([...refusedHosts])} failed, the last one ${duration(Math.max(ledger.end - refusals.last, 0))} before the capture ends.`,
        isNeeded && (signOfLife(broker, lastResponse, ledger) ?? "No other broker serves the clients."),
      ],
      fix: "If the broker wasn't just restarting, read its log and start it again. If it's running, a firewall or a proxy rejects the connections. This command shows whether the broker is still in the cluster.",
      commands: [command("diagnoseCluster", {})],
      evidence: [],
      picture: countPicture("Failed attempts to connect", address, refusals),
    };
  },
};

/** Whether Metadata lists no other broker, and no other one responds. */
function isLastOne({ lastResponse, metadata }: Broker, { brokers }: Ledger): boolean {
  return (
    metadata?.addresses.length === 1 &&
    [...brokers.all.values()].every((other) => other.lastResponse < lastResponse + 1)
  );
}
