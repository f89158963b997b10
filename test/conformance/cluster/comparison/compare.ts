import { ScriptedCluster } from "../../../../src/conformance/cluster/index.ts";
import { DirectClient } from "../direct-client.ts";
import { inVirtualTime } from "../virtual-time.ts";
import { type ComparedCluster, type Conversation, runTrial, type Trial } from "./conversation.ts";

/** Runs a trial on a new scripted cluster. */
export function runScripted(
  trial: Trial,
  client = new DirectClient(new ScriptedCluster({})),
): Promise<Conversation["exchanges"]> {
  const compared: ComparedCluster = {
    async send(api, version, body, nodeId) {
      const response = await client.send(api, version, body, nodeId);
      return client.lastCall.delivery === "whole" ? response : ({} as typeof response);
    },
    async createTopic() {
      const { name, topicId, partitions } = client.cluster.createTopic("a", [0n]);
      partitions[0]!.leaderEpoch = 0;
      return { name, topicId, leader: partitions[0]!.leader };
    },
    async waitForMarkers() {},
  };
  return inVirtualTime(() => runTrial(trial, compared));
}

/** Describes the first response in which the scripted cluster differs from a broker, with the exchanges before it. */
export async function findDifference(trial: Trial, expected: readonly string[]): Promise<string | undefined> {
  const exchanges = await runScripted(trial);
  const index = exchanges.findIndex(({ answer }, i) => answer !== expected[i]);
  if (index < 0) return undefined;
  const history =
    index === 0 ? [] : exchanges.slice(0, index + 1).map(({ request, answer }) => `\n  ${request} → ${answer}`);
  return `${trial.id}: broker ${expected[index]}, scripted ${exchanges[index]!.answer}${history.join("")}`;
}
