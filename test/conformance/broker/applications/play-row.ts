import { expect, vi } from "vitest";
import { OddValues } from "../../../../src/conformance/broker/imitation/odd-values.ts";
import { runVirtually } from "../durability/virtual-run.ts";
import type { RoughFault } from "../rough-fault.ts";
import { makeApplicationBroker } from "./application-broker.ts";

type Faults = RoughFault | RoughFault[];

/** A fault, the libraries whose cells it fails, the reason without its version, and the applications in the entry. */
export type PlantedStop = [what: string, faults: Faults, libraries: string, reason: string, applications: string];

export const ALL = "java librdkafka kafkajs franz-go";

/** Plays a row for all its libraries. By default, only the script judges, and the recorded outcomes don't. */
export async function playRow(row: string, faults: Faults, { timeoutMs = 4000, hasOutcomes = false } = {}) {
  using _add = hasOutcomes ? undefined : vi.spyOn(OddValues.prototype, "add").mockReturnValue();
  const broker = makeApplicationBroker(...[faults].flat());
  const report = await runVirtually(`uses/*/${row}`, broker, { timeoutMs, broker: undefined });
  const problems = report.checks
    .filter(({ result }) => result !== "pass")
    .map(
      ({ id, result, api, reason }) =>
        `${id.split("/")[1]}, ${result}, ${api}: ${reason?.replace(/(?<=[A-Z]\w+) v\d+/, "")}`,
    );
  return { ...report, problems };
}

/** Returns the `problems` of a row in which some libraries have the same one. The reason names the API to blame. */
export function listProblems(libraries: string, reason: string, result = "fail"): string[] {
  const api = /\b(?!Last)[A-Z][a-z]\w+/.exec(reason)?.[0];
  return libraries.split(" ").map((library) => `${library}, ${result}, ${api}: ${reason}`);
}

/** Expects that a fault fails exactly these cells, and gets one numbered entry. Returns its cause. */
export async function expectStop(
  row: string,
  [, faults, libraries, reason, applications]: PlantedStop,
  options?: Parameters<typeof playRow>[2],
) {
  const { problems, causes } = await playRow(row, faults, options);
  expect(problems).toEqual(listProblems(libraries, reason));
  expect(causes.map((cause) => [cause.class, cause.applications.join(", ")])).toEqual([["must-fix", applications]]);
  return causes[0]!;
}
