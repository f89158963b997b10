import { hasTrait } from "../../../../core/error-traits/index.ts";
import { capital, listed, named } from "../../../../core/text/index.ts";
import { command, SAFE_MINIMUM } from "../../../advice/index.ts";
import type { ClientFailure, Ledger, ReplicaState } from "../../../ledger/index.ts";
import type { Cause } from "../../check.ts";
import { failurePicture } from "../../picture.ts";
import { failureText, messageText } from "../../words.ts";

/** Retries bridge a shorter outage, such as a change of leaders. */
const BRIEF_SECONDS = 5;
/**
 * A leader also sends this code if it can't ask the transaction coordinator. Only the message tells that.
 * @source Kafka 4.4.0, `ReplicaManager.handleProduceAppend`
 */
const ABOUT_TRANSACTION = /added to the transaction/;

/** Too few replicas are in sync to accept writes with acks=all. */
export const notEnoughReplicas: Cause<ClientFailure> = {
  id: "not-enough-replicas",
  fits: ({ code, message = "" }) => hasTrait(code, "tooFewReplicas") && !ABOUT_TRANSACTION.test(message),
  keyOf: ({ topic }) => topic,
  describe(failures, ledger) {
    const [{ topic = "", client, responses }] = failures;
    // If the errors stop, the capture may have lost the write that succeeded.
    const isOver = failures.every(
      ({ run, client, responses: { last } }) =>
        !run || (ledger.end - last > BRIEF_SECONDS && ledger.gaps.has({ client, work: "writes", from: last })),
    );
    const isr = failures.map((failure) => replicasAt(failure, ledger)).find(Boolean);
    const behind = isr?.replicas.filter((replica) => !isr.inSync.includes(replica)) ?? [];
    return {
      isNote: isOver && failures.every(({ longestSeconds }) => longestSeconds < BRIEF_SECONDS),
      subjects: [topic],
      affects: [topic, ...behind.map((id) => ledger.cluster.nodes.get(id))],
      during: [responses.first, responses.last],
      summary: `${capital(named("topic", topic))} ${isOver ? "rejected writes because too few replicas were" : "rejects writes because too few replicas are"} in sync`,
      details: [
        failureText(failures),
        messageText(failures),
        failures.some(({ code }) => hasTrait(code, "failsAfterWork")) &&
          "After NOT_ENOUGH_REPLICAS_AFTER_APPEND, the batch may be in the log. A retry without idempotence then writes it twice.",
        isr &&
          `Of the replicas [${isr.replicas.join(", ")}], only [${isr.inSync.join(", ")}] ${isr.inSync.length === 1 ? "was" : "were"} in sync.`,
      ],
      fix: `${
        isOver
          ? "If brokers were restarting, restart one at a time."
          : fixOf(
              behind,
              behind.filter((id) => isr!.offline.includes(id)),
            )
      } Use 3 replicas and ${SAFE_MINIMUM}.`,
      commands: isOver
        ? []
        : [
            command("listUnderMinIsr", client),
            !isr && command("diagnoseTopic", { topic: ledger.partitions.nameOf(topic) }),
          ],
      evidence: responses.evidence.concat(isr?.exchange ?? []),
      fields: ["errorCode", "isrNodes"],
      picture: failurePicture(failures),
    };
  },
};

function fixOf(behind: readonly number[], offline: readonly number[]): string {
  const brokers = (ids: readonly number[]): string => `${ids.length === 1 ? "broker" : "brokers"} ${listed(ids)}`;
  if (offline.length > 0) return `Bring ${brokers(offline)} back.`;
  if (behind.length > 0)
    return `Metadata still lists ${brokers(behind)}. Check the log, the disk and the network there.`;
  return "A broker may be down or behind, or the topic may have too few replicas. These commands show which case applies.";
}

/** Finds the replicas that Metadata showed while the error came, if some were missing. */
function replicasAt({ topic, partition, responses }: ClientFailure, { cluster }: Ledger): ReplicaState | undefined {
  const states = cluster.troubled.get(`${topic}-${partition}`) ?? [];
  return states.find(
    ({ time, inSync, replicas }, i) =>
      inSync.length < replicas.length &&
      time <= responses.last + BRIEF_SECONDS &&
      (states[i + 1]?.time ?? responses.first) >= responses.first,
  );
}
