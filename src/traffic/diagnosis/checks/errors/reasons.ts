import { adjustServer, serverSetting } from "../../../../causes/advice/index.ts";
import { errorCodes } from "../../../../core/messages/index.ts";
import { amount, capital, duration } from "../../../../core/text/index.ts";
import { CLOSED, type ClientFailure, type Ledger, mayBe } from "../../../ledger/index.ts";
import { theClient } from "../../words.ts";

/** What the rest of the capture shows about an error. */
interface Reason {
  text: string;
  /** Without it, the fix is the catalogue's. */
  fix?: string;
}

/** It's the default of `offsets.topic.replication.factor` and of `transaction.state.log.replication.factor`. */
const INTERNAL_REPLICAS = 3;
const MIN_REPEATS = 3;

/** Explains an error without a known incident from the capture. */
export function reasonOf(failure: ClientFailure, ledger: Ledger): Reason | undefined {
  if (failure.name === CLOSED) return closingOf(failure, ledger);
  if (failure.code === errorCodes.NOT_LEADER_OR_FOLLOWER) return leaderOf(failure, ledger);
  return failure.code === errorCodes.COORDINATOR_NOT_AVAILABLE && failure.api === "FindCoordinator"
    ? coordinatorOf(failure, ledger)
    : undefined;
}

/** Whether a broker keeps closing the connection as soon as it has read the size of a request. */
export function isTooLarge({ name, isInterrupted, responses }: ClientFailure): boolean {
  return name === CLOSED && isInterrupted && responses.count >= MIN_REPEATS;
}

function closingOf(failure: ClientFailure, { catalog, brokers }: Ledger): Reason | undefined {
  const { client, api, apiVersion, requestBytes, expiredSeconds } = failure;
  if (isTooLarge(failure))
    return {
      text: `The broker closed the connection while a request of ${amount(requestBytes)} bytes was still arriving.`,
      fix: `Send smaller requests, or ${adjustServer("raise", "socket.request.max.bytes")}. A proxy may have a limit too.`,
    };
  if (expiredSeconds !== undefined)
    return {
      text: `The login was valid for ${duration(expiredSeconds)}, and the client didn't renew it.`,
      fix: `Use a library that logs in again (KIP-368) in ${theClient(client)}, or let it open a new connection before that time.`,
    };
  const servesOthers = (brokers.all.get(failure.broker)?.lastResponse ?? 0) > failure.responses.last;
  if (api === "ApiVersions" && servesOthers && client.broker === undefined)
    return {
      text: "It closes each new connection before its first response, and still responds on other connections.",
      fix: `Read the broker's log. If the host has too many connections, ${adjustServer("raise", "max.connections.per.ip")}. A proxy may have a limit too.`,
    };
  const lowest = catalog.findApi(api)?.request.validVersions.lowest ?? 0;
  if (apiVersion >= lowest) return undefined;
  return {
    text: `The client sends ${api} v${apiVersion}. Current brokers need v${lowest} or later.`,
    fix: `Upgrade the library of ${theClient(client)}, or raise the Kafka version in its settings.`,
  };
}

function leaderOf({ topic = "", partition = -1, broker }: ClientFailure, { cluster }: Ledger): Reason | undefined {
  const leader = cluster.topics.get(topic)?.leaders[partition] ?? -1;
  const address = cluster.nodes.get(leader);
  if (address === undefined) return undefined;
  if (!mayBe(address, broker))
    return { text: `The client sent it to ${broker}, but Metadata names broker ${leader} as the leader.` };
  return {
    text: `Metadata names broker ${leader} at ${broker} as the leader, but the broker there disagrees.`,
    fix: `Check that the address in ${serverSetting("advertised.listeners")} of broker ${leader} leads to that broker, also through proxies.`,
  };
}

function coordinatorOf({ transactionalId }: ClientFailure, { cluster }: Ledger): Reason | undefined {
  const { size } = cluster.nodes;
  if (size === 0 || size >= INTERNAL_REPLICAS) return undefined;
  // Two brokers are enough for the default of `transaction.state.log.min.isr`.
  const minimum = size === 1 ? (["transaction.state.log.min.isr"] as const) : [];
  const lower =
    transactionalId === undefined
      ? adjustServer("lower", "offsets.topic.replication.factor")
      : adjustServer("lower", "transaction.state.log.replication.factor", minimum);
  return {
    text: `The cluster has ${size === 1 ? "1 broker" : `${size} brokers`}. By default, the coordinator's internal topic needs ${INTERNAL_REPLICAS}.`,
    fix: `${capital(lower)} to ${size}, or start more brokers.`,
  };
}
