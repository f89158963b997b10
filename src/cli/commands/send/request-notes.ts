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
