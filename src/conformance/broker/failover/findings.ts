import { capital, delay, listed } from "../../../core/text/index.ts";
import type { HistoryDifference } from "./history.ts";
import type { NodeEvent } from "./nodes.ts";
import { FAILOVER_SYMPTOMS, type FailoverSymptom } from "./symptoms.ts";

/** All differences of one fault with the same symptom. */
export interface FaultFinding {
  symptom: FailoverSymptom;
  /** The story of the first. */
  story: string;
  /** For each record, transaction or client: when a client was told of it. */
  times: Map<string, number | undefined>;
  /** The names of its partitions and groups. */
  places: Set<string | undefined>;
  /** What running clients have met in the same places. */
  consequences: Set<FailoverSymptom>;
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
  const mayFollow = ({ symptom }: HistoryDifference): boolean => FAILOVER_SYMPTOMS[symptom].effect !== undefined;
  for (const difference of differences.toSorted((a, b) => Number(mayFollow(a)) - Number(mayFollow(b)))) {
    const { symptom, subject, place, told } = difference;
    const loss = mayFollow(difference) && findLoss(findings, place);
    if (loss) {
      loss.consequences.add(symptom);
      continue;
    }
    const finding = findings.getOrInsertComputed(symptom, () => startFinding(difference, events));
    finding.times.set(subject, told?.time);
    finding.places.add(place);
  }
  return [...findings.values()].slice(formerCount);
}

function findLoss(findings: Map<FailoverSymptom, FaultFinding>, place: string | undefined): FaultFinding | undefined {
  return [...findings.values()].find(({ symptom, places }) => FAILOVER_SYMPTOMS[symptom].isLoss && places.has(place));
}

function startFinding(difference: HistoryDifference, events: readonly NodeEvent[]): FaultFinding {
  const story = tellStory(difference, events);
  return { symptom: difference.symptom, story, times: new Map(), places: new Set(), consequences: new Set() };
}

/** Tells who said what, what kwire did next, and what the cluster does now. */
function tellStory({ told, found, wasWrongAtOnce }: HistoryDifference, events: readonly NodeEvent[]): string {
  if (!told) return events.length > 0 ? `${describeEvents(events)}. Now ${found}.` : `${capital(found)}.`;
  const lastEarlier = events.findLast(({ time }) => time <= told.time);
  const before = wasWrongAtOnce && events.length > 0 ? ", before the fault" : "";
  const since = lastEarlier
    ? `, ${delay(told.time - lastEarlier.time)} after ${describeEvents([lastEarlier])}`
    : before;
  const later = wasWrongAtOnce ? [] : events.filter(({ time }) => time > told.time);
  const outcome = later.length > 0 ? `Then ${describeEvents(later)}. Now ${found}` : `But ${found}`;
  return `${capital(told.by)} ${told.text}${since}. ${outcome}.`;
}

function describeEvents(events: readonly NodeEvent[]): string {
  const parts = events.map(({ action, nodes }) => {
    const names = `${nodes.length === 1 ? "node" : "nodes"} ${listed(nodes.map(String))}`;
    if (action === "led") return `saw ${names} lead again`;
    return action === "exited" ? `saw ${names} exit` : `${action} ${names}`;
  });
  return `kwire ${parts.length > 1 ? `${parts.slice(0, -1).join(", ")}, and ${parts.at(-1)}` : parts[0]}`;
}
