// The stored broker, with all that the rows for applications need.
import { setTimeout as sleep } from "node:timers/promises";
import type { Body } from "../../../../src/conformance/broker/model/check.ts";
import { holdUntil } from "../../../../src/conformance/cluster/apis/wait.ts";
import type { ScriptedCluster } from "../../../../src/conformance/cluster/index.ts";
import { VirtualProcess } from "../durability/virtual-run.ts";
import type { RoughFault } from "../rough-fault.ts";
import { edit, offerUpTo, respond, set } from "./faults.ts";

const DYNAMIC_TOPIC_CONFIG = 1;

/** Returns a broker that passes every cell, unless it has faults. They act after its own handlers. */
export function makeApplicationBroker(...faults: RoughFault[]): VirtualProcess {
  return new VirtualProcess([], [{ plant: addAdminApis }, { plant: waitForFirstMember }, ...keepSettings(), ...faults]);
}

function addAdminApis({ options, script }: ScriptedCluster): void {
  Object.assign(options, { hasAdminApis: true });
  script.after("DescribeCluster", "each", set({ clusterId: "one", controllerId: 1 }));
  script.after("ListGroups", "each", ({ groups = [] }) => groups.map(set({ groupState: "Stable" })));
}

/** The scripted coordinator waits for less than a heartbeat. So a second member waits here until the first joins again. */
function waitForFirstMember(cluster: ScriptedCluster): void {
  const waitingGroups = new Set<string>();
  cluster.script.before("JoinGroup", "each", async ({ groupId, memberId }, call) => {
    const group = cluster.getGroup(groupId);
    if (group.members.has(memberId) && waitingGroups.delete(groupId)) await sleep(50);
    if (group.members.size === 0 || !group.pendingIds.has(memberId)) return;
    group.startRebalance();
    waitingGroups.add(groupId);
    await holdUntil(call, 30_000, () => !waitingGroups.has(groupId));
  });
}

function keepSettings(): RoughFault[] {
  const settings = new Map<string, Body>();
  const store = (topic: string, configs: Body[], kept: Body = {}): unknown =>
    settings.set(topic, { ...kept, ...Object.fromEntries(configs.map(({ name, value }) => [name, value])) });
  const list = (topic: string): Body[] =>
    Object.entries(settings.get(topic) ?? {}).map(([name, value]) => ({
      name,
      value,
      configSource: DYNAMIC_TOPIC_CONFIG,
      documentation: null,
    }));
  return [
    edit("CreateTopics", ({ topics }, request) => {
      for (const [index, topic] of topics.entries()) {
        if (topic.errorCode) continue;
        store(topic.name, request.topics[index].configs, { "flush.ms": "1000" });
        Object.assign(topic, { errorMessage: null, configs: list(topic.name) });
      }
    }),
    edit("DescribeConfigs", ({ results }) => {
      for (const result of results) result.configs = list(result.resourceName);
    }),
    ...(["AlterConfigs", "IncrementalAlterConfigs"] as const).flatMap((api) => [
      offerUpTo(api, 1),
      respond(api, ({ resources }) => {
        for (const { resourceName, configs } of resources)
          store(resourceName, configs, api === "AlterConfigs" ? {} : settings.get(resourceName));
        return { responses: resources.map(set({ errorMessage: null })) };
      }),
    ]),
  ];
}
