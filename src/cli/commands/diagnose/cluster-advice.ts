import { listed } from "../../../core/text/index.ts";
import type { DiagnosisReport } from "../../../traffic/diagnosis/index.ts";
import { shellWord } from "../../io/shell-word.ts";

/** A command, and the sentence before it. */
export interface ClusterAdvice {
  text: string;
  command: string;
}

/**
 * Returns the commands with which the cluster fills the gaps of a capture.
 * @param input the arguments that read the capture
 */
export function clusterAdviceOf({ lead }: DiagnosisReport, input: readonly string[]): ClusterAdvice[] {
  if (!lead) return [];
  const target = lead.isSecured ? "--config client.properties" : `--to ${shellWord(lead.address)}`;
  const missing = [
    lead.lacksTopicNames && "the names of topic IDs",
    lead.lacksGroups && "the groups of consumers",
  ].filter((part) => part !== false);
  return [
    missing.length > 0 && {
      text: `To add ${listed(missing)}, ask the cluster:`,
      command: `kwire diagnose ${input.map(shellWord).join(" ")} ${target}`,
    },
    lead.lacksBrokers && {
      text: "To check the groups and partitions of all brokers, ask the cluster:",
      command: `kwire diagnose ${target}`,
    },
  ].filter((advice) => advice !== false);
}
