/** Tells a codec's legal choices from its faults. @module */

import { valuesEqual } from "../../core/codec/index.ts";
import { findFields, type StructValue, type Value } from "../../core/layout/index.ts";
import { counted } from "../../core/text/index.ts";
import { toHex, ZERO_UUID } from "../../core/wire/index.ts";
import { readRecordsValue, type Vector, type VectorSet } from "../vectors/index.ts";
import { isContainer, type ValueDifference } from "./differences.ts";
import { type Deviation, stripIndexes } from "./result.ts";

const SHOWN_LENGTH = 40;
/**
 * In a request, a null array means all, unchanged or cancel. In these two, an empty array means the same.
 * @source Kafka 4.3.1, `ConfigHelperUtils.toDescribeConfigsResult`, `ScramImage.describe`
 */
const NULL_MEANS_EMPTY = ["DescribeConfigsRequest", "DescribeUserScramCredentialsRequest"];
/** Nobody needs an empty array in these, so a library may use it to say null. */
const EMPTY_IS_USELESS = ["DescribeLogDirsRequest", "CreatePartitionsRequest"];
/** Only brokers have a replica ID, and a topic with a name needs no ID. */
const CLIENT_DEFAULTS = [
  "FetchRequest.ReplicaId",
  "ListOffsetsRequest.ReplicaId",
  "OffsetForLeaderEpochRequest.ReplicaId",
  "MetadataRequest.TopicId",
  "DeleteTopicsRequest.TopicId",
];

/**
 * Returns undefined if the difference has no meaning.
 * @param source the part of the reply that has the difference
 * @param keptTags the paths of the tagged fields that the codec has written before
 */
export function weighDifference(
  set: VectorSet,
  vector: Vector,
  difference: ValueDifference,
  source: "hex" | "value",
  keptTags: readonly string[] = [],
): Deviation | undefined {
  const { path, expected, actual, swappedWith } = difference;
  const fields = findFields(set.struct, path);
  const field = fields.at(-1);
  if (field?.type.kind === "records" && haveSameRecords(vector, expected, actual)) return undefined;
  // An encoder may compute it from the password, which isn't in the message.
  if (field?.name === "SaltedPassword" && set.type === "request" && source === "hex")
    return { result: "note", symptom: "computed", reason: "The codec writes another SaltedPassword.", path };
  if (vector.change === "newer-version" && path === "version") return undefined;
  // A codec may write the body again in the request's version, which has more fields.
  if (vector.bodyVersion !== undefined && expected === undefined) return undefined;
  if (source === "value" && isOtherShape(vector, difference)) return undefined;
  const place = source === "hex" ? "the bytes that the codec wrote" : "the codec's value";
  const swap = swappedWith ? ` It is swapped with ${swappedWith}.` : "";
  const reason = `Expected ${formatValue(expected)} in ${place}, got ${formatValue(actual)}.${swap}`;
  const note = (symptom: string, why: string): Deviation => ({
    result: "note",
    symptom,
    reason: `${reason} ${why}`,
    path,
  });
  const isDefault = field !== undefined && valuesEqual(actual, field.makeDefault());
  const tagPath = fields
    .slice(0, fields.findLastIndex(({ tag }) => tag !== undefined) + 1)
    .map(({ key }) => key)
    .join(".");
  if (isDefault && tagPath !== "" && !keptTags.includes(tagPath))
    return note("drops-tag", "A codec may ignore a tagged field.");
  if (CLIENT_DEFAULTS.includes(`${set.schema}.${field?.name}`) && meansNone(actual))
    return note("client-default", "A client needn't set this field.");
  if (isPointless(set, vector) && vector.path.startsWith(`${path}[`) && isNullOrEmpty(actual))
    return note("drops-empty", `The codec drops an element if ${vector.path} is ${vector.change}.`);
  if (!isNullOrEmpty(expected) || !isNullOrEmpty(actual))
    return { result: "fail", symptom: `changes ${field?.name ?? stripIndexes(path)}`, reason, path };
  const symptom = expected === null ? "null-or-empty: empty" : "null-or-empty: null";
  const isHarmless =
    NULL_MEANS_EMPTY.includes(set.schema) || (actual === null && EMPTY_IS_USELESS.includes(set.schema));
  const isRequestArray = set.type === "request" && field?.type.kind === "array" && source === "hex";
  const isPayload = set.type === "records" && /\.(key|value)$/.test(path) && actual !== undefined;
  if (isPayload || (isRequestArray && !isHarmless))
    return { result: "fail", symptom, reason: `${reason} They mean different things here.`, path };
  return note(`${symptom} ${field?.type.kind}`, "The codec doesn't keep null and empty apart.");
}

/** Whether a value has more than the default in the field that a vector changes. */
export function hasChangedField(set: VectorSet, { path }: Vector, value: StructValue): boolean {
  const keys = path.split(/[.[\]]+/).filter(Boolean);
  const inner = keys.reduce<unknown>((outer, key) => (outer as StructValue | undefined)?.[key], value);
  return !valuesEqual(inner as Value, findFields(set.struct, path).at(-1)?.makeDefault());
}

/** Whether the change leaves an element with nothing to say: a topic without partitions, or without a name. */
function isPointless({ schema }: VectorSet, { change, fieldType }: Vector): boolean {
  return change === "empty"
    ? fieldType?.kind === "array"
    : change === "null" && CLIENT_DEFAULTS.includes(`${schema}.TopicId`);
}

/** A codec may put the records of a message into new batches. The vectors of `records` test the rest. */
function haveSameRecords({ change }: Vector, expected: Value | undefined, actual: Value | undefined): boolean {
  if (!(expected instanceof Uint8Array && actual instanceof Uint8Array)) return false;
  const [sent, written] = [expected, actual].map((bytes) => {
    const { value, end, error } = readRecordsValue(bytes);
    return error || (end < bytes.length && change !== "real-partial-batch")
      ? null
      : (value.records as StructValue[]).map(({ key, value }) => ({ key, value }));
  });
  return valuesEqual(sent, written);
}

/** A library's value may say "none" in its own way, and leave out the fields next to an error. */
function isOtherShape(
  { path: changedPath, writer, makeSample }: Vector,
  { path, expected, actual }: ValueDifference,
): boolean {
  if (actual != null && !meansNone(actual)) return false;
  if (/errorCode$/i.test(changedPath) && path !== changedPath) return true;
  if (writer && !/errorCode$/i.test(path) && hasError(makeSample().value)) return true;
  // Clients of ListOffsets v0 ask for one offset, and return a number.
  if (/oldStyleOffsets(\[1\])?$/.test(path)) return true;
  return actual == null && (expected === null || meansNone(expected));
}

function hasError(value: unknown): boolean {
  return (
    isContainer(value) &&
    Object.entries(value).some(([key, inner]) => (key === "errorCode" ? inner !== 0 : hasError(inner)))
  );
}

function meansNone(value: Value | undefined): boolean {
  return value === -1 || value === -1n || value === ZERO_UUID || value === false || value === 0 || value === 0n;
}

function isNullOrEmpty(value: Value | undefined): boolean {
  return value == null || (value as { length?: number }).length === 0;
}

function formatValue(value: Value | undefined): string {
  if (value === undefined) return "nothing";
  if (isContainer(value)) return Array.isArray(value) ? counted(value.length, "element") : "a struct";
  const text =
    value instanceof Uint8Array
      ? toHex(value) || "empty bytes"
      : typeof value === "string"
        ? JSON.stringify(value)
        : String(value);
  return text.length > SHOWN_LENGTH ? `${text.slice(0, SHOWN_LENGTH)}…` : text;
}
