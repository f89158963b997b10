import { command } from "../advice/commands.ts";
import { serverSetting } from "../advice/setting-text.ts";
import { groupsOf, type IncidentCheck } from "../finding.ts";
import type { Failed } from "../model/failures.ts";
import { failurePicture } from "../picture.ts";
import { failureText, listed } from "../words.ts";

interface NotEnoughReplicasFacts {
  failures: Failed;
  isOver: boolean;
  isr: { replicas: number[]; inSync: number[]; exchange: number } | undefined;
}

const ERRORS = /^NOT_ENOUGH_REPLICAS/;
/** Retries bridge a shorter outage, such as a change of leaders. */
const BRIEF_SECONDS = 5;

/** Too few replicas are in sync to accept writes with acks=all. */
export const notEnoughReplicas: IncidentCheck<NotEnoughReplicasFacts> = {
  id: "not-enough-replicas",
  explains: ERRORS,
  find: ({ failures, partitions, end }) =>
    groupsOf(failures.named(ERRORS), ({ topic }) => topic).map((own) => ({
      failures: own,
      // If the errors stop, the capture may have lost the write that succeeded.
      isOver: own.every(
        ({ run, client, responses }) => !run || (client.hasGaps && end - responses.last > BRIEF_SECONDS),
      ),
      isr: own.map(({ topic, partition }) => partitions.shrunk.get(`${topic}-${partition}`)).find(Boolean),
    })),
  describe({ failures, failures: [{ topic, client }], isOver, isr }) {
    const behind = isr?.replicas.filter((replica) => !isr.inSync.includes(replica));
    const missing = behind ? `${behind.length === 1 ? "broker" : "brokers"} ${listed(behind)}` : "the missing replicas";
    return {
      isNote: isOver && failures.every(({ longestSeconds }) => longestSeconds < BRIEF_SECONDS),
      subjects: [topic],
      summary: `Topic ${topic} ${isOver ? "rejected writes because too few replicas were" : "rejects writes because too few replicas are"} in sync`,
      details: [
        failureText(failures),
        isr &&
          `Of the replicas [${isr.replicas.join(", ")}], only [${isr.inSync.join(", ")}] ${isr.inSync.length === 1 ? "was" : "were"} in sync.`,
      ],
      fix: `${isOver ? "Restart one broker at a time" : `Bring ${missing} back`}. Keep the replication factor above ${serverSetting("min.insync.replicas")}.`,
      commands: [!isOver && command("listUnderMinIsr", client)],
      evidence: failures[0].responses.evidence.concat(isr?.exchange ?? []),
      fields: ["errorCode", "isrNodes"],
      picture: failurePicture(failures),
    };
  },
};
