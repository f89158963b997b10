import type { IncidentCheck } from "../finding.ts";
import type { Family } from "../model/connections.ts";
import { countPicture } from "../picture.ts";
import { amount, duration, who } from "../words.ts";
import { rebalanceStorm } from "./rebalance-storm.ts";
import { stuckConsumer } from "./stuck-consumer.ts";

const MIN_ROUNDS = 10;
/** A job or a health check that runs less often does no harm. */
const MAX_SECONDS_EACH = 5;

/** An application makes a new client for each piece of work. */
export const connectionChurn: IncidentCheck<Family> = {
  id: "connection-churn",
  causes: [stuckConsumer, rebalanceStorm],
  find: ({ connections }) =>
    [...connections.families.values()].filter(
      ({ rounds, brief }) => rounds >= MIN_ROUNDS && brief.seconds <= MAX_SECONDS_EACH * brief.count,
    ),
  describe: ({ client, isSeveral, opened, firstOpened, lastOpened, producerIds, brief }) => ({
    subjects: [client.name],
    summary: `${client.name} connects again for every few requests`,
    details: [
      `${who(client)}${isSeveral ? " and clients with similar IDs" : ""} opened ${amount(opened)} connections in ${duration(lastOpened - firstOpened)}.`,
      producerIds > 1 && `That took ${amount(producerIds)} producer IDs, and brokers keep state for each.`,
    ],
    fix: "Create one client when the application starts, and reuse it.",
    evidence: brief.evidence,
    picture: countPicture("Short connections", client.name, brief),
  }),
};
