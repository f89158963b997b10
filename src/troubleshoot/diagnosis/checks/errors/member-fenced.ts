import { hasTrait } from "../../../../core/error-traits/index.ts";
import { named } from "../../../../core/text/index.ts";
import { setting } from "../../../advice/index.ts";
import type { ClientFailure } from "../../../ledger/index.ts";
import type { Cause } from "../../check.ts";
import { failurePicture } from "../../picture.ts";
import { failureText, who } from "../../words.ts";
import { spanOf } from "./failure-span.ts";

/** Two members of a group have the same instance ID, so one of them has to stop. */
export const memberFenced: Cause<ClientFailure> = {
  id: "member-fenced",
  fits: ({ code, group }) => hasTrait(code, "instanceIdTaken") && group !== undefined,
  keyOf: ({ group }) => group,
  describe(failures, ledger) {
    const { assignments } = ledger;
    const [{ client, responses }] = failures;
    const group = failures[0].group!;
    const all = assignments.of(group).filter(({ instanceId }) => instanceId);
    const instanceId =
      all.find((assignment) => assignment.client === client)?.instanceId ??
      (new Set(all.map((assignment) => assignment.instanceId)).size === 1 ? all[0]!.instanceId : undefined);
    const rival = all.findLast(
      (assignment) =>
        assignment.instanceId === instanceId &&
        assignment.time <= responses.first &&
        assignment.last.time >= responses.first,
    );
    return {
      subjects: [group, instanceId, rival?.client.name, ...failures.map((failure) => failure.client.name)],
      during: spanOf(failures, ledger),
      summary: `Two members of ${named("group", group)} use ${instanceId === undefined ? "the same instance ID" : named("instance ID", instanceId)}`,
      details: [
        rival && `${who(rival.client)} is in the group instead.`,
        `${failureText(failures)} A consumer stops after this error.`,
      ],
      fix: `Give each instance its own value for ${setting(client, "group.instance.id")}. In a restart, stop the old instance before you start the new one.`,
      evidence: responses.evidence.concat(rival?.exchange ?? []),
      fields: ["errorCode", "groupInstanceId", "instanceId"],
      picture: failurePicture(failures),
    };
  },
};
