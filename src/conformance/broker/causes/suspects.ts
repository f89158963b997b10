import { errorCodes } from "../../../core/messages/index.ts";
import type { DecodedFrame } from "../../../core/protocol/index.ts";
import { listSenders, listVersionSenders } from "../census/senders.ts";
import { listShapes } from "../census/shapes.ts";
import { isErrorIn, MISSING_TOPIC_ERRORS } from "../model/error-names.ts";
import { isInvalidRequest } from "../model/plan.ts";
import { type CheckResult, hasPassed, isErrorRow, nameError, OUTCOME, RESPONDED } from "../results/judge.ts";
import type { BrokerHarm } from "../results/symptom.ts";

/** More shapes than this only say that the request is unlike the others. */
const MAX_SHAPES = 2;
/** A partition's number or an offset only chooses which part of the state a request is about. */
const POSITION = /\b(?:index|partitions?|partitionIndex(?:es)?|\w*offset)(?:\[\])? is (?:0|positive)$/i;

/**
 * Returns the shapes that all these failed requests have, and no request that passed.
 * It returns none if the version or the cluster's state may explain the failures, because a shape has neither.
 */
export function findSuspectShapes(
  failed: readonly CheckResult[],
  harm: BrokerHarm,
  handled: readonly DecodedFrame[],
): string[] {
  // If Kafka refuses a valid request, the reason is the cluster's state.
  if (harm === "wrong-error" || !failed.every(isOrdinary)) return [];
  // Wrong data can come from an earlier write.
  if (harm === "wrong-data") return [];
  // A missing topic or leader is a state too, whatever the request looks like.
  if (failed.some(lacksPartition)) return [];
  const requests = failed.map(({ request }) => request!);
  const passed = handled.filter(({ api }) => api.name === requests[0]!.api.name);
  const passedVersions = new Set(passed.map(({ version }) => version));
  if (!requests.some(({ version }) => passedVersions.has(version))) return [];
  const passedShapes = new Set(passed.flatMap(listShapes));
  const [firstShapes, ...otherShapes] = requests.map(listShapes);
  const shapes = firstShapes!.filter(
    (shape) => !passedShapes.has(shape) && otherShapes.every((other) => other.includes(shape)),
  );
  return shapes.length <= MAX_SHAPES ? shapes.filter((shape) => !POSITION.test(shape)) : [];
}

function lacksPartition({ failure, obstacle }: CheckResult): boolean {
  const error = obstacle?.symptom.kind === "error" ? obstacle.symptom.error : failure?.rows[failure.row ?? ""];
  return isErrorIn(nameError(error ?? ""), [...MISSING_TOPIC_ERRORS, errorCodes.NOT_LEADER_OR_FOLLOWER]);
}

/** Returns the clients of the census that sent each of these shapes, and a failed version. Without a shape, none. */
export function listCommonSenders(shapes: readonly string[], failed: readonly CheckResult[]): string[] {
  const [senders = [], ...otherSenders] = shapes.map(listSenders);
  const versionSenders = failed.flatMap(({ request }) =>
    request ? listVersionSenders(request.api.name, request.version) : [],
  );
  return senders.filter((client) => [versionSenders, ...otherSenders].every((others) => others.includes(client)));
}

/** Returns the requests that the broker has understood, apart from those of the failed checks. */
export function listHandled(failed: readonly CheckResult[], allChecks: readonly CheckResult[]): DecodedFrame[] {
  const failedIds = new Set(failed.map(({ id }) => id));
  // At the level `bytes`, a request also passes if it is refused.
  const others = allChecks.filter(({ id, kind }) => !failedIds.has(id) && kind !== "bytes");
  return others.filter(wasHandled).flatMap(({ request }) => request ?? []);
}

/** A wrong field elsewhere doesn't change that the broker has understood a request. */
function wasHandled({ result, failure, obstacle }: CheckResult): boolean {
  if (!failure) return hasPassed({ result }) && !obstacle;
  return (
    failure.rows[OUTCOME] === RESPONDED &&
    (failure.spareBytes !== undefined || (!failure.fault && !isErrorRow(failure.row!)))
  );
}

/** Whether a check sends one valid request to the right broker, and its timing doesn't matter. */
function isOrdinary({ request, failure }: CheckResult): boolean {
  if (!failure) return Boolean(request);
  const { step } = failure;
  return (
    Boolean(request) && !(isInvalidRequest(step) || step.connection || step.sendTo === "wrong-broker" || step.wait)
  );
}
