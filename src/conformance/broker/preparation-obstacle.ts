import { defaultCatalog } from "../../core/catalog/index.ts";
import { type BrokerReply, findMalformedResponse } from "./exchange.ts";
import type { CheckResult } from "./judge.ts";
import type { AskedExchange } from "./links.ts";
import { errorCodesIn } from "./observe.ts";
import type { UseSymptom } from "./uses/obstacle.ts";

/** A request of kwire's own that went wrong, in the form of a use that it stops. */
export type FailedPreparation = Pick<
  CheckResult,
  "api" | "version" | "request" | "obstacle" | "malformed" | "mistakes"
>;

/** Describes the request that should have created a topic, or found its leader. */
export function describeObstacle({ endpoint, request, reply }: AskedExchange): FailedPreparation {
  const exchange = { address: endpoint.text, request: request.bytes, response: reply.bytes };
  const { api, version } = request.frame!;
  const obstacle = { symptom: describeReply(reply), exchange };
  return { api: api.name, version, request: request.frame, obstacle, malformed: findMalformedResponse(reply) };
}

function describeReply({ missing, fault, frame }: BrokerReply): UseSymptom {
  if (missing) return { kind: missing.kind === "closed" ? "closed" : "silent" };
  if (fault) return { kind: "unreadable", fault: fault.kind };
  const [errorCode] = errorCodesIn(frame?.body);
  if (errorCode === undefined) return { kind: "value", field: "partitions" };
  return { kind: "error", error: defaultCatalog().findError(errorCode)?.name ?? `unknown error (${errorCode})` };
}
