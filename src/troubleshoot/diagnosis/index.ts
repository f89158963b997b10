/** Finds what is wrong in a ledger. Checks find violations, and causes explain them. @module */

export { type Described, type Description, describedAs } from "./check.ts";
export { CHECKS } from "./checks/all.ts";
export { hasSlowMembers } from "./checks/cluster/slow-members.ts";
export { standstillsToRead } from "./checks/cluster/standstills.ts";
export { clusterReportOf } from "./cluster/cluster-report.ts";
export { findUndecidedGroups } from "./cluster/gaps.ts";
export type { GroupTable } from "./cluster/group-tables.ts";
export { type ClusterAdvice, clusterAdviceForFile, clusterAdviceOf } from "./cluster-advice.ts";
export { diagnose, diagnoseFiles, type Progress } from "./diagnose.ts";
export type { Finding, RecordPlace, ShownFinding, Status, WrittenFinding } from "./finding.ts";
export type { Diagnosis, DiagnosisReport } from "./findings-of.ts";
export {
  adviseOnRejection,
  adviseOnReusedSequence,
  HARMS,
  type Harm,
  harmSummary,
  idempotenceFix,
  isRejected,
} from "./harms.ts";
export { listStoredInSameCall, matchKnownDrop } from "./known-drops.ts";
export { matchedIdsIn } from "./not-checked.ts";
export { NO_PICTURE, type Picture, type PictureLine } from "./picture.ts";
export { type Dot, LAG_OPACITY, type Plot, plotOf, withTags } from "./plot.ts";
export { plotHtml } from "./plot-html.ts";
export { mostTelling } from "./profiles/events.ts";
export { type ClientProfile, eventText, type ShownEvent, type ShownProfile } from "./profiles/profile.ts";
export { profilesOf } from "./profiles/profiles.ts";
export { reportOf, toDiagnosis, toPlainFinding } from "./report.ts";
export type { DiagnosisResult, Gap } from "./result.ts";
export { listUnseenLosses } from "./unseen-losses.ts";
export { cited, theBroker, theClient } from "./words.ts";
