import { amount, capital, duration } from "../../../../core/text/index.ts";
import type { Family, Ledger } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { countPicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";

const MIN_ROUNDS = 10;
/** A job that runs less often isn't worth a note. */
const MAX_SECONDS_EACH = 5;
/** A health check may connect this often, to write and to read. A faster client spends much of its time on connecting. */
const HEALTH_CHECK_SECONDS = 0.75;
/** Every client finds the brokers when it starts, and so do health checks. So that takes more to count. */
const MIN_BOOTSTRAPS = 50;
const MIN_BOOTSTRAPS_EACH = 3;
const MAX_BOOTSTRAP_SECONDS = 0.5;
/** Many clients that start at once aren't a loop, and kafka-go connects for each of its partitions at once. */
const MIN_LOOP_SECONDS = 10;

/** An application makes a new client for each piece of work. */
export const connectionChurn: Check<Family> = {
  id: "connection-churn",
  find: (ledger) =>
    [...ledger.connections.families.values()].filter((family) => worksBriefly(family) || keepsStarting(family, ledger)),
  describe([family]) {
    const { client, isSeveral, opened, producerIds, rounds } = family;
    const hasWork = worksBriefly(family);
    const brief = hasWork ? family.brief : family.bootstraps;
    return {
      isNote: hasWork && brief.seconds > HEALTH_CHECK_SECONDS * rounds,
      subjects: [client.name],
      during: [brief.first, brief.last],
      summary: `${capital(theClient(client))} connects again for every few requests`,
      details: [
        `${who(client)}${isSeveral ? " and clients with similar IDs" : ""} opened ${amount(opened.count)} connections in ${duration(opened.seconds)}.`,
        !hasWork &&
          `On ${amount(brief.count)} of these connections, the client only looked up the brokers, as a new client does, and then closed the connection.`,
        producerIds > 1 &&
          `These connections used ${amount(producerIds)} producer IDs, and brokers keep state for each.`,
      ],
      fix: "If this is an application and not a job or a health check, create one client when it starts, and reuse it.",
      evidence: brief.evidence,
      picture: countPicture("Short connections", client.name, brief),
    };
  },
};

function worksBriefly({ rounds, brief }: Family): boolean {
  return rounds >= MIN_ROUNDS && brief.seconds <= MAX_SECONDS_EACH * brief.count;
}

/** The work itself may go to a broker that the capture lacks. */
function keepsStarting(
  { bootstraps: { count, seconds }, bootstrapSeconds, mostOpen, client }: Family,
  { brokers }: Ledger,
): boolean {
  if (count < MIN_BOOTSTRAPS || bootstrapSeconds < MIN_LOOP_SECONDS || seconds > MAX_BOOTSTRAP_SECONDS * count)
    return false;
  // Many workers that start one after the other stay connected.
  if (count < MIN_BOOTSTRAPS_EACH * mostOpen) return false;
  // A client that can't reach a broker asks for the brokers again, too.
  return ![...brokers.all.values()].some(({ refusedHosts }) => refusedHosts.has(client.host));
}
