import { defaultCatalog } from "../../../core/catalog/index.ts";
import { type BrokerReply, findMalformedResponse } from "../connections/exchange.ts";
import type { AskedExchange, Links } from "../connections/links.ts";
import type { Body } from "../model/check.ts";
import { errorCodesIn } from "../model/observe.ts";
import type { FailedPreparation } from "../results/judge.ts";
import type { UseSymptom } from "../results/obstacle.ts";

/** Says why kwire got no topic, if it knows. Without Metadata, no response is to blame. */
export function findPreparationObstacle(links: Links): FailedPreparation | undefined {
  if (links.versionsOf("Metadata").length === 0)
    return { api: "Metadata", obstacle: { symptom: { kind: "missing-api" }, exchange: undefined } };
  return links.lastAsked && describeObstacle(links.lastAsked);
}

/** Describes a failed request that checks depend on, such as the one that should have created their topic. */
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
  if (errorCode === undefined)
    return { kind: "value", field: (frame?.body as Body | undefined)?.topics?.length === 0 ? "topics" : "partitions" };
  return { kind: "error", error: defaultCatalog().findError(errorCode)?.name ?? `unknown error (${errorCode})` };
}
