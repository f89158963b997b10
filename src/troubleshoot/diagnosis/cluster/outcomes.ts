// Each broker, partition and group in scope has an outcome. Only a response can make it fine.
import { errorCodes } from "../../../core/messages/index.ts";
import { duration } from "../../../core/text/index.ts";
import { cached, type DescribedGroup, type LastingError, type Ledger, type Query } from "../../ledger/index.ts";
import { explainError, explainFailure, explainNoResponse, isDenial, nameError } from "./reasons.ts";

/** Fine means that it responded. The checks judge what it said. */
type Outcome =
  | { state: "fine"; reason?: undefined }
  | { state: "faulty"; reason?: string; error?: LastingError }
  | { state: "unchecked"; reason: string };

/** A partition with its outcome. */
export type JudgedPartition = Outcome & { topic: string; name: string; leader: number };

const FINE: Outcome = { state: "fine" };
const OFFSET_QUERIES: readonly Query[] = ["ListOffsets", "ListOffsets stable", "ListOffsets start"];
const DESCRIBE_QUERIES: ReadonlyMap<string | undefined, Query> = new Map([
  ["consumer", "ConsumerGroupDescribe"],
  ["share", "ShareGroupDescribe"],
  ["streams", "StreamsGroupDescribe"],
]);
/** An election causes errors too. So an error must be in all of several samples, or last for long. */
const MIN_ERROR_SECONDS = { fromStart: 1, later: 10 };

/** Says whether a broker responded until the end. */
export function judgeBroker(nodeId: number, { probe: { brokers, losses }, start }: Ledger): Outcome {
  if (brokers.isWorking(nodeId)) return FINE;
  const broker = brokers.all.get(nodeId);
  if (broker?.stranger) return { state: "faulty", reason: "the address doesn't lead to that broker" };
  const stall = brokers.stalls.findLast((request) => request.nodeId === nodeId);
  if (stall) return { state: "faulty", reason: `${stall.api} got no response in time` };
  const lost = broker?.interruptions.at(-1)?.request;
  if (!lost) return { state: "unchecked", reason: "kwire got no connection" };
  const reason = `the connection was closed after ${duration(lost.time - start)}, and no new one worked`;
  return { state: losses.includes(lost) ? "faulty" : "unchecked", reason };
}

/** Judges all partitions in scope, except those of topics that were deleted during the watch. */
export const judgePartitions: (ledger: Ledger) => readonly JudgedPartition[] = cached((ledger) => {
  const { probe, cluster } = ledger;
  const metadata = probe.queries.find("Metadata");
  return probe.topics.flatMap((topic) => {
    const { leaders, last } = cluster.topics.get(topic)!;
    if (metadata?.isAnswered && last < metadata.time) return [];
    return leaders.map((leader, index) => ({
      topic,
      name: `${topic}-${index}`,
      leader,
      ...judgePartition(topic, index, leader, ledger),
    }));
  });
});

function judgePartition(topic: string, index: number, leader: number, ledger: Ledger): Outcome {
  const { brokers, queries } = ledger.probe;
  if (leader < 0) return { state: "faulty" };
  if (!brokers.advertised.has(leader)) return markUnchecked("the leader isn't in the list of brokers");
  if (!brokers.isWorking(leader)) return markUnchecked(judgeBroker(leader, ledger).reason!);
  const hasEnd = ledger.partitions.find(topic, index)?.end.last !== undefined;
  for (const query of OFFSET_QUERIES) {
    const error = queries.findError(query, `${topic}-${index}`);
    if (error && query === "ListOffsets" && isFault(error, hasEnd, ledger)) return { state: "faulty", error };
    const reason = error
      ? explainError(query, error.code, ledger, "Describe on the topic")
      : explainNoResponse(query, leader, ledger);
    if (reason) return markUnchecked(reason);
  }
  return hasEnd ? FINE : markUnchecked("no response had an end offset");
}

function isFault({ code, since, time }: LastingError, hasWorked: boolean, ledger: Ledger): boolean {
  if (isDenial(code) || ledger.probe.brokers.sharers.length > 0) return false;
  return (
    code === errorCodes.KAFKA_STORAGE_ERROR || time - since >= MIN_ERROR_SECONDS[hasWorked ? "later" : "fromStart"]
  );
}

/** Says whether the latest sample has a group's members and offsets. */
export function judgeGroup(group: DescribedGroup, ledger: Ledger): Outcome {
  const { error, latest, offsetsError, isNamed, type, coordinator, samples } = group;
  const code = error?.code ?? offsetsError;
  if (code === errorCodes.CLUSTER_AUTHORIZATION_FAILED && type === "share")
    return markUnchecked(
      "kwire needs the ClusterAction ACL to read a share group's offsets without changing the cluster",
    );
  if (code === errorCodes.TOPIC_AUTHORIZATION_FAILED)
    return markUnchecked("this user may not describe one of the topics");
  // A group can expire between two samples.
  if (code === errorCodes.GROUP_ID_NOT_FOUND && !isNamed) return FINE;
  const undescribed = explainNoResponse(DESCRIBE_QUERIES.get(type) ?? "DescribeGroups", coordinator, ledger);
  if (undescribed) return markUnchecked(undescribed);
  // Only ListGroups tells a missing group from one with another protocol.
  const unlisted =
    code === errorCodes.GROUP_ID_NOT_FOUND &&
    explainFailure("ListGroups", coordinator, ledger, "Describe on the cluster");
  if (code !== undefined) return markUnchecked(unlisted || `the coordinator responds with ${nameError(code, ledger)}`);
  if (!latest) return markUnchecked("no coordinator responded with a description");
  if (coordinator === undefined) return markUnchecked("no broker was the coordinator at the end");
  if (type === "share") return FINE;
  const unread = explainNoResponse("OffsetFetch", coordinator, ledger);
  return unread || samples.last === undefined ? markUnchecked(unread ?? "no response had the committed offsets") : FINE;
}

function markUnchecked(reason: string): Outcome {
  return { state: "unchecked", reason };
}
