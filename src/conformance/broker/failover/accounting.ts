/** Reads everything back, until no difference is left or the same ones have lasted. @module */

import { groupsByKey } from "../../../core/collections/index.ts";
import type { Endpoint } from "../../../traffic/capture/index.ts";
import { UseProblem } from "../imitation/problem.ts";
import { FailoverClient } from "./client.ts";
import { type FailoverContext, LASTING_TIMEOUTS } from "./context.ts";
import { type ClusterContent, listDifferences, namePartition } from "./differences.ts";
import type { ClientHistory, HistoryDifference } from "./history.ts";
import type { LoadPlan } from "./load-plan.ts";
import { readLog } from "./readers.ts";

/** On a busy machine, time alone doesn't show that the cluster had a chance to catch up. */
const LEAST_READINGS = 3;
const READING_PAUSE_MS = 500;

/** What an accounting has to work with. */
export interface AccountingScope {
  history: ClientHistory;
  plan: LoadPlan;
  /** The names of the partitions and groups that can't be read. It gets those that fail up to the limit. */
  unreadable: Set<string>;
  /** Whether a difference needn't be waited for. */
  isSettled(difference: HistoryDifference): boolean;
}

/** Identifies a difference across readings. Under load, an open transaction often hides some record, so it must be the same one. */
function identifyDifference({ symptom, subject, hiddenName = "" }: HistoryDifference): string {
  return `${symptom} ${subject} ${hiddenName}`;
}

/** What clients find who begin at one address. */
interface ClusterView {
  bootstrap: Endpoint;
  /** Those that every reading has shown. */
  differences?: HistoryDifference[];
}

/** Returns the differences that last. It reads from each node that is up, because the nodes may disagree. */
export async function account(context: FailoverContext, scope: AccountingScope): Promise<HistoryDifference[]> {
  const { proxy, limitMs, target } = context.settings;
  const bootstraps = proxy ? [proxy] : context.nodes.listRunning().map(({ endpoint }) => endpoint);
  const views = bootstraps.map((bootstrap): ClusterView => ({ bootstrap }));
  const isUnsettled = (difference: HistoryDifference): boolean => !scope.isSettled(difference);
  const failures: HistoryDifference[] = [];
  let startTime: number | undefined;
  for (let roundCount = 1; ; roundCount++) {
    const roundTime = Date.now();
    for (const view of views.filter(({ differences }) => differences?.some(isUnsettled) ?? true)) {
      const found = listDifferences(scope.history, await readContent(view.bootstrap, context, scope, failures));
      const earlierKeys = new Set((view.differences ?? found).map(identifyDifference));
      view.differences = found.filter((difference) => earlierKeys.has(identifyDifference(difference)));
    }
    startTime ??= Date.now();
    const differences = views.flatMap((view) => view.differences!);
    const unsettled = differences.filter(isUnsettled);
    // A transaction that stays open is no loss, so it gets the time of a failover.
    const isHeldBack = unsettled.some(({ symptom }) => symptom === "hidden");
    const lastingMs = Math.max(LASTING_TIMEOUTS * target.timeoutMs, isHeldBack ? limitMs : 0);
    const hasLasted = roundCount >= LEAST_READINGS && roundTime >= startTime + lastingMs;
    if (unsettled.length === 0 || hasLasted) return [...differences, ...failures];
    await context.wait(READING_PAUSE_MS);
  }
}

/** Each reading has new clients, so that none goes to a former leader. */
async function readContent(
  bootstrap: Endpoint,
  context: FailoverContext,
  { history, plan, unreadable }: AccountingScope,
  failures: HistoryDifference[],
): Promise<ClusterContent> {
  const content: ClusterContent = { logs: new Map(), committedOffsets: new Map() };
  const stage = context.makeStage(context.signal, context.settings.target.timeoutMs);
  // A client that gets nowhere from one node tries the others.
  const patienceEnd = Date.now() + context.settings.target.timeoutMs;
  const findBootstrap = (): Endpoint => (Date.now() < patienceEnd ? bootstrap : stage.findBootstrap!());
  const readUnlessBroken = async (
    symptom: "reads-stop" | "commits-stop",
    subject: string,
    read: (client: FailoverClient) => Promise<unknown>,
  ): Promise<void> => {
    if (unreadable.has(subject)) return;
    using client = new FailoverClient({ ...stage, findBootstrap });
    try {
      await context.persist(client, () => read(client));
    } catch (error) {
      if (!(error instanceof UseProblem)) throw error;
      unreadable.add(subject);
      failures.push({ symptom, subject, found: `${subject} can't be read back: ${error.message}` });
    }
  };
  const logReadings = [...plan.partitions, ...plan.transactionPartitions].map((partition) =>
    readUnlessBroken("reads-stop", namePartition(partition), async (client) =>
      content.logs.set(
        partition,
        await readLog({ context, history, client }, partition, plan.transactionPartitions.includes(partition)),
      ),
    ),
  );
  const groupReadings = Array.from(
    groupsByKey(history.commitSeries, ({ groupId }) => groupId),
    ([groupId, allSeries]) =>
      readUnlessBroken("commits-stop", groupId, async (client) => {
        for (const series of allSeries)
          content.committedOffsets.set(series, (await client.fetchCommit(groupId, series.partition)).offset);
      }),
  );
  await Promise.all([...logReadings, ...groupReadings]);
  return content;
}
