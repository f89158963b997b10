import { capital, delay, listed } from "../../../core/text/index.ts";
import type { HistoryDifference } from "./differences.ts";
import type { NodeEvent } from "./nodes.ts";
import type { FailoverSymptom } from "./symptoms.ts";

/** All differences of one fault with the same symptom. */
export interface FaultFinding {
  symptom: FailoverSymptom;
  /** The story of the first. */
  story: string;
  /** For each record, transaction or client: when a client was told of it. */
  times: Map<string, number | undefined>;
}

/**
 * Adds differences to the findings of their symptoms, and returns the new findings.
 * @param events those of the fault, up to now
 */
export function addFindings(
  findings: Map<FailoverSymptom, FaultFinding>,
  differences: readonly HistoryDifference[],
  events: readonly NodeEvent[],
): FaultFinding[] {
  const formerCount = findings.size;
  for (const difference of differences) {
    const { symptom, subject, told } = difference;
    if (!findings.has(symptom))
      findings.set(symptom, { symptom, story: tellStory(difference, events), times: new Map() });
    findings.get(symptom)!.times.set(subject, told?.time);
  }
  return [...findings.values()].slice(formerCount);
}

/** Tells who said what, what kwire did next, and what the cluster does now. */
function tellStory({ told, found }: HistoryDifference, events: readonly NodeEvent[]): string {
  if (!told) return events.length > 0 ? `${describeEvents(events)}. Now ${found}.` : `${capital(found)}.`;
  const lastEarlier = events.findLast(({ time }) => time <= told.time);
  const since = lastEarlier ? `, ${delay(told.time - lastEarlier.time)} after ${describeEvents([lastEarlier])}` : "";
  const later = events.filter(({ time }) => time > told.time);
  const outcome = later.length > 0 ? `Then ${describeEvents(later)}. Now ${found}` : `But ${found}`;
  return `${capital(told.by)} ${told.text}${since}. ${outcome}.`;
}

function describeEvents(events: readonly NodeEvent[]): string {
  const parts = events.map(({ action, nodes }) => {
    const names = `${nodes.length === 1 ? "node" : "nodes"} ${listed(nodes.map(String))}`;
    return action === "exited" ? `saw ${names} exit` : `${action} ${names}`;
  });
  return `kwire ${parts.length > 1 ? `${parts.slice(0, -1).join(", ")}, and ${parts.at(-1)}` : parts[0]}`;
}
