import { formatVersions } from "../../core/catalog/index.ts";
import { groupsOf, type Some } from "../../core/collections/index.ts";
import { joinPath } from "../../core/trace/index.ts";
import { compilePatterns, type Reported } from "../shared/index.ts";
import { describeVector } from "../vectors/index.ts";
import { groupByCause, mayFollowMisreading } from "./causes.ts";
import type { CodecResult } from "./result.ts";

/** Ways to choose the failures that share a pattern, the widest first. */
const PATTERN_SCOPES: readonly ((check: CodecCheck) => string)[] = [
  ({ set, vector }) => `${set.api !== undefined} ${vector.change}`,
  ({ set }) => set.schema,
  ({ vector }) => vector.path,
  ({ id }) => id,
];

type CodecCheck = Reported<CodecResult>;

/** Failures or notes that seem to have one cause. The details are those of its smallest vector. */
export interface CodecCause {
  /** The smallest vector is the first. */
  checks: Some<CodecCheck>;
  ruleId: string;
  /** The first value of the plain vector that kwire can't find, if the failures may follow from misreading it. */
  unreadPath: string | undefined;
  /** What is special about the smallest vector, and what else is known. */
  story: string;
  bytes: Uint8Array;
  field: string | undefined;
  /** The field's position in `bytes`. */
  byteOffset: number | undefined;
  /** `FetchResponse v4-11`. */
  messages: string[];
  /** Lines for the file of known failures. */
  patterns: string[];
  /** Repeats the smallest vector. */
  command: string;
}

/** Returns the causes of new failures, of notes, and then of known failures. */
export function findCauses(checks: readonly CodecCheck[], formatRepeat: (id: string) => string): CodecCause[] {
  const isKnownFailure = ({ isKnown, result }: CodecCheck): boolean => isKnown && result === "fail";
  const passed = checks.filter(({ result }) => result === "pass" || result === "note");
  return [checks.filter((check) => !isKnownFailure(check)), checks.filter(isKnownFailure)]
    .flatMap((results) => groupByCause(results, checks))
    .map((group) => {
      const [{ id, set, vector, deviation, mistakes }] = group;
      const { bytes } = vector.makeSample();
      // Decoding often stops at a field after the wrong one.
      const path = mistakes ? undefined : deviation!.path;
      const field = path || vector.path || undefined;
      const unreadPath = mayFollowMisreading(group) ? group[0].unreadPath : undefined;
      return {
        checks: group,
        ruleId: unreadPath ? "exact-fields" : vector.ruleId,
        unreadPath,
        story: unreadPath ? `${describeVector(vector)} ${describeUnread(unreadPath)}` : describeVector(vector),
        bytes,
        field,
        byteOffset: (path ? set.locate(bytes, path) : undefined) ?? findFirstChange(group[0], bytes),
        messages: groupsOf(group, (check) => check.set.schema).map(nameVersions),
        patterns: group[0].result === "fail" ? makePatterns(group, passed) : [],
        command: formatRepeat(id),
      };
    });
}

/** Says what a value that kwire can't find may mean for the other vectors of its message. */
export function describeUnread(path: string): string {
  return `The codec stops before the end of the plain vector, and kwire can't find \`${path}\` in its value. So it may lose its place at that field, or before it.`;
}

function findFirstChange({ set, vector }: CodecCheck, bytes: Uint8Array): number | undefined {
  if (vector.change === "plain" || set.type === "records" || vector.writer) return undefined;
  if (vector.fieldType) return set.locate(bytes, vector.path);
  if (vector.change === "invalid-truncated") return bytes.length;
  return vector.change === "newer-version" ? 0 : set.locate(bytes, joinPath(vector.path, "unknownTaggedFields"));
}

function nameVersions(checks: Some<CodecCheck>): string {
  const versions = [...new Set(checks.map(({ set }) => set.version))].sort((a, b) => a - b);
  return `${checks[0].set.schema} v${formatVersions(versions)}`;
}

/** Returns the widest patterns that hide no passing vector. */
function makePatterns(failures: readonly CodecCheck[], passed: readonly CodecCheck[], scope = 0): string[] {
  return groupsOf(failures, PATTERN_SCOPES[scope]!).flatMap((similar) => {
    const { change } = similar[0].vector;
    // A failed plain vector skips its whole version, so a wildcard would hide other broken versions.
    if (change === "plain" || similar.length === 1) return similar.map(({ id }) => id);
    const pattern = mergeIds(similar);
    const isMatch = compilePatterns([pattern]);
    const hidden = passed.filter(({ id, vector }) => vector.change === change && isMatch(id));
    return hidden.length === 0 ? [pattern] : makePatterns(similar, hidden, scope + 1);
  });
}

/** Puts a `*` where the IDs differ. */
function mergeIds(checks: readonly CodecCheck[]): string {
  const ids = checks.map(({ id }) => id.split("/"));
  const parts = ids[0]!.map((part, index) => (ids.every((other) => other[index] === part) ? part : "*"));
  return parts
    .join("/")
    .replace(/\*(\/\*)+/g, "*")
    .replace(/\/\*$/, "");
}
