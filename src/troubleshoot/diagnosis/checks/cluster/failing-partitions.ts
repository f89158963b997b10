import { errorCodes } from "../../../../core/messages/index.ts";
import { capital, duration, named } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type { LastingError } from "../../../ledger/index.ts";
import type { Check } from "../../check.ts";
import { type JudgedPartition, judgePartitions } from "../../cluster/outcomes.ts";
import { nameError } from "../../cluster/reasons.ts";
import { NO_PICTURE } from "../../picture.ts";
import { theBrokers, toolTarget } from "./common.ts";

/** The leader of a partition keeps responding with an error. */
export const failingPartition: Check<JudgedPartition & { error: LastingError }> = {
  id: "persistent-error",
  find: (ledger) =>
    judgePartitions(ledger).flatMap((partition) =>
      partition.state === "faulty" && partition.error ? { ...partition, error: partition.error } : [],
    ),
  keyOf: ({ error }) => error.code,
  describe(partitions, ledger) {
    const [{ topic, error }] = partitions;
    const names = partitions.map(({ name }) => name);
    const leaders = theBrokers(partitions.map(({ leader }) => leader));
    const isStorage = error.code === errorCodes.KAFKA_STORAGE_ERROR;
    const seconds = error.time - error.since;
    return {
      subjects: partitions.map((partition) => partition.topic),
      summary: `${capital(named("partition", names))} ${names.length === 1 ? "fails" : "fail"} with ${nameError(error.code, ledger)}`,
      details: [
        `Each request for the end offset failed at ${leaders}${seconds >= 1 ? `, for ${duration(seconds)}` : ""}. So the lag there is unknown.`,
      ],
      fix: `Check the log${isStorage ? " and the disks" : ""} of ${leaders}.`,
      commands: [command("describeTopic", { ...toolTarget(ledger), topic })],
      situationId: isStorage ? "storage-error" : undefined,
      evidence: [error.exchange],
      fields: ["errorCode"],
      picture: NO_PICTURE,
    };
  },
};
