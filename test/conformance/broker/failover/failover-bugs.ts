// Bugs of a failover, and odd habits that are no bugs.
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import type { ScriptedLog } from "../../../../src/conformance/cluster/index.ts";
import { errorCodes } from "../../../../src/core/messages/index.ts";
import { assignOffsets, readBatches } from "../../../../src/core/records/index.ts";
import type { Departure, FailoverBug, FakeCluster, FakeNode } from "./fake-cluster.ts";

/** A node that has been silent for so many ticks is behind. */
const BEHIND_TICKS = 4;

function isPlain({ batches }: ScriptedLog): boolean {
  return batches.length > 0 && !batches[0]!.transactional;
}

function listPlainLogs({ ledLogs }: Departure): ScriptedLog[] {
  return ledLogs.filter(isPlain);
}

function listOthers({ nodes }: FakeCluster, nodeId: number): FakeNode[] {
  return nodes.filter((node) => node.nodeId !== nodeId);
}

function isBehind({ silentTicks, control }: FakeNode): boolean {
  return control !== undefined && silentTicks > BEHIND_TICKS;
}

/** Takes the newest batches away. */
function truncate(log: ScriptedLog, endOffset: bigint): void {
  log.batches = log.batches.filter(({ lastOffset }) => lastOffset < endOffset);
}

function listProduceResults({ responses }: Body): Body[] {
  return responses.flatMap(({ partitionResponses }: Body) => partitionResponses);
}

/** Keeps the batches that a leader took while all its followers were behind, and drops them when it dies. */
function dropUnreplicated(onWrite: (result: Body) => void): FailoverBug {
  const replicatedEnds = new Map<ScriptedLog, bigint>();
  return {
    plant(fake) {
      fake.cluster.script.after("Produce", "each", (response: Body, { nodeId, lines }) => {
        const log = fake.cluster.getPartition(lines[0]?.partition ?? "");
        const [result] = listProduceResults(response);
        if (!log || !isPlain(log) || result!.errorCode) return;
        if (!listOthers(fake, nodeId).every(isBehind)) return void replicatedEnds.delete(log);
        if (!replicatedEnds.has(log) && fake.cluster.writes.at(-1)?.isAppended)
          replicatedEnds.set(log, result!.baseOffset);
        if (replicatedEnds.has(log)) onWrite(result!);
      });
    },
    onDeparture({ wasKilled, ledLogs }) {
      for (const log of wasKilled ? ledLogs : []) truncate(log, replicatedEnds.get(log) ?? log.endOffset);
    },
  };
}

/** Changes every response to an API. */
export function changeResponses(
  api: "ApiVersions" | "Metadata" | "CreateTopics",
  change: (response: Body, nodeId: number) => unknown,
): FailoverBug {
  return {
    plant: ({ cluster }) => cluster.script.after(api, "each", (response, { nodeId }) => change(response, nodeId)),
  };
}

/** Changes the responses to an API from the first departure on. */
function changeAfterDeparture(
  api: "EndTxn" | "Produce" | "OffsetCommit",
  change: (response: Body) => void,
): FailoverBug {
  return { onDeparture: (_departure, { cluster }) => cluster.script.after(api, "each", change) };
}

/** Drops the offsets of the groups whose names match, if the node was their coordinator. */
function forgetOffsets(pattern: RegExp): FailoverBug {
  return {
    onDeparture({ coordinatedGroups }, { cluster }) {
      for (const [groupId, group] of coordinatedGroups ? cluster.groups : [])
        if (pattern.test(groupId)) group.offsets.clear();
    },
  };
}

function listFetchResults({ responses }: Body): Body[] {
  return responses.flatMap(({ partitions }: Body) => partitions);
}

/** Leaves out the batches from an offset on. */
function cutRecords(result: Body, endOffset: bigint): void {
  const firstHidden = readBatches(result.records ?? new Uint8Array()).batches.find(
    ({ baseOffset }) => baseOffset! >= endOffset,
  );
  if (firstHidden) result.records = result.records.subarray(0, firstHidden.position);
}

