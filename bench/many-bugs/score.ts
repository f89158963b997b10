/** One of the `causes` in kwire's JSON. */
interface Entry {
  summary: string;
  checks: string[];
}

/** What the benchmark keeps of a run. */
export interface Report {
  causes: Entry[];
  /** The IDs of the skipped checks. */
  skipped: string[];
  /** Why the run ended early. */
  error: string | null;
}

/** How a run with several faults compares with the solo run of each. */
export interface Score {
  /** An entry has a symptom of the mutant, and no small fault explains it. */
  isNamed: boolean;
  /** The entries whose symptom no solo run has. */
  newEntries: Entry[];
  /** The entries beyond one for each fault that shows. A hidden fault excuses no entry. */
  surplusCount: number;
}

/** Scores a combined run. */
export function scoreRun(combined: Report, mutant: Report, smallFaults: readonly Report[]): Score {
  const solos = [mutant, ...smallFaults];
  const namesMutant = (entry: Entry): boolean => {
    const [own, others] = [listAlike(entry, [mutant]), listAlike(entry, smallFaults)];
    if (others.length === 0) return own.length > 0;
    // If a small fault has the same symptom, the entry needs a check in which only the mutant has it.
    return entry.checks.some((id) => hasCheck(own, id) && !hasCheck(others, id));
  };
  const entriesByFault = solos.map((solo) => combined.causes.filter((entry) => listAlike(entry, [solo]).length > 0));
  return {
    isNamed: combined.causes.some(namesMutant),
    newEntries: combined.causes.filter((entry) => listAlike(entry, solos).length === 0),
    surplusCount: combined.causes.length - countPairs(entriesByFault, []),
  };
}

/** Returns how many faults can each get an entry of their own. */
function countPairs([entries, ...rest]: Entry[][], taken: Entry[]): number {
  if (!entries) return taken.length;
  const free = entries.filter((entry) => !taken.includes(entry));
  return Math.max(countPairs(rest, taken), ...free.map((entry) => countPairs(rest, [...taken, entry])));
}

function hasCheck(entries: readonly Entry[], id: string): boolean {
  return entries.some(({ checks }) => checks.includes(id));
}

function listAlike(entry: Entry, reports: readonly Report[]): Entry[] {
  return reports.flatMap(({ causes }) => causes).filter((other) => readSymptom(other) === readSymptom(entry));
}

function readSymptom({ summary }: Entry): string {
  return summary.replace(/, in \S+\.$/, "");
}
