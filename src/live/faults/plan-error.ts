import { defaultCatalog } from "../../core/catalog/index.ts";
import { canMerge, errorResponse, mergeErrors } from "./error-response.ts";
import type { FaultPlan, Target } from "./fault-plan.ts";
import type { Rule } from "./parse-rule.ts";
import { chooserOf, splitEntries } from "./split-entries.ts";

/** A broker that returns these errors may have done the work. */
const AFTER_WORK = ["REQUEST_TIMED_OUT", "NOT_ENOUGH_REPLICAS_AFTER_APPEND"];
/** The broker must see each request of a share session, or its epoch falls behind. */
const SHARE_SESSION = ["ShareFetch", "ShareAcknowledge"];

/** Fails the entries that a rule names, and keeps the others. Returns undefined if the error has no place. */
export function planError(rule: Rule, target: Target): FaultPlan | undefined {
  const { api, version, struct, responseStruct, body, names } = target;
  const name = defaultCatalog().findError(rule.amount)?.name ?? "";
  const isAfter = rule.when ? rule.when === "after" : AFTER_WORK.includes(name) || SHARE_SESSION.includes(api.name);
  const level = rule.level ?? defaultLevel(rule, api.name, name);
  const { chosen, rest = null } = splitEntries(struct, body, chooserOf(rule), names);
  const part = chosen && rule.level !== "top" && errorResponse(api, version, chosen, rule.amount, level);
  if (part && canMerge(responseStruct, part)) {
    const edit: FaultPlan["edit"] = (response) => mergeErrors(responseStruct, response, part);
    return isAfter ? { edit } : { edit, forward: rest };
  }
  const whole = errorResponse(api, version, body, rule.amount, "top");
  // A request without topics has no place for a topic's error.
  if (!whole || (level === "entry" && (api.name === "Fetch" || api.name === "Metadata"))) return undefined;
  return isAfter ? { edit: () => whole } : { edit: () => whole, forward: null };
}

/** Clients ignore errors of topics and partitions at the top level. */
function defaultLevel({ filter, partitions }: Rule, api: string, error: string): "top" | "entry" {
  if (/SESSION|REBOOTSTRAP/.test(error)) return "top";
  if (api === "Fetch" || api === "Metadata" || filter.topic || partitions) return "entry";
  return /TOPIC|PARTITION|LEADER|OFFSET/.test(error) ? "entry" : "top";
}
