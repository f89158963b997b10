/** Tells what a broker's author must fix from the other differences, and puts both in order. @module */

import { defaultCatalog } from "../../../core/catalog/index.ts";
import { CLIENT_PROFILES } from "../imitation/profiles.ts";
import { isReading } from "../model/state-parts.ts";
import { IGNORES_SIGTERM } from "../results/durability-fault.ts";
import type { CheckResult } from "../results/judge.ts";
import { lacksGuard } from "../results/lost-data.ts";
import { findSymptom } from "../results/symptom.ts";
import { USE_CHECKS, type UseCheck } from "../uses/uses.ts";
import type { BrokerCause, CauseClass, CauseFacts } from "./cause.ts";

const CLASSES: readonly CauseClass[] = ["removed-version", "difference", "must-fix"];

/** A higher number comes first. The later ranks break ties. */
const RANKS: readonly ((cause: BrokerCause) => number | boolean)[] = [
  (cause) => CLASSES.indexOf(cause.class),
  ({ example }) => example.failedRestart !== undefined,
  stopsEveryClient,
  ({ harm }) => harm === "crash",
  (cause) => cause.harm === "open-access" || (losesCurrentData(cause) && !cause.example.story?.signals.length),
  ({ example }) => example.obstacle?.symptom.kind === "one-connection",
  // These stop a program in every run. The other losses need a restart.
  (cause) => cause.harm !== "missing-api" && weighFailedUses(cause),
  losesCurrentData,
  weighFailedUses,
  ({ uses }) => uses.length > 0,
  ({ blocked }) => blocked.length,
];

/** Gives each cause its class, and returns them with the worst first. */
export function rankCauses<Check extends CheckResult>(causes: readonly CauseFacts<Check>[]): BrokerCause<Check>[] {
  return causes
    .map((cause) => ({ ...cause, class: classify(cause) }))
    .sort((a, b) => RANKS.reduce((order, rank) => order || Number(rank(b)) - Number(rank(a)), 0));
}

function classify(cause: CauseFacts): CauseClass {
  const { harm, losesData, example, checks } = cause;
  const mustFix =
    harm === "crash" ||
    harm === "open-access" ||
    losesData ||
    (example.failure !== undefined && lacksGuard(example.api!, findSymptom(example).errors)) ||
    listFailedUses(cause).length > 0 ||
    example.obstacle?.symptom.kind === "one-connection" ||
    // In a story, a client has lost its data, or can't get at it.
    checks.some(({ story }) => story && story.key !== IGNORES_SIGTERM);
  if (mustFix) return "must-fix";
  return isInRemovedVersions(cause) ? "removed-version" : "difference";
}

function losesCurrentData(cause: CauseFacts): boolean {
  return cause.losesData && !isInRemovedVersions(cause);
}

/** An application counts as much as a row, although it only fails the cell of its library. */
function weighFailedUses(cause: CauseFacts): number {
  return listFailedUses(cause).length + CLIENT_PROFILES.length * cause.applications.length;
}

/** Returns the cells that a cause fails. */
export function listFailedUses({ uses }: CauseFacts): UseCheck[] {
  return USE_CHECKS.filter(({ id }) => uses.some((use) => use.id === id && use.result === "fail"));
}

/** Whether no library can write, or none can read. A broker may lack groups on purpose. */
function stopsEveryClient(cause: CauseFacts): boolean {
  const failed = listFailedUses(cause);
  const rows = cause.harm === "missing-api" ? ["write"] : ["write", "read-in-group"];
  return rows.some((row) => failed.filter(({ use }) => use.name === row).length === CLIENT_PROFILES.length);
}

/** Whether each of its checks sends a version that Kafka 4 has removed, or reads what such a version has written. */
export function isInRemovedVersions({ checks, uses }: CauseFacts): boolean {
  const needsRemoved = (check: CheckResult): boolean =>
    isRemoved(check) || (isReading(check.api ?? "") && isRemoved(check.failure?.earlierSteps.at(-1) ?? {}));
  return uses.length === 0 && checks.length > 0 && checks.every(needsRemoved);
}

function isRemoved({ api = "", version }: { api?: string; version?: number | undefined }): boolean {
  const versions = defaultCatalog().findApi(api)?.versions;
  return version !== undefined && versions !== undefined && version >= 0 && version < versions.lowest;
}
