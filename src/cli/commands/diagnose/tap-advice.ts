import type { ClusterAdvice, DiagnosisReport } from "../../../troubleshoot/diagnosis/index.ts";
import { shellWord } from "../../io/shell-word.ts";

/** The tap has no flags for a login. */
const TAP_FLAG = /^--(?:to|config|config-section|profile|tls.*)$/;

/**
 * Returns the command that shows the clients' own errors, if kwire asked a cluster and found no problem.
 * @param connection the arguments that reach the cluster
 */
export function adviseTap(
  { findings, statuses = [] }: DiagnosisReport,
  connection: readonly string[],
): ClusterAdvice[] {
  const hasCluster = statuses.some(({ part }) => part === "Brokers");
  if (!hasCluster || findings.some(({ severity }) => severity === "problem")) return [];
  const words = connection.filter((word, index) =>
    TAP_FLAG.test(word.startsWith("--") ? word : connection[index - 1]!),
  );
  return [
    {
      text: "kwire can't see the clients' own errors, such as a rejected write or a fenced member. To see them, connect your application to the tap:",
      command: ["kwire tap", ...words.map(shellWord)].join(" "),
    },
  ];
}
