import { capital, counted, quoted } from "../../../../core/text/index.ts";
import { mayBe } from "../../../../traffic/analysis/index.ts";
import { command, serverSetting } from "../../../advice/index.ts";
import type { Broker, Occurrences, SeenClient } from "../../../ledger/index.ts";
import type { Check, Description } from "../../check.ts";
import { countPicture } from "../../picture.ts";
import { theClients } from "../../words.ts";

interface AdvertisedAddressFacts {
  address: string;
  via: Broker;
  /** The clients that got no further. */
  clients: SeenClient[];
  refusals: Occurrences | undefined;
  asked: Occurrences | undefined;
  /** Whether it could be a broker that has just stopped, or a tool that only polls Metadata. */
  isDoubtful: boolean;
}

const LOOPBACK = /^(?:localhost:|127\.|\[?::1(?:\]|$))/;
const MIN_ASKS = 5;
/** A client that can't connect pauses at least this long. It's the default of `reconnect.backoff.ms`. */
const FAST_ASKS_SECONDS = 0.05;
/** A client that can't connect asks again at least this often. It's twice the default of `reconnect.backoff.max.ms`. */
const SLOW_ASKS_SECONDS = 2;
/** A stopped broker stays in Metadata this long. It's the default of `broker.session.timeout.ms`. */
const FENCING_SECONDS = 9;

/** A broker tells clients an address that they can't reach. */
export const advertisedAddress: Check<AdvertisedAddressFacts> = {
  id: "advertised-address",
  *find({ brokers }) {
    const all = [...brokers.all.values()];
    const seen = new Set<string>();
    for (const via of all) {
      const idle = [...via.askers].filter(([client]) => !client.hasWorked);
      const addresses = via.metadata?.addresses ?? [];
      for (const address of addresses.filter((address) => !seen.has(address))) {
        const targets = all.filter((broker) => mayBe(address, broker.address));
        const hasResponded = targets.some(({ lastResponse }) => lastResponse > 0);
        const refusals = hasResponded ? undefined : targets.find(({ refusals }) => refusals.count > 0)?.refusals;
        // A name that doesn't resolve leaves no packets, and neither does a port that the capture's filter lacks.
        const gotFurther = via.hasWorked || all.some((broker) => isAmong(addresses, broker));
        const asked = gotFurther ? undefined : idle.map(([, asks]) => asks).find(looksLikeRetries);
        if (!refusals && !asked) continue;
        seen.add(address);
        const isDoubtful = refusals
          ? idle.length === 0 && mayHaveJustStopped(via, refusals)
          : targets.includes(via) && asked!.seconds > SLOW_ASKS_SECONDS * asked!.count;
        yield { address, via, clients: idle.map(([client]) => client), refusals, asked, isDoubtful };
        if (!refusals) break;
      }
    }
  },
  describe: ([{ address, via, clients, refusals, asked, isDoubtful }]) => ({
    isNote: isDoubtful,
    subjects: [address, ...clients.map(({ name }) => name)],
    summary: `Clients ${refusals ? "can't" : "may not be able to"} reach ${quoted(address)}, which a broker advertises`,
    details: [
      `Metadata from ${via.address} names this address.`,
      refusals
        ? `${counted(refusals.count, "attempt")} to connect to it failed.`
        : "The capture has no follow-up request to this address.",
      clients.length > 0 && `${capital(theClients(clients))} asked for Metadata, but never produced or fetched.`,
    ],
    ...adviceOf(address, via, clients, refusals),
    evidence: [via.metadata!.exchange],
    fields: ["host"],
    picture: refusals
      ? countPicture("Failed attempts to connect", address, refusals)
      : countPicture("Metadata requests", via.address, asked!, "host"),
  }),
};

function adviceOf(
  address: string,
  via: Broker,
  clients: readonly SeenClient[],
  refusals: Occurrences | undefined,
): Pick<Description, "fix" | "commands"> {
  const set = `set ${serverSetting("advertised.listeners")} on that broker to an address that the clients can reach.`;
  // The only broker of a cluster is up if it responds at another address.
  const isUp = via.metadata!.addresses.length === 1 && refusals !== undefined && via.lastResponse > refusals.first;
  const isOwnHost = LOOPBACK.test(address) && clients.some(({ host }) => !LOOPBACK.test(host));
  if (isUp || isOwnHost) return { fix: capital(set) };
  return {
    fix: `Run this command on the client's host. If the broker is down or a firewall blocks it, fix that. Otherwise ${set}`,
    commands: [command("diagnoseCluster", {})],
  };
}

function isAmong(advertised: readonly string[], { address, hasWorked }: Broker): boolean {
  return advertised.some((own) => own === address || (hasWorked && mayBe(own, address)));
}

function looksLikeRetries({ count, seconds }: Occurrences): boolean {
  return count >= MIN_ASKS && seconds >= FAST_ASKS_SECONDS * count;
}

function mayHaveJustStopped(via: Broker, refusals: Occurrences): boolean {
  return via.hasWorked && via.metadata!.time < refusals.first + FENCING_SECONDS;
}
