import type { TrafficModel } from "./model/model.ts";
import type { Picture } from "./picture.ts";

/** Something that is wrong, or worth knowing. */
export interface Finding {
  /** The kind, such as `rebalance-storm`. */
  id: string;
  severity: "problem" | "note";
  /** The topics, groups, client IDs, transactional IDs and addresses that it is about. */
  subjects: string[];
  summary: string;
  /** What the traffic shows, and what followed from it. */
  details: string[];
  fix: string;
  /** Commands for Kafka's tools that belong to the fix, for a POSIX shell. Replace the words in capitals. */
  commands?: string[];
  /** Numbers of exchanges. Empty if the evidence isn't a Kafka message, as with a TLS handshake. */
  evidence: number[];
}

/** A finding with what the workbench shows of it. */
export interface ShownFinding extends Finding {
  commands: string[];
  picture: Picture;
  /** The keys of the fields that prove it in the evidence, the likeliest first. */
  fields: string[];
  /** The page that explains it, from the site's root. */
  page: string;
}

/** What a check says about its facts. */
export interface Description extends Pick<ShownFinding, "summary" | "fix" | "evidence" | "picture"> {
  /** A problem by default. */
  isNote?: boolean;
  commands?: (string | undefined | false)[];
  subjects: (string | undefined | false)[];
  details: (string | undefined | false)[];
  /** By default, those of the picture's first line. */
  fields?: string[];
  /** By default, the page of the check's ID under "Troubleshoot". */
  page?: string;
  /** The names that connect it to its cause or its consequences. By default, its subjects. */
  affects?: (string | undefined)[];
}

/** Looks for one kind of incident. */
export interface IncidentCheck<Facts = unknown> {
  id: string;
  /** Incidents that can lead to this one. If both affect the same client or group, this one is listed under its cause. */
  causes?: readonly IncidentCheck[];
  /** The errors that this check accounts for. */
  explains?: RegExp;
  find(model: TrafficModel): Iterable<Facts>;
  describe(facts: Facts, model: TrafficModel): Description;
}

/** Groups items by a key. `Map.groupBy` needs Node 21. */
export function groupsOf<Item>(items: Iterable<Item>, keyOf: (item: Item) => unknown): [Item, ...Item[]][] {
  const groups = new Map<unknown, [Item, ...Item[]]>();
  for (const item of items) if (!groups.get(keyOf(item))?.push(item)) groups.set(keyOf(item), [item]);
  return [...groups.values()];
}
