// What an error does to its client.
import { hasTrait } from "../../../../core/error-traits/index.ts";
import { errorCodes } from "../../../../core/messages/index.ts";
import { CLOSED, type ClientFailure, cached, type Ledger, seenBrokersOf } from "../../../ledger/index.ts";
import { callsOfClient, mayBeStored } from "../../lookups.ts";
import { isTooLarge, refusedVersionOf } from "./closings.ts";

/** The worst first. After `refused`, the client goes on without a request that can never work. */
export const EFFECTS = ["loses", "mayLose", "lasts", "stops", "recurs", "ended", "refused"] as const;
/** One of {@link EFFECTS}. */
export type Effect = (typeof EFFECTS)[number];

/** An error persists if it lasts this long and hasn't ended. A cluster notices a dead broker within 9 s by default. */
const LASTING_SECONDS = 10;
/** One that has ended counts if requests would have timed out in that time, by the default of `request.timeout.ms`. */
const ENDED_SECONDS = 30;
/** A client that has recovered is back at work by then. */
const RECOVERY_SECONDS = 5;
const MIN_RUNS = 4;
/** Without these, an application can't start, write or read. A tool can do without the response to any other request. */
const NEEDED =
  /^(?:Produce|(?:Share)?Fetch|Metadata|FindCoordinator|(?:Join|Sync)Group|InitProducerId|ListOffsets|CreateTopics|Sasl(?:Handshake|Authenticate))$|Heartbeat$|OffsetCommit$|Txn$/;
/** A producer and a consumer can share a client ID, so each stops on its own. These are its steps, and its work. */
const ROLES: readonly (readonly [steps: RegExp, work: RegExp])[] = [
  [/^InitProducerId$|Txn$/, /^(?:Produce|InitProducerId)$/],
  [/^(?:Join|Sync)Group$/, /Heartbeat$|^JoinGroup$/],
];

const connectedIn = cached(({ connections }) => new Set(Array.from(connections.open.values(), ({ client }) => client)));

/** Returns undefined if the error does no harm that the traffic shows. */
export function effectOf(failure: ClientFailure, ledger: Ledger): Effect | undefined {
  const { code, name, api, run, runs, longestSeconds, responses } = failure;
  // A topic that exists by now was created on first use.
  if (api === "Metadata" && code === errorCodes.UNKNOWN_TOPIC_OR_PARTITION) return undefined;
  if (failsRecords(failure, ledger)) return mayBeStored(failure, ledger) ? "mayLose" : "loses";
  const isInRun = run !== undefined && run.count >= 3;
  if ((isInRun && responses.last - run.start >= LASTING_SECONDS) || longestSeconds >= ENDED_SECONDS) return "lasts";
  const isRefused = run !== undefined && refusedVersionOf(failure, ledger) !== undefined;
  if (isInRun && responses.seconds >= 1 && (!isRetriable(failure, ledger) || (isRefused && NEEDED.test(api))))
    return "lasts";
  if (run && NEEDED.test(api) && (isRefused || isFinal(failure, ledger)) && hasStopped(failure, isRefused, ledger))
    return "stops";
  if (hasTrait(code, "passing")) return undefined;
  const hasExpired = name === CLOSED && failure.expiredSeconds !== undefined;
  if (hasExpired || (runs >= MIN_RUNS && responses.seconds >= LASTING_SECONDS)) return "recurs";
  if (longestSeconds >= LASTING_SECONDS) return "ended";
  return isRefused ? "refused" : undefined;
}

function isRetriable({ code, name }: ClientFailure, { catalog }: Ledger): boolean {
  // A broker that restarts gets this until its old session ends, and tries again.
  const isEarlyRestart = code === errorCodes.DUPLICATE_BROKER_REGISTRATION;
  return name === CLOSED || isEarlyRestart || (catalog.findError(name)?.retriable ?? true);
}

/** The producer gives up each such batch, also if others get through. In a transaction, the application writes it again. */
function failsRecords(failure: ClientFailure, { catalog }: Ledger): boolean {
  const { code, name, api, isWhole, transactionalId } = failure;
  const isFinal = isWhole && catalog.findError(name)?.retriable === false && !hasTrait(code, "badSequence");
  return (isFinal || isTooLarge(failure)) && api === "Produce" && transactionalId === undefined;
}

/** Whether the error can be the reason why a client stops. */
function isFinal(failure: ClientFailure, ledger: Ledger): boolean {
  const { code, name, api, topic = "", isWhole, responses } = failure;
  if (name === CLOSED) return isSingledOut(failure, ledger);
  // The last commit of a consumer that closes fails if the group has just rebalanced.
  const isLateCommit = api.endsWith("Commit") && hasTrait(code, "memberOutdated");
  const isCreated = api === "CreateTopics" && (ledger.cluster.topics.get(topic)?.last ?? 0) > responses.last;
  return isWhole && !isRetriable(failure, ledger) && !isLateCommit && !isCreated;
}

/** Whether a broker closed the connection because of the request, and not because it was stopping. */
function isSingledOut({ api, broker: address, responses, hasAcks0 }: ClientFailure, ledger: Ledger): boolean {
  const broker = ledger.brokers.all.get(address);
  // Whatever ends a consumer's connection finds a long poll waiting. With acks=0, the client doesn't notice.
  if (!broker || api.endsWith("Fetch") || hasAcks0) return false;
  const staysUp = broker.lastResponse > responses.last + RECOVERY_SECONDS && broker.refusals.last < responses.last;
  // After a closed connection, a client may go on at another broker.
  return staysUp && !seenBrokersOf(ledger).mayLackAny;
}

/** Whether a client has ended after an error, or hasn't done that kind of work again. */
function hasStopped(failure: ClientFailure, isRefused: boolean, ledger: Ledger): boolean {
  const { client, api, code, name, broker, run, responses } = failure;
  const since = run!.start + 1;
  // A capture of the client's host may end with the client.
  const hasEnded =
    Number.isFinite(client.lastClose) && client.lastClose >= client.last && !connectedIn(ledger).has(client);
  const watched = ledger.end - responses.last - ledger.gaps.secondsIn({ client, from: responses.last });
  const isWatched = watched >= RECOVERY_SECONDS && ledger.brokers.all.has(broker);
  // Any member that closes during a rebalance can get these.
  const isOutdated = hasTrait(code, "memberOutdated");
  const isLastAct = client.lastWork <= responses.last && !isOutdated && (isRefused || name !== CLOSED);
  if (client.lastWork < since) return isWatched || (hasEnded && isLastAct);
  const work = ROLES.find(([steps]) => steps.test(api))?.[1];
  if (!work || !isWatched || isOutdated) return false;
  return !callsOfClient(client, ledger).some((call) => work.test(call.api) && call.requests.last >= since);
}
