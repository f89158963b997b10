import type { Catalog } from "../../../core/catalog/index.ts";
import type { StructValue } from "../../../core/layout/index.ts";
import { ChannelError, type Outgoing } from "../../../live/client/index.ts";

/** Says why a request got no response, if its values explain that. See the rule `records-required`. */
export function explainSilence(request: Outgoing | undefined, error: unknown): string | undefined {
  const isSilent = error instanceof ChannelError && error.kind === "silent";
  if (!isSilent || request?.frame?.api.name !== "Produce") return undefined;
  const topics = (request.frame.body.topicData ?? []) as StructValue[];
  const partitions = topics.flatMap(({ partitionData }) => (partitionData ?? []) as StructValue[]);
  if (!partitions.some(({ records }) => records === null)) return undefined;
  const example = "kwire encode Produce 12 --preset realistic --print-json";
  return `Kafka doesn't respond if a partition's records are null. For a request with records, run: ${example}`;
}

/** Says which default value of a request caused an error code, and what to set instead. */
export function explainErrorCode(catalog: Catalog, { frame }: Outgoing, code: number): string | undefined {
  const error = catalog.findError(code)?.name;
  if (error === "REQUEST_TIMED_OUT" && frame?.body.timeoutMs === 0)
    return "The broker didn't wait, because the request's timeout is 0. Add --set timeoutMs=30000";
  if (error !== "INVALID_REPLICA_ASSIGNMENT" || frame?.api.name !== "CreatePartitions") return undefined;
  const topics = (frame.body.topics ?? []) as StructValue[];
  const index = topics.findIndex(({ assignments }) => Array.isArray(assignments) && assignments.length === 0);
  if (index < 0) return undefined;
  return `The list of assignments is empty. To let the broker choose, add --set 'topics[${index}].assignments=null'`;
}
