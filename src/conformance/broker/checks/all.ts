import { defaultCatalog } from "../../../core/catalog/index.ts";
import { listRules } from "../../../core/rules/index.ts";
import type { ApiVersionsBody } from "../../../live/client/index.ts";
import type { Scenario } from "../scenario.ts";
import { ADMIN } from "./admin.ts";
import { BATCHES } from "./batches.ts";
import { findBehaviour, type KafkaBehaviour } from "./behaviours.ts";
import { bytesScenario } from "./bytes.ts";
import { FETCHING } from "./fetching.ts";
import { GROUPS } from "./groups.ts";
import { LEADERS } from "./leaders.ts";
import { MANNERS } from "./manners.ts";
import { MEMBERS } from "./members.ts";
import { PRODUCERS } from "./producers.ts";
import { RECORDS } from "./records.ts";
import { TOPIC_CHANGES } from "./topic-changes.ts";
import { TRANSACTION_ERRORS } from "./transaction-errors.ts";
import { VERSIONS } from "./versions.ts";

/** A check, without a broker to run it on. */
export interface ListedCheck {
  id: string;
  rule: KafkaBehaviour;
  /** The first suite that has it. */
  suite: number;
}

/** The number of the suite that has all checks. */
export const LATEST_BROKER_SUITE = 2;

/** Returns the scenarios for a broker, in the order in which they run. */
export function scenariosFor(advertised: ApiVersionsBody, suite: number = LATEST_BROKER_SUITE): Scenario[] {
  const scenarios = [
    bytesScenario(advertised),
    ...MANNERS,
    ...RECORDS,
    ...PRODUCERS,
    ...GROUPS,
    ...ADMIN,
    ...BATCHES,
    ...FETCHING,
    ...LEADERS,
    ...VERSIONS,
    ...MEMBERS,
    ...TRANSACTION_ERRORS,
    ...TOPIC_CHANGES,
  ];
  return scenarios.filter((scenario) => (scenario.suite ?? 1) <= suite);
}

/** Returns the checks of all suites, for a broker that has every version of every API. */
export function listChecks(): ListedCheck[] {
  const catalog = defaultCatalog();
  const apiKeys = catalog.apis.map(({ apiKey, request }) => ({
    apiKey,
    minVersion: 0,
    maxVersion: catalog.newestVersion(request.name),
  }));
  return scenariosFor({ errorCode: 0, apiKeys }).flatMap(({ id, steps, suite = 1 }) =>
    steps
      .filter(({ background }) => !background)
      .map(({ name, outcome }) => {
        const rule = findBehaviour(id, name);
        return { id: `${id}/${name}`, rule: outcome ? { ...rule, text: outcome.reason } : rule, suite };
      }),
  );
}

/** Says how many of the rules that a broker or controller must follow have no check of their own in a suite. */
export function describeUncheckedRules(suite: number = LATEST_BROKER_SUITE): string {
  const checked = new Set(listChecks().flatMap((check) => (check.suite <= suite ? check.rule.ruleId : [])));
  const rules = listRules().filter(({ who }) => who !== "sender");
  const { length } = rules.filter(({ id }) => !checked.has(id));
  return `${length} of the ${rules.length} rules for brokers and controllers have no check of their own in suite ${suite}.`;
}
