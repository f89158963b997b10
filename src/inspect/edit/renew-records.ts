// Kafka deletes a record with an old timestamp, and takes one with a repeated producer ID and sequence for a retry.
import type { Catalog } from "../../core/catalog/index.ts";
import type { DecodedFrame } from "../../core/protocol/index.ts";
import { BATCH, MESSAGE } from "../../core/records/index.ts";
import { type FormatPart, kindOf, type Node } from "../../core/trace/index.ts";
import { applyEdit } from "./apply.ts";
import { crcSplices } from "./crcs.ts";
import { openDoc } from "./doc.ts";
import { childOf, numberIn } from "./fields.ts";
import { idOf, type Place, partsOf, placesIn } from "./place.ts";
import type { ChangedFrame } from "./sample-values.ts";

const PRODUCER: readonly FormatPart[] = [BATCH.producerId, BATCH.producerEpoch, BATCH.baseSequence];
const TRANSACTIONAL = 0x10;

/**
 * Gives batches the current time and no producer ID, where they still have the values of a sample. A batch without
 * records or with a wrong CRC stays as it is.
 * @param origins the samples that the request may have been made from
 */
export function renewRecords(
  catalog: Catalog,
  { api, version }: DecodedFrame,
  bytes: Uint8Array,
  origins: readonly DecodedFrame[],
  now: number,
): ChangedFrame {
  if (api.name !== "Produce") return { bytes, changes: [] };
  const samples = origins.flatMap(({ root }) => listBatches(root)).map(({ node }) => node);
  const subject = { kind: "frame", api: api.name, version, direction: "request", sizePrefix: true } as const;
  const first = openDoc(catalog, { subject, bytes, locks: [] });
  const wrongCrcs = crcSplices(first, () => true);
  const changes = listBatches(first.root)
    .filter(({ node }) => !wrongCrcs.some(({ start }) => start >= node.start && start < node.end))
    .flatMap((batch) => {
      const values = chooseValues(batch.node, samples, now);
      return partsOf(batch).flatMap((part) => {
        const value = values.get(part.node.of as FormatPart);
        return value === undefined || value === Number(part.node.value) ? [] : { path: idOf(part), value };
      });
    });
  let view = first;
  for (const { path, value } of changes) ({ view } = applyEdit(catalog, view, { kind: "value", id: path, value }));
  return { bytes: view.doc.bytes, changes };
}

function listBatches(root: Node): Place[] {
  const places = placesIn({ node: root, parent: undefined, inside: undefined });
  return [...places].filter(({ node, inside }) => kindOf(node) === "record-batch" && !inside);
}

function chooseValues(batch: Node, samples: readonly Node[], now: number): Map<FormatPart, number> {
  const values = new Map<FormatPart, number>();
  const isFromSample = (parts: readonly FormatPart[]): boolean =>
    samples.some((sample) => parts.every((part) => childOf(sample, part)?.value === childOf(batch, part)?.value));
  if (childOf(batch, MESSAGE.timestamp) && isFromSample([MESSAGE.timestamp])) values.set(MESSAGE.timestamp, now);
  if (numberIn(batch, BATCH.recordsCount) === 0) return values;
  const base = numberIn(batch, BATCH.baseTimestamp);
  // The editor's new batch is all zeros, in any sample. A made-up or recorded batch has the leader epoch -1.
  const isNew = base === 0 && numberIn(batch, BATCH.partitionLeaderEpoch) === 0;
  const max = numberIn(batch, BATCH.maxTimestamp);
  if (isNew || (base !== 0 && isFromSample([BATCH.baseTimestamp]))) {
    values.set(BATCH.baseTimestamp, now);
    if (isNew ? max === 0 : isFromSample([BATCH.maxTimestamp])) values.set(BATCH.maxTimestamp, now + max - base);
  }
  if (numberIn(batch, BATCH.producerId) >= 0 && isFromSample(PRODUCER)) {
    for (const part of PRODUCER) values.set(part, -1);
    // A transaction needs a producer ID.
    values.set(BATCH.attributes, numberIn(batch, BATCH.attributes) & ~TRANSACTIONAL);
  }
  return values;
}
