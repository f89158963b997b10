/** Tells what a broker's author must fix from the other differences, and puts both in order. @module */

import { CLIENT_PROFILES } from "../imitation/profiles.ts";
import { IGNORES_SIGTERM } from "../results/durability-fault.ts";
import { isAdminApi } from "../results/effects.ts";
import type { CheckResult } from "../results/judge.ts";
import { USE_CHECKS, type UseCheck } from "../uses/uses.ts";
import type { BrokerCause, CauseClass, CauseFacts } from "./cause.ts";
import { needsRemovedVersion } from "./removed-versions.ts";

const CLASSES: readonly CauseClass[] = ["removed-version", "difference", "must-fix"];

/** Without one of these rows, no application works. */
const BASIC_ROWS = ["write", "read-in-group"];

/** A higher number comes first. The later ranks break ties. */
const RANKS: readonly ((cause: BrokerCause, stoppedRows: readonly string[]) => number | boolean)[] = [
  (cause) => CLASSES.indexOf(cause.class),
  hasShownHarm,
  ({ example }) => Boolean(example.failedRestart ?? example.hang),
  (cause, stoppedRows) => listFailedUses(cause).some(({ use }) => stoppedRows.includes(use.name)),
  ({ harm }) => harm === "crash",
  (cause) => cause.harm === "open-access" || (losesCurrentData(cause) && !cause.example.story?.signals.length),
  ({ example }) => example.obstacle?.symptom.kind === "one-connection",
  // These stop a program in every run. The other losses need a restart.
  (cause) => cause.harm !== "missing-api" && weighFailedUses(cause),
  losesCurrentData,
  weighFailedUses,
  ({ uses }) => uses.length > 0,
  ({ brokenRule, example }) => brokenRule !== undefined && !isAdminApi(example.api!),
  ({ blocked }) => blocked.length,
];

/** Gives each cause its class, and returns them with the worst first. */
export function rankCauses<Check extends CheckResult>(causes: readonly CauseFacts<Check>[]): BrokerCause<Check>[] {
  const stoppedRows = BASIC_ROWS.filter((row) => stopsEveryLibrary(row, causes));
  const compare = (a: BrokerCause, b: BrokerCause): number =>
    RANKS.reduce((order, rank) => order || Number(rank(b, stoppedRows)) - Number(rank(a, stoppedRows)), 0);
  return causes.map((cause) => ({ ...cause, class: classify(cause) })).sort(compare);
}

function classify(cause: CauseFacts): CauseClass {
  if (hasShownHarm(cause) || cause.brokenRule) return "must-fix";
  return isInRemovedVersions(cause) ? "removed-version" : "difference";
}

/** Whether the run has shown what a cause does to data, to the broker or to a client. */
export function hasShownHarm(cause: CauseFacts): boolean {
  const { harm, losesData, example, checks } = cause;
  return (
    harm === "crash" ||
    harm === "open-access" ||
    losesData ||
    listFailedUses(cause).length > 0 ||
    example.obstacle?.symptom.kind === "one-connection" ||
    checks.some(({ isAfterRestart, result }) => isAfterRestart && result === "fail") ||
    // In a story, a client has lost its data, or can't get at it.
    checks.some(({ story }) => story && story.key !== IGNORES_SIGTERM)
  );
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

/** Whether the causes together fail all cells of a row. A broker that only lacks APIs may lack groups on purpose. */
function stopsEveryLibrary(row: string, causes: readonly CauseFacts[]): boolean {
  const listCells = (cause: CauseFacts): UseCheck[] => listFailedUses(cause).filter(({ use }) => use.name === row);
  const causesOfRow = causes.filter((cause) => listCells(cause).length > 0);
  if (row !== "write" && causesOfRow.every(({ harm }) => harm === "missing-api")) return false;
  return new Set(causesOfRow.flatMap(listCells)).size === CLIENT_PROFILES.length;
}

/** Whether each of its checks needs a version that Kafka 4 has removed. */
export function isInRemovedVersions({ checks, uses }: CauseFacts): boolean {
  return uses.length === 0 && checks.length > 0 && checks.every(needsRemovedVersion);
}
