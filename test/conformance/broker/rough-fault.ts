import type { Body } from "../../../src/conformance/broker/model/check.ts";
import type { ScriptedCluster } from "../../../src/conformance/cluster/index.ts";
import type { DecodedFrame } from "../../../src/core/protocol/index.ts";

/** A response, or what the client gets instead. */
export type Reply = Uint8Array | "closed" | "silent";

/** A fault changes the cluster, replaces a reply before the cluster gets the request, or changes a response's bytes. */
export interface RoughFault {
  plant?(cluster: ScriptedCluster): void;
  intercept?(request: DecodedFrame & { body: Body }): Reply | false;
  rewrite?(bytes: Buffer, request: DecodedFrame): Buffer;
}

/** Returns the reply of `respond`, unless a fault replaces or changes it. */
export async function replyWithFaults(
  faults: readonly RoughFault[],
  request: DecodedFrame | undefined,
  respond: () => Promise<Reply>,
): Promise<Reply> {
  const replaced = request && faults.map((fault) => fault.intercept?.(request)).find(Boolean);
  if (replaced) return replaced;
  const reply = await respond();
  if (typeof reply === "string" || !request) return reply;
  const response = faults.reduce<Buffer>((sent, fault) => fault.rewrite?.(sent, request) ?? sent, Buffer.from(reply));
  response.writeInt32BE(response.length - 4);
  return response;
}
