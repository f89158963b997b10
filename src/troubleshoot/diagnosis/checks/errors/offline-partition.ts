import { errorCodes } from "../../../../core/messages/index.ts";
import { capital, duration, listed, named } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type { ClientFailure, Ledger, ReplicaState } from "../../../ledger/index.ts";
import type { Cause } from "../../check.ts";
import { failurePicture } from "../../picture.ts";
import { failureText } from "../../words.ts";

/** An election or a restart can take this long. */
const BRIEF_SECONDS = 10;

/** A partition has no leader, because the brokers with its replicas are down. */
export const offlinePartition: Cause<ClientFailure> = {
  id: "offline-partition",
  fits: (failure, ledger) =>
    failure.code === errorCodes.LEADER_NOT_AVAILABLE && outageOf(failure, ledger) !== undefined,
  keyOf: ({ topic }) => topic,
  describe(failures, ledger) {
    const [{ client, partition }] = failures;
    const topic = failures[0].topic!;
    const { state, until, isOver } = outageOf(failures[0], ledger)!;
    const { replicas, offline, inSync, time, exchange } = state;
    const brokers = `${offline.length === 1 ? "broker" : "brokers"} ${listed(offline)}`;
    const [one, several] = isOver ? ["was", "were"] : ["is", "are"];
    const verb = offline.length === 1 ? one : several;
    const names = failures.map((failure) => `${topic}-${failure.partition}`);
    return {
      isNote: until - time < BRIEF_SECONDS,
      subjects: [topic],
      affects: [topic, ...offline.map((id) => ledger.cluster.nodes.get(id))],
      during: [time, until],
      summary: `${capital(named("partition", names))} ${isOver ? "had" : new Set(names).size > 1 ? "have" : "has"} no leader`,
      details: [
        `Partition ${partition} has the replicas [${replicas.join(", ")}], and ${brokers} ${verb} down.${offline.length < replicas.length ? ` Only [${inSync.join(", ")}] had all records.` : ""}`,
        `Nobody could write to or read from the partition for ${duration(until - time)}. Producers fail when their records time out.`,
        failureText(failures),
      ],
      fix: `${isOver ? "" : `Start ${brokers}. `}Use 3 replicas, so that another broker can take over.`,
      commands: [command("describeTopic", { ...client, topic: ledger.partitions.nameOf(topic) })],
      evidence: [exchange],
      fields: ["leaderId", "offlineReplicas"],
      picture: failurePicture(failures),
    };
  },
};

function outageOf(
  { topic, partition }: ClientFailure,
  { cluster, end }: Ledger,
): { state: ReplicaState; until: number; isOver: boolean } | undefined {
  const states = cluster.troubled.get(`${topic}-${partition}`) ?? [];
  const isOffline = ({ leader, offline }: ReplicaState): boolean => leader < 0 && offline.length > 0;
  const at = states.findLastIndex(isOffline);
  if (at < 0) return undefined;
  // The replicas can change while there is no leader.
  const { time } = states[states.slice(0, at).findLastIndex((state) => !isOffline(state)) + 1]!;
  const isOver = at < states.length - 1;
  return { state: { ...states[at]!, time }, until: isOver ? states[at + 1]!.time : end, isOver };
}
