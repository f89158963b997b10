import { KwireError } from "../../../core/error/index.ts";
import { errorCodes, retriable } from "../../../core/messages/index.ts";
import type { BrokerClient, ClusterClient } from "../../../live/cluster/index.ts";
import { describeRefusal } from "./refusal.ts";

const PAUSE_MS = 250;
const MAX_ROUNDS = 60;
const MAX_MS = 20_000;

/**
 * Returns what a group's coordinator says, or why that is unknown. It asks each broker, because FindCoordinator can
 * create an internal topic.
 * @param ask returns undefined if it must be called again
 */
export async function askCoordinator<Value>(
  brokers: ClusterClient,
  ask: (broker: BrokerClient, round: number) => Promise<{ errorCode: number | undefined; value: Value } | undefined>,
): Promise<Value | string> {
  const deadline = performance.now() + MAX_MS;
  for (let round = 0; round < MAX_ROUNDS && performance.now() < deadline; round++) {
    for (const address of brokers.nodes.values()) {
      const result = await ask(brokers.at(address), round).catch((error) => {
        if (error instanceof KwireError) return error;
        throw error;
      });
      if (result instanceof KwireError && result.code === "unsupported-field") return result.message;
      if (!result || result instanceof KwireError) continue;
      const { errorCode, value } = result;
      if (!errorCode || errorCode === errorCodes.GROUP_ID_NOT_FOUND) return value;
      if (!retriable(errorCode)) return describeRefusal(errorCode);
    }
    await brokers.access.pause(PAUSE_MS);
  }
  return "its coordinator doesn't respond";
}