/** Each function makes a bug for one cluster. */
export const FAILOVER_BUGS = {
  "the successor lacks the last records": () => ({
    onDeparture(departure) {
      for (const log of listPlainLogs(departure)) truncate(log, log.endOffset - 3n);
    },
  }),
  "a node that returns overwrites an old record": () => ({
    onReturn(departure) {
      for (const log of listPlainLogs(departure)) log.batches.splice(2, 1);
    },
  }),
  "the successor counts offsets from 1": () => ({
    onDeparture(departure) {
      for (const log of listPlainLogs(departure))
        for (const { bytes, baseOffset } of log.batches.splice(0))
          log.store(assignOffsets(bytes, baseOffset + 1n, 0).bytes);
    },
  }),
  "the successor forgets the producers": () => ({
    onDeparture(departure) {
      for (const log of listPlainLogs(departure)) Object.assign(log, { findOriginal() {}, checkSequence: () => 0 });
    },
  }),
  "a leader acknowledges without its followers": () => dropUnreplicated(() => {}),
  "consumers get records that no follower has": () =>
    dropUnreplicated((result) => Object.assign(result, { errorCode: errorCodes.NOT_ENOUGH_REPLICAS_AFTER_APPEND })),
  "a follower that is behind becomes the leader": () => ({
    onDeparture(departure, fake) {
      const follower = departure.wasKilled ? listOthers(fake, departure.node.nodeId).find(isBehind) : undefined;
      for (const log of follower ? listPlainLogs(departure) : []) truncate(log, follower!.replicatedEnds.get(log)!);
    },
  }),
  "a replaced leader acknowledges writes": () =>
    changeAfterDeparture("Produce", (response) => {
      for (const result of listProduceResults(response))
        if (result.errorCode === errorCodes.NOT_LEADER_OR_FOLLOWER)
          Object.assign(result, { errorCode: 0, baseOffset: 0n });
    }),
  "a replaced coordinator acknowledges commits": () =>
    changeAfterDeparture("OffsetCommit", ({ topics }) => Object.assign(topics[0].partitions[0], { errorCode: 0 })),
  "the new coordinator lacks the commits": () => forgetOffsets(/-g\d+$/),
  "the new coordinator lacks the offsets of transactions": () => forgetOffsets(/-t\d+$/),
  "the successor lacks the records of transactions": () => ({
    onDeparture({ ledLogs }) {
      for (const log of ledLogs.filter((led) => !isPlain(led)))
        log.batches = log.batches.filter(({ control }, index, all) => control || index > all.length - 6);
    },
  }),
  "the successor forgets the aborts": () => ({
    onDeparture({ ledLogs }) {
      for (const log of ledLogs) log.aborted.length = 0;
    },
  }),
  "the new coordinator forgets the epochs": () =>
    changeAfterDeparture("EndTxn", (response) => {
      if (response.errorCode !== errorCodes.NOT_COORDINATOR) response.errorCode = 0;
    }),
  "no node takes the partitions over": () => ({
    onDeparture({ ledLogs }) {
      for (const log of ledLogs) log.moveLeader(-1);
    },
    onReturn({ node, ledLogs }) {
      for (const log of ledLogs) log.moveLeader(node.nodeId);
    },
  }),
  "no node takes the commits over": () => {
    let isDown = false;
    return {
      plant: ({ cluster }) =>
        cluster.script.after("OffsetCommit", "each", ({ topics }: Body) => {
          if (isDown) topics[0].partitions[0].errorCode = errorCodes.COORDINATOR_NOT_AVAILABLE;
        }),
      onDeparture() {
        isDown = true;
      },
      onReturn() {
        isDown = false;
      },
    };
  },
  "a replaced leader keeps its own log": () => ({
    onReturn({ node, ledLogs }, { cluster }) {
      const log = ledLogs.findLast(isPlain)!;
      cluster.script.after("Metadata", "each", ({ topics }: Body, { nodeId }) => {
        if (nodeId === node.nodeId && topics[0]?.name === log.topic) topics[0].partitions[log.index].leaderId = nodeId;
      });
      cluster.script.after("Fetch", "each", (response: Body, { nodeId, lines }) => {
        if (nodeId !== node.nodeId || lines[0]?.partition !== log.name) return;
        Object.assign(listFetchResults(response)[0]!, { errorCode: 0, highWatermark: 0n, lastStableOffset: 0n });
      });
    },
  }),
  "the high watermark stands still while a node is down": () => {
    let frozenEnds = new Map<string, bigint>();
    return {
      plant: ({ cluster }) =>
        cluster.script.after("Fetch", "each", (response: Body, { lines }) => {
          const endOffset = frozenEnds.get(lines[0]?.partition ?? "");
          const [result] = listFetchResults(response);
          if (endOffset === undefined || result!.errorCode) return;
          cutRecords(Object.assign(result!, { highWatermark: endOffset, lastStableOffset: endOffset }), endOffset);
        }),
      onDeparture(departure) {
        frozenEnds = new Map(listPlainLogs(departure).map(({ name, endOffset }) => [name, endOffset]));
      },
      onReturn: () => frozenEnds.clear(),
    };
  },
  "the last stable offset stays at 0": () => ({
    plant: ({ cluster }) =>
      cluster.script.after("Fetch", "each", (response: Body, { decoded }) => {
        if (decoded!.body.isolationLevel === 1)
          cutRecords(Object.assign(listFetchResults(response)[0]!, { lastStableOffset: 0n }), 0n);
      }),
  }),
  "a second node crashes": () => {
    let hasCrashed = false;
    return {
      onDeparture({ node }, fake) {
        if (!hasCrashed) listOthers(fake, node.nodeId)[0]!.control!.write("crash");
        hasCrashed = true;
      },
    };
  },
  "every partition drops its second record": () => ({
    plant: ({ cluster }) =>
      cluster.script.after("Produce", "each", () => {
        for (const log of cluster.logs)
          if (isPlain(log) && log.batches.length > 2)
            log.batches = log.batches.filter(({ baseOffset }) => baseOffset !== 1n);
      }),
  }),
} satisfies Record<string, () => FailoverBug>;

/** A correct cluster at its worst: it loses responses, begins with an empty one, elects slowly, and is out of date after a node has returned. */
export function makeOddHabits(): FailoverBug {
  let requestCount = 0;
  let staleUntil = 0;
  const warmConnections = new WeakSet();
  return {
    plant({ cluster }) {
      for (const api of ["Produce", "EndTxn", "OffsetCommit"] as const)
        cluster.script.after(api, "each", (_response, call) => {
          if (++requestCount % 23 === 0) call.delivery = "close";
        });
      cluster.script.after("Fetch", "each", (response: Body, { connection }) => {
        if (!warmConnections.has(connection)) cutRecords(listFetchResults(response)[0]!, 0n);
        warmConnections.add(connection);
      });
      cluster.script.after("OffsetFetch", "each", (response: Body) => {
        for (const { topics = [] } of Date.now() < staleUntil ? (response.groups ?? [response]) : [])
          for (const { partitions } of topics) for (const partition of partitions) partition.committedOffset = -1n;
      });
    },
    onDeparture({ ledLogs }, { cluster }) {
      for (const log of ledLogs) log.moveLeader(-1);
      setTimeout(() => {
        for (const log of ledLogs) log.moveLeader(cluster.nodes[0]!.nodeId);
      }, 1000).unref();
    },
    onReturn() {
      staleUntil = Date.now() + 1500;
    },
  };
}
