// What an error of a controller says about the quorum's leader.
import { defaultCatalog } from "../../../../core/catalog/index.ts";
import { hasTrait } from "../../../../core/error-traits/index.ts";
import { errorCodes } from "../../../../core/messages/index.ts";
import { METADATA_TOPIC } from "../../../../core/protocol/index.ts";
import { amount, capital } from "../../../../core/text/index.ts";
import { command } from "../../../advice/index.ts";
import type { ClientFailure } from "../../../ledger/index.ts";
import type { Reason } from "./closings.ts";

const CHECK_MAJORITY = "check that a majority of the controllers are running, and can reach each other.";

/** Returns undefined unless the error is about the quorum's leader or its epoch. The advice for partitions doesn't fit those. */
export function quorumReasonOf(failure: ClientFailure): Reason | undefined {
  if (!isAboutLeader(failure)) return undefined;
  const { code, quorumLeader } = failure;
  const text = leaderText(failure);
  if (code === errorCodes.FENCED_LEADER_EPOCH || code === errorCodes.UNKNOWN_LEADER_EPOCH)
    return {
      text: `The request's epoch is ${code === errorCodes.FENCED_LEADER_EPOCH ? "older" : "newer"} than the controller's. ${text}`,
      fix: `Compare the request's epoch with the one in the response. If the sender's is older, it must move to the newer one. If the quorum has no leader, ${CHECK_MAJORITY}`,
      situationId: quorumLeader === -1 ? "quorum-degraded" : "persistent-error",
    };
  if (quorumLeader === -1)
    return {
      text: `${text} Either the quorum had none, or the controller that responded couldn't reach it.`,
      fix: capital(CHECK_MAJORITY),
      situationId: "quorum-degraded",
    };
  return {
    text: `The node that responded isn't the active controller. ${text}`,
    fix: `Send the request to the quorum's leader, which this command shows. If it finds none, ${CHECK_MAJORITY}`,
    commands: [command("describeQuorum", {})],
    situationId: "persistent-error",
  };
}

function isAboutLeader({ code, api, topic }: ClientFailure): boolean {
  if (code === errorCodes.NOT_CONTROLLER) return isForControllersOnly(api);
  const isForQuorum = topic === METADATA_TOPIC || api.endsWith("RaftVoter");
  return isForQuorum && (hasTrait(code, "leaderMoved") || code === errorCodes.UNKNOWN_LEADER_EPOCH);
}

/** A broker only returns NOT_CONTROLLER if it doesn't use KRaft. */
function isForControllersOnly(api: string): boolean {
  return defaultCatalog().findApi(api)?.listeners.join() === "controller";
}

function leaderText({ leaderless, quorumLeader, responses }: ClientFailure): string {
  if (quorumLeader === undefined) return "The error doesn't say whether the quorum has a leader.";
  if (leaderless === responses.count) return "The responses name no leader of the quorum.";
  if (quorumLeader === -1) return "The latest response names no leader of the quorum.";
  const before =
    leaderless > 0 ? ` Before it, ${amount(leaderless)} of the ${amount(responses.count)} responses named none.` : "";
  return `The latest response names node ${quorumLeader} as the leader of the quorum.${before}`;
}
