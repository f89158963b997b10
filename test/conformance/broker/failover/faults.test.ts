// What each row of `kwire test cluster` does to the nodes.
import { expect, test } from "vitest";
import { FAILOVER_FAULTS, type FaultSteps } from "../../../../src/conformance/broker/failover/faults.ts";

async function listSteps(faultId: string): Promise<string> {
  const calls: string[] = [];
  const noteCall = (step: string) => async (argument?: unknown) => {
    calls.push(`${step}(${argument ?? ""})`);
    return noteCall("sendLateRequests");
  };
  const nodes = { leader: "leader", follower: "follower", others: ["follower", "third"] };
  const steps = new Proxy(nodes, { get: (target, key: string) => Reflect.get(target, key) ?? noteCall(key) });
  await FAILOVER_FAULTS.find(({ id }) => id === faultId)!.play(steps as unknown as FaultSteps);
  return calls.join(" ");
}

test.each([
  ["no-fault", ""],
  ["kill", "kill(leader) check()"],
  ["pause", "prepareLateClients() pause(leader) check() sendLateRequests() wait(200) resume(leader)"],
  ["behind", "pause(follower) awaitClients() wait(1000) kill(leader) resume(follower) check()"],
  ["alone", "pause(follower,third) wait(1000) kill(leader) resume(follower,third) check()"],
  [
    "returned",
    "pause(follower,third) writeUnsafely() wait(1000) kill(leader) resume(follower,third) awaitClients() wait(1000) restoreLeader()",
  ],
])("the row %s has the steps: %s", async (faultId, steps) => {
  expect(await listSteps(faultId)).toBe(steps);
});
