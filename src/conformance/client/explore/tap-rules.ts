import { RULE_WORDS } from "../../../live/faults/index.ts";
import { type ClusterFault, parseFault } from "../../cluster/index.ts";

/**
 * Returns the rules with which the tap causes a case's faults on a real Kafka, or undefined if it can't.
 * In the tap, a request that one rule hits doesn't count for the later rules.
 */
export function toTapRules(lines: readonly string[]): string[] | undefined {
  const rules: string[] = [];
  const lastOfApi = new Map<string | undefined, { fault: ClusterFault; endCount: number; hitCount: number }>();
  let previous: ClusterFault | undefined;
  for (const fault of lines.map((line) => parseFault(line))) {
    const { api, word, text, partition, followsPrevious, times } = fault;
    if (!RULE_WORDS.some((known) => known.word === word) || times === Infinity || dependsOnState(fault))
      return undefined;
    const { fault: earlier = fault, endCount = 0, hitCount = 0 } = lastOfApi.get(api) ?? {};
    if (followsPrevious && (earlier !== previous || earlier.followsPrevious)) return undefined;
    const skipCount = fault.skip + (followsPrevious ? endCount : 0);
    if (earlier.partition !== partition || skipCount < endCount) return undefined;
    const skip = skipCount > hitCount ? ` skip=${skipCount - hitCount}` : "";
    const tapText = fault.isAfter ? text : text.replace("delay=", "hold=");
    rules.push(tapText.replace(/^then /, "").replace(/(?: skip=\d+)?(?= times=)/, skip));
    lastOfApi.set(api, { fault, endCount: skipCount + times, hitCount: hitCount + times });
    previous = fault;
  }
  return rules.length > 0 ? rules : undefined;
}

/** The tap can't move a leader or wait for a node's state, and it never lets a batch overtake a refused first one. */
function dependsOnState({ passingError, api, isAfter, skip, followsPrevious }: ClusterFault): boolean {
  if (!passingError) return false;
  const isFirstWrite = api === "Produce" && !isAfter && skip === 0 && !followsPrevious;
  const movesLeader = passingError.isLostWithLeader || (isAfter && passingError.error === "NOT_LEADER_OR_FOLLOWER");
  return isFirstWrite || movesLeader || passingError.error.startsWith("UNKNOWN_");
}
