import { defaultCatalog } from "../../../core/catalog/index.ts";
import { presentFields, type StructLayout, structOf } from "../../../core/layout/index.ts";
import type { ApiName } from "../../../core/messages/index.ts";
import { encodeFrame } from "../../../core/protocol/index.ts";
import type { Body } from "./check.ts";

/** The oldest versions that Kafka 4 still has. */
export const FIRST_VERSIONS: Partial<Record<ApiName, number>> = {
  Produce: 3,
  Fetch: 4,
  ListOffsets: 1,
  OffsetCommit: 2,
  OffsetFetch: 1,
};

/** Writes a request from values for all versions of its API. */
export function requestFrame(name: ApiName, version: number, header: Body, values: Body): Uint8Array {
  const catalog = defaultCatalog();
  const api = catalog.api(name);
  const body = fitted(catalog.layout(api.request.name, version).struct, values);
  return encodeFrame(catalog, { api, direction: "request", version, header, body });
}

/** Whether a version has compact lengths, tagged fields and the request header v2. */
export function isFlexible(name: ApiName, version: number): boolean {
  return defaultCatalog().layout(`${name}Request`, version).flexible;
}

/** Whether a version of a request has topic IDs instead of names. */
export function needsTopicId(name: ApiName, version: number): boolean {
  const lacksName = ({ fields, absentFields }: StructLayout): boolean =>
    absentFields.some(({ counterpart }) => counterpart?.key === "topicId") ||
    fields.some(({ type }) => structOf(type) && lacksName(structOf(type)!));
  return lacksName(defaultCatalog().layout(`${name}Request`, version).struct);
}

/** Returns the fields with which a client adds a partition to its transaction, in AddPartitionsToTxn. */
export function describeAddedPartition(producer: Body, topic: string, index = 0): Body {
  return {
    v3AndBelowTransactionalId: producer.transactionalId,
    v3AndBelowProducerId: producer.producerId,
    v3AndBelowProducerEpoch: producer.producerEpoch,
    v3AndBelowTopics: [{ name: topic, partitions: [index] }],
  };
}

function fitted(layout: StructLayout, values: Body): Body {
  const body: Body = { unknownTaggedFields: values.unknownTaggedFields };
  for (const { key, type } of presentFields(layout)) {
    const struct = structOf(type);
    const value = values[key];
    if (!struct || !value) body[key] = value;
    else body[key] = Array.isArray(value) ? value.map((one) => fitted(struct, one)) : fitted(struct, value);
  }
  return body;
}
