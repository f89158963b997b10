// Bytes don't say who chose a value, and a sample can come through a link. So a request is compared with the samples.
import type { Catalog } from "../../core/catalog/index.ts";
import { valuesEqual } from "../../core/codec/index.ts";
import { type MessageLayout, structOf, type Value } from "../../core/layout/index.ts";
import { type DecodedFrame, decodeRequest, encodeFrame } from "../../core/protocol/index.ts";
import { BATCH } from "../../core/records/index.ts";
import { walk } from "../../core/trace/index.ts";
import { ZERO_UUID } from "../../core/wire/index.ts";
import { chooseCarefulValue, REQUIRED } from "./careful-values.ts";
import { completeRequest, type UnsetField } from "./complete-request.ts";
import { iterateSetFields, type SetField } from "./set-fields.ts";

/** A value at a path such as `topics[0].name`. */
export interface PathValue {
  path: string;
  value: Value;
}

/** A frame, and the values that kwire has put into it. */
export interface ChangedFrame {
  bytes: Uint8Array;
  changes: PathValue[];
}

/** A value of a sample that a request still has. */
export interface SampleValue extends PathValue {
  /** Whether it's zero or empty. */
  isPlaceholder: boolean;
  /** Set if the value does harm, so that the user must replace it. */
  need: UnsetField | undefined;
}

const ZEROS: readonly unknown[] = ["", ZERO_UUID, 0, 0n];

/** Returns the samples that a request may have been made from. They share its header, its body, a name or a time. */
export function findOrigins(catalog: Catalog, frame: DecodedFrame, samples: readonly Uint8Array[]): DecodedFrame[] {
  const marks = new Set(listMarks(catalog, frame));
  const isOrigin = (sample: DecodedFrame): boolean =>
    valuesEqual(sample.body, frame.body) || listMarks(catalog, sample).some((mark) => marks.has(mark));
  return samples.map((bytes) => decodeRequest(catalog, bytes)).filter(isOrigin);
}

/** Lists what two requests rarely share by chance. */
function listMarks(catalog: Catalog, frame: DecodedFrame): string[] {
  const { correlationId, clientId } = frame.header;
  // The smallest sample has no names, so one half of its header is enough.
  const marks = [correlationId === 0 || clientId === "" ? "smallest" : `${correlationId} ${clientId}`];
  for (const { path, value } of listLeaves(catalog, frame)) {
    const [first] = [value].flat();
    if (typeof first === "string" && !ZEROS.includes(first)) marks.push(`${path}=${first}`);
  }
  walk(frame.root, ({ of, value }) => {
    if ((of === BATCH.baseTimestamp || of === BATCH.maxTimestamp) && Number(value) > 0) marks.push(String(value));
  });
  return marks;
}

/** Lists the values that a request shares with its origins, apart from those that a careful client would choose too. */
export function listRemaining(catalog: Catalog, frame: DecodedFrame, origins: readonly DecodedFrame[]): SampleValue[] {
  const originValues = Map.groupBy(
    origins.flatMap((origin) => listLeaves(catalog, origin)),
    ({ path }) => path,
  );
  const layout = layoutOf(catalog, frame);
  return listLeaves(catalog, frame).flatMap(({ field, path, value, struct, parent }) => {
    const [first] = [value].flat();
    const hasNoBytes = first instanceof Uint8Array && first.length === 0;
    // An element that the user has added to a sample begins with empty bytes.
    const isEmptied = (origin: SetField): boolean => valuesEqual({ ...origin.struct, [field.key]: value }, struct);
    const isAdded = hasNoBytes && origins.length > 0 && !originValues.get(path)?.some(isEmptied);
    if (!isAdded && !originValues.get(path)?.some((origin) => valuesEqual(origin.value, value))) return [];
    const careful = chooseCarefulValue(layout, field, struct, parent);
    if (careful !== REQUIRED && valuesEqual(careful, value)) return [];
    const need = hasNoBytes && careful === REQUIRED ? { path, type: field.type, isOnlyForChanges: false } : undefined;
    return { path, value, isPlaceholder: hasNoBytes || ZEROS.includes(first), need };
  });
}

/** Gives a sample the values that `kwire send` gives to unset fields. It changes the frame's body. */
export function useCarefulValues(catalog: Catalog, frame: DecodedFrame): ChangedFrame {
  const layout = layoutOf(catalog, frame);
  const replaced: SetField[] = [];
  for (const set of iterateSetFields(layout.struct, frame.body)) {
    const careful = chooseCarefulValue(layout, set.field, {});
    if (careful === undefined || careful === REQUIRED || set.field.tag !== undefined || set.isAbsent) continue;
    replaced.push(set);
    delete set.struct[set.field.key];
  }
  completeRequest(layout, frame.body);
  const changes = replaced
    .filter(({ struct, field, value }) => !valuesEqual(struct[field.key] as Value, value))
    .map(({ struct, field, path }) => ({ path, value: struct[field.key] as Value }));
  return { bytes: encodeFrame(catalog, frame), changes };
}

/** Lists the fields that have no fields inside. Tagged fields only count if they are in the bytes. */
function listLeaves(catalog: Catalog, frame: DecodedFrame): SetField[] {
  return [...iterateSetFields(layoutOf(catalog, frame).struct, frame.body)].filter(({ field, value, isAbsent }) => {
    const isLeftOut = isAbsent || (field.tag !== undefined && valuesEqual(value, field.makeDefault()));
    return !isLeftOut && (value === null || !structOf(field.type));
  });
}

function layoutOf(catalog: Catalog, { api, version }: DecodedFrame): MessageLayout {
  return catalog.layout(api.request.name, version);
}
