/** Groups deviations by what their vectors have in common, so that one bug is reported once. @module */

import { groupsByKey, groupsOf, highest, type Some } from "../../core/collections/index.ts";
import type { StructLayout, TypeLayout } from "../../core/layout/index.ts";
import { type CodecResult, DAMAGED_TEXT, stripIndexes } from "./result.ts";

/** A trait such as "has a UUID" is a cause only if this share of the vectors with it fail, in this many APIs. */
const MIN_FAILING_SHARE = 0.8;
const MIN_APIS = 3;

/**
 * Groups failures, or notes. Each group starts with its smallest vector. Recorded ones come last, because they change
 * many things at once.
 * @param all every result of the run
 */
export function groupByCause<Result extends CodecResult>(
  results: readonly Result[],
  all: readonly CodecResult[],
): Some<Result>[] {
  const bySize = results.toSorted((a, b) => Number(isRecorded(a)) - Number(isRecorded(b)) || a.size - b.size);
  const failures = bySize.filter(({ result }) => result === "fail");
  const notes = bySize.filter(({ result }) => result === "note");
  const groups = groupFailures(
    failures.filter((failure) => !isRecorded(failure)),
    all.filter((result) => !isRecorded(result)),
  );
  const unexplained: Result[] = [];
  for (const failure of failures.filter(isRecorded)) {
    const isAlike = ({ set, deviation }: Result): boolean =>
      set === failure.set && deviation!.symptom === failure.deviation!.symptom;
    (groups.find((group) => group.some(isAlike)) ?? unexplained).push(failure);
  }
  const failureGroups = groups.concat(groupFailures(unexplained, all));
  const misread = new Set(failureGroups.filter(mayFollowMisreading).flat());
  return [
    ...groupsOf(
      failures.filter((failure) => misread.has(failure)),
      ({ set }) => set.schema,
    ),
    ...failureGroups.filter((group) => !mayFollowMisreading(group)),
    ...groupsOf(notes, ({ deviation }) => deviation!.symptom),
  ];
}

/** A codec that loses its place in a message fails in any way. So only a trait of several APIs explains that better. */
export function mayFollowMisreading(failures: readonly CodecResult[]): boolean {
  return failures.every(({ unreadPath }) => unreadPath) && new Set(failures.map(nameApi)).size < MIN_APIS;
}

function isRecorded({ vector }: CodecResult): boolean {
  return vector.writer !== undefined;
}

/** Repeatedly takes the trait that explains the most failures. */
function groupFailures<Result extends CodecResult>(
  failures: readonly Result[],
  all: readonly CodecResult[],
): Some<Result>[] {
  if (failures.length === 0) return [];
  const tried = indexByTrait(
    all.filter(({ size, result }) => result !== "skipped" && (size > 0 || result === "fail")),
    listSharedTraits,
  );
  const shared = [...indexByTrait(failures, listSharedTraits)].filter(
    ([trait, failed]) =>
      failed.length >= MIN_FAILING_SHARE * tried.get(trait)!.length && new Set(failed.map(nameApi)).size >= MIN_APIS,
  );
  let candidates = [...shared, ...indexByTrait(failures, listLocalTraits)]
    .flatMap(([, failed]) => splitUnlikeReadings(failed))
    .concat(groupMirroredFailures(failures));
  const groups: Some<Result>[] = [];
  while (candidates.length > 0) {
    const explained = new Set(highest(candidates, ({ length }) => length));
    groups.push([...explained] as Some<Result>);
    candidates = candidates
      .map((failed) => failed.filter((failure) => !explained.has(failure)))
      .filter(({ length }) => length > 0);
  }
  return groups;
}

/** Requests and responses that misread the same numbers, but never in the same way, have different bugs. */
function splitUnlikeReadings<Result extends CodecResult>(failures: Result[]): Result[][] {
  const misread = failures.filter(
    ({ vector, deviation }) => vector.fieldType?.kind.startsWith("int") && deviation!.path && !deviation!.written,
  );
  const haveInCommon = (describe: (failure: Result) => string): boolean =>
    groupsOf(misread, describe).some((group) => group.some(({ set }) => set.type !== group[0].set.type));
  const areUnlike =
    haveInCommon(({ vector }) => `${vector.fieldType!.kind} ${vector.change}`) &&
    !haveInCommon(({ deviation }) => deviation!.reason);
  return areUnlike ? groupsOf(failures, ({ set }) => set.type) : [failures];
}

