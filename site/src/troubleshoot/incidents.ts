import { CONNECTION_INCIDENTS } from "./connections.ts";
import { CONSUMER_INCIDENTS } from "./consumers.ts";
import type { Incident } from "./incident.ts";
import { PRODUCER_INCIDENTS } from "./producers.ts";

/** The pages under "Troubleshoot", by who has the problem. */
export const incidentGroups: readonly { title: string; incidents: readonly Incident[] }[] = [
  { title: "Any client", incidents: CONNECTION_INCIDENTS },
  { title: "Producers", incidents: PRODUCER_INCIDENTS },
  { title: "Consumers", incidents: CONSUMER_INCIDENTS },
];

/** All pages under "Troubleshoot". */
export const incidents: readonly Incident[] = incidentGroups.flatMap((group) => group.incidents);
