import { highest } from "../../../../core/collections/index.ts";
import { errorCodes } from "../../../../core/messages/index.ts";
import { capital, named } from "../../../../core/text/index.ts";
import type { ClientFailure } from "../../../ledger/index.ts";
import type { Cause } from "../../check.ts";
import { failurePicture } from "../../picture.ts";
import { failureText, theBroker } from "../../words.ts";
import { followerText, replicaAdvice } from "../slow-replica.ts";

/** One write can time out while a leader moves. */
const MIN_DELAYED = 2;

/** Writes time out while their leader waits for a follower. A coordinator reports that as COORDINATOR_NOT_AVAILABLE. */
export const replicaTimeouts: Cause<ClientFailure> = {
  id: "slow-replica",
  fits: ({ code, api, delayed }, { cluster }) =>
    delayed >= MIN_DELAYED &&
    // A single broker has no follower to wait for.
    cluster.nodes.size !== 1 &&
    (api === "Produce" ? code === errorCodes.REQUEST_TIMED_OUT : code === errorCodes.COORDINATOR_NOT_AVAILABLE),
  keyOf: ({ broker }) => broker,
  describe(failures, ledger) {
    const { api, broker, client, topic, partition, responses, transactionalId } = highest(
      failures,
      ({ delayed }) => delayed,
    );
    const writes = failures.filter((failure) => failure.api === "Produce");
    const groups = failures.flatMap(({ group }) => group ?? []);
    const log =
      api === "Produce" ? topic : transactionalId === undefined ? "__consumer_offsets" : "__transaction_state";
    const own = api === "Produce" ? ledger.partitions.find(topic ?? "", partition ?? -1) : undefined;
    const victims = [
      writes.length > 0 &&
        `writes to ${named(
          "topic",
          writes.map((failure) => failure.topic),
        )}`,
      groups.length > 0 && `requests of ${named("group", groups)}`,
    ];
    return {
      ...replicaAdvice(log, broker, client, ledger),
      isNote: failures.every(({ run, longestSeconds }) => !run && longestSeconds < 10),
      subjects: [...groups, ...writes.map((failure) => failure.topic), transactionalId, broker],
      affects: [broker, ...groups, ...failures.flatMap((failure) => [failure.topic, failure.client.name])],
      during: [responses.first, responses.last],
      summary: `${capital(victims.filter(Boolean).join(" and ") || "transactions")} time out, because a follower is behind`,
      details: [
        failureText(failures),
        `${capital(theBroker(broker, ledger))} held these requests for seconds. It waits until all in-sync replicas have copied each write to ${named("topic", log ?? "")}.`,
        own ? followerText(own) : "The capture doesn't show which follower is behind.",
      ],
      evidence: responses.evidence,
      picture: failurePicture(failures),
    };
  },
};
