// Decides which changes each library gets in each use, and in which order.
import type { UseCheck } from "../../../src/conformance/broker/uses/uses.ts";
import type { ChangeScope } from "../../../test/e2e/clients/uses/odd-value-edit.ts";
import type { Survey } from "./survey.ts";

/** A new broker is likely to leave these at their defaults. */
const LIKELY =
  / null$|(?:Epoch|Offset|Source|Type|Watermark|controllerId) negative$|(?:Id|Type|Name|State|Nodes|configs|synonyms) empty$/;

/** A library sends these back. Kafka would then refuse them, which says nothing about the library. */
const ECHOED = /^(?:EndTxn|InitProducerId)\.producer|^JoinGroup\.(?:generationId|memberId|members\.memberId) /;

/** One change for one library in one use. */
export interface Trial {
  /** `Metadata.clusterId null uses/java/write` */
  id: string;
  change: string;
  scope: ChangeScope;
  check: UseCheck;
}

/** The uses in which Kafka itself sends each odd value. */
export type KafkaSends = ReadonlyMap<string, ReadonlySet<string>>;

type Surveys = readonly (readonly [UseCheck, Survey])[];

export function collectKafkaSends(surveys: Surveys): KafkaSends {
  const uses = new Map<string, Set<string>>();
  for (const [{ use }, { sent }] of surveys)
    for (const change of sent) uses.set(change, new Set(uses.get(change)).add(use.name));
  return uses;
}

/** Lists the trials, with the likeliest changes first. */
export function planTrials(surveys: Surveys, kafkaSends: KafkaSends): Trial[] {
  const trials = surveys.flatMap(([check, { possible }]) =>
    possible
      .filter((change) => !kafkaSends.has(change) && !ECHOED.test(change))
      .map((change): Trial => ({ id: `${change} ${check.id}`, change, scope: chooseScope(change, kafkaSends), check })),
  );
  return trials.sort(
    (a, b) =>
      rankTrial(a) - rankTrial(b) || a.check.use.name.localeCompare(b.check.use.name) || a.id.localeCompare(b.id),
  );
}

function chooseScope(change: string, kafkaSends: KafkaSends): ChangeScope {
  const [path, oddity] = change.split(" ");
  return oddity !== "negative" && kafkaSends.has(`${path} ${oddity === "null" ? "empty" : "null"}`) ? "swap" : "all";
}

function rankTrial({ change, scope }: Trial): number {
  if (scope === "swap" || LIKELY.test(change)) return 0;
  if (change.endsWith(" empty")) return 1;
  return change.includes(".throttleTimeMs") ? 3 : 2;
}
