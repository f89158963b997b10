import { SERVES_ONE_CONNECTION } from "../preparation/one-connection.ts";
import type { RunContext } from "../preparation/run-context.ts";
import { type BrokerCrash, describeCrash, listUnexplained } from "../process/crash.ts";
import { describeHang, explainHang } from "../results/hang.ts";
import type { CheckOutcome, CheckResult } from "../results/judge.ts";
import { BANNED, NEEDS_COMMAND, skipFor } from "../results/skips.ts";

/** Returns the result of `manners/stays-up`. `--skip` doesn't hide what would otherwise end the run without an entry. */
export function judgeProcess(
  { links, supervisor, hangs, death }: RunContext,
  results: readonly CheckResult[],
  isBanned: boolean,
): CheckOutcome {
  const ofCrashes = judgeCrashes(supervisor?.crashes, death !== undefined || results.length === 0);
  const evidence = ofCrashes.crashes && { crashes: ofCrashes.crashes };
  const { hang } = hangs;
  if (hang) return { result: "fail", reason: `${describeHang(hang)}. ${explainHang(hang)}`, hang, ...evidence };
  const failedRestart = supervisor?.failedRestart;
  if (failedRestart && !results.some((result) => result.failedRestart))
    return {
      result: "fail",
      reason: `the broker doesn't start again: ${failedRestart.reason}`,
      failedRestart,
      ...evidence,
    };
  if (links.hasOneConnection && !(isBanned && supervisor)) return { ...SERVES_ONE_CONNECTION, ...evidence };
  return isBanned ? BANNED : ofCrashes;
}

/** If other checks fail for all crashes, `manners/stays-up` waits for those. */
function judgeCrashes(crashes: readonly BrokerCrash[] | undefined, isIncomplete: boolean): CheckOutcome {
  if (!crashes) return NEEDS_COMMAND;
  const unexplained = listUnexplained(crashes);
  if (unexplained[0]) return { result: "fail", reason: describeCrash(unexplained[0]), crashes: unexplained };
  if (isIncomplete) return { result: "skipped", reason: "it needs other checks that run to their end" };
  const blamedId = crashes.find((crash) => crash.blamedId)?.blamedId;
  return blamedId ? skipFor(blamedId) : { result: "pass" };
}
