import { defaultCatalog } from "../../../core/catalog/index.ts";
import { KwireError } from "../../../core/error/index.ts";
import { hasTrait } from "../../../core/error-traits/index.ts";
import { errorCodes } from "../../../core/messages/index.ts";
import { parseRuleIn, type Rule } from "../../../live/faults/index.ts";
import { OFFERED_VERSIONS } from "../bodies.ts";
import { PASSING_ERRORS, type PassingError } from "../passing-errors.ts";
import { CLUSTER_FAULT_KINDS, type ClusterFaultKind } from "./kinds.ts";

/** A rule in the tap's words, for the scripted cluster. */
export interface ClusterFault extends Rule<ClusterFaultKind> {
  /** The word of its kind. */
  word: string;
  /** Undefined means all APIs. */
  api: string | undefined;
  /** `a-0`. */
  partition: string | undefined;
  /** With `then`, it only counts the requests after a hit of the last line without `then`. */
  followsPrevious: boolean;
  /** Whether it hits the response. An error then follows a stored batch. */
  isAfter: boolean;
  passingError: PassingError | undefined;
}

const MAX_MS = 10_000;
const MAX_TIMES = 20;
const PARTITION_APIS = ["Produce", "Fetch", "ListOffsets", "OffsetForLeaderEpoch"];
const KIND_WORDS = Object.keys(CLUSTER_FAULT_KINDS);
const FLAGS = ["working", "before", "after", "optional"];
const DIALECT = {
  kinds: CLUSTER_FAULT_KINDS,
  words: ["api", "topic", "partition", "broker", "skip", "times", "for", ...FLAGS, ...KIND_WORDS],
  flags: [...FLAGS, ...KIND_WORDS.filter((word) => CLUSTER_FAULT_KINDS[word]!.value === "none")],
};

/**
 * Reads a line such as `then Produce topic=a partition=0 times=1 move-leader`.
 * @throws KwireError `usage` if the line is wrong, never ends, or asks for something that Kafka doesn't do
 */
export function parseFault(line: string, location: string = line): ClusterFault {
  const ruleText = line.replace(/^then\s+/, "");
  const rule = parseRuleIn(DIALECT, ruleText, location);
  const { kind, apis, filter, partitions, amount, when = kind.when } = rule;
  const api = apis?.[0]?.name;
  const isError = kind.value === "error";
  const isAfter = when ? when === "after" : isError && api === "Produce" && hasTrait(amount, "failsAfterWork");
  const isThisError = (known: PassingError): boolean =>
    known.api === api && errorCodes[known.error] === amount && (known.isAfterStoring ?? false) === isAfter;
  const fault: ClusterFault = {
    ...rule,
    text: line,
    word: KIND_WORDS.find((word) => CLUSTER_FAULT_KINDS[word] === kind)!,
    api,
    partition: partitions && `${filter.topic}-${partitions}`,
    followsPrevious: ruleText !== line,
    isAfter,
    passingError: isError ? PASSING_ERRORS.find(isThisError) : undefined,
  };
  const objection = findWrongTarget(fault) || findMissingLimit(fault) || (isError && findWrongError(fault));
  if (objection) throw new KwireError(objection, { code: "usage", location });
  return fault;
}

function findWrongTarget({
  apis = [],
  api,
  filter: { topic = [] },
  partitions = [],
  brokers = [],
}: ClusterFault): string | false {
  if (apis.length > 1) return "expected one API, or * for all";
  if (api && !(api in OFFERED_VERSIONS))
    return `expected one of ${Object.keys(OFFERED_VERSIONS).join(", ")}, got ${api}`;
  if (topic.length !== partitions.length || topic.length > 1)
    return "expected one topic= with one partition=, or neither";
  if (topic.length > 0 && !PARTITION_APIS.includes(api ?? ""))
    return `partition= needs one of ${PARTITION_APIS.join(", ")}`;
  return brokers.some((nodeId) => nodeId < 1 || nodeId > 3) && "broker: expected 1, 2 or 3";
}

function findMissingLimit({ kind, amount, maxAmount, times, isInTime }: ClusterFault): string | false {
  if (kind.value === "duration" && (amount !== maxAmount || amount > MAX_MS))
    return `expected one time of at most ${MAX_MS / 1000}s`;
  const isEndless = times > MAX_TIMES && isInTime(1000 * MAX_MS, 0);
  return isEndless && `expected times= up to ${MAX_TIMES} or for= up to ${MAX_MS / 1000}s, so that the fault ends`;
}

function findWrongError({ api, amount, isAfter, passingError }: ClusterFault): string | false {
  if (passingError) return false;
  const legal = PASSING_ERRORS.filter((known) => known.api === api).map(
    ({ error, isAfterStoring, isLostWithLeader }) =>
      `${error}${isAfterStoring ? " after" : ""}${isLostWithLeader ? " before" : ""}`,
  );
  if (legal.length === 0) return `a case can't give ${api ?? "all APIs"} an error`;
  const given = `${defaultCatalog().findError(amount)?.name ?? amount}${isAfter ? " after" : ""}`;
  return `expected an error that a correct client can get for ${api} (${legal.join(", ")}), got ${given}`;
}
