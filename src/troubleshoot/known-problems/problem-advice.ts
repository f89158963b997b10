import { adviceData, type ConfirmedProblemId } from "./advice-data.ts";
import type { ProblemAdvice } from "./known-problem.ts";

/** Returns the library, the title and the proven remedy of a problem that real Kafka has confirmed. */
export function getProblemAdvice(id: ConfirmedProblemId): ProblemAdvice {
  return JSON.parse(adviceData)[id];
}

/** Makes a finding point to a known problem. The traffic doesn't prove the cause, so it only says that they match. */
export function pointToProblem<Found extends { details: unknown[]; fix: string }>(
  finding: Found,
  id: ConfirmedProblemId | undefined,
): Found & { knownProblem?: string } {
  if (id === undefined) return finding;
  const { library, title, remedy } = getProblemAdvice(id);
  const detail = `This matches a known problem of its library: "${title}". See kwire show ${library}.`;
  return { ...finding, details: [...finding.details, detail], fix: remedy ?? finding.fix, knownProblem: id };
}
