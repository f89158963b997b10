// Joins the files of `catalog/clients/` into what the command and the site show of each library.
import type { ClientResults, Confirmation, Confirmations, TestedLibrary } from "../../site/src/clients/results.ts";
import { listOutcomes } from "../../site/src/clients/table.ts";
import {
  type KnownLibrary,
  type KnownProblem,
  type KnownWrapper,
  PROBLEM_HARMS,
  type ProblemAdvice,
  type Remedy,
} from "../../src/troubleshoot/known-problems/known-problem.ts";
import { findBestRemedy } from "../../src/troubleshoot/known-problems/problem-text.ts";
import { judgeRemedy, type RealTrial } from "../../src/troubleshoot/known-problems/trials.ts";
import { type DefaultRows, type DefaultRuns, packDefaults } from "./pack-defaults.ts";

/** A file in `reports/`: what is known about a problem that real Kafka has confirmed. */
export interface ProblemReport {
  conditions: string[];
  mainCondition?: string;
  /** All that its run injected or changed, or a sentence that begins with `None`. A loss must have it. */
  fault?: string;
  documented?: NonNullable<KnownProblem["documented"]>;
  remedies: Pick<Remedy, "id" | "text" | "cost">[];
  /** How the problem did its harm on real Kafka. */
  how: string;
  /** Rows of `bench/client-losses.ts`. */
  rows?: string[];
  program?: string;
}

/** The report of a problem that only its program shows. It has what `confirmations.json` has for the others. */
type ProgramReport = ProblemReport &
  Pick<KnownProblem, "title" | "harm" | "place" | "cause" | "upstream" | "reportedAt" | "wrapper" | "replaces"> & {
    library: string;
  };

/** The files of `catalog/clients/`. Reports and trials are by the ID of their problem. */
export interface ClientFiles {
  libraries: Record<string, Partial<KnownLibrary> & Pick<KnownLibrary, "tracker">>;
  results: ClientResults;
  confirmations: Confirmations;
  reports: Record<string, ProblemReport | ProgramReport>;
  trials: Record<string, RealTrial[]>;
  defaults: Record<string, DefaultRows & { release: string; sourceRelease?: string }>;
  defaultRuns: Record<string, DefaultRuns>;
}

/** Returns each library with its problems. Cases that no Kafka produces are left out. */
export function packLibraries(files: ClientFiles): KnownLibrary[] {
  const { checks } = files.results;
  return files.results.libraries.map((library) => {
    const { name, version, date } = library;
    const untestedCount = listOutcomes(checks, name, "absent", "skipped").length;
    const causes = files.confirmations[`${name} ${version}`] ?? [];
    const checkedProblems = causes.flatMap((cause) => packProblem(files, library, cause));
    const problems = [...checkedProblems, ...packProgramProblems(files, name)].sort(compareProblems);
    for (const problem of problems) checkFault(problem);
    const defaults = files.defaults[name]!;
    return {
      name,
      title: name,
      release: version,
      aliases: [],
      wrappers: [],
      languages: [],
      ...files.libraries[name]!,
      checks: { date, total: checks.length, tested: checks.length - untestedCount },
      defaults: packDefaults(
        name,
        `${name} ${defaults.sourceRelease ?? defaults.release}`,
        defaults,
        files.defaultRuns[name] ?? {},
      ),
      problems,
    };
  });
}

/** Without its fault, a problem on a library's first screen looks more likely than it is. */
function checkFault({ id, harm, mainCondition, fault }: KnownProblem): void {
  if (fault || (harm !== "lost" && !mainCondition)) return;
  throw new Error(
    `catalog/clients/reports/${id}.json: expected "fault", got none. Say what its run injected or changed, or write "None is needed."`,
  );
}

/** Returns the little that a finding needs of each confirmed problem, by its ID. */
export function packAdvice(
  libraries: readonly KnownLibrary[],
  wrappers: readonly KnownWrapper[],
): Record<string, ProblemAdvice & { wrappers: Record<string, Partial<ProblemAdvice>> }> {
  const entries = libraries.flatMap(({ name, problems }) =>
    problems
      .filter(({ realKafka }) => realKafka)
      .map((problem) => {
        const { id, title, wrapper } = problem;
        const remedy = findBestRemedy(problem);
        return [id, { library: wrapper ?? name, title, remedy, wrappers: packWrapperAdvice(id, wrappers) }];
      }),
  );
  return Object.fromEntries(entries);
}

