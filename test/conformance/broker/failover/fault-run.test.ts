// The steps of each fault, and whole faults on nodes without processes. planted.test.ts has those with processes.
import { expect, test } from "vitest";
import { FaultRun } from "../../../../src/conformance/broker/failover/fault-run.ts";
import { FAILOVER_FAULTS } from "../../../../src/conformance/broker/failover/faults.ts";
import { startNodes } from "./in-process.ts";

const findFault = (id: string) => FAILOVER_FAULTS.find((fault) => fault.id === id)!;

test.each([
  ["no-fault", "", false],
  ["kill", "kill leader, check", false],
  ["pause", "prepareLateClients, pause leader, check, sendLate, wait 200, resume leader", true],
  ["behind", "pause follower, awaitClients, wait 1000, kill leader, resume follower, check", true],
  ["alone", "pause follower,third, wait 1000, kill leader, resume follower,third, check", true],
  [
    "returned",
    "pause follower,third, writeUnsafely, wait 1000, kill leader, resume follower,third, awaitClients, wait 1000, restoreLeader",
    true,
  ],
])("the fault %s has the steps: %s", async (id, expected, needsPause) => {
  const calls: string[] = [];
  const makeStep =
    (name: string) =>
    async (argument: unknown = "") => {
      calls.push(`${name} ${argument}`.trim());
      return makeStep("sendLate");
    };
  const names = [
    "kill",
    "pause",
    "resume",
    "wait",
    "awaitClients",
    "check",
    "prepareLateClients",
    "writeUnsafely",
    "restoreLeader",
  ];
  const steps = Object.fromEntries(names.map((name) => [name, makeStep(name)]));
  await findFault(id).play({
    ...steps,
    leader: "leader",
    follower: "follower",
    others: ["follower", "third"],
  } as never);
  expect([calls.join(", "), findFault(id).needsPause === true]).toEqual([expected, needsPause]);
});

/** `exitingStatus` is the status at which node 3 exits. */
async function playFault(id: string, exitingStatus?: string) {
  const { context } = await startNodes();
  const { process } = context.nodes.all[2]!;
  const wait = context.wait.bind(context);
  context.wait = (ms) => wait(Math.min(ms, 10));
  const statuses: string[] = [];
  const symptoms: string[] = [];
  const run = new FaultRun(
    context,
    findFault(id),
    {},
    {
      onStatus(status) {
        statuses.push(status);
        if (status !== exitingStatus) return;
        const start = async () => Object.assign(process, { isRunning: true });
        Object.assign(process, {
          isRunning: false,
          start,
          findEnding: async () => ({ exitCode: 3, output: ["a", "panic"] }),
        });
      },
      onFinding: ({ symptom }) => symptoms.push(symptom),
    },
  );
  await run.play("t");
  return { run, statuses, symptoms };
}

test("a kill loses nothing on a correct cluster, and a node that exits is a finding", async () => {
  const { run, statuses, symptoms } = await playFault("kill", "reading everything back");
  expect(statuses).toEqual([
    "creating topics",
    "starting the load",
    "waiting for the clients to resume",
    "reading everything back, without a node",
    "waiting for all nodes to return",
    "waiting for the clients to resume",
    "reading everything back",
  ]);
  expect([symptoms, run.gaps, run.topics]).toEqual([["crash"], {}, ["t-kill", "t-kill-tx"]]);
  expect(run.findings.get("crash")!.story).toBe(
    "kwire killed node 2, started node 2, and saw node 3 exit. Now node 3 has exited with code 3. Its last line is: panic.",
  );
  expect(run.events.map(({ action }) => action)).toEqual(["killed", "started", "exited", "started"]);
  expect(Object.keys(run.stoppedMs).sort()).toEqual(["commits", "reads", "transactions", "writes"]);
  expect(Math.min(run.counts.records, run.counts.transactions, run.counts.commits)).toBeGreaterThan(0);
});

test("a node that exits without a fault stops the run", async () => {
  await expect(playFault("no-fault", "starting the load")).rejects.toThrow("node 3 has exited with code 3");
});

test("a node that has returned leads again, and its row has no gap", async () => {
  const { run, statuses, symptoms } = await playFault("returned");
  expect(run.events.map(({ action }) => action)).toEqual(["paused", "killed", "resumed", "started", "led"]);
  expect([symptoms, run.gaps, run.failedLookup]).toEqual([[], {}, undefined]);
  expect(statuses).toContain("letting node 2 lead again");
});
