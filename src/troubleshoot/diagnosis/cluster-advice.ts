import { listed } from "../../core/text/index.ts";
import { shellQuoted } from "../advice/index.ts";
import type { DiagnosisReport } from "./findings-of.ts";

/** A command, and the sentence before it. */
export interface ClusterAdvice {
  text: string;
  command: string;
}

/** Like {@link clusterAdviceOf}, for a file in the current folder. */
export function clusterAdviceForFile(report: DiagnosisReport, name: string): ClusterAdvice[] {
  return clusterAdviceOf(report, shellQuoted(name.startsWith("-") ? `./${name}` : name));
}

/**
 * Returns the commands with which the cluster fills the gaps of a capture.
 * @param input the arguments that read the capture, quoted for a shell
 */
export function clusterAdviceOf({ lead }: DiagnosisReport, input = "FILE"): ClusterAdvice[] {
  if (!lead) return [];
  const target = lead.isSecured ? "--config client.properties" : `--to ${shellQuoted(lead.address)}`;
  const missing = [
    lead.lacksTopicNames && "the names of topic IDs",
    lead.lacksGroups && "the groups of consumers",
  ].filter((part) => part !== false);
  return [
    missing.length > 0 && {
      text: `To add ${listed(missing)}, ask the cluster:`,
      command: `kwire diagnose ${input} ${target}`,
    },
    lead.lacksBrokers && {
      text: "To check the groups and partitions of all brokers, ask the cluster:",
      command: `kwire diagnose ${target}`,
    },
  ].filter((advice) => advice !== false);
}
