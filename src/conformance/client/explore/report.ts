import { availableParallelism } from "node:os";
import { sumOf } from "../../../core/collections/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { type AdapterOptions, commandLine, hasFailed, selectChecks } from "../../shared/index.ts";
import { toCheck } from "../fault-cases/case-check.ts";
import { formatCase } from "../fault-cases/case-file.ts";
import { completeCase, WORKLOADS, type Workload } from "../fault-cases/fault-case.ts";
import { type ClientEntry, ClientReport } from "../report.ts";
import { Exploration, nameBaseline } from "./exploration.ts";
import { type ExploredFinding, listFormerIds } from "./findings.ts";
import { toTapRules } from "./tap-rules.ts";

const ALL_WORKLOADS = Object.keys(WORKLOADS) as Workload[];

/** The results of `--explore`: each workload without faults, and one entry for each finding. */
export class ExploreReport extends ClientReport {
  readonly seed: number;
  exploration: Exploration | undefined;
  /** Gets each new failure as soon as it is certain. */
  onFailure: (id: string, reason: string) => void = () => {};
  readonly #durationMs: number;
  #saveError: Error | undefined;

  constructor(options: AdapterOptions, durationMs: number, seed: number) {
    super(options);
    this.#durationMs = durationMs;
    this.seed = seed;
    this.allChecks = ALL_WORKLOADS.map((workload) =>
      toCheck(completeCase({ workload, id: nameBaseline(workload), story: "The workload runs without faults." })),
    );
  }

  /** How many random cases have run. */
  get caseCount(): number {
    return sumOf(Object.values(this.exploration?.caseCounts ?? {}), (count) => count);
  }

  override setKnownFailures(text: string): string[] {
    const unmatched = super.setKnownFailures(text);
    const isListed = this.isKnown;
    this.isKnown = (id) => [id, ...listFormerIds(id)].some((name) => isListed(name));
    return unmatched;
  }

  /** A bug that random cases have missed may still be there. */
  override findFixed(): string[] {
    return [];
  }

  protected override async runAdapter(signal: AbortSignal): Promise<void> {
    const { jobs = Math.min(16, 8 * availableParallelism()), save } = this.options;
    const wantedIds = selectChecks(this.allChecks, this.options).wanted.map(({ id }) => id);
    const exploration = new Exploration({
      ...this.options,
      signal,
      jobs,
      durationMs: this.#durationMs,
      seed: this.seed,
      keepsOutput: save !== undefined,
      workloads: ALL_WORKLOADS.filter((workload) => wantedIds.includes(nameBaseline(workload))),
      isKnown: (id) => this.isKnown(id),
      onFailure: ({ id, trial }) => {
        // This file survives if kwire is killed.
        save?.(`${id}.first.txt`, formatCase({ ...trial.faultCase, id }));
        this.onFailure(id, trial.result.reason!);
      },
    });
    this.exploration = exploration;
    await exploration.run().finally(() => {
      const baselines = exploration.baselines.map((trial) => ({
        id: nameBaseline(trial.faultCase.workload),
        trial,
        caseCount: 1,
      }));
      const findings = [...exploration.triage.findings.values()].sort((a, b) => a.id.localeCompare(b.id));
      for (const finding of [...baselines, ...findings]) this.#addFinding(finding);
    });
    if (this.#saveError) throw this.#saveError;
    if (this.caseCount === 0 && !this.checks.some(({ isProblem }) => isProblem))
      throw new KwireError("nothing was explored, because no workload passes without faults, or no fault hit", {
        code: "invalid-value",
      });
  }

  protected override listDetails(): object {
    const {
      caseCounts: workloads = {},
      faultCounts: faults = {},
      lackingFeatures: absentFeatures = [],
    } = this.exploration ?? {};
    return {
      ...super.listDetails(),
      explored: { seed: this.seed, cases: this.caseCount, workloads, faults, absentFeatures },
    };
  }

  #addFinding(finding: ExploredFinding): void {
    const { id, caseCount, replays, doubt } = finding;
    const { faultCase, result, run } = finding.trial;
    const check = toCheck({ ...faultCase, id });
    const entry: ClientEntry = {
      ...result,
      ...(doubt && { result: "skipped", harm: undefined, isIntended: true }),
      id,
      check,
      command: undefined,
      capture: undefined,
      explored: { cases: caseCount, replays, unconfirmed: doubt, tapRules: toTapRules(faultCase.faults) },
    };
    const { save, command } = this.options;
    try {
      if (!save || !entry.exchanges || this.isKnown(id)) return;
      // Only a confirmed failure becomes a regression test of the folder.
      const path = save(`${id}.${hasFailed(entry) ? "case" : "txt"}`, check.caseFile!);
      entry.command = commandLine(["test", "client", "--case", path, "--", ...command]);
      entry.report = this.saveBugReport(entry, run);
      entry.capture = this.saveEvidence(id, run);
    } catch (error) {
      // The other findings must still be printed.
      this.#saveError ??= error as Error;
    } finally {
      this.add(entry);
    }
  }
}
