import { groupsOf } from "../../../core/collections/index.ts";
import { CLUSTER_FAULT_KINDS, PASSING_ERRORS, parseFault } from "../../cluster/index.ts";
import type { Feature } from "../contract.ts";
import { listReleases } from "../fault-cases/case-file.ts";
import {
  CASE_LOGS,
  CASE_PARTITIONS,
  completeCase,
  type FaultCase,
  isConsumer,
  listCaseFeatures,
  SETTING_FEATURES,
  type Workload,
} from "../fault-cases/fault-case.ts";
import type { Dice } from "./dice.ts";
import { generateCalls } from "./generate-calls.ts";

const LEADER_APIS = ["Produce", "Fetch", "ListOffsets", "OffsetForLeaderEpoch"];
const DISCOVERY_APIS = ["ApiVersions", "Metadata", "FindCoordinator"];
const LEADER_KINDS = ["move-leader", "stale-leader", "no-leader", "evict-sessions"];
const READING_APIS = ["Fetch", "Fetch", "ListOffsets", "OffsetFetch", "OffsetCommit", "OffsetCommit"];

/** The requests that do a workload's work. In each list here, a repeated entry is more likely. */
const WORKING_APIS: Readonly<Record<Workload, readonly string[]>> = {
  plain: ["Produce"],
  idempotent: ["Produce"],
  transactions: ["Produce", "Produce", "Produce", "EndTxn", "AddPartitionsToTxn", "InitProducerId"],
  classic: [...READING_APIS, "JoinGroup", "SyncGroup", "Heartbeat"],
  consumer: [...READING_APIS, "ConsumerGroupHeartbeat", "ConsumerGroupHeartbeat"],
};
/** The requests with which a client starts, and recovers from a fault. */
const RECOVERY_APIS: Readonly<Record<Workload, readonly string[]>> = {
  plain: ["ApiVersions", "Metadata"],
  idempotent: ["ApiVersions", "Metadata", "InitProducerId"],
  transactions: [...DISCOVERY_APIS, "InitProducerId", "EndTxn"],
  classic: [...DISCOVERY_APIS, "OffsetForLeaderEpoch", "OffsetFetch", "JoinGroup", "SyncGroup"],
  consumer: [...DISCOVERY_APIS, "OffsetForLeaderEpoch", "OffsetFetch", "ConsumerGroupHeartbeat"],
};
/** A client sends these once, unless something goes wrong. */
const SINGLE_APIS = ["InitProducerId", "FindCoordinator", "ListOffsets", "OffsetFetch", "SyncGroup"];
const KINDS = [...Object.keys(CLUSTER_FAULT_KINDS), "disconnect", "move-leader", "move-coordinator", "restart"];
/** After these, a client doesn't know whether its request has worked. */
const LOST_RESULTS = ["times=1 disconnect after", "times=1 delay=1500ms after"];
const LOST_WRITE_RESULTS = [
  ...LOST_RESULTS,
  "times=1 error=REQUEST_TIMED_OUT after",
  "for=800ms error=NOT_ENOUGH_REPLICAS_AFTER_APPEND after",
];
const TIMES = ["300ms", "800ms", "1500ms", "2s"];
/** The scripted cluster only has the versions of 2.3, and not its stricter check of a producer's first sequence. */
const RELEASES = ["4.4", "4.4", "3.9", "3.9", "2.8"];
const LOGS = Object.keys(CASE_LOGS) as FaultCase["log"][];

/**
 * Makes a random case. A consumer's case varies its faults, what its application does with the log, or its calls.
 * @param hasFeature whether the adapter may have a feature in this workload
 */
export function generateCase(dice: Dice, workload: Workload, hasFeature: (feature: Feature) => boolean): FaultCase {
  const withFaults = generateFaultCase(dice, workload, hasFeature);
  if (!isConsumer(workload)) return withFaults;
  const log = dice.pick(LOGS.filter((name) => name !== "aborted" || hasFeature("read-committed")));
  const kind = dice.pick([
    "faults",
    "faults",
    "application",
    ...(hasFeature("calls") ? ["calls", "calls", "calls"] : []),
  ]);
  if (kind === "faults") return dice.oneIn(2) ? withFaults : { ...withFaults, log };
  // While a node is silent, closing and some calls wait for as long as the library's own timeout.
  const mayHaveFaults = dice.oneIn(4) && !withFaults.faults.some((line) => parseFault(line).kind.needsTimeout);
  const base = { ...withFaults, log, faults: mayHaveFaults ? withFaults.faults : [] };
  const addSome = (features: readonly Feature[]): Feature[] => [
    ...new Set([...withFaults.features, ...features.filter((feature) => dice.oneIn(3) && hasFeature(feature))]),
  ];
  if (kind === "calls") {
    const features = addSome(["commit"]).filter((feature) => SETTING_FEATURES.includes(feature));
    return { ...base, features, calls: generateCalls(dice) };
  }
  const closeAfter =
    hasFeature("close") && !withFaults.features.includes("latest") && !dice.oneIn(3) ? dice.pick([1, 2, 3, 5, 8]) : 0;
  return { ...base, features: addSome(["slow-processing", "commit", "seek"]), closeAfter };
}

