import { batch, writeBatches } from "../batch-spec.ts";
import type { ClientJudge } from "../check.ts";
import type { CheckState } from "../check-state.ts";
import { awaitLastRequests } from "../closing.ts";
import { GROUP_ID } from "../consumer-test.ts";
import { type AdapterEvent, type ConsumerCall, namePartition } from "../contract.ts";
import { expireAbandonedMembers, PATIENCE_MS, WRITE_EVERY_MS } from "../fault-cases/consuming.ts";
import { CASE_LOGS, type FaultCase } from "../fault-cases/fault-case.ts";
import { ConsumerModel } from "./consumer-model.ts";
import { parseCall, USUAL_POLL } from "./parse-call.ts";
import type { PartitionModel } from "./partition-model.ts";

/** The poll that repeats takes at least this long with its work, so that the adapter's output stays small. */
const LEAST_POLL_MS = 100;
const MAX_ERROR_LENGTH = 300;
/** A partition that delivers none of so many new records is no longer read. */
const SILENT_WRITES = 3;

/** Lets a consumer make a case's calls. Unless it closes, it must then deliver a new record of each partition. */
export function beginCalling(state: CheckState, { workload, log, features, calls: lines }: FaultCase): ClientJudge {
  const { cluster, schedule } = state;
  for (const partition of cluster.logs) {
    for (const specs of [CASE_LOGS[log], CASE_LOGS[log], [batch([0])]]) writeBatches(partition, specs);
    // The partitions with a commit show a wrong reset, and the others need ListOffsets.
    if (partition.index === 1)
      cluster.getGroup(GROUP_ID).offsets.set(partition, { committedOffset: partition.startOffset + 2n });
  }
  const calls = addLastPoll(lines.map((line) => resolveOffset(parseCall(line), state)));
  const model = new ConsumerModel(state);
  const seenAt = new Map<unknown, number>();
  let returnedCount = 0;
  let lastError: string | undefined;
  let positions = new Map<PartitionModel, bigint | undefined>();

  const nameCall = (): string => `call ${returnedCount + 1} (\`${lines[returnedCount]}\`)`;
  const addEvent = (event: AdapterEvent): string | undefined => {
    const call = calls[returnedCount] ?? calls.at(-1)!;
    model.place = returnedCount < lines.length ? `In ${nameCall()}` : "In a poll after the calls";
    if (event.event === "assigned" || event.event === "revoked") model.move(event);
    else if (state.isClosed) return "expected no result after close";
    else if (event.event === "record" && call.call === "poll") {
      model.addRecord(event, call.limit);
      if (!model.unwanted.some((partition) => partition.log.name === namePartition(event))) state.markProgress();
    } else if (event.event === "returned") {
      lastError = event.error?.slice(0, MAX_ERROR_LENGTH);
      model.addResult(call, { ...event, ...(lastError && { error: lastError }) });
      // A close revokes the partitions, so it is judged by the positions before it.
      if (call.call !== "close")
        positions = new Map([...model.partitions.values()].map((partition) => [partition, partition.exactPosition]));
      state.isClosed = call.call === "close";
      if (++returnedCount <= lines.length) state.markProgress(countWaitMs(call, calls[returnedCount]));
    } else return `expected "returned" for the call ${call.call}`;
    return undefined;
  };

  const followCalls = async (): Promise<void> => {
    await state.until(() => returnedCount < lines.length && { text: `${nameCall()} to return`, isCall: true });
    if (state.isClosed) {
      await awaitLastRequests(state);
      model.place = "After the close";
      const shouldCommit = !features.includes("commit") && model.isUndisturbed && lastError === undefined;
      return model.judgeLastCommits(shouldCommit ? positions : new Map());
    }
    await awaitPendingFault(state);
    schedule.isStopped = true;
    await state.until(() => schedule.isActive && "the end of the faults");
    await awaitNewRecords(state, model, () => lastError);
    await awaitSilence(state, model.unwanted);
  };

  return {
    job: { topics: [], group: GROUP_ID, groupProtocol: workload, calls },
    story: followCalls().then(() => {
      if (model.note) state.judge(model.note);
    }),
    addEvent,
    addCall(call) {
      for (const { partition, offset } of call.commits) model.partitions.get(partition)!.addCommit(offset);
      for (const given of call.givenOffsets)
        if (given.kind === "records") model.partitions.get(given.partition)!.addFetch(given);
      expireAbandonedMembers(state, call, seenAt);
    },
    judgeUnfinished: () => {},
    mayStop: () => schedule.excusesStop,
  };
}

