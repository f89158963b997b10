/** What happens to clients and brokers, what to do about it, and the messages that tell of it. @module */

export {
  type Advice,
  type AdviceStep,
  adviceSteps,
  advise,
  commandsOf,
  HARMLESS_LABELS,
  likelyCauses,
  serverLinesOf,
  stepsOf,
  withSettings,
} from "./advise.ts";
export { type AdviceTarget, CLIENT_FILE } from "./checks.ts";
export type { FindingId } from "./finding-data.ts";
export { causesOfError, causesOfFinding } from "./findings.ts";
export { searchSituations, situationsOfSymptom } from "./search-situations.ts";
export type { Area, Harmless, Program, Situation, SituationStep } from "./situation.ts";
export {
  allSituations,
  findSituation,
  follows,
  principleTitles,
  situationAreas,
  situationOfError,
} from "./situations.ts";
export { SYMPTOMS, type Symptom } from "./symptoms.ts";
export { stemsOf, termsOf } from "./word-stems.ts";
