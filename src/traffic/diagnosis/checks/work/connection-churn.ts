import { amount, capital, duration } from "../../../../core/text/index.ts";
import type { Family } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { countPicture } from "../../picture.ts";
import { theClient, who } from "../../words.ts";

const MIN_ROUNDS = 10;
/** A job that runs less often isn't worth a note. */
const MAX_SECONDS_EACH = 5;
/** A health check may connect this often, to write and to read. A faster client spends much of its time on connecting. */
const HEALTH_CHECK_SECONDS = 0.75;

/** An application makes a new client for each piece of work. */
export const connectionChurn: Check<Family> = {
  id: "connection-churn",
  find: ({ connections }) =>
    [...connections.families.values()].filter(
      ({ rounds, brief }) => rounds >= MIN_ROUNDS && brief.seconds <= MAX_SECONDS_EACH * brief.count,
    ),
  describe: ([{ client, isSeveral, opened, producerIds, brief, rounds }]) => ({
    isNote: brief.seconds > HEALTH_CHECK_SECONDS * rounds,
    subjects: [client.name],
    during: [brief.first, brief.last],
    summary: `${capital(theClient(client))} connects again for every few requests`,
    details: [
      `${who(client)}${isSeveral ? " and clients with similar IDs" : ""} opened ${amount(opened.count)} connections in ${duration(opened.seconds)}.`,
      producerIds > 1 && `That took ${amount(producerIds)} producer IDs, and brokers keep state for each.`,
    ],
    fix: "If this is an application and not a job or a health check, create one client when it starts, and reuse it.",
    evidence: brief.evidence,
    picture: countPicture("Short connections", client.name, brief),
  }),
};
