/** Compares a vector's value with the value of the bytes that a codec wrote. @module */

import { valuesEqual } from "../../core/codec/index.ts";
import type { StructValue, Value } from "../../core/layout/index.ts";
import { joinPath } from "../../core/trace/index.ts";

/** The arrays whose order has a meaning. Many codecs keep the others in maps. */
export const ORDERED: RegExp =
  /(^|\.)(replicas|replicaNodes|brokerIds|protocols|preferred\w+|acknowledge\w+|batches|records|headers)$/;

/** A field with another value than the vector's. */
export interface ValueDifference {
  path: string;
  expected: Value | undefined;
  /** Undefined if the reply lacks it. */
  actual: Value | undefined;
  /** The path of the field with which it has changed places. */
  swappedWith?: string | undefined;
}

/** Whether a value has fields or elements. */
export function isContainer(value: unknown): value is StructValue | Value[] {
  return typeof value === "object" && value !== null && !(value instanceof Uint8Array);
}

/** Lists the differences, in the order of the fields. A codec may drop unknown tagged fields. */
export function* findDifferences(
  expected: Value | undefined,
  actual: Value | undefined,
  path = "",
): Generator<ValueDifference> {
  if (!isContainer(expected) || !isContainer(actual)) {
    if (!valuesEqual(expected, actual)) yield { path, expected, actual };
  } else if (!Array.isArray(expected) && !Array.isArray(actual)) {
    for (const key of new Set([...Object.keys(expected), ...Object.keys(actual)]))
      if (key !== "unknownTaggedFields" || actual[key])
        yield* findDifferences(expected[key] as Value, actual[key] as Value, joinPath(path, key));
  } else if (Array.isArray(expected) && Array.isArray(actual) && expected.length === actual.length) {
    const paired = expected.length < 2 || ORDERED.test(path) ? actual : restoreOrder(expected, actual);
    for (const [index, element] of expected.entries())
      yield* findDifferences(element, paired[index], `${path}[${index}]`);
  } else yield { path, expected, actual };
}

/** Marks the pairs of fields that have each other's value. It ignores false, 0 and null, which match by chance. */
export function markSwaps(differences: readonly ValueDifference[]): ValueDifference[] {
  const candidates = differences.filter(
    ({ expected, actual }) =>
      [expected, actual].every((value) => value && typeof value !== "object") && `${expected}` !== `${actual}`,
  );
  // An adapter's numbers are bigints.
  const toKey = (...values: unknown[]): string => JSON.stringify(values.map(String));
  const paths = new Map(candidates.map(({ expected, actual, path }) => [toKey(expected, actual), path]));
  const partners = new Map(candidates.map(({ expected, actual, path }) => [path, paths.get(toKey(actual, expected))]));
  return differences.map((difference) => ({ ...difference, swappedWith: partners.get(difference.path) }));
}

/** Recognizes each element by a value that no other element has. */
function restoreOrder(expected: readonly Value[], actual: readonly Value[]): Value[] {
  const indexByScalar = new Map<Value, number | undefined>();
  for (const [index, element] of expected.entries())
    for (const scalar of listScalars(element)) indexByScalar.set(scalar, indexByScalar.has(scalar) ? undefined : index);
  return actual
    .map((element, position) => {
      const unique = listScalars(element).find((scalar) => indexByScalar.get(scalar) !== undefined);
      return { element, index: unique === undefined ? position : indexByScalar.get(unique)! };
    })
    .sort((a, b) => a.index - b.index)
    .map(({ element }) => element);
}

function listScalars(value: Value): Value[] {
  return isContainer(value) ? (Object.values(value) as Value[]).flatMap(listScalars) : [value];
}
