import type { Catalog } from "../catalog/index.ts";
import type { DecodeOptions } from "../codec/index.ts";
import type { CompressionType } from "../compression/index.ts";
import type { StructValue } from "../layout/index.ts";
import type { PayloadSchemas } from "../payload/index.ts";
import { type Batches, checkCompressedDeltas, type RecordsOptions, readBatches } from "../records/index.ts";
import { createNode, type Found, faultsIn, MAX_NODES, type Node } from "../trace/index.ts";
import { openControlRecord } from "./embedded/control-records.ts";
import { openLogRecord } from "./embedded/log-records.ts";
import { RECORDS } from "./parts.ts";

/** Its records have SCRAM keys and the passwords in configurations. */
export const METADATA_TOPIC = "__cluster_metadata";

/**
 * The fixed topic ID of `__cluster_metadata`.
 * @source Kafka 4.4.0, `Uuid.METADATA_TOPIC_ID`
 */
export const METADATA_TOPIC_ID = "AAAAAAAAAAAAAAAAAAAAAQ";

/** Limits for opening records. */
export type RecordLimits = Pick<RecordsOptions, "maxInflatedBytes" | "maxNodes">;

/** The option that opens the keys and values of records. */
export interface PayloadOptions {
  /** With it, keys and values get nodes for their content. Pass `new PayloadSchemas()` if you have no schemas. */
  payloads?: PayloadSchemas | undefined;
}

/**
 * Decodes batches, including control records and the records of Kafka's own topics.
 * @param topic topic of the batches; if it isn't known, records are decoded if they fit the format of exactly one topic
 */
export function decodeRecords(
  catalog: Catalog,
  bytes: Uint8Array,
  start = 0,
  end: number = bytes.length,
  { payloads, ...limits }: RecordLimits & PayloadOptions & Pick<RecordsOptions, "isProduced"> = {},
  topic?: string,
): Batches {
  const batches = readBatches(bytes, start, end, {
    ...limits,
    openControl: (key, value, budget) => openControlRecord(catalog, key, value, budget),
    openRecord: (key, value, budget) => openLogRecord(catalog, topic, key, value, budget),
  });
  if (limits.isProduced && !batches.error) for (const node of batches.nodes) checkCompressedDeltas(node);
  payloads?.openRecords(batches.nodes, topic);
  return batches;
}

/**
 * Returns a function that decodes the records fields of one message. They share the limits.
 * @param missing gets the compression types in the records that aren't loaded
 */
export function recordsOpener(
  catalog: Catalog,
  missing: Set<CompressionType>,
  { maxInflatedBytes, maxNodes = MAX_NODES }: RecordLimits = {},
): NonNullable<DecodeOptions["openRecords"]> {
  const left = { maxInflatedBytes, usedInflatedBytes: 0, maxNodes };
  return ({ bytes, start, end, structs, budget }) => {
    const most = Math.min(left.maxNodes, Math.max(budget.left, 0));
    const isProduced = structs[0]?.acks !== undefined;
    const batches = decodeRecords(
      catalog,
      bytes,
      start,
      end,
      { ...left, maxNodes: most, isProduced },
      topicOf(structs),
    );
    left.usedInflatedBytes += batches.inflatedBytes;
    left.maxNodes -= most - batches.nodesLeft;
    budget.left -= most - batches.nodesLeft;
    for (const type of batches.missing) missing.add(type);
    return batches.nodes;
  };
}

/**
 * Returns the topic of a records field from the structs around it: by its name, or by the ID that is the same in every
 * cluster.
 */
function topicOf(structs: readonly StructValue[]): string | undefined {
  for (const struct of structs.toReversed()) {
    for (const key of ["topic", "name", "topicName"])
      if (typeof struct[key] === "string" && struct[key] !== "") return struct[key];
    if (struct.topicId === METADATA_TOPIC_ID) return METADATA_TOPIC;
  }
  return undefined;
}

/** The batches in bytes that contain nothing else. */
export interface DecodedBatches extends Batches {
  /** Root of the trace. */
  root: Node;
  /** Faults of the batches, such as wrong CRCs, with their paths. */
  findings: Found[];
}

/** Decodes bytes that contain only record batches or a message set, such as a log segment. */
export function traceRecords(
  catalog: Catalog,
  bytes: Uint8Array,
  options: RecordLimits & PayloadOptions = {},
): DecodedBatches {
  const batches = decodeRecords(catalog, bytes, 0, bytes.length, options);
  const root = createNode(RECORDS, 0, bytes.length, batches.batches.length);
  root.children = batches.nodes;
  return { ...batches, root, findings: faultsIn(root) };
}
