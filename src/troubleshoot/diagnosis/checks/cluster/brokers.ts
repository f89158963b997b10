import { errorCodes } from "../../../../core/messages/index.ts";
import { amountOf, capital, duration, listed, named, quoted } from "../../../../core/text/index.ts";
import { addressOf } from "../../../../traffic/analysis/index.ts";
import { command } from "../../../advice/index.ts";
import type { AskedBroker, Ledger, UnansweredRequest } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { NO_PICTURE } from "../../picture.ts";
import { theBrokers, toolTarget } from "./common.ts";

/** Five times the default of `controller.quorum.fetch.timeout.ms`. */
const SILENT_SECONDS = 10;
const QUORUM_ERRORS: readonly number[] = [
  errorCodes.REQUEST_TIMED_OUT,
  errorCodes.NOT_LEADER_OR_FOLLOWER,
  errorCodes.NOT_CONTROLLER,
];

/** Several brokers advertise one address. */
export const oneAddress: Check<number[]> = {
  id: "shared-address",
  find: ({ probe }) => probe.brokers.sharers,
  describe([ids], { probe }) {
    const address = addressOf(probe.brokers.advertised.get(ids[0]!)!);
    return {
      subjects: [address],
      summary: `${capital(theBrokers(ids))} advertise the same address, ${quoted(address)}`,
      details: [
        "A client can't choose which of these brokers it reaches. Only the leader of a partition accepts requests for that partition.",
      ],
      fix: "Give each broker its own host or port in advertised.listeners. A load balancer only works as the bootstrap address.",
      evidence: [],
      picture: NO_PICTURE,
    };
  },
};

/** A broker's address leads to another one. */
export const otherBroker: Check<AskedBroker> = {
  id: "wrong-broker",
  find(ledger) {
    const sharers = ledger.probe.brokers.sharers.flat();
    return [...ledger.probe.brokers.all.values()].filter(
      ({ stranger, nodeId }) => stranger && !sharers.includes(nodeId),
    );
  },
  describe([{ nodeId, stranger }], { probe: { brokers } }) {
    const { clusterId, nodeId: other, exchange } = stranger!;
    const target = clusterId !== undefined ? "another cluster" : other === undefined ? undefined : `broker ${other}`;
    const node = brokers.advertised.get(nodeId);
    return {
      subjects: [node && addressOf(node)],
      summary: `The address of ${brokers.nameOf(nodeId)} ${target ? `leads to ${target}` : "doesn't serve its partitions"}`,
      details: [
        clusterId !== undefined &&
          `The broker at that address belongs to ${named("cluster", clusterId)}, not to ${quoted(brokers.clusterId!)}.`,
        target
          ? `Clients on this host can't reach the partitions and groups of broker ${nodeId}.`
          : `Two Metadata responses name broker ${nodeId} as the leader of these partitions, but the broker at that address says that it isn't the leader. The address leads to another broker, or one of the two brokers has stale metadata.`,
      ],
      fix: `Correct advertised.listeners of broker ${nodeId}, or the DNS name, port mapping or proxy of that address.`,
      evidence: [exchange],
      fields: ["clusterId", "errorMessage", "errorCode"],
      picture: NO_PICTURE,
    };
  },
};

/** A broker took the login, and then left a request without a response. */
export const silentBroker: Check<UnansweredRequest> = {
  id: "broker-stalled",
  find: ({ probe }) => probe.brokers.stalls,
  keyOf: ({ nodeId }) => nodeId,
  describe: ([{ nodeId, api, exchange }], { probe }) => ({
    subjects: [],
    summary: `${capital(nodeId === undefined ? "the bootstrap broker" : probe.brokers.nameOf(nodeId))} didn't respond to ${api} in time`,
    details: [
      "The broker had responded on the same connection before. It may be overloaded or paused, or the network drops packets.",
    ],
    fix: "Check the broker's CPU, disks and garbage collection. To wait longer, add --timeout.",
    evidence: [exchange],
    picture: NO_PICTURE,
  }),
};

