import { hasTrait } from "../../core/error-traits/index.ts";
import type { StructValue } from "../../core/layout/index.ts";
import { canMerge, errorResponse, mergeErrors } from "./error-response.ts";
import type { BodyPlan, RuledRequest } from "./fault-plan.ts";
import { partitionRecords } from "./partition-records.ts";
import { planShareError } from "./plan-share-error.ts";
import type { Rule } from "./rule.ts";
import type { SequenceGuard } from "./sequence-guard.ts";
import { chooserOf, splitEntries } from "./split-entries.ts";

/** Fails the entries that a rule names, and keeps the others. Returns undefined if the error has no place. */
export function planError(rule: Rule, target: RuledRequest, guard: SequenceGuard): BodyPlan | undefined {
  if (target.shareSession) return planShareError(rule, target, target.shareSession);
  const plan = failEntries(rule, target);
  if (target.api.name !== "Produce" || plan?.forward === undefined) return plan;
  const writes = partitionRecords(target.body, target.names);
  for (const write of plan.forward ? writes.filter(chooserOf(rule)) : writes) guard.fail(write, rule.amount);
  return plan;
}

/** Returns the function that puts a rule's error into the broker's response. */
export function planReadError(rule: Rule, target: RuledRequest, response: StructValue): () => StructValue | undefined {
  return () => failEntries(rule, target)?.edit?.(response);
}

function failEntries(rule: Rule, target: RuledRequest): BodyPlan | undefined {
  const { api, version, struct, responseStruct, body, names } = target;
  const isAfter = rule.when ? rule.when === "after" : hasTrait(rule.amount, "failsAfterWork");
  const level = rule.level ?? defaultLevel(rule, api.name);
  const { chosen, rest = null } = splitEntries(struct, body, chooserOf(rule), names);
  const part = chosen && rule.level !== "top" && errorResponse(api, version, chosen, rule.amount, level);
  if (part && canMerge(responseStruct, part)) {
    const edit = (response: StructValue): StructValue => mergeErrors(responseStruct, response, part);
    return isAfter ? { edit } : { edit, forward: rest };
  }
  const whole = errorResponse(api, version, body, rule.amount, "top");
  // A request without topics has no place for a topic's error.
  const needsTopic = level === "entry" && (api.name === "Fetch" || api.name === "Metadata");
  if (!whole || needsTopic) return undefined;
  return isAfter ? { edit: () => whole } : { edit: () => whole, forward: null };
}

/** Clients ignore errors of topics and partitions at the top level. */
function defaultLevel({ filter, partitions, amount: code }: Rule, api: string): "top" | "entry" {
  if (hasTrait(code, "aboutSession")) return "top";
  if (api === "Fetch" || api === "Metadata" || filter.topic || partitions) return "entry";
  return hasTrait(code, "aboutEntry") ? "entry" : "top";
}
