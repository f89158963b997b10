import { type Outgoing, requestName } from "../../../live/client/index.ts";
import type { BrokerEnding } from "./managed-broker.ts";

/** One time that the broker has exited or stopped responding. */
export interface BrokerCrash extends BrokerEnding {
  /** The ID of the checks that were running, if any were. */
  during: string | undefined;
  /** The requests that got no response. */
  unanswered: readonly Outgoing[];
  lastAnswered: Outgoing | undefined;
  /** The check that has crashed the broker again when it ran alone. */
  blamedId?: string;
}

/** The check that fails for the crashes that no other check is blamed for. */
export const STAYS_UP = {
  id: "manners/stays-up",
  rule: {
    ruleId: "stay-up",
    text: "Kafka keeps running and responding, whatever requests it gets.",
    page: "rules/durability/#stay-up",
  },
  suite: 5,
} as const;

/** The result of a check that needs kwire to run the broker. */
export const NEEDS_COMMAND = {
  result: "absent",
  reason: "needs the command that starts your broker, after --",
} as const;

/** Returns the last requests before a crash. */
export function listSuspects({ unanswered, lastAnswered }: BrokerCrash): readonly Outgoing[] {
  return unanswered.length > 0 || !lastAnswered ? unanswered : [lastAnswered];
}

/** Names the last requests before a crash, each version once. */
export function nameSuspects(crash: BrokerCrash): string[] {
  return [...new Set(listSuspects(crash).map(requestName))];
}

/** Says how a broker has ended, after "the broker". */
export function describeEnding({ exitCode }: BrokerEnding): string {
  return exitCode === null ? "stopped responding" : `exited with code ${exitCode}`;
}

/** Says how a broker has ended, and after which requests. */
export function describeCrash(crash: BrokerCrash): string {
  const suspects = nameSuspects(crash);
  return `the broker ${describeEnding(crash)}${suspects.length > 0 ? ` after ${suspects.join(" or ")}` : ""}`;
}

/** Returns the result of `manners/stays-up`. If other checks fail for all crashes, it waits for those. */
export function judgeStayingUp(crashes: readonly BrokerCrash[] | undefined): {
  blockedBy?: string;
  result: "pass" | "fail" | "absent" | "skipped";
  reason?: string;
  crashes?: BrokerCrash[];
} {
  if (!crashes) return NEEDS_COMMAND;
  const unexplained = listUnexplained(crashes);
  if (unexplained[0]) return { result: "fail", reason: describeCrash(unexplained[0]), crashes: unexplained };
  const blockedBy = crashes.find(({ blamedId }) => blamedId)?.blamedId;
  return blockedBy ? { result: "skipped", reason: `${blockedBy} failed`, blockedBy } : { result: "pass" };
}

/** Returns the crashes that came after none of the APIs that a check has failed for. */
function listUnexplained(crashes: readonly BrokerCrash[]): BrokerCrash[] {
  const blamed = crashes.filter(({ blamedId }) => blamedId !== undefined);
  const blamedApis = new Set(blamed.flatMap(listSuspects).map(({ apiKey }) => apiKey));
  return crashes.filter(
    (crash) => !crash.blamedId && !listSuspects(crash).some(({ apiKey }) => blamedApis.has(apiKey)),
  );
}

/** Returns the last check that has crashed the broker with this version of the API. */
export function findBlamedId(crashes: readonly BrokerCrash[], request: Outgoing): string | undefined {
  return crashes.findLast((crash) => crash.blamedId && nameSuspects(crash).includes(requestName(request)))?.blamedId;
}
