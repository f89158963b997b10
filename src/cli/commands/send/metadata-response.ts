import type { Catalog } from "../../../core/catalog/index.ts";
import type { StructValue } from "../../../core/layout/index.ts";
import {
  type AnyRecord,
  type DecodedFrame,
  METADATA_TOPIC,
  METADATA_TOPIC_ID,
  readRecords,
} from "../../../core/protocol/index.ts";
import type { Node } from "../../../core/trace/index.ts";
import type { Outgoing } from "../../../live/client/index.ts";

/** Whether a response has a part of the metadata log. A damaged one may not say so itself. */
export function isMetadataResponse(request: Outgoing, { api, body }: DecodedFrame): boolean {
  if (api.name !== "Fetch") return api.name === "FetchSnapshot";
  const topics = [request.frame?.body.topics ?? [], body.responses ?? []].flat() as StructValue[];
  return topics.some(({ topic, topicId }) => topic === METADATA_TOPIC || topicId === METADATA_TOPIC_ID);
}

/** Returns a function that reads a batch in a response, and gives its records as `kwire log` shows them. */
export async function metadataReader(
  catalog: Catalog,
  bytes: Uint8Array,
  showSecrets = false,
): Promise<(batch: Node) => AnyRecord[]> {
  const { MetadataView } = await import("../../../troubleshoot/story/index.ts");
  const metadata = new MetadataView(catalog, showSecrets);
  return ({ start, end }) => {
    const records: AnyRecord[] = [];
    readRecords(catalog, bytes.subarray(start, end), (record) => records.push(metadata.show(record, METADATA_TOPIC)));
    return records;
  };
}