/** A seek to the end can take effect late, so a partition gets records until it has delivered one. */
async function awaitNewRecords(
  state: CheckState,
  model: ConsumerModel,
  findError: () => string | undefined,
): Promise<void> {
  const goals = [...model.partitions.values()].map((partition) => ({ partition, end: partition.log.endOffset }));
  let writtenAt = 0;
  await state.until(() => {
    const unread = goals.filter(({ partition, end }) => partition.reached <= end).map(({ partition }) => partition);
    if (Date.now() >= writtenAt + WRITE_EVERY_MS) {
      for (const { log } of unread) writeBatches(log, [batch([0])]);
      writtenAt = Date.now();
    }
    const open = unread.find((partition) => partition.paused === "no" && model.wanted.includes(partition));
    const error = findError() === undefined ? "" : `. The last poll failed with ${JSON.stringify(findError())}`;
    const partition = open?.log.name;
    return partition !== undefined && { text: `a new record of partition \`${partition}\`${error}`, partition };
  });
}

/** A new subscription takes effect with a rebalance, so the former partitions may go on for a while. */
function awaitSilence(state: CheckState, partitions: readonly PartitionModel[]): Promise<void> {
  const lastRecords = partitions.map((partition) => ({ partition, reached: partition.reached, writeCount: 0 }));
  let writtenAt = 0;
  return state.until(() => {
    if (Date.now() >= writtenAt + WRITE_EVERY_MS) {
      for (const last of lastRecords) {
        const { reached, log } = last.partition;
        Object.assign(last, { reached, writeCount: reached > last.reached ? 0 : last.writeCount + 1 });
        writeBatches(log, [batch([0])]);
      }
      writtenAt = Date.now();
    }
    const open = lastRecords.find(({ writeCount }) => writeCount <= SILENT_WRITES);
    const partition = open?.partition.log.name;
    return partition !== undefined && { text: `the consumer to stop reading partition \`${partition}\``, partition };
  });
}

function resolveOffset(call: ConsumerCall, { cluster }: CheckState): ConsumerCall {
  if (call.call !== "seek") return call;
  return { ...call, offset: String(cluster.getPartition(namePartition(call)).startOffset + BigInt(call.offset)) };
}

/** An adapter repeats its job's last call. That is the case's own last poll, or else a usual one. */
function addLastPoll(calls: readonly ConsumerCall[]): readonly ConsumerCall[] {
  const last = calls.at(-1)!;
  if (last.call === "close") return calls;
  const poll = last.call === "poll" ? last : USUAL_POLL;
  return [...calls, { ...poll, workMs: Math.max(poll.workMs, LEAST_POLL_MS - poll.timeoutMs) }];
}

/** How long a correct adapter may be silent between two results. */
function countWaitMs(returned: ConsumerCall, next: ConsumerCall | undefined): number {
  return (returned.call === "poll" ? returned.workMs : 0) + (next?.call === "poll" ? next.timeoutMs : 0);
}

async function awaitPendingFault(state: CheckState): Promise<void> {
  const readClock = state.startClientClock();
  const deadline = readClock() + PATIENCE_MS.required;
  if (state.schedule.findPending()) state.markProgress(PATIENCE_MS.required);
  await state.until(() => {
    // However late the deadline gets, the wait is no stall.
    state.markProgress();
    return state.schedule.findPending() !== undefined && readClock() < deadline && "a request with a fault";
  });
}
