import type { Body } from "../../src/conformance/broker/model/check.ts";
import { defaultCatalog } from "../../src/core/catalog/index.ts";
import { presentFields, type StructLayout, structOf } from "../../src/core/layout/index.ts";
import type { DecodedFrame } from "../../src/core/protocol/index.ts";
import { ZERO_UUID } from "../../src/core/wire/index.ts";
import { editBatches } from "../../test/conformance/broker/editing-proxy.ts";

/** Gets the name of a change, such as `Fetch sessionId +1`, and returns whether to make it. */
type Choose = (name: string) => boolean;

const BATCH_FIELDS = ["partitionLeaderEpoch", "producerId", "producerEpoch", "baseSequence", "transactional"];
const RECORD_FIELDS = ["key", "value", "headers", "timestamp"];

/** Offers each possible change of a response, and makes those that are chosen. */
export function offerChanges({ api, version, body }: DecodedFrame, choose: Choose): void {
  visitStruct(defaultCatalog().layout(api.response.name, version).struct, body, `${api.name} `, choose);
}

function visitStruct(layout: StructLayout, struct: Body, path: string, choose: Choose): void {
  for (const { key, type } of presentFields(layout)) {
    const inner = structOf(type);
    if (inner) for (const entry of [struct[key] ?? []].flat()) visitStruct(inner, entry, `${path}${key}.`, choose);
    if (type.kind === "records") editBatches(struct, (batch) => visitBatch(batch, `${path}batch.`, choose));
    const values = listValues(struct[key], type.kind, key);
    if ("nullable" in type && type.nullable) values.null = null;
    offerValues(struct, key, values, path, choose);
  }
}

function visitBatch(batch: Body, path: string, choose: Choose): void {
  for (const key of BATCH_FIELDS) offerValues(batch, key, listValues(batch[key], "", key), path, choose);
  for (const record of batch.records)
    for (const key of RECORD_FIELDS)
      offerValues(record, key, listValues(record[key], "bytes", key), `${path}record.`, choose);
  // The encoder computes it from the records.
  if (batch.timestampType === "CreateTime") batch.maxTimestamp = undefined;
}

function offerValues(struct: Body, key: string, values: Body, path: string, choose: Choose): void {
  for (const [how, value] of Object.entries(values))
    if (value !== struct[key] && choose(`${path}${key} ${how}`)) struct[key] = value;
}

/** Returns other values for a field, by the name of the change. */
function listValues(value: unknown, kind: string, key: string): Body {
  if (typeof value === "boolean") return { flip: !value };
  if (typeof value === "number") return { "+1": value + 1, "=0": 0, "=-1": -1 };
  if (typeof value === "bigint") return { "+1": value + 1n, "=0": 0n, "=-1": -1n };
  if (key === "topicId") return { other: "b3RoZXItdG9waWMtaWQtMQ", zero: ZERO_UUID };
  // A host stays on this machine.
  if (typeof value === "string") return { other: key === "host" ? "127.0.0.2" : `${value}x`, empty: "" };
  if (Array.isArray(value)) return value.length > 0 ? { drop: value.slice(1), repeat: [...value, value[0]] } : {};
  if (value instanceof Uint8Array) return value.length > 0 ? { cut: value.slice(0, -1), empty: new Uint8Array(0) } : {};
  const empty = { string: "", array: [], bytes: new Uint8Array(0) }[kind];
  return value === null && empty !== undefined ? { empty } : {};
}
