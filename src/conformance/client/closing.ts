import type { CheckState } from "./check-state.ts";
import type { ConsumerTest } from "./consumer-test.ts";

/** A library may not wait for the responses to its last requests. */
const LAST_REQUESTS_MS = 500;

/** Gives the last requests of a closed consumer time to arrive. */
export function awaitLastRequests(state: CheckState): Promise<void> {
  const deadline = Date.now() + LAST_REQUESTS_MS;
  return state.until(() => Date.now() < deadline && "its last requests");
}

/** Waits until the consumer has closed, and checks that its commits hide no record from the next member. */
export async function waitForClose({ state, group, deliveries }: ConsumerTest): Promise<void> {
  await state.until(() => !state.isClosed && "the consumer to close");
  await awaitLastRequests(state);
  for (const log of deliveries.logs) {
    // A library may commit past markers and gaps.
    const due = log.findNextOffset(deliveries.getPosition(log)!.reached);
    const committed = group.offsets.get(log)?.committedOffset ?? due;
    const reason = `The closed consumer has committed offset ${committed} of partition \`${log.name}\`, but it never delivered offset ${due}.`;
    const subject = { offsets: [committed, due] };
    if (committed > due)
      state.judge({ result: "fail", reason, ruleId: "commit-next-offset", partition: log.name, subject, harm: "lost" });
    deliveries.optional.add(log.name);
  }
}
