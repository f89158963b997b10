import type { ClusterAdvice, DiagnosisReport } from "../../../troubleshoot/diagnosis/index.ts";
import { shellFlag, shellWord } from "../../io/shell-word.ts";

/** With more groups, the command checks all. */
const MAX_GROUPS = 5;

/**
 * Returns the command that checks the groups which the cluster has named for a capture.
 * @param connection the arguments that reach the cluster
 */
export function groupAdviceOf({ lead }: DiagnosisReport, connection: readonly string[]): ClusterAdvice[] {
  const groups = lead?.groupsWithoutCommits ?? [];
  if (groups.length === 0) return [];
  const filters = groups.length > MAX_GROUPS ? [] : groups.map((group) => shellFlag("--group", group));
  return [
    {
      text: `To check the commits and the lag of ${groups.length > 1 ? "these groups" : "this group"}, ask the cluster:`,
      command: ["kwire diagnose", ...connection.map(shellWord), ...filters].join(" "),
    },
  ];
}
