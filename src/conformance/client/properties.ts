/** Something that a client can get wrong without losing its place. The check goes on after such a *flaw*. */
interface JudgedProperty {
  /** Follows “The producer” or “The consumer”. */
  title: string;
  rule: string;
  /** The checks of these rules are about the property too, so a flaw always fails them. */
  ownRules?: readonly string[];
  /** A client that breaks one of these rules may only show it in this property. */
  dependentRules?: readonly string[];
  /** The checks that show whether the client has the flaw on a healthy cluster. */
  controls?: readonly string[];
  /** Whether the controls are about the property too, whatever their rule is. */
  failsControls?: true;
}

/** A key of {@link JUDGED_PROPERTIES}. */
export type PropertyName =
  | "value"
  | "key"
  | "nulls"
  | "headers"
  | "timestamp"
  | "confirmed-offset"
  | "delivered-offset"
  | "commit"
  | "poll-size"
  | "position"
  | "committed-offset";

/** The properties that are judged apart from lost and duplicated records, and from each other. */
export const JUDGED_PROPERTIES: Readonly<Record<PropertyName, JudgedProperty>> = {
  value: {
    title: "changes the values of records",
    rule: "opaque-bytes",
    dependentRules: ["tombstone", "compressed-records", "zigzag", "message-sets", "partial-batch"],
    controls: ["records/plain"],
    failsControls: true,
  },
  key: {
    title: "changes the keys of records",
    rule: "opaque-bytes",
    ownRules: ["tombstone", "key-partition"],
    controls: ["records/plain"],
    failsControls: true,
  },
  nulls: { title: "confuses null with an empty key or value", rule: "tombstone", controls: ["records/null-and-empty"] },
  headers: {
    title: "changes the headers of records",
    rule: "record-headers",
    ownRules: ["opaque-bytes"],
    controls: ["records/plain", "records/headers"],
  },
  timestamp: {
    title: "changes the timestamps of records",
    rule: "record-timestamp",
    ownRules: ["timestamp-delta", "max-timestamp", "append-time"],
    dependentRules: ["delete-horizon", "message-sets", "zigzag"],
    controls: ["records/plain"],
  },
  "confirmed-offset": {
    title: "reports wrong offsets for the records that it writes",
    rule: "record-offset",
    dependentRules: ["int64-exact", "match-by-name", "duplicate-sequence"],
    controls: ["records/plain"],
  },
  "delivered-offset": {
    title: "delivers records with wrong offsets",
    rule: "offset-gaps",
    dependentRules: ["int64-exact", "message-sets"],
    controls: ["records/plain"],
  },
  commit: {
    title: "commits the offset of its last record instead of the next one",
    rule: "commit-next-offset",
    controls: ["offsets/commit"],
  },
  "poll-size": { title: "returns more records than a poll asks for", rule: "poll-limit" },
  position: { title: "reports a wrong position", rule: "report-position" },
  "committed-offset": { title: "reports a wrong committed offset", rule: "read-back-commit" },
};

/** A property that was wrong in one check. */
export interface PropertyFlaw {
  property: PropertyName;
  /** A reason for each way in which it was wrong, such as `-1` for a timestamp that is 1 ms early. */
  deviations: Map<string, string>;
}

/** Whether a control's flaw can account for another. One whose deviation varies can account for any. */
export function isExplainedBy(flaw: PropertyFlaw, control: PropertyFlaw): boolean {
  if (flaw.property !== control.property) return false;
  return (
    control.deviations.size > 1 || [...flaw.deviations.keys()].every((deviation) => control.deviations.has(deviation))
  );
}

/** Returns the reason for the first deviation of a flaw that no control shows. */
export function findOwnReason(
  { property, deviations }: PropertyFlaw,
  controls: readonly PropertyFlaw[],
): string | undefined {
  const isShown = (deviation: string): boolean =>
    controls.some((control) => control.property === property && control.deviations.has(deviation));
  return [...deviations].find(([deviation]) => !isShown(deviation))?.[1];
}
