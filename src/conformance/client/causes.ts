import { groupsOf, type Some } from "../../core/collections/index.ts";
import { hasFailed } from "../shared/index.ts";
import { type ClientResult, nameRole } from "./check.ts";
import { CLIENT_HARMS, type ClientHarm } from "./check-state.ts";
import { chooseGeneralRule } from "./controls.ts";
import { listOutcomes } from "./outcomes.ts";
import { JUDGED_PROPERTIES } from "./properties.ts";
import { RULE_TOPICS } from "./rule-topics.ts";
import type { Stall } from "./stall.ts";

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

const MAX_QUOTE_LENGTH = 80;

/**
 * Groups failures by their cause, with the worst harm first, and then the commonest stall. A check can have several causes.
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
  // The first failure is the example, so it should be one that can happen on Kafka.
  failures.sort((a, b) => Number(a.check.isLatent ?? false) - Number(b.check.isLatent ?? false));
  return groupsOf(failures, (failure) => nameCause(failure).key)
    .map(toCause)
    .sort((a, b) => CLIENT_HARMS.indexOf(a.harm) - CLIENT_HARMS.indexOf(b.harm) || countStalls(b) - countStalls(a));
}

/** Returns the title of a note that fails the run. */
export function nameNote({ check, ruleId }: ClientResult): string {
  return `The ${nameRole(check)} handles ${RULE_TOPICS[ruleId]} in a legal way that applications may not expect.`;
}

function countStalls({ failures }: ClientCause<ClientResult>): number {
  return failures.filter(({ judgement }) => judgement?.stall).length;
}

/** If checks of different rules stall in the same way, the first check's rule doesn't explain that. */
function toCause<Entry extends ClientResult>([first, ...others]: Some<Entry>): ClientCause<Entry> {
  const isShared = others.every(({ ruleId }) => ruleId === first.ruleId);
  const ruleId = isShared ? first.ruleId : (first.judgement?.observedRules?.[0] ?? chooseGeneralRule(first));
  return { ...nameCause(first), harm: first.harm!, ruleId, failures: [{ ...first, ruleId }, ...others] };
}

function nameCause(failure: ClientResult): CauseName {
  const { check, harm = "other", ruleId, judgement, isSituational } = failure;
  const { api, flaw, stall, ruleId: provenRule } = judgement ?? {};
  const mistake = `mishandles ${RULE_TOPICS[ruleId]}`;
  // A producer and a consumer share the code that writes requests.
  if (api) return { key: `request/${ruleId}/${api}`, title: `The client ${mistake} in its ${api} requests.` };
  const key = `${nameRole(check)}/${harm}/${ruleId}`;
  const client = `The ${nameRole(check)}`;
  if (flaw) {
    const property = JUDGED_PROPERTIES[flaw.property];
    if (isSituational && ruleId === property.rule)
      return { key: `${key}/${flaw.property}/sometimes`, title: `${client} ${property.title} in some situations.` };
    const cause = ruleId === property.rule ? "" : `${mistake}, and `;
    return { key: `${key}/${flaw.property}`, title: `${client} ${cause}${property.title}.` };
  }
  if (harm === "other") return { key, title: `${client} ${mistake}.` };
  const symptom = `${client} ${HARM_TITLES[harm]}`;
  const generalRule = chooseGeneralRule(failure);
  if ((harm === "stalled" || harm === "stopped") && !provenRule) {
    const { name = generalRule, ending } = describeStall(stall);
    return { key: `${nameRole(check)}/${harm}/${name}`, title: `${symptom}${ending}.` };
  }
  return { key, title: ruleId === generalRule ? `${symptom}.` : `${symptom}: it ${mistake}.` };
}

/** Returns the ends of a stall's key and title. One bug can stall any check, so the check has no part in them. */
function describeStall(stall: Stall = {}): { name?: string; ending: string } {
  const { loop, owesFullHeartbeat, faultApi, libraryError } = stall;
  if (loop?.error) return { name: `error/${loop.error}`, ending: ` after it gets ${loop.error} again and again` };
  if (owesFullHeartbeat)
    return { name: "full-heartbeat", ending: " after a heartbeat fails, and it doesn't send all fields again" };
  if (loop) return { name: `loop/${loop.api}`, ending: ` after it sends the same ${loop.api} request again and again` };
  if (faultApi)
    return { name: `resume-after-fault/${faultApi}`, ending: ` after a fault hits its ${faultApi} request` };
  if (!libraryError) return { ending: "" };
  // Ports, offsets and IDs differ from check to check.
  const general = libraryError.replaceAll(/[\w-]+/g, (word) => (/\d/.test(word) ? "…" : word));
  const quote = general.length > MAX_QUOTE_LENGTH ? `${general.slice(0, MAX_QUOTE_LENGTH)}…` : general;
  return { name: `library/${quote}`, ending: ` after it reports ${JSON.stringify(quote)}` };
}