function packWrapperAdvice(id: string, wrappers: readonly KnownWrapper[]): Record<string, Partial<ProblemAdvice>> {
  const entries = wrappers.flatMap(({ name, problems }) => {
    const remedy = problems[id]?.remedy;
    return remedy === undefined ? [] : [[name, { library: name, remedy }]];
  });
  return Object.fromEntries(entries);
}

/** Among problems with the same harm, those with a program come first. Those of wrappers, and the unconfirmed ones, come last. */
function compareProblems(a: KnownProblem, b: KnownProblem): number {
  const rankEvidence = ({ program, realKafka, wrapper }: KnownProblem): number => {
    if (wrapper) return 2;
    return program ? 0 : realKafka ? 1 : 3;
  };
  return PROBLEM_HARMS.indexOf(a.harm) - PROBLEM_HARMS.indexOf(b.harm) || rankEvidence(a) - rankEvidence(b);
}

function packProblem(files: ClientFiles, library: TestedLibrary, confirmation: Confirmation): KnownProblem[] {
  const { id, title, place, cause, checks, upstream, reportedAt } = confirmation;
  const failures = listOutcomes(files.results.checks, library.name, "fail", "timeout")
    .filter((failure) => checks.includes(failure.id) && !failure.latent)
    .map((failure) => ({ ...failure, harm: failure.harm === "other" ? (confirmation.harm ?? "other") : failure.harm! }))
    .sort((a, b) => checks.indexOf(a.id) - checks.indexOf(b.id))
    .sort((a, b) => PROBLEM_HARMS.indexOf(a.harm) - PROBLEM_HARMS.indexOf(b.harm));
  const [worst] = failures;
  if (!worst) return [];
  const report = id === undefined ? undefined : files.reports[id];
  if (id !== undefined && !report) throw new Error(`catalog/clients/reports/ has no file for ${id}`);
  return [
    {
      id: id ?? worst.id,
      title,
      harm: worst.harm,
      ...(report ? packReport(files, id!, report) : { conditions: [worst.story], remedies: [], releases: [] }),
      place,
      cause,
      commands: [...library.setup, `kwire test client --only ${worst.id} -- ${library.adapter}`],
      ...(upstream && { upstream }),
      ...(reportedAt && { reportedAt }),
      page: `clients/${library.name}/#${worst.id}`,
    },
  ];
}

function packProgramProblems(files: ClientFiles, libraryName: string): KnownProblem[] {
  return Object.entries(files.reports).flatMap(([id, report]) => {
    if (!("library" in report) || report.library !== libraryName) return [];
    const { library, how, rows, ...facts } = report;
    return { id, ...facts, ...packReport(files, id, report), commands: [], page: `clients/${library}/#${id}` };
  });
}

function packReport(
  files: ClientFiles,
  id: string,
  { conditions, mainCondition, fault, documented, remedies, how, program }: ProblemReport,
): Pick<
  KnownProblem,
  "conditions" | "mainCondition" | "fault" | "documented" | "remedies" | "releases" | "realKafka" | "program"
> {
  const trials = files.trials[id] ?? [];
  return {
    conditions,
    ...(mainCondition && { mainCondition }),
    ...(fault && { fault }),
    ...(documented && { documented }),
    remedies: remedies.map((remedy) => packRemedy(id, remedy, trials)),
    releases: trials.filter(({ remedy }) => remedy === undefined),
    realKafka: how,
    ...(program && { program }),
  };
}

function packRemedy(
  problemId: string,
  remedy: ProblemReport["remedies"][number],
  trials: readonly RealTrial[],
): Remedy {
  const withRemedy = trials.find((trial) => trial.remedy === remedy.id);
  const without = trials.find((trial) => trial.remedy === undefined && trial.release === withRemedy?.release);
  if (!withRemedy || !without) throw new Error(`catalog/clients/trials/${problemId}.json has no tries of ${remedy.id}`);
  return {
    ...remedy,
    result: judgeRemedy(without, withRemedy),
    release: without.release,
    without: { tries: without.tries, failures: without.failures },
    with: { tries: withRemedy.tries, failures: withRemedy.failures },
  };
}