/** A broker that the cluster still lists has closed the connection, and takes no new one. */
export const lostBroker: Check<UnansweredRequest> = {
  id: "broker-unreachable",
  find: ({ probe }) => probe.losses,
  describe: ([{ nodeId, time, exchange }], { probe, start }) => ({
    subjects: [addressOf(probe.brokers.advertised.get(nodeId!)!)],
    summary: `${capital(probe.brokers.nameOf(nodeId!))} has stopped accepting connections`,
    details: [`The broker closed the connection after ${duration(time - start)}, and no new one worked.`],
    fix: "Check whether the broker is running, and read the end of its log. If it's restarting, run kwire again later.",
    evidence: [exchange],
    picture: NO_PICTURE,
  }),
};

/** A broker has taken a log directory offline. */
export const offlineLogDir: Check<number> = {
  id: "storage-error",
  find: ({ probe: { health, brokers } }) =>
    [...health.logDirs].flatMap(([id, { offline }]) =>
      offline.length > 0 && !brokers.all.get(id)?.stranger ? id : [],
    ),
  describe([nodeId], { probe }) {
    const { offline, exchange } = probe.health.logDirs.get(nodeId)!;
    return {
      subjects: [],
      affects: [`broker ${nodeId}`],
      summary: `${capital(probe.brokers.nameOf(nodeId))} has taken log ${offline.length > 1 ? "directories" : "directory"} ${listed(offline.map(quoted))} offline`,
      details: [
        "The broker couldn't read or write there. The replicas stored there stay offline until the broker restarts.",
      ],
      fix: "The broker's log has the error. Free or replace the disk, or correct the directory's permissions. Then restart the broker.",
      evidence: [exchange],
      fields: ["errorCode"],
      picture: NO_PICTURE,
    };
  },
};

/** The controllers have no leader, or lack a voter. */
export const weakQuorum: Check<number> = {
  id: "quorum-degraded",
  find: (ledger) => (quorumTroubleIn(ledger) === undefined ? [] : [quorumTroubleIn(ledger)!]),
  describe([exchange], ledger) {
    const { voters = [], leaderId } = ledger.probe.health.quorum ?? {};
    const silent = voters.filter(isSilent);
    const longest = silent.reduce((most, { silentSeconds }) => Math.max(most, silentSeconds), 0);
    const ids = `${silent.length === 1 ? "controller" : "controllers"} ${listed(silent.map(({ id }) => id))}`;
    const spare = voters.length - silent.length - (Math.floor(voters.length / 2) + 1);
    const parts = { subjects: [], evidence: [exchange], picture: NO_PICTURE };
    if (silent.length === 0)
      return {
        ...parts,
        summary: "No active controller responds",
        details: [
          "A broker responds to other requests, but not to a request that it forwards to the controller.",
          "The quorum has no leader, or this broker can't reach it. Without a controller, no partition gets a new leader, and no topic is created.",
        ],
        fix: "Check that a majority of the controllers are running, and that brokers can reach them.",
      };
    return {
      ...parts,
      summary: `${capital(ids)} ${silent.length === 1 ? "has" : "have"} fallen behind the quorum`,
      details: [
        Number.isFinite(longest)
          ? `${silent.length === 1 ? "The controller" : "The controller that is furthest behind"} last caught up with the leader ${duration(longest)} ago.`
          : `Since controller ${leaderId} became the leader, ${ids} never caught up.`,
        `The quorum has ${amountOf(voters.length, "voter")}.${spare <= 0 ? " If one more voter fails, the cluster has no active controller." : ""}`,
      ],
      fix: `Start ${ids}, or check the log and the network there.`,
      commands: [command("describeQuorum", toolTarget(ledger))],
      fields: ["lastCaughtUpTimestamp"],
    };
  },
};

/** Returns the exchange that shows trouble with the controllers. */
export function quorumTroubleIn({ probe: { health, brokers } }: Ledger): number | undefined {
  const { quorum, quorumError } = health;
  if (quorum) return quorum.voters.some(isSilent) ? quorum.exchange : undefined;
  if (quorumError) return QUORUM_ERRORS.includes(quorumError.code) ? quorumError.exchange : undefined;
  // A broker that has stalled responds to nothing, so its silence says nothing about the controller.
  return brokers.unanswered.find(
    ({ api, isTimeout, nodeId = -1 }) => api === "DescribeQuorum" && isTimeout && brokers.isWorking(nodeId),
  )?.exchange;
}

function isSilent({ silentSeconds }: { silentSeconds: number }): boolean {
  return silentSeconds >= SILENT_SECONDS;
}
