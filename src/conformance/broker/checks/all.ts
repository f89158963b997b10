import { defaultCatalog } from "../../../core/catalog/index.ts";
import { listRules } from "../../../core/rules/index.ts";
import type { ApiVersionsBody } from "../../../live/client/index.ts";
import { DURABILITY_CHECKS } from "../durability/checks.ts";
import { type CheckSeries, type CheckStep, describeCheck, type KafkaBehaviour } from "../model/check.ts";
import { FIRST_FAIR_SUITE } from "../model/plan.ts";
import { STAYS_UP } from "../process/crash.ts";
import { ACCESS } from "./access.ts";
import { ADMIN } from "./admin.ts";
import { BATCHES } from "./batches.ts";
import { createBytesSeries } from "./bytes.ts";
import { CLIENT_ADMIN } from "./client-admin.ts";
import { CLIENT_BATCHES } from "./client-batches.ts";
import { CLIENT_GROUPS } from "./client-groups.ts";
import { CLIENT_SESSIONS } from "./client-sessions.ts";
import { ENTRIES } from "./entries.ts";
import { ADMIN_ENTRIES } from "./entries-admin.ts";
import { EVERYDAY } from "./everyday.ts";
import { EXPIRY } from "./expiry.ts";
import { FETCHING } from "./fetching.ts";
import { FOUND } from "./found.ts";
import { GROUPS } from "./groups.ts";
import { LEADER_MOVE } from "./leader-move.ts";
import { LEADERS } from "./leaders.ts";
import { MANNERS } from "./manners.ts";
import { MEMBER_CHANGES } from "./member-changes.ts";
import { MEMBERS } from "./members.ts";
import { PRODUCER_CHANGES } from "./producer-changes.ts";
import { PRODUCERS } from "./producers.ts";
import { READ_BACK } from "./read-back.ts";
import { RECORDS } from "./records.ts";
import { TOPIC_CHANGES } from "./topic-changes.ts";
import { TRANSACTION_ERRORS } from "./transaction-errors.ts";
import { VALID_VERSIONS } from "./valid-versions.ts";
import { VERSIONS } from "./versions.ts";
import { WAKING } from "./waking.ts";
import { startWithAllPartitions } from "./without-growth.ts";

/** A check, without a broker to run it on. */
export interface ListedCheck {
  id: string;
  rule: KafkaBehaviour;
  /** The first suite that has it. */
  suite: number;
}

/** The number of the suite that has all checks. */
export const LATEST_BROKER_SUITE = 5;

/** Returns the series for a broker. */
export function listSeries(advertised: ApiVersionsBody, suite: number = LATEST_BROKER_SUITE): CheckSeries[] {
  const allSeries: CheckSeries[] = [
    createBytesSeries(advertised),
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
    // These have the shapes of `census/census.json` that no other check sends.
    ...CLIENT_BATCHES,
    ...CLIENT_SESSIONS,
    ...CLIENT_GROUPS,
    ...CLIENT_ADMIN,
    ...ENTRIES,
    ...ADMIN_ENTRIES,
    ...EXPIRY,
    ...WAKING,
    ...READ_BACK,
    ...ACCESS,
    ...LEADER_MOVE,
    ...FOUND,
    ...EVERYDAY,
    ...PRODUCER_CHANGES,
    ...MEMBER_CHANGES,
    ...VALID_VERSIONS,
  ];
  const canGrow = advertised.apiKeys.some(({ apiKey }) => apiKey === defaultCatalog().api("CreatePartitions").apiKey);
  return allSeries
    .filter((series) => (series.suite ?? 1) <= suite)
    .map((series) => (canGrow || suite < FIRST_FAIR_SUITE ? series : startWithAllPartitions(series)))
    .map((series) => ({ ...series, steps: series.steps.flatMap(expandVersions) }));
}

function expandVersions({ eachVersion, ...check }: CheckStep): CheckStep[] {
  if (!eachVersion) return [check];
  const [first, last] = eachVersion;
  const versions = Array.from({ length: last - first + 1 }, (_, i) => first + i);
  return versions.map((version) => ({ ...check, name: `${check.name}/v${version}`, versions: [version, version] }));
}

/** Returns the checks of all suites, for a broker that has every version of every API. */
export function listChecks(): ListedCheck[] {
  const catalog = defaultCatalog();
  const apiKeys = catalog.apis.map(({ apiKey, request }) => ({
    apiKey,
    minVersion: 0,
    maxVersion: catalog.newestVersion(request.name),
  }));
  const ofSeries = listSeries({ errorCode: 0, apiKeys }).flatMap((series) =>
    series.steps
      .filter(({ connection }) => connection?.kind !== "background")
      .map((step) => ({
        id: `${series.id}/${step.name}`,
        rule: describeCheck(series, step),
        suite: series.suite ?? 1,
      })),
  );
  return [...ofSeries, STAYS_UP, ...DURABILITY_CHECKS.map(({ id, rule, suite }) => ({ id, rule, suite }))];
}

/** Says how many of the rules that a broker or controller must follow have no check of their own in a suite. */
export function describeUncheckedRules(suite: number = LATEST_BROKER_SUITE): string {
  const checked = new Set(listChecks().flatMap((check) => (check.suite <= suite ? check.rule.ruleId : [])));
  const rules = listRules().filter(({ who }) => who !== "sender");
  const { length } = rules.filter(({ id }) => !checked.has(id));
  return `${length} of the ${rules.length} rules for brokers and controllers have no check of their own in suite ${suite}.`;
}
