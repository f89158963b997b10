import type { Summary } from "../../../traffic/analysis/index.ts";
import type { TopicFlow } from "../../../troubleshoot/ledger/index.ts";

const MAX_VALUES = 500;
/** The limit of a topic name. A client ID can be far longer. */
const MAX_CHARACTERS = 249;

/** Returns the values in a tap's traffic that a rule can select, by their word in a rule. */
export function seenValues(
  { clients, groups }: Summary,
  flows: readonly TopicFlow[],
  nodeIds: readonly number[],
): Record<string, string[]> {
  return {
    api: distinct(clients.flatMap(({ versions }) => Object.keys(versions))),
    topic: distinct(flows.map(({ topic }) => topic)),
    group: distinct(groups.map(({ group }) => group)),
    "client-id": distinct(clients.map(({ clientId }) => clientId ?? "")),
    broker: distinct(nodeIds.map(String)),
  };
}

function distinct(values: readonly string[]): string[] {
  const usable = [...new Set(values)].filter((value) => value !== "" && value.length <= MAX_CHARACTERS);
  return usable.slice(0, MAX_VALUES).sort(new Intl.Collator("en", { numeric: true }).compare);
}