/** The case has only a few kinds of fault, so that a bug in one kind doesn't hide the others. */
function generateFaultCase(dice: Dice, workload: Workload, hasFeature: (feature: Feature) => boolean): FaultCase {
  const possibleKinds = KINDS.filter((word) => {
    const { needsConsumer, needsTimeout } = CLUSTER_FAULT_KINDS[word]!;
    return (
      (!needsConsumer || isConsumer(workload)) &&
      (!needsTimeout || (hasFeature("short-timeouts") && hasFeature("bootstrap-list")))
    );
  });
  const kinds = dice.repeat(2, 3, () => (dice.oneIn(3) ? "error" : dice.pick(possibleKinds)));
  const partitions = dice.repeat(2, 4, () => dice.pick(CASE_PARTITIONS));
  const features = new Set(dice.repeat(0, isConsumer(workload) ? 2 : 1, () => dice.pick(listCaseFeatures(workload))));
  if (features.has("cooperative-assignor")) features.delete("sticky-assignor");
  return completeCase({
    workload,
    release: dice.pick(RELEASES.filter((release) => listReleases(workload).includes(release))),
    leaders: CASE_PARTITIONS.map(() => dice.pick([1, 2, 3])),
    features: [...features].filter(hasFeature),
    ...(!isConsumer(workload) && { rounds: generateRounds(dice, workload, partitions, hasFeature("pipelining")) }),
    faults: dice.repeat(1, 3, () => generateIncident(dice, workload, kinds, partitions)).flat(),
  });
}

function generateRounds(dice: Dice, workload: Workload, partitions: readonly string[], canPipeline: boolean): string[] {
  const plainEnds = canPipeline ? ["", " continue", " continue"] : [""];
  const ends = workload === "transactions" ? ["", "", " abort"] : plainEnds;
  const rounds = dice.repeat(3, 6, () =>
    dice
      .repeat(1, 4, () => dice.pick(partitions))
      .sort()
      .join(" "),
  );
  return rounds.map((records, i) => records + (i < rounds.length - 1 ? dice.pick(ends) : ""));
}

/** Makes a fault, and up to two more for the moments at which it has left something unsettled. */
function generateIncident(
  dice: Dice,
  workload: Workload,
  kinds: readonly string[],
  partitions: readonly string[],
): string[] {
  const pickRequest = (apis: readonly string[]): string => {
    const api = dice.pick(apis);
    const [topic, index] = dice.pick(partitions).split("-");
    return LEADER_APIS.includes(api) && !dice.oneIn(4) ? `${api} topic=${topic} partition=${index}` : api;
  };
  const request = pickRequest((dice.oneIn(6) ? RECOVERY_APIS : WORKING_APIS)[workload]);
  const skip = SINGLE_APIS.includes(request.split(" ")[0]!) ? "" : dice.pick(["", "", " skip=1", " skip=1", " skip=2"]);
  const isWrite = request.startsWith("Produce");
  const lostResult = dice.oneIn(isWrite ? 2 : 4) && dice.pick(isWrite ? LOST_WRITE_RESULTS : LOST_RESULTS);
  const first = lostResult ? `${request}${skip} ${lostResult}` : generateLine(dice, request + skip, kinds);
  if (!first) return [];
  const atRetry = (): string | false => generateLine(dice, request, kinds, "then ");
  const inRecovery = (): string | false => generateLine(dice, pickRequest(RECOVERY_APIS[workload]), kinds, "then ");
  const inOtherWork = (): string | false => generateLine(dice, pickRequest(WORKING_APIS[workload]), kinds, "then ");
  const later = dice.repeat(lostResult ? 1 : 0, 2, () => dice.pick([atRetry, atRetry, inRecovery, inOtherWork])());
  // While the first fault's request is slow, the client sends more.
  const delay = !lostResult && dice.oneIn(2) && `${request}${skip} times=1 delay=${dice.pick(TIMES)}`;
  return [delay, first, ...later].filter((line) => line !== false);
}

function generateLine(dice: Dice, request: string, kinds: readonly string[], prefix = ""): string | false {
  const api = request.split(" ")[0]!;
  const fitting = kinds.filter((word) => canHit(word, api));
  if (fitting.length === 0) return false;
  const word = dice.pick(fitting);
  const lasts = ["error", "disconnect"].includes(word) && dice.oneIn(4);
  return `${prefix}${request} ${lasts ? `for=${dice.pick(TIMES)}` : "times=1"} ${generateFault(dice, word, api)}`;
}

function generateFault(dice: Dice, word: string, api: string): string {
  const { value, when } = CLUSTER_FAULT_KINDS[word]!;
  if (value !== "error")
    return `${word}${value === "duration" ? `=${dice.pick(TIMES)}` : ""}${!when && dice.oneIn(2) ? " after" : ""}`;
  // Clients treat the many retriable errors alike, so each outcome of a write gets the same chance.
  const outcomes = groupsOf(
    // A classic member can't get an error that raises its epoch, and a seed must keep its cases.
    PASSING_ERRORS.filter((known) => known.api === api && !known.raisesEpoch),
    ({ isFinal, isAfterStoring }) => `${isFinal} ${isAfterStoring}`,
  );
  const { error, isAfterStoring } = dice.pick(dice.pick(outcomes));
  // Some errors mean "after" by default, so "before" must be written out.
  const mayFollowStoring = PASSING_ERRORS.some(
    (known) => known.api === api && known.error === error && known.isAfterStoring,
  );
  return `error=${error}${isAfterStoring ? " after" : mayFollowStoring ? " before" : ""}`;
}

/** A change of state goes to a request that it affects, so that it repeats whatever the timing is. */
function canHit(word: string, api: string): boolean {
  if (word === "error") return PASSING_ERRORS.some((known) => known.api === api);
  if (word === "throttle") return api !== "Fetch" && api !== "ApiVersions";
  if (word === "move-coordinator") return !LEADER_APIS.includes(api) && !DISCOVERY_APIS.includes(api);
  return !LEADER_KINDS.includes(word) || LEADER_APIS.includes(api);
}
