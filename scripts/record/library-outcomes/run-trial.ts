// Gives a library one change, as often as it takes to be sure of the outcome.
import { randomUUID } from "node:crypto";
import type { LibraryOutcome } from "../../../src/core/library-outcomes/index.ts";
import { type ChangeScope, OddValueEdit } from "../../../test/e2e/clients/uses/odd-value-edit.ts";
import type { RealClient } from "../../../test/e2e/clients/uses/real-clients.ts";
import type { Trial } from "./plan-trials.ts";
import type { UseRunner } from "./use-runner.ts";

interface TrialRun {
  scope: ChangeScope;
  /** A run is void if no response got the change, or if its topic couldn't be prepared. */
  ending: "finishes" | "wrongResult" | "stops" | "void";
  responsiveMs: number;
  errors: string | undefined;
}

export interface TrialResult {
  /** Missing if a run was void, or if two runs differ. */
  outcome: LibraryOutcome | undefined;
  runs: TrialRun[];
}

export async function runTrial(runner: UseRunner, client: RealClient, trial: Trial): Promise<TrialResult> {
  const result = await runAndConfirm(runner, client, trial);
  if (result.outcome !== "stops") return result;
  if (trial.scope === "swap") return { ...result, outcome: "stopsAtOne" };
  if (!trial.change.includes(".configs.")) return result;
  const atOne = await runAndConfirm(runner, client, { ...trial, scope: "one" });
  return { outcome: atOne.outcome === "stops" ? "stopsAtOne" : "stops", runs: [...result.runs, ...atOne.runs] };
}

async function runAndConfirm(runner: UseRunner, client: RealClient, trial: Trial): Promise<TrialResult> {
  const first = await runOnce(runner, client, trial);
  if (first.ending === "void") return { outcome: undefined, runs: [first] };
  if (first.ending === "finishes") return { outcome: "finishes", runs: [first] };
  const second = await runOnce(runner, client, trial);
  return { outcome: second.ending === first.ending ? first.ending : undefined, runs: [first, second] };
}

async function runOnce(runner: UseRunner, client: RealClient, { change, scope, check }: Trial): Promise<TrialRun> {
  const name = randomUUID();
  const oddValue = new OddValueEdit(change, name, scope);
  const { isFinished, isWrong, isUnprepared, responsiveMs, errors } = await runner.play(
    client,
    check,
    name,
    oddValue.edit,
  );
  const ending = isFinished ? "finishes" : isWrong ? "wrongResult" : "stops";
  return { scope, ending: oddValue.isApplied && !isUnprepared ? ending : "void", responsiveMs, errors };
}