/** A request and its response only share a bug if their plain vectors fail in the same versions, in the same way. */
function groupMirroredFailures<Result extends CodecResult>(failures: readonly Result[]): Result[][] {
  const plainFailures = failures.filter(({ vector }) => vector.change === "plain");
  const describeFailure = ({ set, deviation }: Result): string =>
    `v${set.version} ${deviation!.written ? `${deviation!.path} ${deviation!.reason}` : deviation!.symptom}`;
  const bySchema = groupsByKey(plainFailures, ({ set }) => set.schema);
  return groupsOf(
    plainFailures,
    (failure) => `${nameApi(failure)} ${bySchema.get(failure.set.schema)!.map(describeFailure).sort()}`,
  );
}

function indexByTrait<Result extends CodecResult>(
  results: readonly Result[],
  listTraits: (result: Result) => string[],
): Map<string, Result[]> {
  const index = new Map<string, Result[]>();
  for (const result of results)
    for (const trait of new Set(listTraits(result))) index.getOrInsert(trait, []).push(result);
  return index;
}

/** Lists the traits that point to a bug in shared code, such as the varint reader. */
function listSharedTraits({ set, vector: { change, fieldType, ruleId } }: CodecResult): string[] {
  if (change === "plain") return ["plain", `plain ${set.type}`, ...(set.struct ? listEncodings(set.struct) : [])];
  const length = fieldType && "length" in fieldType ? fieldType.length : "";
  const hasLongVarint = change === "long-tag" || (change === "long" && length === "uvarint");
  const kind = fieldType?.kind;
  return [
    ruleId,
    change,
    `${change} ${length}`,
    `${change} ${kind}`,
    `${change} ${kind} ${length}`,
    hasLongVarint ? "long varint" : change,
  ];
}

function listEncodings({ fields, flexible }: StructLayout): string[] {
  const listInType = (type: TypeLayout): string[] => {
    if (type.kind === "struct") return [`struct ${type.presence}`, ...listEncodings(type.struct)];
    const encodings =
      "length" in type ? [type.kind, `${type.kind} ${type.length}`, `length ${type.length}`] : [type.kind];
    return type.kind === "array" ? encodings.concat(listInType(type.element)) : encodings;
  };
  return [`flexible ${flexible}`, ...fields.flatMap(({ type }) => listInType(type))];
}

/** Lists the traits that group failures, even if only two have them. */
function listLocalTraits(failure: CodecResult): string[] {
  const { change, fieldType, path, ruleId } = failure.vector;
  const { symptom, reason } = failure.deviation!;
  if (symptom === "tag-order" || symptom === DAMAGED_TEXT) return [symptom];
  if (symptom.startsWith("null-or-empty")) return [`${symptom} ${failure.set.type}`];
  const api = nameApi(failure);
  if (change === "plain") {
    // Different bugs end in the same "unexpected end of input". A changed field, or an error about versions, says more.
    const words = symptom.split(" ").filter((word) => !word.includes(api));
    return /^changes |\bversion\b/.test(symptom) ? [failure.set.schema, words.join(" ")] : [failure.set.schema];
  }
  if (change.startsWith("invalid-")) return [`${change} ${symptom}`];
  const sameField = `${failure.set.schema} ${stripIndexes(path) || `${ruleId} ${symptom}`}`;
  const sameSymptom = failure.deviation!.path ? [`${failure.set.schema} ${symptom}`] : [];
  // What follows a misread tag or error code differs in each message.
  if (ruleId === "unknown-tags" || ruleId === "header-tags") return ["unknown-tags", sameField, ...sameSymptom];
  if (change === "unknown-error") return [change, sameField];
  // The reason has the wrong value, and no field's name.
  return [
    ...sameSymptom,
    `${fieldType?.kind} ${ruleId} ${symptom}`,
    `${fieldType?.kind} ${change} ${reason}`,
    sameField,
  ];
}

function nameApi({ set }: CodecResult): string {
  return set.api?.name ?? set.schema;
}
