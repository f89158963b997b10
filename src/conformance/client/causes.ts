import { groupsOf, type Some } from "../../core/collections/index.ts";
import { parseFault } from "../cluster/index.ts";
import { hasFailed } from "../shared/index.ts";
import { type ClientResult, nameRole } from "./check.ts";
import { CLIENT_HARMS, type ClientHarm } from "./check-state.ts";
import { listOutcomes } from "./outcomes.ts";
import { JUDGED_PROPERTIES } from "./properties.ts";

/** One thing to fix. */
interface CauseName {
  /** Equal for the failures that probably have the same cause. */
  key: string;
  /** One sentence. */
  title: string;
}

/** The failures that have one cause. */
export interface ClientCause<Entry> extends CauseName {
  harm: ClientHarm;
  ruleId: string;
  /** Its checks, each with the reason and the exchanges that belong to this cause. */
  failures: Some<Entry>;
}

/** Each follows “The producer” or “The consumer”. */
export const HARM_TITLES: Readonly<Record<ClientHarm, string>> = {
  lost: "loses records",
  duplicated: "duplicates records",
  reordered: "reorders records",
  stalled: "stalls",
  stopped: "stops",
  other: "breaks a rule of the protocol",
};

/**
 * Groups failures by their cause, with the worst harm first. A check can have several causes.
 * A cause's key and title only depend on one result, so you can also pass each result as it comes.
 */
export function listClientCauses<Entry extends ClientResult>(entries: readonly Entry[]): ClientCause<Entry>[] {
  const failures = entries.flatMap((entry) =>
    listOutcomes(entry)
      .filter(hasFailed)
      .map(
        (outcome): Entry => ({ ...entry, mistakes: undefined, isSituational: false, ...outcome, check: entry.check }),
      ),
  );
  return groupsOf(failures, (failure) => nameCause(failure).key)
    .map((same) => ({ ...nameCause(same[0]), harm: same[0].harm!, ruleId: same[0].ruleId, failures: same }))
    .sort((a, b) => CLIENT_HARMS.indexOf(a.harm) - CLIENT_HARMS.indexOf(b.harm));
}

function nameCause({ check, harm = "other", ruleId, judgement, isSituational }: ClientResult): CauseName {
  const { api, flaw, isStop } = judgement ?? {};
  const rule = `the rule \`${ruleId}\``;
  // A producer and a consumer share the code that writes requests.
  if (api) return { key: `request/${ruleId}/${api}`, title: `The client's ${api} requests break ${rule}.` };
  const key = `${nameRole(check)}/${harm}/${ruleId}`;
  const client = `The ${nameRole(check)}`;
  if (flaw) {
    const property = JUDGED_PROPERTIES[flaw.property];
    if (isSituational && ruleId === property.rule)
      return { key: `${key}/${flaw.property}/sometimes`, title: `${client} ${property.title} in some situations.` };
    const place = ruleId === property.rule ? "" : ` in a check of ${rule}`;
    return { key: `${key}/${flaw.property}`, title: `${client} ${property.title}${place}.` };
  }
  if (harm === "other") return { key, title: `${client} breaks ${rule}.` };
  const symptom = `${client} ${HARM_TITLES[harm]}`;
  if (!isStop) return { key, title: `${symptom}, and breaks ${rule}.` };
  if (ruleId !== check.rule || !check.faults?.length) return { key, title: `${symptom} in a check of ${rule}.` };
  // All cases with faults have the same rule, so their last fault tells the causes apart.
  const trigger = parseFault(check.faults.at(-1)!).api;
  return { key: `${key}/${trigger}`, title: `${symptom} after a fault hits its ${trigger} request.` };
}
